/** Explains the stack trace of a failed connector or task. A trace starts with a generic wrapper; its cause is at the end. */

import { asSentence, keepFirstLineOfQuotes } from '#broker/data'
import { TRACE_PHRASES } from '#broker/model'
import type { ConfigFix, ConnectorConfig, ConnectorFailure } from '#contract/kafka/connect'

const MAX_CAUSE_CHARACTERS = 800

/** The fixes are candidates for `findRepairs`. */
type Explanation = Pick<ConnectorFailure, 'cause' | 'advice'> & { readonly fixes: readonly ConfigFix[] }

interface Facts {
  readonly config: ConnectorConfig
  readonly isSink: boolean
  /** What the failed converter reads, as the subject of a sentence. */
  readonly subject: 'The key' | 'The record'
  readonly messages: string
}

/** A pattern has the words of Java's Connect, its plugins or a database. A phrase is Loupe's. */
type Rule = readonly [
  signs: RegExp | readonly (RegExp | string)[],
  explain: (facts: Facts) => Partial<Explanation>,
]

/** The first rule with a sign in a message of the trace wins. Without a `cause`, the innermost message is the cause. */
const RULES: readonly Rule[] = [
  [
    // Words of Confluent's registry.
    [TRACE_PHRASES.schemaRefused, /Schema being registered is incompatible/],
    ({ messages }) => ({
      advice: `Undo the change of the schema. Or, if its readers can take the new schema, set the compatibility of ${/(?:The schema for |for subject "?)([^\s",;]+)/.exec(messages)?.[1] ?? 'the subject'} to NONE. Then restart.`,
    }),
  ],
  [
    [TRACE_PHRASES.needsAdministrator],
    ({ messages }) => {
      const line = messages.split('\n').findLast((each) => each.includes(TRACE_PHRASES.needsAdministrator))
      const [cause = '', statement] = line?.split(TRACE_PHRASES.needsAdministrator) ?? []
      return {
        cause: readInnermostMessage([cause.trim()]),
        advice: `${TRACE_PHRASES.needsAdministrator}${statement}; then restart.`,
      }
    },
  ],
  [
    [TRACE_PHRASES.windowedKey],
    ({ config }) => {
      const key = config['connector.class']?.startsWith('io.debezium.') ? 'primary.key' : 'pk'
      return {
        cause: `${TRACE_PHRASES.windowedKey}, which no converter can read.`,
        advice: `Select WINDOWSTART and AS_VALUE of each grouping column in the query, so that they are in the value. Then set key.converter=org.apache.kafka.connect.converters.ByteArrayConverter. In a JDBC sink, also set ${key}.mode=record_value and delete.enabled=false, and list these columns in ${key}.fields.`,
      }
    },
  ],
  [
    [TRACE_PHRASES.noEnvelope, /requires "schema" and "payload"/],
    ({ subject }) => ({
      cause: `${subject} is plain JSON, but the converter expects an envelope with "schema" and "payload".`,
      advice: 'Read the records without a schema. A sink that needs a schema cannot use them.',
    }),
  ],
  [
    /unknown magic byte/i,
    ({ subject }) => ({
      cause: `${subject} was not written with a schema registry, but the converter expects a schema id.`,
      advice: 'Choose the converter that fits the topic. The preview under Configuration suggests one.',
    }),
  ],
  [
    [TRACE_PHRASES.noJson, /JsonParseException|Converting byte\[\] to Kafka Connect data failed/],
    ({ subject }) => ({
      cause: `${subject} is not JSON, but the converter expects JSON.`,
      advice: 'Choose the converter that fits the topic. The preview under Configuration suggests one.',
    }),
  ],
  [
    /dead letter queue.{0,10000}InvalidReplicationFactor/s,
    () => ({
      cause: 'The dead letter topic needs more replicas than the cluster has brokers.',
      advice: 'Lower its replication factor, or create the topic yourself.',
      fixes: [
        { label: 'Use one replica', settings: { 'errors.deadletterqueue.topic.replication.factor': '1' } },
      ],
    }),
  ],
  [
    /RecordTooLarge|MESSAGE_TOO_LARGE|max\.request\.size/,
    () => ({
      advice:
        'Leave out the large field, or raise both producer.override.max.request.size and max.message.bytes of the topic.',
    }),
  ],
  [
    [TRACE_PHRASES.javaOutOfMemory],
    () => ({ advice: 'Give it more memory under New connector, Java settings. Then restart.' }),
  ],
  [
    [`${TRACE_PHRASES.pluginNeeds}the class`, /NoClassDefFound/],
    ({ messages }) => ({
      cause: `The plugin needs the class ${/(?:NoClassDefFoundError:|needs the class) (?:Could not initialize class )?([\w./$]*\w)/.exec(messages)?.[1]?.replaceAll('/', '.')}, which it cannot load.`,
      advice: 'Add the jar with this class to the plugin. Then restart.',
    }),
  ],
  [
    /password authentication failed|Access denied for user|Login failed for user/i,
    () => ({ advice: 'Correct the user name or the password under Configuration.' }),
  ],
  [/wal_level/, () => ({ advice: 'Run ALTER SYSTEM SET wal_level = logical, and restart PostgreSQL.' })],
  [
    // Words of PostgreSQL.
    /replication slot .{0,200} is active/i,
    () => ({ advice: 'Another connector uses this slot. Give each connector its own slot.name.' }),
  ],
  [
    /Connection refused|ECONNREFUSED|UnknownHost|ENOTFOUND|connect timed out|Communications link failure/i,
    () => ({
      advice: 'Check that the server runs, and that the worker can reach its host and port. Then restart.',
    }),
  ],
  [
    /(Topic|Group|Cluster|TransactionalId)Authorization|AUTHORIZATION_FAILED/,
    () => ({ advice: 'Add an ACL for the user of the worker. Then restart.' }),
  ],
  [
    [TRACE_PHRASES.noPlugin, /ClassNotFound|Failed to find any class|No suitable driver/],
    () => ({ advice: 'Correct the class name, or install the plugin or driver on every worker.' }),
  ],
  [
    /auto-creation is disabled|auto\.create=true/,
    () => ({
      advice: 'Create the table, or let the sink create it.',
      fixes: [{ label: 'Create missing tables', settings: { 'auto.create': 'true' } }],
    }),
  ],
  [
    /auto-evolution is disabled|auto\.evolve=true/,
    () => ({
      advice: 'Add the columns, or let the sink add them.',
      fixes: [{ label: 'Add missing columns', settings: { 'auto.evolve': 'true' } }],
    }),
  ],
  [
    // Words of PostgreSQL.
    /cross-database references are not implemented/,
    ({ messages, isSink }) => {
      const table = /not implemented: "?[^\s"]*\.([\w$-]+)/.exec(messages)?.[1]
      return isSink && table !== undefined
        ? {
            cause: 'PostgreSQL reads the dots in the name of the table as DATABASE.SCHEMA.TABLE.',
            advice: 'Set table.name.format. For several topics, shorten their names with a RegexRouter.',
            fixes: [
              { label: `Write all records to the table ${table}`, settings: { 'table.name.format': table } },
            ],
          }
        : {}
    },
  ],
  [/OutOfMemory|heap limit/i, () => ({ advice: 'Use smaller batches, or give the worker more memory.' })],
]

export function explainFailure(
  trace: string,
  { config, type }: { readonly config: ConnectorConfig; readonly type: string },
): Explanation {
  const messages = splitCauses(trace).join('\n')
  const isKey = /\bconvertKey\b|\bkey converter|key\.converter/i.test(trace)
  const facts: Facts = {
    config,
    messages,
    isSink: type === 'sink',
    subject: isKey ? 'The key' : 'The record',
  }
  const isInTrace = (sign: RegExp | string) =>
    typeof sign === 'string' ? messages.includes(sign) : sign.test(messages)
  const known = RULES.find(([signs]) => [signs].flat().some(isInTrace))?.[1](facts) ?? {}
  const isRecordError =
    /Tolerance exceeded|DataException/.test(messages) && config['errors.tolerance'] !== 'all'
  const fixes = [...(known.fixes ?? []), ...(isRecordError ? [toSkipFix(facts)] : [])]
  return {
    cause: known.cause ?? readInnermostMessage(splitCauses(keepFirstLineOfQuotes(trace))),
    advice: known.advice ?? 'Remove the cause, then restart. The task continues at its committed offsets.',
    fixes: fixes.filter(({ settings }) =>
      Object.entries(settings).some(([name, value]) => config[name] !== value),
    ),
  }
}

function toSkipFix({ config, isSink }: Facts): ConfigFix {
  if (!isSink)
    return {
      label: 'Skip records that fail; they never reach Kafka',
      settings: { 'errors.tolerance': 'all' },
    }
  const topic = `${config['name'] ?? 'connector'}.dlq`.replaceAll(/[^\w.-]/g, '_')
  return {
    label: 'Send records that fail to a dead letter topic',
    settings: {
      'errors.tolerance': 'all',
      'errors.deadletterqueue.topic.name': config['errors.deadletterqueue.topic.name'] || topic,
      'errors.deadletterqueue.context.headers.enable': 'true',
    },
  }
}

function splitCauses(trace: string): string[] {
  // Words of Java.
  return trace
    .replace(/^[ \t]+(at |\.\.\. \d+ ).*\n?/gm, '')
    .split(/^Caused by: /m)
    .map((text) => text.trim())
}

/** An exception without a message, such as a NullPointerException, gives its class name. */
function readInnermostMessage(causes: readonly string[]): string {
  const messages = causes
    .filter(Boolean)
    .map((cause) =>
      (cause.split('\n')[0] ?? '')
        .replace(/^([\w.$]*(Exception|[Ee]rror): )+/, '')
        .replace(/^([a-z]+\.)+(?=[A-Z]\w+$)/, ''),
    )
  const innermost = messages.at(-1) ?? 'The worker reports no cause'
  // A message that repeats the cause adds who has answered, or the column. The failure names its record elsewhere.
  const wrappers = messages.filter((each) => each.indexOf(innermost) > 0)
  const fullest = wrappers.find(
    (each) =>
      each.length <= MAX_CAUSE_CHARACTERS &&
      !(each.includes(TRACE_PHRASES.recordFailed) && /^(A|The) record /.test(each)),
  )
  // Masking can hide a whole quote, so any words around it are better.
  const isQuote = innermost.startsWith('⟦') && innermost.endsWith('⟧')
  const message = fullest ?? ((isQuote && wrappers.at(-1)) || innermost)
  return asSentence(
    message.length > MAX_CAUSE_CHARACTERS ? `${message.slice(0, MAX_CAUSE_CHARACTERS)}…` : message,
  )
}

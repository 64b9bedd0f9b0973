/** `loupe copy`, `loupe import` and `loupe export-records` */

import path from 'node:path'
import { ENCODINGS } from '#broker/data'
import type { ConnectionProfile } from '#contract/app/connections'
import { AppError } from '#contract/errors'
import {
  ColumnType,
  type CopyRule,
  CopySpec,
  type CopySpecInput,
  type FileLayout,
  ImportFormat,
  MAX_SKIPPED_RECORDS,
  type TopicTarget,
} from '#contract/kafka/copy'
import { ExportFormat } from '#contract/kafka/messages'
import { FormatName } from '#contract/payload-formats'
import { TopicName } from '#contract/values'
import { describeLayout } from '#logic/copies/file-layout'
import { parseRuleTarget } from '#logic/copies/rule-target'
import { describeUnknownFields } from '#logic/records/unknown-fields'
import { UsageError } from '../../flags/options.ts'
import type { ChangeCall, ClusterCall } from '../call.ts'
import { confirmPlan } from '../changes/confirm-plan.ts'
import { changeCommand, clusterCommand } from '../command.ts'
import { selectConnection } from '../connection/select-connection.ts'
import { waitForRegistry } from '../connection/wait-for-registry.ts'
import { describeSkipped, followCopy } from '../copies/follow-copy.ts'
import { withInputFile } from '../copies/stage-input.ts'
import {
  ALLOW_FLAG,
  choiceFlag,
  type FlagValues,
  FORMAT_FLAGS,
  IGNORE_RULE_FLAG,
  integerFlag,
  listFlag,
  NO_LOGIN_FLAGS,
  pairsFlag,
  parseChoice,
  switchFlag,
  textFlag,
} from '../flags.ts'
import { PARTITIONER_FLAG } from '../records/encode-records.ts'
import { OWN_FORMAT_FLAGS, readWriteFormats } from '../records/format-flags.ts'
import { parseFilters, withTopicSuggestion } from '../records/read-records.ts'
import { toScanInput } from './consume.ts'
import { CONSUME_FLAGS } from './consume-flags.ts'

const pick = <Name extends keyof typeof CONSUME_FLAGS>(...names: readonly Name[]) =>
  // The cast is safe, because the entries have exactly these names.
  Object.fromEntries(names.map((name) => [name, CONSUME_FLAGS[name]])) as Pick<typeof CONSUME_FLAGS, Name>

const RANGE_FLAGS = pick(
  'from',
  'to',
  'partition',
  'read-uncommitted',
  'key-format',
  'value-format',
  'key-decoder',
  'value-decoder',
  'key-schema',
  'value-schema',
  'key-avro-subject',
  'value-avro-subject',
  'key-type',
  'value-type',
)

const PIPELINE_FLAGS = {
  ...pick('filter', 'where', 'case-sensitive'),
  mask: listFlag('PART', 'hide a field such as card.number, or key, value or header:NAME'),
  hash: listFlag('PART', 'replace a part with a hash of the same type; equal values stay equal'),
  remove: listFlag('PART', 'remove a part'),
  'masking-rules': switchFlag('mask what the masking rules of Settings hide'),
  set: pairsFlag('set a part'),
  transform: textFlag('SCRIPT', 'JavaScript that assigns key, value, headers or timestamp; it runs last'),
  rate: integerFlag('write at most this many records per second', { min: 1, max: 1e9 }),
  'as-recorded': switchFlag('preserve the time intervals between records'),
  'max-skipped': integerFlag('skip and list up to this many bad records (default: 0, stop at the first)', {
    min: 0,
    max: MAX_SKIPPED_RECORDS,
  }),
  'ignore-rule': IGNORE_RULE_FLAG,
  allow: ALLOW_FLAG,
  resume: textFlag('ID', 'continue an interrupted or failed run of the same command'),
}

const TARGET_FLAGS = {
  partitioning: choiceFlag('keep the partition, or choose it by key', ['auto', 'same', 'key'], 'auto'),
  partitioner: PARTITIONER_FLAG,
  partitions: integerFlag('the number of partitions, if the target is new', { min: 1, max: 10_000 }),
  timestamps: choiceFlag('the timestamps to write', ['keep', 'now'], 'keep'),
  schemas: choiceFlag('map schema ids, keep the bytes, or write JSON', ['map', 'keep', 'json'], 'map'),
  subject: textFlag('NAME', 'the subject of the values in the target (default: TOPIC-value)'),
  'skip-outdated': switchFlag('leave out records whose keys have newer values in a compacted target'),
  'no-transactions': switchFlag('write without transactions'),
}

export const copy = changeCommand({
  usage: 'copy <source> <target>',
  summary: 'copy the records of a topic to another topic, in the same cluster or in another cluster',
  examples: [
    'copy orders orders.replay --from "2h ago" --rate 1000',
    'copy payments payments -c "Shop production" --target-connection local --hash key --mask card.number',
  ],
  flags: {
    'target-connection': textFlag(
      'NAME',
      'the saved connection of the target (default: the source connection)',
    ),
    'target-bootstrap': textFlag('HOST:PORT', 'the address of the target cluster'),
    'target-command-config': textFlag('FILE', 'like --command-config, for the target'),
    'target-schema-registry': textFlag('URL', 'like --schema-registry, for the target'),
    ...RANGE_FLAGS,
    ...PIPELINE_FLAGS,
    ...TARGET_FLAGS,
  },
  run: async (call) => {
    const { flags } = call
    const [topic = '', targetTopic = ''] = call.args
    const address = {
      connection: flags['target-connection'],
      bootstrap: flags['target-bootstrap'],
      'command-config': flags['target-command-config'],
      'schema-registry': flags['target-schema-registry'],
    }
    const hasOwnTarget = Object.values(address).some((text) => text !== undefined)
    const connection = hasOwnTarget
      ? await selectConnection({
          ...call,
          flags: {
            ...flags,
            ...NO_LOGIN_FLAGS,
            'accept-config': Reflect.get(flags, 'accept-config') === true,
            ...address,
          },
        })
      : call.connection
    const source = await toTopicSource(call, topic)
    return withTopicSuggestion({ ...call, ...call.options, topic }, () =>
      copyToTopic(call, { source, connection, topic: targetTopic }),
    )
  },
})

export const importRecords = changeCommand({
  usage: 'import <file> <topic>',
  summary: 'write an export, JSON, CSV, Excel, Parquet, Avro or lines to a topic; - is stdin',
  examples: [
    'import orders.ndjson orders',
    'import customers.csv customers --key-column id --max-skipped 100',
    'kcat -C -b old:9092 -t orders -e -J | loupe import - orders --yes',
  ],
  flags: {
    'file-format': choiceFlag(
      'the file format, if it is not detected correctly',
      ImportFormat.options,
      undefined,
    ),
    encoding: choiceFlag('the encoding of the text', ENCODINGS, undefined),
    'first-row': choiceFlag('what the first row of a table contains', ['names', 'data'], undefined),
    'second-row': choiceFlag('the same for the second row', ['data', 'units', 'names'], undefined),
    'decimal-mark': choiceFlag('the mark before the fraction of a number', ['.', ','], undefined),
    separator: textFlag('TEXT', 'the column separator; \\t is a tab'),
    'key-separator': textFlag('TEXT', 'split each line into a key and a value at this text'),
    sheet: textFlag('NAME', 'the sheet of a workbook (default: the only one with a table)'),
    'date-order': choiceFlag('what is first in a date such as 01/02/2024', ['day', 'month'], undefined),
    apostrophes: choiceFlag(
      "what to do with the apostrophe in a cell such as '=1",
      ['remove', 'keep'],
      undefined,
    ),
    'column-type': pairsFlag(`the type of a column: ${ColumnType.options.join(', ')}`),
    'key-column': textFlag('NAME', 'the column or field that contains the key; "" for no key'),
    'value-column': textFlag('NAME', 'the column or field that contains the value; "" for the whole row'),
    'headers-column': textFlag('NAME', 'the same for the headers'),
    'timestamp-column': textFlag('NAME', 'the same for the timestamp'),
    'partition-column': textFlag('NAME', 'the same for the partition'),
    'key-format': choiceFlag(
      "how to encode keys; text ignores the topic's schema and existing records",
      FormatName.options,
      undefined,
    ),
    'value-format': { ...choiceFlag('', FormatName.options, undefined), description: 'the same for values' },
    ...OWN_FORMAT_FLAGS,
    ...PIPELINE_FLAGS,
    ...TARGET_FLAGS,
  },
  run: async (call) => {
    const { flags, connection } = call
    const [file = '', topic = ''] = call.args
    const keySeparator = flags['key-separator']
    if (
      keySeparator !== undefined &&
      (flags.separator !== undefined || (flags['file-format'] ?? 'console') !== 'console')
    )
      throw new UsageError('Use either --key-separator, or --file-format and --separator.')
    if ((keySeparator ?? flags.separator) === '')
      throw new UsageError('A separator needs at least one character.')
    const parts = ['key', 'value', 'headers', 'timestamp', 'partition'] as const
    const columns = Object.fromEntries(
      parts.flatMap((part) =>
        flags[`${part}-column`] === undefined ? [] : [[part, flags[`${part}-column`] || null]],
      ),
    )
    const source = {
      type: 'file' as const,
      format: keySeparator === undefined ? flags['file-format'] : ('console' as const),
      hasHeader: flags['first-row'] === undefined ? undefined : flags['first-row'] === 'names',
      encoding: flags.encoding,
      secondRow: flags['second-row'],
      decimalMark: flags['decimal-mark'],
      dateOrder: flags['date-order'],
      apostrophes: flags.apostrophes,
      separator: keySeparator ?? flags.separator,
      sheet: flags.sheet,
      columns,
      types: flags['column-type'].map(([name, type]) => ({
        name,
        type: parseChoice(type, ColumnType.options, `The type of ${name}`),
      })),
    }
    const choices = await readWriteFormats(call)
    return withInputFile(call, { file, isResumed: flags.resume !== undefined }, (filePath) =>
      copyToTopic(call, { source: { ...source, path: filePath }, connection, topic, ...choices }),
    )
  },
})

export const exportRecords = clusterCommand({
  usage: 'export-records <topic> <file>',
  summary: 'write the records of a topic to a new file, from which import can restore them exactly',
  examples: [
    'export-records orders orders.ndjson',
    'export-records orders failed.parquet --filter "status = failed"',
  ],
  use: 'change',
  flags: {
    'file-format': choiceFlag(
      'the file format, if the extension does not identify it',
      ExportFormat.options,
      undefined,
    ),
    'raw-text': switchFlag(
      'in CSV, omit the apostrophe that keeps a spreadsheet from running text as a formula',
    ),
    ...RANGE_FLAGS,
    ...PIPELINE_FLAGS,
    ...FORMAT_FLAGS,
  },
  run: async (call) => {
    const { flags, client, options } = call
    const [topic = '', file = ''] = call.args
    if (file === '-') throw new UsageError('export-records writes a file. For stdout, use loupe consume.')
    const target = {
      type: 'file',
      path: path.resolve(file),
      format: flags['file-format'] ?? 'ndjson',
      hasChosenFormat: flags['file-format'] !== undefined,
      usesTabs: flags['file-format'] === 'csv' && /\.tsv$/i.test(file),
      csvForm: flags['raw-text'] ? 'raw' : 'spreadsheet',
      ...(flags['ignore-rule'].length > 0 && { ignoreRules: flags['ignore-rule'].slice() }),
    } as const
    const input = {
      ...toPipeline(flags),
      source: await toTopicSource(call, topic),
      target,
      resumes: flags.resume,
    }
    const { id } = await withTopicSuggestion({ ...call, ...options, topic }, async () => {
      // An export shows no plan, but it lists what stays readable.
      if (flags.resume === undefined)
        call.terminal.report(
          (await waitForRegistry(call.terminal, () => client.copy.plan(input, options))).caveats,
        )
      return client.copy.export({ ...input, isJustPlanned: true })
    })
    return followCopy(call, id)
  },
})

async function toTopicSource(call: ClusterCall<typeof RANGE_FLAGS & typeof PIPELINE_FLAGS>, topic: string) {
  const scan = await toScanInput(
    { ...call, flags: { ...call.flags, limit: undefined, last: undefined, 'read-to-end': false } },
    topic,
  )
  const { client, options, terminal } = call
  const caveats = await withTopicSuggestion({ ...call, ...options, topic }, () =>
    describeUnknownFields(client.messages.scan, { ...options, input: scan, hasMatch: false }),
  )
  terminal.report(caveats)
  return { ...scan, type: 'topic' as const }
}

async function copyToTopic(
  call: ChangeCall<typeof PIPELINE_FLAGS & typeof TARGET_FLAGS>,
  {
    source,
    connection,
    topic,
    ...choices
  }: Pick<TopicTarget, 'formats' | 'keyType' | 'valueType'> & {
    readonly source: CopySpecInput['source']
    readonly connection: ConnectionProfile
    readonly topic: string
  },
): Promise<number> {
  const { flags, client, options } = call
  const nameProblem = TopicName.safeParse(topic).error?.issues[0]?.message
  if (nameProblem !== undefined) throw new UsageError(`"${topic}" is not a topic name. ${nameProblem}`)
  const { partitioning, timestamps, schemas, subject } = flags
  const connectionId = connection.id
  const target: TopicTarget = {
    type: 'topic',
    connectionId,
    topic,
    partitioning,
    ...(flags.partitioner !== 'auto' && { partitioner: flags.partitioner }),
    ...choices,
    partitionCount: flags.partitions,
    timestamps,
    schemas,
    subject,
    ...(flags['ignore-rule'].length > 0 && { ignoreRules: [...flags['ignore-rule']] }),
    skipOutdated: flags['skip-outdated'],
    usesTransactions: !flags['no-transactions'],
  }
  const spec = { ...CopySpec.parse({ ...toPipeline(flags), source, target }), target }
  const plan =
    flags.resume === undefined
      ? await waitForRegistry(call.terminal, () => client.copy.plan(spec, options))
      : null
  if (typeof plan?.problem === 'string')
    throw new AppError('invalid-input', `${plan.problem} Nothing was changed.`)
  const row = (action: string, object: string, facts = {}) => ({
    action,
    object,
    records: null,
    bytes: null,
    ...facts,
  })
  const rows = [
    ...(plan?.topic?.isNew ? [row('Create topic', topic)] : []),
    ...(plan?.schemas.flatMap(({ state, targetSubject }) =>
      state === 'new' ? row('Register schema', targetSubject) : [],
    ) ?? []),
    plan === null
      ? row('Resume', topic)
      : row('Write records', topic, {
          records: plan.recordCount,
          bytes: plan.sizeBytes,
        }),
  ]
  const notes = [
    ...(plan?.file ? [describeFile(plan.file)] : []),
    ...(plan?.topic?.encodingSubjects.map(
      (name) => `The text is encoded with the latest schema of ${name}.`,
    ) ?? []),
    ...(plan?.skipped
      .slice(0, 1)
      .map(
        (first) =>
          `${plan.sample.skipped} of ${plan.sample.read} sampled records cannot be written. ${describeSkipped(first)}`,
      ) ?? []),
  ]
  const confirmation = await confirmPlan(
    { ...call, connection },
    { rows, notes, caveats: plan?.caveats ?? [], objectName: topic },
  )
  if (confirmation === null) return 0
  const { id } = await client.copy.start({
    ...spec,
    connectionId,
    confirmation,
    resumes: flags.resume,
    writePlan: plan?.topic?.writePlan,
    plannedSourceId: plan?.sourceId,
    isJustPlanned: flags.confirm !== undefined || (flags.yes && connection.guard === 'open'),
  })
  return followCopy(call, id)
}

/** Says how the file was understood, with the flags that change it. */
function describeFile(layout: FileLayout): string {
  const { format, header, parts, types } = describeLayout(layout)
  return [
    `${format} (--file-format${layout.separator ? ', --separator' : ''}${layout.sheet ? ', --sheet' : ''}).`,
    header && `${header} (--first-row).`,
    `${parts} (${layout.format === 'lines' ? '--key-separator' : '--key-column, --value-column, …'}).`,
    types && `${types} (--column-type).`,
  ]
    .filter((sentence) => sentence !== null)
    .join(' ')
}

function toPipeline(flags: FlagValues<typeof PIPELINE_FLAGS>): Omit<CopySpec, 'source' | 'target'> {
  if (flags.rate !== undefined && flags['as-recorded'])
    throw new UsageError('Use either --rate or --as-recorded.')
  const toTarget = (text: string) => {
    const target = parseRuleTarget(text)
    if (target === null) throw new UsageError(`"${text}" is not a field, key, value or header:NAME.`)
    return target
  }
  const rules: CopyRule[] = [
    ...(['mask', 'hash', 'remove'] as const).flatMap((action) =>
      flags[action].map((text) => ({ action, target: toTarget(text) })),
    ),
    ...(flags['masking-rules'] ? [{ action: 'maskingRules' as const }] : []),
    ...flags.set.map(([text, value]) => ({ action: 'set' as const, target: toTarget(text), value })),
    ...(flags.transform === undefined ? [] : [{ action: 'script' as const, source: flags.transform }]),
  ]
  return {
    filters: parseFilters(flags.filter, flags['case-sensitive']),
    predicate: flags.where ?? '',
    rules,
    speed:
      flags.rate === undefined
        ? { type: flags['as-recorded'] ? 'recorded' : 'full' }
        : { type: 'rate', recordsPerSecond: flags.rate },
    maxSkipped: flags['max-skipped'] ?? 0,
    allow: flags.allow,
  }
}

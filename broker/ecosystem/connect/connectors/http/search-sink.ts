/** Writes records to Elasticsearch or OpenSearch, as documents. */

import { MIB } from '../../../../base/index.ts'
import {
  ConnectError,
  DataError,
  formatJavaText,
  isMap,
  Struct,
  writeReadableJson,
} from '../../../../data/serde/index.ts'
import { isTemporaryStatus, type ServiceClient } from '../../../../system/index.ts'
import { ConfigError, describeCause, RetriableError } from '../../errors.ts'
import type { PluginContext, SinkContext, SinkPlugin, SinkRecord } from '../../plugin.ts'
import { refused, type SettingDefinition, type Settings, withoutEffect } from '../../settings.ts'
import { openHttpService, toEndpoint } from '../../system/http-service.ts'
import { readPairs } from '../../transforms/transform-parts.ts'
import { TRUNCATES_SETTING } from '../debezium/truncates.ts'
import { warnOnce } from '../warn-once.ts'

const MAX_REQUEST_CHARACTERS = 5 * MIB
const MAX_ID_BYTES = 512
const TOO_LARGE = 413

const SETTINGS: readonly SettingDefinition[] = [
  { name: 'connection.url', required: true, doc: 'The URL of the server. Of a list, Loupe uses the first.' },
  { name: 'connection.username', importance: 'MEDIUM', doc: 'The user for basic authentication.' },
  { name: 'connection.password', type: 'PASSWORD', importance: 'MEDIUM', doc: 'The password of that user.' },
  {
    name: 'key.ignore',
    type: 'BOOLEAN',
    default: 'false',
    importance: 'HIGH',
    doc: 'With true, the id of a document is TOPIC+PARTITION+OFFSET instead of the key.',
  },
  { name: 'topic.key.ignore', type: 'LIST', doc: 'The topics for which key.ignore is true.' },
  {
    name: 'write.method',
    default: 'insert',
    choices: ['insert', 'upsert'],
    doc: 'insert replaces a document, and upsert merges its fields.',
  },
  TRUNCATES_SETTING,
  {
    name: 'behavior.on.null.values',
    default: 'fail',
    choices: ['fail', 'ignore', 'delete'],
    importance: 'MEDIUM',
    doc: 'What a tombstone does.',
  },
  {
    name: 'behavior.on.malformed.documents',
    default: 'fail',
    choices: ['fail', 'warn', 'ignore'],
    doc: 'With warn or ignore, a document that the server refuses is skipped and counted.',
  },
  {
    name: 'drop.invalid.message',
    type: 'BOOLEAN',
    default: 'false',
    doc: 'Whether a record that cannot become a document is skipped and counted.',
  },
  {
    name: 'elastic.security.protocol',
    choices: ['PLAINTEXT', 'SSL'],
    doc: 'With SSL, the URL must start with https.',
  },
  { name: 'topic.index.map', type: 'LIST', doc: 'Other names for indexes, as TOPIC:INDEX.' },
  { name: 'batch.size', type: 'INT', default: '2000', min: 1, doc: 'The most documents in one request.' },
  ...withoutEffect(`topic.schema.ignore type.name max.in.flight.requests max.buffered.records linger.ms flush.timeout.ms
    flush.synchronously max.retries retry.backoff.ms connection.timeout.ms read.timeout.ms connection.compression bulk.size.bytes
    max.connection.idle.time.ms`),
  ...refused(`schema.ignore=true compact.map.entries=true data.stream.type=none data.stream.dataset data.stream.enabled=false
    kerberos.user.principal proxy.host external.version.header elastic.https.ssl.truststore.location
    elastic.https.ssl.keystore.location key.ignore.id.strategy=topic.partition.offset index.write.method=insert`),
]

interface Action {
  readonly record: SinkRecord
  readonly lines: string
}

/** The plugins. */
export const SEARCH_SINKS: readonly SinkPlugin[] = [
  'io.confluent.connect.elasticsearch.ElasticsearchSinkConnector',
  'io.aiven.kafka.connect.opensearch.OpensearchSinkConnector',
].map((name) => ({
  type: 'sink',
  name,
  config: SETTINGS,
  validate: (settings, context) => {
    openServer(settings, context)
    readPairs(settings, 'topic.index.map')
  },
  checkRecord: (record, settings) => void toLines(record, settings),
  open: (settings, context) => {
    const target = {
      server: openServer(settings, context),
      context,
      isTolerated: settings.text('behavior.on.malformed.documents') !== 'fail',
    }
    const warn = warnOnce(context)
    return {
      put: async (records) => {
        let actions: Action[] = []
        let size = 0
        for (const record of records) {
          try {
            const lines = toLines(record, settings)
            if (lines === '' && settings.text('behavior.on.null.values') === 'delete')
              warn(
                `A tombstone in ${record.topic} was not applied, because the ids of its documents do not come from the key. Use the key, or set behavior.on.null.values=ignore to accept this.`,
              )
            if (lines !== '') actions.push({ record, lines })
            size += lines.length
          } catch (error) {
            context.reject(record, error, { isTolerated: settings.flag('drop.invalid.message') })
          }
          if (actions.length < settings.number('batch.size') && size < MAX_REQUEST_CHARACTERS) continue
          await sendBulk(actions, target)
          ;[actions, size] = [[], 0]
        }
        await sendBulk(actions, target)
      },
    }
  },
}))

function openServer(settings: Settings, context: PluginContext): ServiceClient {
  const [url = ''] = settings.list('connection.url')
  if (settings.text('elastic.security.protocol') === 'SSL' && !/^https:/i.test(url))
    throw new ConfigError(
      'connection.url',
      'With elastic.security.protocol=SSL, the URL must start with https.',
    )
  const endpoint = toEndpoint(
    'connection.url',
    url,
    settings.text('connection.username'),
    settings.text('connection.password'),
  )
  return openHttpService({ name: 'The search server' }, endpoint, context)
}

/** The offset is the version of a document, so a record that arrives again cannot replace a newer one. */
function toLines({ topic, key, value, origin }: SinkRecord, settings: Settings): string {
  const ignoresKey = settings.flag('key.ignore') || settings.list('topic.key.ignore').includes(topic)
  const onNull = settings.text('behavior.on.null.values')
  if (value.value === null && onNull === 'fail')
    throw new DataError('The record is a tombstone. Set behavior.on.null.values to delete or ignore.')
  if (value.value === null && (onNull === 'ignore' || ignoresKey)) return ''
  if (!ignoresKey && typeof key.value === 'object')
    throw new DataError(
      'The id of a document must be a string or a number. Use ExtractField on the key, or set key.ignore=true.',
    )
  const index = readPairs(settings, 'topic.index.map').get(topic) ?? topic
  const target = {
    _index: index.toLowerCase().replace(/^[-_+]+/, ''),
    _id: ignoresKey
      ? `${origin.topic}+${origin.partition}+${origin.offset}`
      : formatJavaText(key.schema, key.value),
  }
  if (target._id === '' || Buffer.byteLength(target._id) > MAX_ID_BYTES)
    throw new DataError(
      `The id of a document must have 1 to ${MAX_ID_BYTES} bytes. Use another key, or set key.ignore=true.`,
    )
  // The offsets of two topics in one index say nothing about which record is newer.
  const canShareIndex =
    settings.list('topics').length !== 1 &&
    settings.text('transforms') + settings.text('topic.index.map') !== ''
  const isUpsert = settings.text('write.method') === 'upsert'
  const version = isUpsert || canShareIndex ? {} : { version: origin.offset, version_type: 'external' }
  if (value.value === null) return `${JSON.stringify({ delete: { ...target, ...version } })}\n`
  if (!(value.value instanceof Struct) && !isMap(value.value))
    throw new DataError('A document must be a JSON object. Check the value converter, or use HoistField.')
  const document = writeReadableJson(value.schema, value.value)
  const action = JSON.stringify({ [isUpsert ? 'update' : 'index']: { ...target, ...version } })
  return `${action}\n${isUpsert ? `{"doc":${document},"doc_as_upsert":true}` : document}\n`
}

async function sendBulk(
  actions: readonly Action[],
  target: { server: ServiceClient; context: SinkContext; isTolerated: boolean },
): Promise<void> {
  const { server, context, isTolerated } = target
  if (actions.length === 0) return
  const body = actions.map(({ lines }) => lines).join('')
  const response = await server.send({
    method: 'POST',
    path: '_bulk',
    headers: { 'content-type': 'application/x-ndjson' },
    body,
    isRepeatable: true,
    expectedStatuses: [TOO_LARGE],
  })
  if (!response.isOk) {
    const [only] = actions.length === 1 ? actions : []
    if (only !== undefined)
      return context.reject(only.record, new DataError(describeCause(server.describeRefusal(response))), {
        isTolerated,
      })
    await sendBulk(actions.slice(0, actions.length >> 1), target)
    return sendBulk(actions.slice(actions.length >> 1), target)
  }
  const items: Record<string, { status: number; error?: { type?: string; reason?: string } }>[] | undefined =
    response.text.startsWith('{') ? JSON.parse(response.text).items : undefined
  if (items?.length !== actions.length)
    throw new ConnectError(
      `The answer has no result for each document. ${describeCause(server.describeRefusal(response))}`,
    )
  for (const [index, { record }] of actions.entries()) {
    const [[verb, { status, error }] = ['', { status: 500 }]] = Object.entries(items[index] ?? {})
    if (error === undefined) continue
    // Words of Elasticsearch.
    const storedVersion = /current version \[(\d+)\] is higher/.exec(error.reason ?? '')?.[1]
    if (status === 409 && verb !== 'update' && storedVersion !== undefined) {
      const { topic, partition } = record.origin
      const isRepeat = actions.some(
        ({ record: { origin, key } }) =>
          origin.offset === Number(storedVersion) &&
          origin.topic === topic &&
          origin.partition === partition &&
          (origin === record.origin || key.value === record.key.value),
      )
      if (!isRepeat)
        context.warn(
          `Records of ${topic}-${partition} were not indexed, because their documents have higher versions. That is right after a rewind. If the topic was created again or got more partitions, use a new index or write.method=upsert.`,
        )
      continue
    }
    const message = describeCause(server.describeRefusal({ status, text: `${error.type}: ${error.reason}` }))
    if (isTemporaryStatus(status) || status === 409 || error.type === 'cluster_block_exception')
      throw new RetriableError(message)
    if (status !== 400) throw new ConnectError(message)
    context.reject(record, new DataError(message), { isTolerated })
  }
}

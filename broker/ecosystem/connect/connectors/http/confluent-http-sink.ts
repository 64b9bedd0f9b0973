/** Accepts the configs of Confluent's HTTP sink. */

import { DataError } from '../../../../data/serde/index.ts'
import { type HttpResponse, isTemporaryStatus } from '../../../../system/index.ts'
import { ConfigError, describeCause } from '../../errors.ts'
import { type SinkContext, type SinkPlugin, type SinkTask } from '../../plugin.ts'
import { refused, type SettingDefinition, type Settings, withoutEffect } from '../../settings.ts'
import { openHttpService } from '../../system/http-service.ts'
import { ensureTopic } from '../../tasks/task-context.ts'
import { warnOnce } from '../warn-once.ts'
import { openTokenSource, type RequestPart, readRequestFormat } from './confluent-http-requests.ts'
import { RECORD_STATUSES } from './http-settings.ts'

const MAX_REPORT_CHARACTERS = 100_000
const UNAUTHORIZED = 401
const CLIENT_ERRORS = Array.from({ length: 100 }, (_, index) => 400 + index).filter(
  (status) => status !== UNAUTHORIZED && !isTemporaryStatus(status),
)

const SETTINGS: readonly SettingDefinition[] = [
  {
    name: 'http.api.url',
    required: true,
    doc: 'Its path and query can contain ${topic}, ${key} and ${FIELD}.',
  },
  {
    name: 'request.method',
    default: 'POST',
    choices: ['POST', 'PUT', 'PATCH'],
    importance: 'HIGH',
    doc: 'The HTTP method of each request.',
  },
  {
    name: 'request.body.format',
    default: 'string',
    choices: ['string', 'json'],
    importance: 'HIGH',
    doc: 'Whether a value is sent as its text, or as JSON.',
  },
  { name: 'headers', doc: 'Headers such as Accept:text/plain|X-Team:shop.' },
  { name: 'header.separator', default: '|', doc: 'The text between two headers.' },
  {
    name: 'auth.type',
    default: 'NONE',
    choices: ['NONE', 'BASIC', 'OAUTH2'],
    importance: 'HIGH',
    doc: 'How the sink logs in.',
  },
  { name: 'connection.user', doc: 'The user for BASIC.' },
  { name: 'connection.password', type: 'PASSWORD', doc: 'The password of that user.' },
  { name: 'oauth2.token.url', doc: 'The endpoint that gives tokens for client credentials.' },
  { name: 'oauth2.client.id', doc: 'The id of the OAuth client.' },
  { name: 'oauth2.client.secret', type: 'PASSWORD', doc: 'The secret of that client.' },
  { name: 'oauth2.client.scope', doc: 'The scope to ask for.' },
  {
    name: 'oauth2.client.auth.mode',
    default: 'header',
    choices: ['header', 'url'],
    doc: 'Whether the id and secret are sent in a header, or in the form.',
  },
  {
    name: 'oauth2.token.property',
    default: 'access_token',
    doc: 'The field of the answer that has the token.',
  },
  { name: 'batch.max.size', type: 'INT', default: '1', min: 1, doc: 'The most records in one request.' },
  {
    name: 'batch.json.as.array',
    type: 'BOOLEAN',
    default: 'true',
    doc: 'Whether a single JSON value is also sent in an array.',
  },
  { name: 'batch.prefix', doc: 'The text before the values of a request.' },
  { name: 'batch.suffix', doc: 'The text after them.' },
  { name: 'batch.separator', default: ',', doc: 'The text between them.' },
  { name: 'regex.patterns', doc: 'Patterns to replace in each value.' },
  { name: 'regex.replacements', doc: 'Their replacements, which can contain ${key} and ${topic}.' },
  { name: 'regex.separator', default: '~', doc: 'The text between two patterns or replacements.' },
  {
    name: 'behavior.on.null.values',
    default: 'ignore',
    choices: ['ignore', 'log', 'delete', 'fail'],
    doc: 'What a tombstone does. delete sends a DELETE.',
  },
  {
    name: 'behavior.on.error',
    default: 'fail',
    choices: ['fail', 'log', 'ignore'],
    doc: 'With log or ignore, a refused record is skipped and counted.',
  },
  {
    name: 'retry.on.status.codes',
    type: 'LIST',
    doc: 'Statuses or ranges such as 404-409 to wait out, besides 408, 429 and 5xx.',
  },
  ...['result', 'error'].flatMap((kind): SettingDefinition[] => [
    {
      name: `reporter.${kind}.topic.name`,
      doc: `A topic of the worker's cluster for the answer to each ${kind === 'error' ? 'refused' : 'accepted'} record.`,
    },
    {
      name: `reporter.${kind}.topic.value.format`,
      default: 'json',
      choices: ['json', 'string'],
      doc: 'With json, the answer is quoted.',
    },
    ...withoutEffect(
      ['replication.factor', 'partitions', 'key.format']
        .map((name) => `reporter.${kind}.topic.${name}`)
        .join(' '),
    ),
  ]),
  ...withoutEffect(`confluent.license confluent.topic.bootstrap.servers confluent.topic.replication.factor reporter.bootstrap.servers
    max.retries retry.backoff.ms http.connect.timeout.ms http.request.timeout.ms`),
  { name: 'https.ssl.protocol', choices: ['TLS', 'TLSv1.2'], doc: 'Loupe uses TLS 1.2 or later.' },
  { name: 'http.proxy.host', doc: 'An HTTP proxy that allows CONNECT.' },
  { name: 'http.proxy.port', type: 'INT', default: '80', doc: 'The port of that proxy.' },
  { name: 'http.proxy.user', doc: 'The user of that proxy.' },
  { name: 'http.proxy.password', type: 'PASSWORD', doc: 'The password of that user.' },
  ...refused(
    'https.ssl.truststore.location https.ssl.keystore.location batch.key.pattern oauth2.jwt.enabled=false',
  ),
]

/** The plugin. */
export const confluentHttpSink: SinkPlugin = {
  type: 'sink',
  name: 'io.confluent.connect.http.HttpSinkConnector',
  needsFullName: true,
  config: SETTINGS,
  validate: (settings, context) => {
    readRequestFormat(settings)
    readRetriedStatuses(settings)
    openTokenSource(settings, context)
  },
  checkRecord: (record, settings) => void readRequestFormat(settings).toPart(record),
  open: openTask,
}

async function openTask(settings: Settings, context: SinkContext): Promise<SinkTask> {
  const { endpoint, headers, toPart } = readRequestFormat(settings)
  const isRetried = readRetriedStatuses(settings)
  const server = openHttpService(
    { name: 'The server', isBusy: ({ status }) => isRetried(status) },
    endpoint,
    context,
  )
  const requestToken = openTokenSource(settings, context)
  const report = await openReporter(settings, context)
  const isTolerated = settings.text('behavior.on.error') !== 'fail'
  const refusals = isTolerated ? CLIENT_ERRORS : RECORD_STATUSES.filter((status) => !isRetried(status))
  const warn = warnOnce(context)
  let token: string | undefined
  const send = async (parts: readonly RequestPart[]): Promise<void> => {
    const [first] = parts
    if (first === undefined) return
    const canExpire = token !== undefined
    token ??= await requestToken?.()
    const { method, path, frame } = first
    const response = await server.send({
      method,
      path,
      headers: { ...headers, ...(token && { authorization: `Bearer ${token}` }) },
      body:
        method === 'DELETE'
          ? undefined
          : frame.join(parts.map(({ text }) => text).join(settings.config['batch.separator'] ?? ',')),
      isRepeatable: true,
      expectedStatuses: [
        ...refusals,
        ...(canExpire ? [UNAUTHORIZED] : []),
        ...(method === 'DELETE' ? [404] : []),
      ],
    })
    if (response.status === UNAUTHORIZED) {
      token = undefined
      return send(parts)
    }
    // A delete that is delivered again finds nothing.
    if (response.isOk || (method === 'DELETE' && response.status === 404))
      return report('result', parts, response)
    if (parts.length > 1) {
      for (const part of parts) await send([part])
      return
    }
    await report('error', parts, response)
    context.reject(first.record, new DataError(describeCause(server.describeRefusal(response))), {
      isTolerated,
    })
  }
  const targetOf = (part: RequestPart | undefined) => JSON.stringify([part?.method, part?.path, part?.frame])
  return {
    put: async (records) => {
      const batch: RequestPart[] = []
      for (const record of records) {
        let part: RequestPart | null = null
        try {
          part = toPart(record)
          if (part === null && settings.config['behavior.on.null.values']?.toLowerCase() !== 'ignore')
            warn(
              `A tombstone in ${record.topic} was not sent. Set behavior.on.null.values to delete, or to ignore to accept this.`,
            )
        } catch (error) {
          context.reject(record, error, { isTolerated })
        }
        if (part === null) continue
        if (batch.length >= settings.number('batch.max.size') || targetOf(batch[0]) !== targetOf(part))
          await send(batch.splice(0))
        batch.push(part)
      }
      await send(batch)
    },
  }
}

function readRetriedStatuses(settings: Settings): (status: number) => boolean {
  const ranges = settings.list('retry.on.status.codes').map((text) => {
    if (!/^\d{3}(-(\d{3})?)?$/.test(text))
      throw new ConfigError('retry.on.status.codes', 'Write statuses and ranges, such as 404,500-.')
    const [first, last = first] = text.split('-')
    return { first: Number(first), last: Number(last || 999) }
  })
  return (status) => ranges.some(({ first, last }) => first <= status && status <= last)
}

async function openReporter(settings: Settings, { kafka, connectorName }: SinkContext) {
  const topicOf = (kind: string) =>
    settings.text(`reporter.${kind}.topic.name`).replace('${connector}', () => connectorName)
  for (const name of ['result', 'error'].map(topicOf).filter(Boolean))
    await ensureTopic(kafka.own, { name, partitionCount: 1, replicationFactor: -1 })
  const producer = kafka.own.producer({ lingerMs: 0 })
  return async (kind: 'result' | 'error', parts: readonly RequestPart[], response: HttpResponse) => {
    if (topicOf(kind) === '') return
    const text =
      response.text.length > MAX_REPORT_CHARACTERS
        ? `${response.text.slice(0, MAX_REPORT_CHARACTERS)}…`
        : response.text
    const value = Buffer.from(
      settings.text(`reporter.${kind}.topic.value.format`) === 'json' ? JSON.stringify(text) : text,
    )
    const records = parts.map(({ record: { origin, timestampMs } }) => ({
      key: null,
      value,
      headers: Object.entries({ ...origin, timestamp: timestampMs }).map(([name, part]) => ({
        key: `input_record_${name}`,
        value: Buffer.from(String(part)),
      })),
    }))
    await producer.sendBatch(topicOf(kind), records)
  }
}

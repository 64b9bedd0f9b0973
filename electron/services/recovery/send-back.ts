/**
 * Sends dead letters back. Unless the plan has changed, each requested record is sent and remembered, or listed as skipped or as
 * a failure.
 */

import { KafkaError } from '#broker'
import { int64FromJson, int64ToJson } from '#broker/base/int64'
import { describeError } from '#broker/base/logger'
import { KIB } from '#broker/base/units'
import { AppError } from '#contract/errors'
import {
  describeWriteFailure,
  runLoggedChange,
  toBatchOutcomeFields,
} from '../shared/changes/logged-change.ts'
import { findDoubt } from '../shared/changes/outcome.ts'
import { withAppErrors } from '../shared/cluster/cluster-access.ts'
import type { SchemaDecoders } from '../shared/payloads/schema-decoders.ts'
import type { HeaderRow } from '../shared/records/header-rows.ts'
import { fetchTopicMetadata } from '../shared/records/scan-ranges.ts'
import { restoreOriginal } from './dead-letter-headers.ts'
import type { KeyWatch } from './key-watch.ts'
import { readSources, type SourceRows, withSource } from './read-sources.ts'
import { describeRace, recheckPlan } from './recheck-plan.ts'
import {
  type InputOf,
  listProblems,
  type RecoveryContext,
  scanLetters,
  toBytes,
  toPayloadInput,
} from './recovery-context.ts'
import { positionKey, rememberSent } from './sent-store.ts'

type Input = InputOf<'sendBack'>
type Request = Input['records'][number]

const DELIVERY_TIMEOUT_MS = 15_000
/** A larger value is sent alone, so that it keeps its place if the target takes it only at the second attempt. */
const MAX_PIPELINED_BYTES = 32 * KIB

interface SendOptions {
  readonly signal: AbortSignal
  readonly schemas: SchemaDecoders | null
  /** That of the plan, if the service still has it. */
  readonly watch: KeyWatch | undefined
}

const NOTHING_SENT = { sentCount: 0, failures: [], storageProblem: null }

export async function sendBack(
  context: RecoveryContext,
  input: Input,
  { signal, schemas, watch }: SendOptions,
) {
  const { connectionId, topic, records, editedValue, plan } = input
  if (editedValue !== undefined && records.length > 1)
    throw new AppError('invalid-input', 'Only one record can be edited at a time.')
  if (editedValue !== undefined && context.access.address(connectionId).masking !== undefined)
    throw new AppError(
      'invalid-input',
      'An edited value could contain masked text. Turn masking off and edit it again.',
    )
  const partitionCounts = new Map<string, number>()
  for (const target of new Set(records.map(({ targetTopic }) => targetTopic))) {
    if (target === topic)
      throw new AppError('invalid-input', `${topic} is the dead letter topic itself. Choose another topic.`)
    const metadata = await withAppErrors(`Sending to ${target}`, () =>
      fetchTopicMetadata(context.access.client(connectionId), target, {
        signal,
        isFresh: true,
      }),
    )
    partitionCounts.set(target, metadata.partitions.length)
  }
  if (plan !== undefined && watch === undefined)
    return { ...NOTHING_SENT, planChange: 'The plan has expired.', skipped: [], caveats: [] }
  const source = { client: context.access.client(connectionId), schemas }
  const { gaps } = (await watch?.readArrivals(source, signal)) ?? { gaps: [] }
  const check =
    plan && watch
      ? recheckPlan({ changes: watch.changes, gaps, places: new Set(records.map(positionKey)) }, plan)
      : { planChange: null, skipped: [], caveats: [] }
  if (check.planChange !== null)
    return { ...NOTHING_SENT, planChange: check.planChange, skipped: [], caveats: [] }
  watch?.finish(check.skipped)
  const skippedPlaces = new Set(check.skipped.map(positionKey))
  const wanted = records.filter((record) => !skippedPlaces.has(positionKey(record)))
  if (wanted.length === 0) return { ...NOTHING_SENT, ...check }
  const outcome = ({ sent, failures }: Awaited<ReturnType<typeof sendRecords>>) => ({
    after: `${sent.length} of ${records.length} to ${[...partitionCounts.keys()].join(', ')}`,
    ...toBatchOutcomeFields(failures.find(({ mayBeWritten }) => mayBeWritten) ?? failures[0]),
  })
  const { sent, ...result } = await runLoggedChange(
    context.access,
    { connectionId, objectName: topic, log: { action: 'Send back dead letters', outcome } },
    () => sendRecords(context, { ...input, records: wanted }, { partitionCounts, watch }),
  )
  // Like the write, this search cannot be cancelled, because the caller must get the result.
  const race = await watch?.readArrivals(source, new AbortController().signal)
  watch?.finish(wanted)
  const sentPlaces = new Set(sent.map(positionKey))
  const arrivals = race?.arrivals.filter(({ letter }) => sentPlaces.has(positionKey(letter))) ?? []
  const caveats = [...check.caveats, ...describeRace(arrivals, race?.gaps ?? [])]
  return { ...result, ...check, sentCount: sent.length, caveats }
}

/** Cannot be cancelled, because the caller would not know which records were written. */
async function sendRecords(
  context: RecoveryContext,
  input: Input,
  {
    partitionCounts,
    watch,
  }: Pick<SendOptions, 'watch'> & { readonly partitionCounts: ReadonlyMap<string, number> },
) {
  const { connectionId, topic, topicId, editedValue } = input
  const { signal } = new AbortController()
  const unread = new Map(input.records.map((request) => [positionKey(request), request]))
  const failures: (Request & { message: string; mayBeWritten?: boolean })[] = []
  const sent: Request[] = []
  const client = context.access.client(connectionId)
  const producer = client.producer({ deliveryTimeoutMs: DELIVERY_TIMEOUT_MS })
  // A size limit applies to the compressed batch. Not every service accepts compression, so it is the second choice.
  const compressor = client.producer({ deliveryTimeoutMs: DELIVERY_TIMEOUT_MS, compression: 'gzip' })
  const send = async (row: HeaderRow, sources: SourceRows) => {
    const request = unread.get(positionKey(row))
    if (request === undefined || row.topicId !== topicId) return
    unread.delete(positionKey(row))
    const { targetTopic } = request
    let mayBeWritten = false
    try {
      const record = toOriginalRecord(withSource(row, sources), input, {
        topic: targetTopic,
        partitionCount: partitionCounts.get(targetTopic) ?? 0,
      })
      const options = { onWriteStateChange: (isPossible: boolean) => (mayBeWritten = isPossible) }
      const written =
        editedValue === undefined
          ? await producer.send(record, options).catch((error: unknown) => {
              if (!(error instanceof KafkaError && error.errorName === 'MESSAGE_TOO_LARGE')) throw error
              return compressor.send(record, options)
            })
          : await sendEdited(context, record, { ...input, editedValue })
      watch?.noteWrite(targetTopic, written)
      sent.push(request)
    } catch (error) {
      if (editedValue !== undefined)
        failures.push({
          ...request,
          message: describeError(error),
          mayBeWritten: findDoubt(error) === 'lasting',
        })
      else failures.push({ ...request, ...describeWriteFailure(error, mayBeWritten) })
    }
  }
  let readProblem: string | undefined
  try {
    for await (const event of scanLetters(context, input, signal)) {
      if (event.type === 'records') {
        const rows = event.records.filter((row) => unread.has(positionKey(row)))
        const sources = await readSources(context, connectionId, rows)
        await sendInOrder(rows, (row) => send(row, sources))
      } else if (event.type === 'progress') [readProblem] = listProblems(event)
    }
  } catch (error) {
    readProblem = describeError(error)
  } finally {
    await Promise.all([producer.close(), compressor.close()])
  }
  for (const request of unread.values())
    failures.push({ ...request, message: readProblem ?? `The record no longer exists in ${topic}.` })
  const storageProblem = await rememberSent(
    context.database,
    { ...input, atMs: context.clock.nowMs() },
    sent,
  ).then(() => null, describeError)
  return { sent, failures, storageProblem }
}

async function sendInOrder(rows: readonly HeaderRow[], send: (row: HeaderRow) => Promise<void>) {
  const sends: Promise<void>[] = []
  for (const row of rows) {
    const isLarge = row.value.sizeBytes > MAX_PIPELINED_BYTES
    if (isLarge) await Promise.all(sends.splice(0))
    sends.push(send(row))
    if (isLarge) await Promise.all(sends.splice(0))
  }
  await Promise.all(sends)
}

function toOriginalRecord(
  row: HeaderRow,
  { headerNames, keepsTimestamps }: Input,
  { topic, partitionCount }: { readonly topic: string; readonly partitionCount: number },
) {
  const original = restoreOriginal(
    row.headers.map(({ key, value }) => ({ key, value: toBytes(value) })),
    headerNames,
  )
  const partition = Number(original.partition ?? -1)
  const timestampMs = original.timestampMs ?? int64FromJson(row.timestampMs)
  return {
    topic,
    partition: original.topic === topic && partition >= 0 && partition < partitionCount ? partition : null,
    key: original.isKeyless ? null : toBytes(row.key),
    value: toBytes(row.value),
    headers: original.headers,
    ...(keepsTimestamps && timestampMs >= 0 ? { timestampMs } : {}),
  }
}

/** The `producing` service encodes the text with its schema or format. */
function sendEdited(
  { services }: RecoveryContext,
  record: ReturnType<typeof toOriginalRecord>,
  { connectionId, editedValue }: Input & { readonly editedValue: NonNullable<Input['editedValue']> },
) {
  return services.producing.send(
    {
      connectionId,
      topic: record.topic,
      partition: record.partition,
      key: toPayloadInput(record.key),
      value: editedValue,
      headers: record.headers.map(({ key, value }) => ({ key, value: toPayloadInput(value) })),
      timestampMs: record.timestampMs === undefined ? null : int64ToJson(record.timestampMs),
      compression: 'none',
    },
    new AbortController(),
  )
}

/** Produces the records that a command sends in batches, and writes one entry to the activity log for all of them. */

import { type CancelTimer, type Clock, KIB, raceAbort } from '#broker/base'
import { type BatchRecord, BatchSendError, type Producer, ValuePacker } from '#broker/client'
import { MASK } from '#broker/data'
import { isJson } from '#broker/data/serde'
import { int64FromJson } from '#broker/protocol'
import { AppError } from '#contract/errors'
import {
  type BatchInput,
  type BatchProblem,
  type FeedInput,
  MAX_BATCH_RECORDS,
  type PayloadInput,
} from '#contract/kafka/producing'
import { findLines } from '#logic/records/line-bytes'
import {
  describeWriteFailure,
  findDoubt,
  RecordWrite,
  toBatchOutcomeFields,
  type WriteFailure,
} from '../../engines/change/index.ts'
import type { RecordActivity } from '../../engines/cluster/index.ts'
import { isUtf8, type SchemaDecoders } from '../../engines/decode/index.ts'
import {
  createPayloadEncoder,
  type KeyFollower,
  type PlacedRecord,
  type TopicFitter,
  withFurtherTombstones,
} from '../../engines/write/index.ts'
import { receiveBytes } from '../../host/contract-bytes.ts'

/** Large batches save requests. This is half of the default `max.message.bytes`; the producer splits a refused batch. */
export const BATCH_BYTES = 512 * KIB

/** A feed that is silent for this long is logged, because its command may have been killed. It can still go on. */
const IDLE_LOG_DELAY_MS = 60_000

/** An envelope can contain times in the form in which Loupe prints them. */
const ENVELOPE_LINE = /\{"(?:schema|payload)":/

type LineRecords = Exclude<BatchInput['records'], readonly unknown[]>

interface Feed {
  readonly input: Pick<FeedInput, 'connectionId' | 'topic'>
  /** One for the whole feed, whose own records must not change what it learns of the topic. */
  readonly follower: KeyFollower
  /** A batch that fails ends the feed, so no memory is reused that a connection may still send. */
  readonly packer: ValuePacker
  readonly writtenCount: number
  readonly cancelTimer: CancelTimer
}

/** Encodes records up to the first invalid one. */
export async function encodeBatch(
  input: BatchInput,
  schemas: SchemaDecoders | null,
  follower: KeyFollower,
): Promise<{
  readonly encodedRecords: (BatchRecord & PlacedRecord)[]
  readonly problem: BatchProblem | null
}> {
  const { fitter } = follower
  if (isPlain(input.records, fitter)) {
    const { keyEncoding, valueEncoding } = input.records
    const lines = splitLines(input.records)
    const fits = ({ key, value }: (typeof lines)[number]) =>
      (key === null || keyEncoding.format !== 'auto' || fitter.payloads.fitsAsItIs(key, 'key')) &&
      (value === null || valueEncoding.format !== 'auto' || fitter.payloads.fitsAsItIs(value, 'value'))
    const keyInput = { type: 'text', format: keyEncoding.format } as const
    if (lines.every(fits)) {
      const fitted = lines.map((line) => fitter.fit(line, { origin: 'encoded', timestampMs: null }))
      return { encodedRecords: await follower.place(fitted, keyInput), problem: null }
    }
  }
  const records = listRecords(input).map((record) => ({ ...record, value: asText(record.value, fitter) }))
  const encode = await createPayloadEncoder(
    [...records.map(({ key }) => key), ...records.map(({ value }) => value)],
    schemas,
  )
  const encodedRecords = []
  for (const [index, { timestampMs, ...record }] of records.entries()) {
    try {
      encodedRecords.push({
        ...fitter.fit(fitter.payloads.encode(record, encode), { origin: 'encoded', timestampMs }),
        partition: record.partition,
        keyInput: record.key,
        ...(timestampMs === null ? {} : { timestampMs: int64FromJson(timestampMs) }),
      })
    } catch (error) {
      if (!(error instanceof AppError)) throw error
      return {
        encodedRecords: await follower.place(encodedRecords),
        problem: {
          index,
          message: error.message,
          ...(error.choices.length > 0 && { choices: error.choices }),
        },
      }
    }
  }
  return { encodedRecords: await follower.place(encodedRecords), problem: null }
}

/** True for lines that are written as they are, without headers or a timestamp. */
function isPlain(records: BatchInput['records'], fitter: TopicFitter): records is LineRecords {
  if (Array.isArray(records) || !fitter.payloads.isPlain || records.headers.length > 0) return false
  const bytes = receiveBytes(records.bytes)
  const { keys, timestampMs } = records
  const hasMask = bytes.includes(MASK) || ('text' in keys && keys.text?.includes(MASK) === true)
  if (timestampMs !== undefined || hasMask || ENVELOPE_LINE.test(bytes.toString('latin1', 0, 1_000)))
    return false
  return [records.keyEncoding, records.valueEncoding].every(
    ({ schema, format = 'text' }) => schema === undefined && isUtf8(format),
  )
}

/** Returns the content of a JSON file as text, if the topic's producers would not write that text as it is. */
function asText(input: PayloadInput, { plan }: TopicFitter): PayloadInput {
  if (input.type !== 'base64' || input.jsonEncoding === undefined) return input
  const { schema, format } = input.jsonEncoding
  if (schema === undefined && format !== 'auto' && plan.value.guess === null) return input
  const text = Buffer.from(input.base64, 'base64').toString()
  const json = text.replace(/^\ufeff/, '')
  return isJson(json) && !text.includes('\ufffd') ? { type: 'text', text: json, schema, format } : input
}

function listRecords({ records }: BatchInput) {
  if (Array.isArray(records)) return records
  const { keyEncoding, valueEncoding, headers, timestampMs = null } = records
  const toInput = (bytes: Buffer | null, { format, schema }: typeof keyEncoding): PayloadInput =>
    bytes === null ? { type: 'null' } : { type: 'text', text: bytes.toString(), format, schema }
  return splitLines(records).map(({ key, value, partition }) => ({
    key: toInput(key, keyEncoding),
    value: toInput(value, valueEncoding),
    headers,
    partition,
    timestampMs,
  }))
}

/** @throws AppError with code `invalid-input` for too many lines. */
function readLines(records: LineRecords) {
  const bytes = receiveBytes(records.bytes)
  const ranges = findLines(bytes).filter(({ start, end }) => end > start)
  if (ranges.length > MAX_BATCH_RECORDS)
    throw new AppError('invalid-input', `Send at most ${MAX_BATCH_RECORDS} lines.`)
  return { bytes, ranges }
}

/** @throws AppError with code `invalid-input` for too many lines, or for a line without the key separator. */
function splitLines(records: LineRecords) {
  const { keys, hasTombstones, partition } = records
  const { bytes, ranges } = readLines(records)
  const sharedKey = 'text' in keys && keys.text !== null ? Buffer.from(keys.text) : null
  const separator = 'separator' in keys ? Buffer.from(keys.separator) : null
  return ranges.map(({ start, end }) => {
    const line = bytes.subarray(start, end)
    if (separator === null) return { key: sharedKey, value: line, partition }
    const keyLength = line.indexOf(separator)
    if (keyLength < 0) throw new AppError('invalid-input', 'Each line must contain the key separator.')
    const value = line.subarray(keyLength + separator.length)
    return {
      key: line.subarray(0, keyLength),
      value: hasTombstones && value.length === 0 ? null : value,
      partition,
    }
  })
}

export class RecordFeeds {
  readonly #feeds = new Map<string, Feed>()
  readonly #clock: Clock
  readonly #recordActivity: RecordActivity

  constructor(clock: Clock, recordActivity: RecordActivity) {
    this.#clock = clock
    this.#recordActivity = recordActivity
  }

  /** A cancelled batch is withdrawn if no broker can have any of its records. Otherwise, the result tells what is known. */
  async send(
    input: FeedInput,
    {
      producer,
      schemas,
      openFollower,
      signal,
    }: {
      readonly producer: Producer
      readonly schemas: SchemaDecoders | null
      readonly openFollower: () => Promise<KeyFollower>
      readonly signal: AbortSignal
    },
  ) {
    const { feedId, connectionId, topic } = input
    const follower = this.#feeds.get(feedId)?.follower ?? (await raceAbort(openFollower(), signal))
    const { fitter } = follower
    const packer = this.#feeds.get(feedId)?.packer ?? new ValuePacker(BATCH_BYTES)
    const batch =
      this.#packValues(input, fitter, packer) ??
      (await raceAbort(encodeBatch(input, schemas, follower), signal))
    let problem: BatchProblem | null = batch.problem
    // The user repeats a refused write with a choice, so it should not have begun.
    const isRefused = problem?.choices !== undefined && !this.#feeds.has(feedId)
    if (isRefused) return { writtenCount: 0, problem, caveats: fitter.findings.caveats }
    let failure: WriteFailure | undefined = problem ?? undefined
    let writtenCount = batch.encodedRecords.length
    let refusedIndexes: number[] | undefined
    const { records, origins } = Array.isArray(batch.encodedRecords)
      ? withFurtherTombstones(batch.encodedRecords)
      : { records: batch.encodedRecords, origins: null }
    const write = new RecordWrite({ clock: this.#clock, signal })
    try {
      if (writtenCount > 0) await write.run((options) => producer.sendBatch(topic, records, options))
    } catch (error) {
      if (signal.aborted && !write.mayBeWritten) {
        this.#log(feedId)
        throw signal.reason
      }
      const errorByIndex =
        error instanceof BatchSendError
          ? new Map([...error.errorByIndex].map(([index, cause]) => [origins?.[index] ?? index, cause]))
          : null
      const index = Math.min(...(errorByIndex?.keys() ?? [0]))
      const mayBeWritten = error instanceof BatchSendError ? error.mayBeWritten : findDoubt(error) !== null
      failure = describeWriteFailure(errorByIndex?.get(index) ?? error, mayBeWritten)
      problem = { index, message: failure.message }
      writtenCount = errorByIndex === null ? 0 : writtenCount - errorByIndex.size
      if (!mayBeWritten && batch.problem === null)
        refusedIndexes = errorByIndex
          ? [...errorByIndex.keys()]
          : Array.from({ length: batch.encodedRecords.length }, (_, each) => each)
    }
    const earlierFeed = this.#feeds.get(feedId)
    earlierFeed?.cancelTimer()
    this.#feeds.set(feedId, {
      input: { connectionId, topic },
      follower,
      packer,
      writtenCount: writtenCount + (earlierFeed?.writtenCount ?? 0),
      cancelTimer: this.#clock.after(IDLE_LOG_DELAY_MS, () => this.#log(feedId)),
    })
    if (input.isLast || problem !== null) this.#log(feedId, failure)
    return {
      writtenCount,
      problem,
      ...(refusedIndexes && { refusedIndexes }),
      caveats: fitter.findings.caveats,
    }
  }

  /** A shortcut for plain lines without keys. Returns null for other records. */
  #packValues({ records }: FeedInput, fitter: TopicFitter, packer: ValuePacker) {
    if (!isPlain(records, fitter) || 'separator' in records.keys || records.keys.text !== null) return null
    const { bytes, ranges } = readLines(records)
    if (
      records.valueEncoding.format === 'auto' &&
      !ranges.every((range) => fitter.payloads.fitsAsItIs(bytes, 'value', range))
    )
      return null
    const fields = { partition: records.partition, timestampMs: Math.floor(this.#clock.nowMs()) }
    return { encodedRecords: packer.pack(bytes, ranges, fields), problem: null }
  }

  #log(feedId: string, failure?: WriteFailure): void {
    const feed = this.#feeds.get(feedId)
    if (feed === undefined) return
    this.#feeds.delete(feedId)
    feed.cancelTimer()
    if (feed.writtenCount === 0 && failure === undefined) return
    this.#recordActivity({
      connectionId: feed.input.connectionId,
      action: 'Produce',
      objectName: feed.input.topic,
      before: null,
      after: `${feed.writtenCount} ${feed.writtenCount === 1 ? 'record' : 'records'}`,
      ...toBatchOutcomeFields(failure),
      command: null,
    })
  }
}

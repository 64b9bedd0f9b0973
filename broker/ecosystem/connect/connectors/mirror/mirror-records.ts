/**
 * The heartbeats, offset syncs and checkpoints of MirrorMaker 2, with its bytes as keys and values. A decoder returns
 * null for a tombstone, and for bytes that are not such a record.
 */

import type { TopicPartition } from '../../../../client/index.ts'
import {
  clampInt64,
  KafkaError,
  Reader,
  RecordCursor,
  varintSize,
  Writer,
  writeVarint,
} from '../../../../protocol/index.ts'

/** Says that the mirror from one cluster to another was running. */
export interface Heartbeat {
  readonly sourceAlias: string
  readonly targetAlias: string
  readonly timestampMs: number
}

/** Ties offsets on the target to one topic, because they mean nothing in a later topic with the same name. */
interface OfRemoteTopic {
  /** Only Loupe writes it, in a header that Java ignores. Topics have no id before Kafka 2.8. */
  readonly remoteTopicId?: string | undefined
}

/** The offset of a group on the source, and where it continues on the target. `topic` is the name on the target. */
export interface Checkpoint extends TopicPartition, OfRemoteTopic {
  readonly groupId: string
  readonly upstreamOffset: number
  readonly downstreamOffset: number
  readonly metadata: string
}

/** `count` records whose offsets are consecutive on both sides. `count` can be 0. */
export interface OffsetRun {
  /** The offsets from here to `upstreamOffset` had no record to copy, like those of transaction markers. */
  readonly fromOffset: number
  readonly upstreamOffset: number
  readonly downstreamOffset: number
  readonly count: number
}

/** The offsets of one copied record on both sides. `topic` is the name on the source. */
export interface OffsetSync extends TopicPartition, OfRemoteTopic {
  readonly upstreamOffset: number
  readonly downstreamOffset: number
  /** All records since the previous sync. Only Loupe writes them, in a header that Java ignores. */
  readonly runs?: readonly OffsetRun[]
}

/** The parts of a Kafka record that the codecs use. */
export interface MirrorRecord {
  readonly key: Buffer | null
  readonly value: Buffer | null
  readonly headers?: readonly { readonly key: string; readonly value: Buffer | null }[]
}

const VERSION = 0
const RUNS_HEADER = 'loupe.runs'
const RUNS_VERSION = 1
const TOPIC_ID_HEADER = 'loupe.remote-topic-id.v1'
const CHUNK_BYTES = 256

/** Returns the record for the topic `heartbeats`. */
export function encodeHeartbeat({ sourceAlias, targetAlias, timestampMs }: Heartbeat): MirrorRecord {
  return encode((key, value) => {
    key.string(sourceAlias)
    key.string(targetAlias)
    value.int16(VERSION)
    value.int64(timestampMs)
  })
}

/** Reads a record of the topic `heartbeats`, or of a copy of it. */
export function decodeHeartbeat(record: MirrorRecord): Heartbeat | null {
  return decode(record, (key, value) =>
    value.int16() === VERSION
      ? { sourceAlias: key.string(), targetAlias: key.string(), timestampMs: clampInt64(value.int64()) }
      : null,
  )
}

/** Returns the record for the checkpoints topic. */
export function encodeCheckpoint(checkpoint: Checkpoint): MirrorRecord {
  const record = encode((key, value) => {
    key.string(checkpoint.groupId)
    key.string(checkpoint.topic)
    key.int32(checkpoint.partition)
    value.int16(VERSION)
    value.int64(checkpoint.upstreamOffset)
    value.int64(checkpoint.downstreamOffset)
    value.string(checkpoint.metadata)
  })
  return addTopicId(record, checkpoint)
}

/** Reads a record of the checkpoints topic. */
export function decodeCheckpoint(record: MirrorRecord): Checkpoint | null {
  return decode(record, (key, value) =>
    value.int16() === VERSION
      ? {
          groupId: key.string(),
          topic: key.string(),
          partition: key.int32(),
          upstreamOffset: clampInt64(value.int64()),
          downstreamOffset: clampInt64(value.int64()),
          metadata: value.string(),
          ...readTopicId(record),
        }
      : null,
  )
}

/** Returns the record for the offset syncs topic. */
export function encodeOffsetSync(sync: OffsetSync): MirrorRecord {
  const record = encode((key, value) => {
    key.string(sync.topic)
    key.int32(sync.partition)
    value.int64(sync.upstreamOffset)
    value.int64(sync.downstreamOffset)
  })
  const headers = sync.runs && [{ key: RUNS_HEADER, value: encodeRuns(sync.runs) }]
  return addTopicId(headers === undefined ? record : { ...record, headers }, sync)
}

/** Reads a record of the offset syncs topic. */
export function decodeOffsetSync(record: MirrorRecord): OffsetSync | null {
  return decode(record, (key, value) => {
    const header = record.headers?.find(({ key: name }) => name === RUNS_HEADER)?.value
    return {
      topic: key.string(),
      partition: key.int32(),
      upstreamOffset: clampInt64(value.int64()),
      downstreamOffset: clampInt64(value.int64()),
      ...(header?.[0] === RUNS_VERSION ? { runs: decodeRuns(header) } : {}),
      ...readTopicId(record),
    }
  })
}

function addTopicId(record: MirrorRecord, { remoteTopicId }: OfRemoteTopic): MirrorRecord {
  if (remoteTopicId === undefined) return record
  const header = { key: TOPIC_ID_HEADER, value: Buffer.from(remoteTopicId) }
  return { ...record, headers: [...(record.headers ?? []), header] }
}

function readTopicId({ headers }: MirrorRecord): OfRemoteTopic {
  const value = headers?.find(({ key }) => key === TOPIC_ID_HEADER)?.value
  return value ? { remoteTopicId: value.toString() } : {}
}

/** A version byte, then four varlongs for each run, each relative to the offset before it. */
function encodeRuns(runs: readonly OffsetRun[]): Buffer {
  const numbers = runs.flatMap(({ fromOffset, upstreamOffset, downstreamOffset, count }, index) => {
    const previous = runs[index - 1] ?? { upstreamOffset: 0, downstreamOffset: 0, count: 0 }
    return [
      fromOffset - previous.upstreamOffset - previous.count,
      upstreamOffset - fromOffset,
      downstreamOffset - previous.downstreamOffset - previous.count,
      count,
    ]
  })
  const bytes = Buffer.alloc(numbers.reduce((size, number) => size + varintSize(number), 1))
  let position = bytes.writeUInt8(RUNS_VERSION)
  for (const number of numbers) position = writeVarint(bytes, position, number)
  return bytes
}

function decodeRuns(bytes: Buffer): OffsetRun[] {
  const cursor = new RecordCursor(bytes, 1, bytes.length)
  const read = () => clampInt64(cursor.readVarlong())
  const runs: OffsetRun[] = []
  while (cursor.position < bytes.length) {
    const previous = runs.at(-1) ?? { upstreamOffset: 0, downstreamOffset: 0, count: 0 }
    const fromOffset = previous.upstreamOffset + previous.count + read()
    runs.push({
      fromOffset,
      upstreamOffset: fromOffset + read(),
      downstreamOffset: previous.downstreamOffset + previous.count + read(),
      count: read(),
    })
  }
  return runs
}

function encode(write: (key: Writer, value: Writer) => void): MirrorRecord {
  const [key, value] = [new Writer(CHUNK_BYTES), new Writer(CHUNK_BYTES)]
  write(key, value)
  return { key: key.toBuffer(), value: value.toBuffer() }
}

function decode<Result>(
  { key, value }: MirrorRecord,
  read: (key: Reader, value: Reader) => Result | null,
): Result | null {
  if (key === null || value === null) return null
  const readers = [new Reader(key), new Reader(value)] as const
  try {
    const result = read(...readers)
    return readers.every(({ remaining }) => remaining === 0) ? result : null
  } catch (error) {
    if (error instanceof KafkaError) return null
    throw error
  }
}

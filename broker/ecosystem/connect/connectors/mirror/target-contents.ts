/**
 * Tells what a partition of the target contains. A mirror that has crashed before its first commit finds its own
 * copies there, so records alone prove nothing.
 */
import type { PartitionRange, TopicPartition } from '../../../../client/index.ts'
import type { RecordView } from '../../../../wire/record.ts'
import type { CheckedSides } from './checked-sides.ts'

/** Markers and aborted records can follow the newest record. */
const TAIL_OFFSETS = 5_000
const MAX_SEARCHED_OFFSETS = 200_000

/** A partition of the source, with all offsets of the same partition on the target. */
export interface FilledPartition extends TopicPartition {
  readonly remote: PartitionRange
  readonly usesAppendTime: boolean
}

/** True if the source also contains the newest record of the target. False if that cannot be read. */
export async function endsWithCopy(
  { source, target }: CheckedSides,
  filled: FilledPartition,
): Promise<boolean> {
  const { remote, usesAppendTime } = filled
  const last = { timestampMs: -1, key: '', value: '' }
  const toText = (bytes: Buffer | null) => bytes?.toString('base64') ?? 'null'
  await target.read([{ ...remote, from: Math.max(remote.from, remote.to - TAIL_OFFSETS) }], (record) => {
    last.timestampMs = Number(record.timestampMs)
    last.key = toText(record.key())
    last.value = toText(record.value())
    return true
  })
  if (last.timestampMs < 0) return false
  const [[range], [first]] = await Promise.all([
    source.readRanges([filled]),
    source.findOffsets([filled], usesAppendTime ? 0 : last.timestampMs),
  ])
  if (!range || !first || first.offset < 0) return false
  const isOriginal = (record: RecordView) =>
    (usesAppendTime || Number(record.timestampMs) === last.timestampMs) &&
    toText(record.key()) === last.key &&
    toText(record.value()) === last.value
  let isFound = false
  const to = Math.min(range.to, first.offset + MAX_SEARCHED_OFFSETS)
  await source.read([{ ...range, from: first.offset, to }], (record) => {
    isFound = isOriginal(record)
    return !isFound
  })
  return isFound
}

/** False if the source is empty, or if each record of the target is older than the first record of the source. */
export async function mayHaveNewerValues(
  { source, target }: CheckedSides,
  filled: FilledPartition,
): Promise<boolean> {
  const [first] = await source.findOffsets([filled], 0)
  if (!first) return true
  if (first.offset < 0) return false
  const [newer] = await target.findOffsets([filled.remote], Number(first.timestampMs))
  return !newer || newer.offset >= 0
}

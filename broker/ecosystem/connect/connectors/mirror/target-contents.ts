/**
 * Tells what a partition of the target contains. A mirror that has crashed before its first commit finds its own
 * copies there, so records alone prove nothing.
 */
import type { PartitionRange, TopicPartition } from '../../../../client/index.ts'
import type { RecordView } from '../../../../protocol/index.ts'
import type { CheckedSides } from './checked-sides.ts'

/** Markers and aborted records can follow the newest record. */
const TAIL_OFFSETS = 5_000
const MAX_SEARCHED_OFFSETS = 200_000

/** A partition of the source, with all offsets of the same partition on the target. */
export interface FilledPartition extends TopicPartition {
  readonly remote: PartitionRange
  readonly usesAppendTime: boolean
}

/** What identifies a record on both sides. */
interface Sample {
  readonly timestampMs: number
  readonly content: string
}

/** True if the source also contains the newest record of the target. False if that cannot be read. */
export async function endsWithCopy(
  { source, target }: CheckedSides,
  filled: FilledPartition,
): Promise<boolean> {
  const { remote, usesAppendTime } = filled
  let last: Sample | undefined
  await target.read([{ ...remote, from: Math.max(remote.from, remote.to - TAIL_OFFSETS) }], (record) => {
    last = toSample(record)
    return true
  })
  return last !== undefined && contains(source, filled, { ...last, usesAppendTime })
}

/** True if the target also contains the oldest record of the source. False if that cannot be read. */
export async function hasFirstRecord(
  { source, target }: CheckedSides,
  filled: FilledPartition,
): Promise<boolean> {
  const [range] = await source.readRanges([filled])
  let first: Sample | undefined
  await source.read(range ? [range] : [], (record) => {
    first ??= toSample(record)
    return false
  })
  return (
    first !== undefined &&
    contains(target, filled.remote, { ...first, usesAppendTime: filled.usesAppendTime })
  )
}

async function contains(
  side: CheckedSides['source'],
  partition: TopicPartition,
  { timestampMs, content, usesAppendTime }: Sample & { readonly usesAppendTime: boolean },
): Promise<boolean> {
  if (timestampMs < 0) return false
  const [[range], [first]] = await Promise.all([
    side.readRanges([partition]),
    side.findOffsets([partition], usesAppendTime ? 0 : timestampMs),
  ])
  if (!range || !first || first.offset < 0) return false
  let isFound = false
  const to = Math.min(range.to, first.offset + MAX_SEARCHED_OFFSETS)
  await side.read([{ ...range, from: first.offset, to }], (record) => {
    isFound =
      (usesAppendTime || Number(record.timestampMs) === timestampMs) && toSample(record).content === content
    return !isFound
  })
  return isFound
}

function toSample(record: RecordView): Sample {
  const parts = [record.key(), record.value()].map((bytes) => bytes?.toString('base64') ?? '-')
  return { timestampMs: Number(record.timestampMs), content: parts.join() }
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

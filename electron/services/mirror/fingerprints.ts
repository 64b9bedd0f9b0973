/** Reduces records to 53-bit checksums, so that two partitions can be compared although their offsets differ. */
import type { PartitionRange } from '#broker'
import type { Fingerprint } from './match-records.ts'
import type { MirrorView, SideName } from './mirror-view.ts'
import { fetchRanges, onSide, readTopicConfigs, toSideTopic } from './read-sides.ts'

/** A comparison keeps this many offsets of a source partition in memory, and twice as many of its copy. */
export const MAX_COMPARED_OFFSETS = 500_000

/** What decides how the records of a topic are compared. */
export interface TopicTraits {
  readonly isCompacted: boolean
  /** False if the target sets its own time. */
  readonly keepsTime: boolean
}

export async function readTraits(
  view: MirrorView,
  topics: Record<SideName, readonly string[]>,
): Promise<(topic: string) => TopicTraits> {
  const [source, target] = await Promise.all([
    readTopicConfigs(view, 'source', topics.source),
    readTopicConfigs(view, 'target', topics.target),
  ])
  return (topic) => ({
    isCompacted: [source, target].some((side) =>
      side.get(topic)?.get('cleanup.policy')?.value?.includes('compact'),
    ),
    keepsTime: target.get(topic)?.get('message.timestamp.type')?.value !== 'LogAppendTime',
  })
}

/** The range has the topic name of the source. */
export function readFingerprints(
  view: MirrorView,
  side: SideName,
  range: PartitionRange & Pick<TopicTraits, 'keepsTime'>,
): Promise<Fingerprint[]> {
  return onSide(view, side, async () => {
    const records: Fingerprint[] = []
    for await (const [reader] of fetchRanges(view, side, [
      { ...range, topic: toSideTopic(view, side, range.topic) },
    ]))
      reader?.read((record) => {
        const key = hash(record.key(), 0)
        const identity = hash(EMPTY, key + (range.keepsTime ? Number(record.timestampMs) : 0))
        const headers =
          record.headerCount === 0 ? null : record.bytes.subarray(record.headersStart, record.end)
        const content = hash(headers, hash(record.value(), identity))
        records.push({ offset: record.offset, key, identity, content, isTombstone: record.valueStart < 0 })
        return true
      })
    return records
  })
}

const EMPTY = Buffer.alloc(0)

/** Two multiplicative 32-bit hashes, mixed into 52 bits. It finds accidents, not forgeries. */
function hash(bytes: Buffer | null, seed: number): number {
  let low = 0x9e3779b9 ^ seed ^ Math.imul(bytes?.length ?? -1, 0x27d4eb2f)
  let high = 0x7f4a7c15 ^ (seed / 2 ** 32)
  for (let index = 0; bytes !== null && index < bytes.length; index += 1) {
    const byte = bytes[index] ?? 0
    low = Math.imul(low ^ byte, 0x85ebca6b)
    high = Math.imul(high ^ (low >>> 15), 0xc2b2ae35)
  }
  low = Math.imul(low ^ (high >>> 16) ^ (low >>> 13), 0x85ebca6b)
  high = Math.imul(high ^ low ^ (low >>> 16), 0xc2b2ae35)
  return (high >>> 12) * 2 ** 32 + (low >>> 0)
}

/** Reduces records to 53-bit checksums, so that two partitions can be compared although their offsets differ. */

import { assert } from '#broker/base'
import type { PartitionRange } from '#broker/client'
import { decodeMarker, type Int64, type RecordView, splitLogEntries } from '#broker/protocol'
import type { Fingerprint, Sides } from './match-records.ts'
import type { MirrorView, SideName } from './mirror-view.ts'
import { fetchRanges, onSide, pollSide, readTopicConfigs, toSideTopic } from './read-sides.ts'
import type { Bounds } from './worker-contract.ts'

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

type Range = PartitionRange & Pick<TopicTraits, 'keepsTime'> & Pick<Bounds, 'end'>

/** Returns the committed records, also those behind an open transaction. The ranges have the topic name of the source. */
export async function readFingerprints(view: MirrorView, ranges: Record<SideName, Range>): Promise<Sides> {
  const read = async (keepsTime: boolean) => {
    const [source, target] = await Promise.all([
      readRange(view, 'source', { ...ranges.source, keepsTime }),
      readRange(view, 'target', { ...ranges.target, keepsTime }),
    ])
    return { source, target }
  }
  const { keepsTime } = ranges.target
  const sides = await read(keepsTime)
  // The copy of a record without a timestamp gets the current time.
  return keepsTime && sides.source.some(({ hasTime }) => !hasTime) ? read(false) : sides
}

function readRange(view: MirrorView, side: SideName, range: Range): Promise<Fingerprint[]> {
  return onSide(view, side, async () => {
    const { from, to, end } = range
    const topic = toSideTopic(view, side, range.topic)
    const records: Fingerprint[] = []
    for await (const [reader] of fetchRanges(view, side, [{ ...range, topic, to: Math.min(to, end) }]))
      reader?.read((record) => {
        records.push(toFingerprint(record, range))
        return true
      })
    const held = await readHeld(view, side, { ...range, topic, from: Math.max(from, end) })
    assert((records.at(-1)?.offset ?? -1) < (held[0]?.offset ?? Infinity), 'the two reads do not overlap')
    return records.concat(held)
  })
}

/** Beyond the last stable offset, a broker lists no aborted transactions. The next marker of each producer decides. */
async function readHeld(view: MirrorView, side: SideName, range: Range): Promise<Fingerprint[]> {
  const client = view.client(side)
  const entries: { offset: number; producerId: Int64 | null; record?: Fingerprint; isCommit?: boolean }[] = []
  // The reader skips markers, so they are taken from its responses.
  const fetchBatches: typeof client.fetchBatches = async (query) => {
    const responses = await client.fetchBatches(query)
    for (const { records } of responses)
      for (const batch of splitLogEntries(records)) {
        if ('isLegacy' in batch || !batch.isControl || batch.baseOffset >= range.to) continue
        const marker = decodeMarker(records, batch)
        if (marker)
          entries.push({ offset: batch.baseOffset, producerId: batch.producerId, isCommit: marker.isCommit })
      }
    return responses
  }
  const source = { admin: client.admin, metadata: client.metadata.bind(client), fetchBatches }
  for await (const [reader] of pollSide(source, [range], {
    signal: view.signal,
    isolation: 'readUncommitted',
  }))
    reader?.read((record, batch) => {
      const producerId = batch.isTransactional ? batch.producerId : null
      entries.push({ offset: record.offset, producerId, record: toFingerprint(record, range) })
      return true
    })
  const outcomes = new Map<Int64 | null, boolean | undefined>([[null, true]])
  const committedRecords: Fingerprint[] = []
  for (const { producerId, record, isCommit } of entries.sort((a, b) => b.offset - a.offset))
    if (record === undefined) outcomes.set(producerId, isCommit)
    else if (outcomes.get(producerId)) committedRecords.push(record)
  return committedRecords.reverse()
}

function toFingerprint(record: RecordView, { keepsTime }: Range): Fingerprint {
  const key = hash(record.key(), 0)
  const identity = hash(EMPTY, key + (keepsTime ? Number(record.timestampMs) : 0))
  const headers = record.headerCount === 0 ? null : record.bytes.subarray(record.headersStart, record.end)
  const content = hash(headers, hash(record.value(), identity))
  return {
    offset: record.offset,
    key,
    identity,
    content,
    isTombstone: record.valueStart < 0,
    hasTime: record.timestampMs >= 0,
  }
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

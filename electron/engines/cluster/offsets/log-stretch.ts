/** Turns fetched batches of `__consumer_offsets` into stretches of the log, with the records of some groups. */
import type { TopicMetadata } from '#broker/client'
import { decodeMarker, forEachRecord, splitLogEntries } from '#broker/protocol'
import { type CoordinatorRecord, decodeRecord } from '#broker/server'
import { toOperations } from '../rights/rights.ts'

/** The key types of offsets, of classic groups, and of the members of consumer and Streams groups. */
const KEY_TYPES = new Set([0, 1, 2, 5, 8, 19, 22])
/** Each key starts with its type, and the length of the group id. */
const KEY_HEAD_BYTES = 4
const MAX_WITNESSES = 50

/** A record of a wanted group, or the marker that ends a transaction. */
type LogEntry = { readonly timeMs: number; readonly producerId: string | null } & (
  | { readonly groupId: string; readonly record: CoordinatorRecord }
  | { readonly isCommit: boolean }
)

/** A range of the log that was read without a gap. */
export interface Stretch {
  readonly fromOffset: number
  readonly toOffset: number
  readonly sizeBytes: number
  readonly fromMs: number
  readonly toMs: number
  /** The time of the first record after the last offset that compaction has removed. 0 if none is missing. */
  readonly compactedUntilMs: number
  readonly entries: readonly LogEntry[]
  /** Some of the groups that have records here. They show by which rule the cluster places groups. */
  readonly witnesses: readonly string[]
}

export interface GroupEvent {
  readonly timeMs: number
  readonly record: CoordinatorRecord
}

/** True if the metadata of all topics shows that the login may read `__consumer_offsets`. */
export function mayReadLog(topic: TopicMetadata | undefined): topic is TopicMetadata {
  if (topic === undefined || topic.error !== null || topic.authorizedOperations === undefined) return false
  return toOperations(topic.authorizedOperations).includes('READ')
}

/** Returns null without a complete batch in the range. @throws KafkaError for a record that does not decode. */
export function parseStretch(
  bytes: Buffer,
  range: { readonly from: number; readonly to: number },
  groupIds: Pick<ReadonlySet<string>, 'has'>,
): Stretch | null {
  const entries: LogEntry[] = []
  const witnesses = new Set<string>()
  let [toOffset, sizeBytes, fromMs, toMs, compactedUntilMs] = [range.from, 0, Infinity, 0, 0]
  for (const batch of splitLogEntries(bytes)) {
    if (toOffset >= range.to) break
    // Such messages are years old, so they count as missing.
    if ('isLegacy' in batch) continue
    const timeMs = Number(batch.maxTimestampMs)
    if (batch.baseOffset > toOffset || batch.recordCount <= batch.lastOffsetDelta) compactedUntilMs = timeMs
    sizeBytes += batch.sizeBytes
    fromMs = Math.min(fromMs, timeMs)
    toMs = Math.max(toMs, timeMs)
    toOffset = Math.min(range.to, batch.lastOffset + 1)
    const producerId = batch.isTransactional ? String(batch.producerId) : null
    const marker = batch.isControl ? decodeMarker(bytes, batch) : null
    if (marker !== null) entries.push({ timeMs, producerId, isCommit: marker.isCommit })
    if (batch.isControl) continue
    forEachRecord(bytes, batch, (view) => {
      const key = view.offset >= range.from && view.offset < range.to ? view.key() : null
      if (key === null || key.length < KEY_HEAD_BYTES || !KEY_TYPES.has(key.readInt16BE(0))) return
      const groupId = key.toString('utf8', KEY_HEAD_BYTES, KEY_HEAD_BYTES + key.readUInt16BE(2))
      if (witnesses.size < MAX_WITNESSES) witnesses.add(groupId)
      const record = groupIds.has(groupId) ? decodeRecord(key, view.value()) : null
      if (record !== null) entries.push({ timeMs, producerId, groupId, record })
    })
  }
  if (toOffset === range.from) return null
  return {
    fromOffset: range.from,
    toOffset,
    sizeBytes,
    fromMs,
    toMs,
    compactedUntilMs,
    entries,
    witnesses: [...witnesses],
  }
}

/** Sorts stretches that do not overlap, and joins those that touch. */
export function joinStretches(stretches: readonly Stretch[]): Stretch[] {
  const joined: Stretch[] = []
  for (const next of stretches.toSorted((a, b) => a.fromOffset - b.fromOffset)) {
    const last = joined.at(-1)
    if (last?.toOffset !== next.fromOffset) joined.push(next)
    else
      joined[joined.length - 1] = {
        ...last,
        toOffset: next.toOffset,
        sizeBytes: last.sizeBytes + next.sizeBytes,
        toMs: next.toMs,
        compactedUntilMs: Math.max(last.compactedUntilMs, next.compactedUntilMs),
        entries: last.entries.concat(next.entries),
        witnesses: [...new Set([...last.witnesses, ...next.witnesses])].slice(0, MAX_WITNESSES),
      }
  }
  return joined
}

/** Returns what has taken effect. The offsets of a transaction do so at its commit, and not at all without one. */
export function listEvents({ entries }: Stretch, groupId: string): GroupEvent[] {
  const pendingByProducer = new Map<string | null, CoordinatorRecord[]>()
  return entries.flatMap(({ timeMs, producerId, ...entry }) => {
    const pending = pendingByProducer.get(producerId) ?? []
    if ('isCommit' in entry) {
      pendingByProducer.delete(producerId)
      return entry.isCommit ? pending.map((record) => ({ timeMs, record })) : []
    }
    if (entry.groupId !== groupId) return []
    if (producerId === null) return { timeMs, record: entry.record }
    pending.push(entry.record)
    pendingByProducer.set(producerId, pending)
    return []
  })
}

/** Finds the offsets that an audit covers. They come from the brokers, and not from the audit statement. */

import { assert, MINUTE_MS } from '#broker/base'
import type { TopicPartition } from '#broker/client'
import type { AuditOptions, AuditRole } from '#broker/model'
import { type LogReader, listPositions, type Offsets, offsetOf, toOffsets } from './read-logs.ts'

/** The audit also reads this period before `sinceMs`, because the clocks of two producers differ. */
export const SINCE_MARGIN_MS = 5 * MINUTE_MS

/** Invariant: `start <= keptStart <= readStart <= stableEnd <= end`. The ends are exclusive. */
export interface AuditRange extends TopicPartition {
  readonly role: AuditRole
  readonly start: number
  /** Retention has deleted the offsets before this one. */
  readonly keptStart: number
  /** The records before this one are too old for `sinceMs`. */
  readonly readStart: number
  /** An open transaction hides the offsets from here on. */
  readonly stableEnd: number
  readonly end: number
  /** True if a record that still exists is older than `sinceMs`. The deleted ones are then older too. */
  readonly startsBeforeSince: boolean
  /** The timestamp of the first record that still exists. Null if nothing is deleted, or nothing is left. */
  readonly firstKeptMs: number | null
}

/** `firstEnds` are the ends at the start of the audit. Later inputs are not audited, but later outputs are. */
export async function readAuditRanges(
  { from, to, deadLetters = [], startOffsets = [], sinceMs }: AuditOptions,
  {
    logs,
    firstEnds,
    stableEnds,
  }: { readonly logs: LogReader } & Readonly<Record<'firstEnds' | 'stableEnds', Offsets>>,
): Promise<AuditRange[]> {
  const starts = toOffsets(startOffsets)
  const [logStarts, readStarts] = await Promise.all([
    logs.starts(),
    sinceMs === undefined ? null : logs.firstOffsetsFrom(Math.max(0, sinceMs - SINCE_MARGIN_MS)),
  ])
  const partitions = listPositions(logStarts, [...from, ...to, ...deadLetters])
  const trimmed = partitions.filter((each) => each.offset > Math.max(0, offsetOf(starts, each)))
  const timesMs = await logs.firstTimestamps(trimmed)
  return partitions.map((position): AuditRange => {
    const { topic, partition } = position
    const role = from.includes(topic) ? 'input' : to.includes(topic) ? 'output' : 'dead-letter'
    const end = Math.max(offsetOf(firstEnds, position), role === 'input' ? 0 : offsetOf(stableEnds, position))
    const clamp = (offset: number, min: number) => Math.min(Math.max(offset, min), end)
    const start = clamp(offsetOf(starts, position), 0)
    const keptStart = clamp(position.offset, start)
    const stableEnd = clamp(offsetOf(stableEnds, position), keptStart)
    const found = readStarts === null ? keptStart : offsetOf(readStarts, position)
    const readStart = found < 0 ? stableEnd : Math.min(clamp(found, keptStart), stableEnd)
    assert(keptStart <= readStart, 'the audit reads no deleted offset', { position, readStart })
    const firstKeptMs = timesMs[trimmed.indexOf(position)] ?? null
    const startsBeforeSince = sinceMs !== undefined && firstKeptMs !== null && firstKeptMs < sinceMs
    return {
      topic,
      partition,
      role,
      start,
      keptStart,
      readStart,
      stableEnd,
      end,
      startsBeforeSince,
      firstKeptMs,
    }
  })
}

/** Returns the number of deleted offsets that are in the audited period, or may be. */
export function countDeleted({ start, keptStart, startsBeforeSince }: AuditRange): number {
  return startsBeforeSince ? 0 : keptStart - start
}

/**
 * Reads when the next record of a group was written. A broker sends at least one batch, so a remote cluster has a budget
 * of bytes. A group that stands still costs one batch. For one that moves, the time is interpolated until the next fetch.
 */

import { BoundedCache, KIB, MIB, MINUTE_MS, partitionKey } from '#broker/base'
import { KafkaError } from '#broker/protocol'
import { type ClusterView, toOperations } from '../../engines/cluster/index.ts'
import { inParallel } from '../../runtime/in-parallel.ts'
import { boundAges } from './bound-ages.ts'
import { type Position, readNextRecords, splitIntoRounds } from './read-next-records.ts'

/** `maxAgeMs` applies to the reading of a group that has moved. */
const LIMITS = {
  local: { burstBytes: 64 * MIB, bytesPerMinute: 64 * MIB, maxAgeMs: 0 },
  remote: { burstBytes: 2 * MIB, bytesPerMinute: 128 * KIB, maxAgeMs: MINUTE_MS },
} as const
/** How many bursts may be spent when a position is fetched. A cluster has many idle groups, and they must not use up all. */
const BURSTS = { stalled: 8, running: 2, idle: 1 } as const
const MAX_POSITIONS_PER_CALL = 4_096
const MAX_PARALLEL_ROUNDS = 8
const MAX_REMEMBERED_POSITIONS = 50_000
/** A fetch that has found no committed record is repeated after this time. */
const RETRY_AFTER_MS = MINUTE_MS

/** Where a group waits. */
export interface WaitingPosition extends Position {
  readonly groupId: string
  /** The last stable offset, if it is known. */
  readonly stableOffset?: number | undefined
  /** True if the group was here in the snapshot before. The time of such a position is read, and not interpolated. */
  readonly isStanding?: boolean
  /** A group may be stuck at a `stalled` position. No consumer is known to work at an `idle` position. */
  readonly urgency: keyof typeof BURSTS
}

export interface RecordTime {
  /** The first offset from the position on that can hold a record. Absent if the time is no reading of this position. */
  readonly offset?: number
  /** Null if no record follows, or if it has no timestamp. */
  readonly timestampMs: number | null
  /** True if the record belongs to an open transaction. */
  readonly isHeld: boolean
  /** True if the record was not read, for lack of a right or of budget. It can be older. */
  readonly isBound?: boolean
}

interface Reading {
  readonly offset: number
  readonly endOffset: number
  readonly readAtMs: number
  readonly time: RecordTime | null
}

interface Memory {
  readonly readings: BoundedCache<string, Reading>
  spentBytes: number
  spentAtMs: number
}

const toOffsetKey = (row: Position) => `${partitionKey(row)} ${row.offset}`

const memories = new WeakMap<ClusterView, Memory>()

/** Returns the times that are known within the budget and before `signal` aborts. The first positions have priority. */
export async function readRecordTimes<Row extends WaitingPosition>(
  client: ClusterView,
  positions: readonly Row[],
  { nowMs, signal }: { readonly nowMs: number; readonly signal: AbortSignal },
): Promise<Map<Row, RecordTime>> {
  if (positions.length === 0) return new Map()
  const limits = LIMITS[client.link === null ? 'local' : 'remote']
  const memory = memories.get(client) ?? {
    readings: new BoundedCache<string, Reading>(MAX_REMEMBERED_POSITIONS),
    spentBytes: 0,
    spentAtMs: nowMs,
  }
  memories.set(client, memory)
  const refundBytes = (Math.max(0, nowMs - memory.spentAtMs) / MINUTE_MS) * limits.bytesPerMinute
  Object.assign(memory, { spentBytes: Math.max(0, memory.spentBytes - refundBytes), spentAtMs: nowMs })
  const names = [...new Set(positions.map(({ topic }) => topic))]
  const { topics } = await client.metadata({ topics: names, signal })
  // A topic that was created again has other records at the same offsets.
  const keyOf = (row: Row) => `${topics.get(row.topic)?.topicId} ${partitionKey(row)} ${row.groupId}`
  const findReading = (row: Row) => {
    const reading = memory.readings.get(keyOf(row))
    return reading !== undefined && reading.offset <= row.offset ? reading : undefined
  }
  const isOutdated = (row: Row) => {
    const reading = findReading(row)
    if (reading === undefined) return false
    const { time, endOffset, readAtMs } = reading
    const { offset = reading.offset, isHeld = false } = time ?? {}
    if (offset < row.offset)
      return (
        (row.isStanding && !time?.isBound) ||
        time?.timestampMs === null ||
        nowMs - readAtMs >= limits.maxAgeMs
      )
    const hasNewRecords = offset >= endOffset && offset < row.endOffset
    const isReleased = isHeld && (row.stableOffset ?? 0) > offset
    return hasNewRecords || isReleased || ((time === null || isHeld) && nowMs - readAtMs >= RETRY_AFTER_MS)
  }
  // Brokers log a refused fetch.
  const mayRead = ({ topic }: Row) => {
    const operations = topics.get(topic)?.authorizedOperations
    return operations === undefined || toOperations(operations).includes('READ')
  }
  const due = [...positions.filter((row) => !findReading(row)), ...positions.filter(isOutdated)]
  const bounded = positions.filter((row) => findReading(row)?.time?.isBound && !isOutdated(row))
  const wanted = [...due, ...bounded].filter(mayRead).sort((a, b) => BURSTS[b.urgency] - BURSTS[a.urgency])
  const hasBudget = ({ urgency }: Row) => memory.spentBytes < BURSTS[urgency] * limits.burstBytes
  const unaffordable = new Set<Row>()
  // Several groups often stand at the same offset.
  const byOffset = Map.groupBy(wanted, toOffsetKey)
  const firstRows = [...byOffset.values()].flatMap(([first]) => first ?? []).slice(0, MAX_POSITIONS_PER_CALL)
  const rounds = [...Map.groupBy(firstRows, ({ urgency }) => urgency).values()].flatMap(splitIntoRounds)
  await inParallel(rounds, MAX_PARALLEL_ROUNDS, async (round) => {
    const shouldStop = () => signal.aborted || !round.every(hasBudget)
    const onFetched = (sizeBytes: number) => void (memory.spentBytes += sizeBytes)
    const options = { maxBytes: limits.bytesPerMinute, onFetched, shouldStop, signal }
    const times = shouldStop() ? null : await readNextRecords(client, round, options)
    for (const first of round) {
      const time = times?.get(first) ?? null
      for (const row of byOffset.get(toOffsetKey(first)) ?? []) {
        if (time === null && shouldStop()) unaffordable.add(row)
        else
          memory.readings.set(keyOf(row), {
            offset: row.offset,
            endOffset: row.endOffset,
            readAtMs: nowMs,
            time,
          })
      }
    }
  })
  // A single offset can be the marker of a transaction, which no consumer commits.
  const hidden = due
    .filter((row) => (!mayRead(row) || unaffordable.has(row)) && row.endOffset - row.offset > 1)
    .slice(0, MAX_POSITIONS_PER_CALL)
  const agesMs = await boundAges(client, hidden, { nowMs, signal }).catch((error: unknown) => {
    // The fetched times still count.
    if (error instanceof KafkaError || signal.aborted) return []
    throw error
  })
  for (const [index, ageMs] of agesMs.entries()) {
    const row = hidden[index]
    const time = ageMs === 0 ? null : { timestampMs: nowMs - ageMs, isHeld: false, isBound: true }
    if (row !== undefined)
      memory.readings.set(keyOf(row), { offset: row.offset, endOffset: row.endOffset, readAtMs: nowMs, time })
  }
  return new Map(
    positions.flatMap((row) => {
      const { offset = 0, time = null } = findReading(row) ?? {}
      if (time === null) return []
      if (row.offset <= (time.offset ?? offset)) return [[row, time]]
      if (time.timestampMs === null) return []
      const unreadRatio = (row.endOffset - row.offset) / (row.endOffset - offset)
      const timestampMs = nowMs - (nowMs - time.timestampMs) * unreadRatio
      return [[row, { timestampMs, isHeld: false, ...(time.isBound && { isBound: true }) }]]
    }),
  )
}

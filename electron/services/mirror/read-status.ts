/** Reads the lag of a mirror and the positions of its groups. What one side cannot tell is null. */

import { describeError, MINUTE_MS, partitionKey } from '#broker/base'
import type { Isolation, TopicPartition } from '#broker/client'
import { decodeHeartbeat, HEARTBEATS_TOPIC } from '#broker/ecosystem/connect/index'
import { systemRuntime } from '#broker/system'
import { incomplete } from '#contract/caveat'
import type { ServerFinding } from '#contract/kafka/connect'
import type { GroupPosition, MirrorStatus, PartitionLag } from '#contract/kafka/mirror'
import { readEndOffsets } from '../../engines/cluster/index.ts'
import { checkSchemaIds } from './check-schema-ids.ts'
import { findGaps, findOpenTransactions } from './find-gaps.ts'
import type { MirrorView, SideName } from './mirror-view.ts'
import {
  fetchRanges,
  onSide,
  pollSide,
  readBounds,
  readGroups,
  readTopics,
  type SideTopics,
} from './read-sides.ts'
import type { Bounds } from './worker-contract.ts'

/** One poll fetches the oldest waiting record of this many partitions: those with the highest lag. */
const MAX_TIME_LOOKUPS = 64
/** Other mirrors write to the same topic. */
const HEARTBEAT_RECORDS = 200
const SCHEMA_CHECK_INTERVAL_MS = MINUTE_MS

type Side = Awaited<ReturnType<typeof readSide>>

export async function readStatus(view: MirrorView): Promise<MirrorStatus> {
  const findings: ServerFinding[] = []
  const tolerate = <Result>(request: Promise<Result>) =>
    request.catch((error: unknown) => {
      view.signal.throwIfAborted()
      findings.push({ level: 'error', text: describeError(error) })
      return null
    })
  // The target comes first, so that an offset there is never newer than the offset on the source.
  const target = await tolerate(readSide(view, 'target'))
  if (target !== null) await tolerate(onSide(view, 'target', () => view.readCheckpoints()))
  const source = await tolerate(readSide(view, 'source'))
  const { offsetSyncsSide } = view.names
  const [heartbeatMs] = await Promise.all([
    target && tolerate(onSide(view, 'target', () => readHeartbeat(view))),
    { source, target }[offsetSyncsSide] && tolerate(onSide(view, offsetSyncsSide, () => view.readSyncs())),
  ])
  const { counts, partitions } = source?.topics ?? findCopiedTopics(view, target)
  const lags = new Map(
    partitions.map((partition) => [partitionKey(partition), toLag(view, partition, { source, target })]),
  )
  if (source !== null) {
    findings.push(...findGaps(view, source), ...getSchemaFindings(view, source.topics))
    await tolerate(
      onSide(view, 'source', () => addAges(view, lags, { partitions, isolation: 'readCommitted' })),
    )
    const held = await tolerate(findOpenTransactions(view, source, { waits: false }))
    findings.push(...(held?.findings ?? []))
    await tolerate(
      onSide(view, 'source', () => addHeldLag(view, lags, { ...source, partitions: held?.partitions ?? [] })),
    )
  }
  return {
    caveats: [source, target].flatMap((side) => side?.caveats ?? []),
    readAtMs: Math.floor(systemRuntime.clock.nowMs()),
    heartbeatMs,
    topics: [...counts].map(([topic, length]) => ({
      topic,
      remoteTopic: view.names.toRemoteTopic(topic),
      partitions: Array.from({ length }).flatMap(
        (_, partition) => lags.get(partitionKey({ topic, partition })) ?? [],
      ),
    })),
    groups: toGroups(view, { source, target }, { partitions, lags }),
    excludedGroupIds: source?.groups.excludedGroupIds ?? [],
    hasReadAllGroups: source?.groups.isComplete ?? false,
    findings,
  }
}

async function readSide(view: MirrorView, side: SideName) {
  const topics = await readTopics(view, side)
  const [bounds, groups] = await Promise.all([
    readBounds(view, side, topics.partitions),
    readGroups(view, side, { findsExcluded: side === 'source' }),
  ])
  const silentCount = topics.partitions.length - bounds.size
  const silence =
    silentCount > 0
      ? [incomplete('unreadable', `${silentCount} partitions of ${view.call[side].name} do not answer.`)]
      : []
  return { topics, bounds, groups, caveats: [...topics.caveats, ...groups.caveats, ...silence] }
}

/** A copy that keeps the name of its source looks like any other topic of the target. Only a position proves it. */
function findCopiedTopics(view: MirrorView, target: Side | null): Pick<SideTopics, 'counts' | 'partitions'> {
  const { counts = [], partitions = [] } = target?.topics ?? {}
  const copiedTopics = new Set(
    partitions
      .filter((row) => view.names.toRemoteTopic(row.topic) !== row.topic || view.findPosition(row) !== null)
      .map(({ topic }) => topic),
  )
  return {
    counts: new Map([...counts].filter(([topic]) => copiedTopics.has(topic))),
    partitions: partitions.filter(({ topic }) => copiedTopics.has(topic)),
  }
}

function toLag(
  view: MirrorView,
  partition: TopicPartition,
  sides: Record<SideName, Side | null>,
): PartitionLag {
  const key = partitionKey(partition)
  const bounds: Bounds | undefined = sides.source?.bounds.get(key)
  const position = view.findPosition(partition)?.latest ?? bounds?.start ?? null
  const lagRecords =
    bounds === undefined ? null : Math.max(0, bounds.end - Math.max(position ?? 0, bounds.start))
  return {
    partition: partition.partition,
    position,
    endOffset: bounds?.end ?? null,
    remoteEndOffset: sides.target?.bounds.get(key)?.end ?? null,
    lagRecords,
    behindMs: lagRecords === 0 ? 0 : null,
  }
}

/** Extends the lag to the high watermark, in partitions whose transaction stays open. */
async function addHeldLag(
  view: MirrorView,
  lags: Map<string, PartitionLag>,
  { partitions, bounds }: Pick<Side, 'bounds'> & { readonly partitions: readonly TopicPartition[] },
) {
  for (const key of partitions.map(partitionKey)) {
    const [lag, own] = [lags.get(key), bounds.get(key)]
    if (lag === undefined || own === undefined) continue
    const heldCount = own.highWatermark - Math.max(own.end, lag.position ?? 0)
    const lagRecords = (lag.lagRecords ?? 0) + heldCount
    if (heldCount > 0) lags.set(key, { ...lag, endOffset: own.highWatermark, lagRecords, behindMs: null })
  }
  await addAges(view, lags, { partitions, isolation: 'readUncommitted' })
}

/** Sets `behindMs`. If only transaction markers and aborted records wait, the partition has no lag. */
async function addAges(
  view: MirrorView,
  lags: Map<string, PartitionLag>,
  {
    partitions,
    isolation,
  }: { readonly partitions: readonly TopicPartition[]; readonly isolation: Isolation },
) {
  // A record that can still be aborted is not remembered.
  const oldestRecords: typeof view.memory.oldestRecords =
    isolation === 'readCommitted' ? view.memory.oldestRecords : new Map()
  const waiting = partitions.flatMap((partition) => {
    const lag = lags.get(partitionKey(partition))
    if (!lag?.lagRecords || lag.endOffset === null) return []
    return [
      {
        ...partition,
        lag,
        key: partitionKey(partition),
        from: lag.endOffset - lag.lagRecords,
        to: lag.endOffset,
      },
    ]
  })
  const lookups = new Map(
    waiting
      .filter(({ key, from }) => oldestRecords.get(key)?.position !== from)
      .sort((a, b) => b.to - b.from - (a.to - a.from))
      .slice(0, MAX_TIME_LOOKUPS)
      .map((range) => [range.key, range]),
  )
  for await (const readers of pollSide(view.client('source'), [...lookups.values()], {
    signal: view.signal,
    isolation,
  }))
    for (const reader of readers)
      reader.read(({ timestampMs }) => {
        const key = partitionKey(reader)
        oldestRecords.set(key, { position: lookups.get(key)?.from ?? -1, timeMs: Number(timestampMs) })
        reader.seek({ offset: reader.endOffset, endOffset: reader.endOffset })
        return false
      })
  const nowMs = systemRuntime.clock.nowMs()
  for (const { key, from, lag } of waiting) {
    const oldest = oldestRecords.get(key)
    if (oldest?.position === from)
      lags.set(key, {
        ...lag,
        behindMs: oldest.timeMs < 0 ? null : Math.max(0, Math.round(nowMs - oldest.timeMs)),
      })
    else if (lookups.has(key)) lags.set(key, { ...lag, lagRecords: 0, behindMs: 0 })
  }
}

/** The check runs in the background, so that a slow registry does not hold up the lag. */
function getSchemaFindings(view: MirrorView, topics: SideTopics): readonly ServerFinding[] {
  const { memory } = view
  const atMs = systemRuntime.clock.monotonicMs()
  if (memory.schemaCheck === null || atMs - memory.schemaCheck.atMs > SCHEMA_CHECK_INTERVAL_MS) {
    const check = { atMs, findings: memory.schemaCheck?.findings ?? [] }
    memory.schemaCheck = check
    const lastingView = view.withSignal(AbortSignal.timeout(SCHEMA_CHECK_INTERVAL_MS))
    void checkSchemaIds(lastingView, topics).then((findings) => (check.findings = findings))
  }
  return memory.schemaCheck.findings
}

async function readHeartbeat(view: MirrorView): Promise<number | null> {
  const { sourceAlias, targetAlias } = view.names
  const partition = { topic: HEARTBEATS_TOPIC, partition: 0 }
  const [to = 0] = (await readEndOffsets(view.client('target'), [partition], view.signal)).values()
  let timeMs: number | null = null
  for await (const [reader] of fetchRanges(view, 'target', [
    { ...partition, from: Math.max(0, to - HEARTBEAT_RECORDS), to },
  ]))
    reader?.read((record) => {
      const heartbeat = decodeHeartbeat({ key: record.key(), value: record.value() })
      if (heartbeat?.sourceAlias === sourceAlias && heartbeat.targetAlias === targetAlias)
        timeMs = heartbeat.timestampMs
      return true
    })
  return timeMs
}

function toGroups(
  { memory, names }: MirrorView,
  { source, target }: Record<SideName, Side | null>,
  { partitions, lags }: { partitions: readonly TopicPartition[]; lags: ReadonlyMap<string, PartitionLag> },
): MirrorStatus['groups'] {
  const remoteOffsets = new Map(target?.groups.offsets)
  // Without the source, the checkpoints tell which groups it had.
  const groups =
    source?.groups.offsets ?? [...memory.checkpoints.keys()].sort().map((groupId) => [groupId, null] as const)
  return groups.flatMap(([groupId, offsets]) => {
    let checkpointMs: number | null = null
    const positions = partitions.flatMap(({ topic, partition }): GroupPosition[] => {
      const key = partitionKey({ topic, partition })
      const checkpoint = memory.checkpoints
        .get(groupId)
        ?.get(partitionKey({ topic: names.toRemoteTopic(topic), partition }))
      const committedOffset = offsets?.[key] ?? null
      if (committedOffset === null && (offsets !== null || checkpoint === undefined)) return []
      if (checkpoint !== undefined) checkpointMs = Math.max(checkpointMs ?? 0, checkpoint.timeMs)
      const position = {
        topic,
        partition,
        committedOffset,
        translatedOffset: checkpoint?.downstreamOffset ?? null,
        remoteCommittedOffset: remoteOffsets.get(groupId)?.[key] ?? null,
        maxRepeatedCount: 0,
      }
      if (checkpoint === undefined)
        return [{ ...position, translation: target === null ? 'unknown' : 'none' }]
      const now = committedOffset === null ? null : memory.translator.translate(position, committedOffset)
      // A checkpoint can know more than the offset syncs that are left, unless the group has gone back since.
      const isReset = checkpoint.upstreamOffset > (committedOffset ?? 0)
      const furthestOffset = Math.max(
        isReset ? 0 : checkpoint.downstreamOffset,
        now === null ? 0 : now.offset + now.maxRepeatedCount,
      )
      const resumeOffset = position.remoteCommittedOffset ?? checkpoint.downstreamOffset
      const nextOffset = Math.max(committedOffset ?? 0, source?.bounds.get(key)?.start ?? 0)
      const next = memory.translator.translate(position, nextOffset)
      const isCopyDeleted =
        next?.maxRepeatedCount === 0 && next.offset < (target?.bounds.get(key)?.start ?? 0)
      if (now !== null && (resumeOffset > furthestOffset || isCopyDeleted))
        return [{ ...position, translation: 'skips' }]
      const lag = lags.get(key)
      if (committedOffset !== null && lag?.lagRecords && committedOffset > (lag.position ?? 0))
        return [{ ...position, translation: 'ahead' }]
      if (now === null) return [{ ...position, translation: 'unknown' }]
      const maxRepeatedCount = Math.max(0, now.offset + now.maxRepeatedCount - resumeOffset)
      return [{ ...position, maxRepeatedCount, translation: maxRepeatedCount === 0 ? 'exact' : 'repeats' }]
    })
    const hasRemoteMembers = target?.groups.activeGroupIds.includes(groupId) ?? false
    return positions.length === 0 ? [] : [{ groupId, checkpointMs, hasRemoteMembers, positions }]
  })
}

/** Describes a persistent query for its page. */

import { partitionForKey } from '../../../client/index.ts'
import type { PlainCaveat } from '../../../model/index.ts'
import { fromLatin1, readKey, toId } from '../../streams/index.ts'
import type { PersistentQuery } from '../engine/index.ts'
import { toCaveats } from '../server/editor-events.ts'
import type { KsqlServer } from '../server/ksql-server.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { type Candidate, explainMiss, findOtherSide, hasUnreadableKeys, simplifyKey } from './join-miss.ts'
import { SAMPLE_INTERVAL_MS } from './query-watch.ts'
import { countStage } from './stages.ts'
import { findOpenWindows, MAX_SCANNED_ENTRIES, type QueryState } from './state-rows.ts'

const MAX_VERSIONS = 50

const RECENT_STATE: PlainCaveat = {
  code: 'limited',
  effect: 'incomplete',
  message: 'The state contains only recent records. A dry run also reads older records.',
}

/** Returns the stores of a query. @throws KsqlError if it has no plan. */
export function stateOf({ queries }: KsqlServer, query: PersistentQuery): QueryState {
  const { runner, watch } = queries.runOf(query.id) ?? {}
  if (!watch) throw new KsqlError(`The query ${query.id} does not run.`)
  return { map: watch.map, storePartitions: runner?.storePartitions ?? [], advancedToMs: -1 }
}

/** The counts are those of the last `periodMs`, or since the start. */
export function inspectQuery(server: KsqlServer, query: PersistentQuery, periodMs: number | null) {
  const { id, sql, sources, sink, kind, plan } = query
  const { runner, watch } = server.queries.runOf(id) ?? {}
  const metrics = runner?.metrics()
  const applicationId = server.queries.applicationIdOf(id)
  const description = {
    query: {
      id,
      sql,
      sources,
      sink: kind === 'SOURCE_TABLE' ? null : sink,
      ...server.queries.statusOf(query),
      caveats: toCaveats(server.queries.statusOf(query).warnings),
    },
    applicationId,
    internalTopics:
      plan?.topology.describe().internalTopics.map(({ name }) => `${applicationId}-${name}`) ?? [],
    versions: server
      .commands()
      .flatMap(({ changes }) =>
        changes.flatMap((change) =>
          change.type === 'putQuery' && change.query.id === id ? change.query.sql : [],
        ),
      )
      .slice(-MAX_VERSIONS),
    maxStateBytes: server.maxStateBytes,
    restoredCount: metrics?.restoredCount ?? 0,
    partitions: metrics?.partitions ?? [],
  }
  if (!watch) return { ...description, startedAtMs: null, stages: [], stores: [], openWindows: null }
  const state = stateOf(server, query)
  const now = { atMs: server.parts.runtime.clock.nowMs(), steps: metrics?.steps ?? [] }
  const recent = watch.since(now, SAMPLE_INTERVAL_MS)
  const stages = watch.map
    .describeStages(watch.since(now, periodMs).steps, state.storePartitions)
    .map((counts, index) => {
      const stage = watch.map.stages[index]
      const topics = stage?.steps
        .flatMap(({ source }) => source?.topics ?? [])
        .map(({ name, isInternal }) => (isInternal ? `${applicationId}-${name}` : name))
      const lags = description.partitions.flatMap(({ topic, lagRecords }) =>
        topics?.includes(topic) ? [lagRecords] : [],
      )
      return {
        ...counts,
        recordsPerSec:
          stage &&
          (1_000 * countStage(stage, recent.steps).outCount) / Math.max(1_000, now.atMs - recent.atMs),
        lagRecords:
          lags.length === 0 || lags.includes(null)
            ? undefined
            : lags.reduce((sum: number, lag) => sum + (lag ?? 0), 0),
      }
    })
  return {
    ...description,
    startedAtMs: watch.startedAtMs,
    stages,
    stores: watch.map.describeStores(),
    openWindows: findOpenWindows(state),
  }
}

/** Looks for the partner of a dropped record in the state that the other side has now. Yields after each key. @throws KsqlError */
export function* explainDrop(server: KsqlServer, query: PersistentQuery, dropId: number) {
  const { map, storePartitions } = stateOf(server, query)
  const { runner, watch } = server.queries.runOf(query.id) ?? {}
  const { event, drop } = watch?.dropsOf('no-match').find(({ id }) => id === dropId) ?? {}
  if (event === undefined || drop === undefined)
    throw new KsqlError('This dropped record is no longer kept, because newer ones have replaced it.')
  const join = map.node(event.step)
  const other = findOtherSide(map, join, map.senderOf(event))
  const parts = storePartitions.filter(({ store }) => store.spec.name === other?.storeName)
  if (other === null || parts[0] === undefined) return { miss: null, caveats: [RECENT_STATE] }
  const viewer = map.viewerOf(other.node)
  const { key, timestampMs, origins } = drop.record
  const candidates: Candidate[] = []
  // The partner of an expired record has expired too.
  let isComplete = other.window === null
  const exactId = toId(parts[0].store.spec.key, event.key) ?? ''
  for (const { store, partition } of parts) {
    const ids = new Set([exactId])
    for (const id of store.index.ids()) if (ids.add(id).size >= MAX_SCANNED_ENTRIES / parts.length) break
    isComplete &&= ids.size < MAX_SCANNED_ENTRIES / parts.length
    for (const id of ids) {
      const otherKey = viewer.key(fromLatin1(store.spec.key, id))
      // The join had no partner at the time, so one that fits has arrived later.
      for (const row of simplifyKey(otherKey) === simplifyKey(key)
        ? readKey(store, id, { view: 'committed' })
        : [])
        candidates.push({
          key: otherKey,
          partition,
          timestampMs: row.timestampMs,
          origin: viewer.origins(row.value)[0] ?? null,
          isDeletion: false,
          isLater: true,
        })
      yield
    }
  }
  // A record that has expired from a store has no task any more. It was in the partition of its topic, or of its new key.
  const isRepartitioned = map.stageOf(map.senderOf(event)).kind === 'repartition'
  const keyBytes = parts[0].store.spec.key.serialize(event.key) ?? Buffer.alloc(0)
  const partition =
    event.origin.partition >= 0
      ? event.origin.partition
      : isRepartitioned
        ? partitionForKey(keyBytes, parts.length)
        : (origins[0]?.partition ?? -1)
  const stages = map.describeStages(runner?.metrics().steps ?? [], [])
  return {
    miss: explainMiss({ key, partition, timestampMs, origin: null }, candidates, {
      window: other.window,
      hasUnreadableKeys: hasUnreadableKeys(map, other, stages),
    }),
    caveats: isComplete ? [] : [RECENT_STATE],
  }
}

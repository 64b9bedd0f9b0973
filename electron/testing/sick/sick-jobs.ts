/** Everyday jobs on Loupe's real services. Each compares its result with the truth, and rejects if it is silently wrong. */
import assert from 'node:assert/strict'
import type { Clock } from '#broker/base/clock'
import type { Random } from '#broker/base/random'
import type { KafkaClient } from '#broker/client'
import type { ScanEvent, ScanInput } from '#contract/kafka/messages'
import { ConnectionId } from '#contract/values'
import { readStartAndEndOffsets } from '../../engines/cluster/offsets/read-offsets.ts'
import type { ClusterAccess } from '../../engines/cluster/view/cluster-access.ts'
import type { ClusterView } from '../../engines/cluster/view/cluster-view.ts'
import { OFFSETS_TOPIC } from '../../engines/cluster/view/missing-coordinators.ts'
import { createBrokersService } from '../../services/brokers/brokers-service.ts'
import { ClusterWatches } from '../../services/brokers/cluster-watches.ts'
import { createGroupsService } from '../../services/groups/groups-service.ts'
import { findMissingController } from '../../services/health/cluster-checks.ts'
import { readOffsetsSnapshot } from '../../services/history/read-snapshot.ts'
import { computeSamples } from '../../services/history/snapshot-samples.ts'
import { createRecordsService } from '../../services/messages/records-service.ts'
import { readTopicStats, TopicTracker } from '../../services/topics/topic-stats.ts'
import { COMMITTED_OFFSET, GROUP_IDS, TOPIC, type Truth } from './sick-topic.ts'

const connectionId = ConnectionId.parse('simulated')
const address = { bootstrapServers: [], access: null, schemaRegistry: null, linkId: 'simulated' }

/** The main thread and the reader thread of one Loupe. */
interface Laptop {
  readonly process: Clock & { readonly dice: { fork(): Random } }
  readonly view: ClusterView
  readonly reader: KafkaClient
}

/** What a job may and must report. */
export interface Situation {
  readonly truth: Truth
  /** The brokers that have stopped answering, or that will during the job. */
  readonly silentIds: readonly number[]
  /** The partitions that these brokers lead. */
  readonly bypassedPartitions: readonly number[]
  /** Those of them that have no other usable replica. */
  readonly lostPartitions: readonly number[]
  /** True if the fault is older than the job, and the cluster does not repair it. */
  readonly isCertain: boolean
  readonly lacksController: boolean
}

export type Job = (laptop: Laptop, situation: Situation, signal: AbortSignal) => Promise<void>

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0)
const toKey = ({ partition, offset }: { partition: number; offset: number }) => `${partition}@${offset}`

function accessOf({ view }: Laptop): ClusterAccess {
  const ignore = async () => {}
  return {
    client: () => view,
    peek: () => view,
    address: () => address,
    recordActivity: ignore,
    recordAhead: ignore,
  }
}

/** True if each partition of the commits has a replica in sync that answers. */
async function hasLiveOffsetReplicas(
  { view }: Laptop,
  silentIds: readonly number[],
  signal: AbortSignal,
): Promise<boolean> {
  const { partitions = [] } = (await view.metadata({ signal })).topics.get(OFFSETS_TOPIC) ?? {}
  return partitions.every(({ inSyncReplicas }) => inSyncReplicas.some((id) => !silentIds.includes(id)))
}

/** A read ends when it is done, or when it has all that it can get and says what it is waiting for. */
function readRecords(changes: Partial<ScanInput>): Job {
  return async ({ process, reader }, { truth, lostPartitions, bypassedPartitions, isCertain }, signal) => {
    const service = createRecordsService({
      clock: process,
      random: process.dice.fork(),
      clientFor: () => reader,
      schemasFor: () => null,
    })
    const input: ScanInput = {
      connectionId,
      topic: TOPIC,
      from: { type: 'earliest' },
      to: { type: 'latest' },
      order: 'oldest',
      partitions: [],
      limit: 10_000,
      readLimit: null,
      filters: [],
      predicate: '',
      isolation: 'readCommitted',
      ...changes,
    }
    const expected = new Set(truth.places.map(toKey))
    const reachable = truth.places.filter(({ partition }) => !lostPartitions.includes(partition)).map(toKey)
    const found = new Set<string>()
    let progress: Extract<ScanEvent, { type: 'progress' }> | undefined
    for await (const event of service.scan({ ...address, input }, { signal })) {
      if (event.type === 'progress') progress = event
      for (const key of event.type === 'records' ? event.records.map(toKey) : []) {
        assert(expected.has(key) && !found.has(key), `${key} was committed, and is delivered once`)
        found.add(key)
      }
      const isWaiting = event.type === 'progress' && event.waitingFor !== undefined
      if (isWaiting && lostPartitions.length > 0 && reachable.every((key) => found.has(key))) return
    }
    signal.throwIfAborted()
    const failed = (progress?.partitions ?? [])
      .filter(({ error }) => error !== null)
      .map((each) => each.partition)
    const bypass = progress?.caveats.find(({ code }) => code === 'bypassed')
    const missing = truth.places.filter(
      (place) => !found.has(toKey(place)) && !failed.includes(place.partition),
    )
    if (bypass?.effect !== 'incomplete')
      assert.deepEqual(missing.map(toKey), [], 'a missing record is reported')
    assert.deepEqual(
      failed.filter((partition) => !lostPartitions.includes(partition)),
      [],
      'followers are read',
    )
    if (bypassedPartitions.length === 0)
      assert.equal(bypass, undefined, 'no follower is read beside its leader')
    else if (isCertain && bypassedPartitions.length > lostPartitions.length)
      assert(bypass, 'a note names the leader')
  }
}

/** These jobs wait for a link that has dropped. */
export const READ_JOBS = {
  consume: readRecords({}),
  search: readRecords({ order: 'newest', predicate: 'true' }),
  'read since a time': readRecords({ from: { type: 'timestamp', timestampMs: 1 } }),
}

export const JOBS = {
  ...READ_JOBS,
  page: readRecords({ order: 'newest', limit: 1_000, readsWideValues: true }),
  count: async ({ view, process }, { truth, lostPartitions, bypassedPartitions, isCertain }, signal) => {
    const options = { connectionId, names: [TOPIC], tracker: new TopicTracker(process), signal }
    const [stats] = await readTopicStats(view, { ...options, clock: process })
    const { records } = stats ?? assert.fail()
    // The topic has transactions, so a complete count is an upper bound.
    if (records.kind === 'atMost') assert.equal(records.roughValue, sum(truth.endOffsets))
    else
      assert(
        records.kind === 'unknown' && (isCertain ? lostPartitions : bypassedPartitions).length > 0,
        records.kind,
      )
  },
  'groups list': async (
    laptop,
    { truth, silentIds, lostPartitions, bypassedPartitions, isCertain },
    signal,
  ) => {
    const service = createGroupsService(accessOf(laptop), laptop.process)
    const isSilent = (groupId: string) => silentIds.includes(truth.coordinatorIds.get(groupId) ?? -1)
    const listing = await service.list({ connectionId }, { signal }).catch((error: unknown) => {
      if (GROUP_IDS.every(isSilent)) return null // the error names the broker
      throw error
    })
    if (listing === null) return
    const groupIds = listing.groups.map(({ groupId }) => groupId).filter((id) => GROUP_IDS.includes(id))
    for (const groupId of GROUP_IDS.filter((id) => !groupIds.includes(id)))
      assert(
        isSilent(groupId) &&
          listing.caveats
            .flatMap(({ brokerIds = [] }) => brokerIds)
            .includes(truth.coordinatorIds.get(groupId) ?? -1),
        groupId,
      )
    const lag = sum(truth.endOffsets.map((end) => end - COMMITTED_OFFSET))
    const hasFollowers = isCertain && (await hasLiveOffsetReplicas(laptop, silentIds, signal))
    if (hasFollowers)
      assert.deepEqual(groupIds, GROUP_IDS, 'the log shows the groups of a silent coordinator')
    for (const summary of await service.summaries({ connectionId, groupIds }, { signal })) {
      if (hasFollowers && isSilent(summary.groupId)) {
        assert.equal(summary.memberCount, null)
        if (lostPartitions.length === 0) assert.equal(summary.lag.kind, 'exact')
      }
      const mayLack =
        isSilent(summary.groupId) || (isCertain ? lostPartitions : bypassedPartitions).length > 0
      if (summary.lag.kind === 'exact') assert.equal(summary.lag.value, lag)
      else
        assert(
          mayLack && (summary.lag.kind === 'unknown' || summary.lag.roughValue <= lag),
          summary.lag.reason,
        )
    }
  },
  'lag chart': async ({ view, process }, { truth }, signal) => {
    const snapshot = await readOffsetsSnapshot(view, { nowMs: () => process.nowMs(), signal })
    const lag = sum(truth.endOffsets.map((end) => end - COMMITTED_OFFSET))
    for (const { groupId, topic, lagRecords } of computeSamples(null, snapshot))
      if (topic === '' && lagRecords !== null)
        assert.equal(lagRecords, groupId === '' ? lag * GROUP_IDS.length : lag)
  },
  health: async (laptop, { silentIds, isCertain, lacksController }, signal) => {
    const { process: clock, view } = laptop
    const access = accessOf(laptop)
    const service = createBrokersService(
      access,
      new ClusterWatches({ access, clock, localNodes: () => null }),
      clock,
    )
    const [{ brokers }, problems] = await Promise.all([
      service.summary({ connectionId }, { signal }),
      // A check that fails is reported as not checked.
      findMissingController(view, { clock, signal }).catch(() => null),
    ])
    const namedIds = brokers.filter(({ silence }) => silence).map(({ id }) => id)
    if (isCertain) assert.deepEqual(namedIds, silentIds)
    else
      assert(
        namedIds.every((id) => silentIds.includes(id)),
        'no healthy broker is blamed',
      )
    if (!lacksController) assert(!problems?.length, 'no healthy controller is blamed')
    else if (isCertain) assert.equal(problems?.length, 1)
  },
  'plan of a reset': async ({ view }, { truth, bypassedPartitions, isCertain }, signal) => {
    const partitions = truth.endOffsets.map((_, partition) => ({ topic: TOPIC, partition }))
    for (const [partition, { end }] of (await readStartAndEndOffsets(view, partitions, signal)).entries()) {
      if (end?.error) assert(bypassedPartitions.includes(partition), end.error.message)
      else assert.equal(end?.offset, truth.endOffsets[partition])
    }
    if (isCertain) assert.deepEqual(view.findBypass([TOPIC], 0).brokerIds, [], 'a change uses no follower')
  },
} as const satisfies Record<string, Job>

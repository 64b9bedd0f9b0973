/** Reads the end offsets of all partitions, and the members and offsets of all groups of a cluster. */

import { partitionKey } from '#broker/base'
import type { KafkaClient, TopicPartition } from '#broker/client'
import { LATEST_TIMESTAMP } from '#broker/protocol'
import { type Caveat } from '#contract/caveat'
import type { Figure } from '#contract/figure'
import { sumLags } from '#logic/health/lag'
import {
  addOfflineCoordinators,
  computeLag,
  findSubscribedTopics,
  type GroupWithOffsets,
  listMemberTopics,
  listUnreadGroups,
  OFFSETS_TOPIC,
  readEndOffsetsWith,
  readGroupsWithOffsets,
  readLogEnds,
  readUncommitted,
  STATS_TIMEOUT_MS,
  type UncommittedPartition,
  withFollowers,
} from '../../engines/cluster/index.ts'
import type { GroupPartitionSample, GroupReading } from './group-reading.ts'
import type { GroupProgress } from './verdict/progress.ts'

/** Maximum number of groups per request. */
const GROUPS_PER_REQUEST = 500

/** At most this many groups and partitions are sampled. */
export const MAX_SAMPLED_GROUPS = 20_000
export const MAX_SAMPLED_PARTITIONS = 100_000

const SNAPSHOT_TIMEOUT_MS = 30_000

export interface GroupSample extends GroupReading {
  /** Set by `CommitTracker` if it has seen the first member join. The rates before say nothing about the consumers. */
  readonly joinedAtMs?: number
  /** Set by `CommitTracker`, and replaced when it learns of the time before its first snapshot. */
  progress?: GroupProgress
}

/** What earlier snapshots have shown. */
export interface SnapshotMemory {
  /** The topics that the group has subscribed to. */
  listTopics(groupId: string): readonly string[]
  /** True if the group had another offset in this partition. */
  hasMoved(groupId: string, key: string, offset: number | null): boolean
}

interface SnapshotOptions {
  readonly nowMs: () => number
  readonly signal: AbortSignal
  /** Without it, the snapshot is not for verdicts, and has no `stableOffsets`. */
  readonly memory?: SnapshotMemory
}

/** The state of a cluster at one time. Groups that could not be read are omitted. */
export interface OffsetsSnapshot {
  readonly timeMs: number
  /** Keyed by `partitionKey`. The value is null if the end offset of the partition could not be read. */
  readonly endOffsets: ReadonlyMap<string, number | null>
  /** The last stable offsets of the partitions in which a running group stands still before the end. */
  readonly stableOffsets?: ReadonlyMap<string, number>
  readonly groups: readonly GroupSample[]
  /** True if a coordinator has not answered. */
  readonly isIncomplete?: boolean
  /** True if groups are missing because of a failure. A login that may not read them is no failure. */
  readonly lacksGroups?: boolean
  /** Why groups are missing. */
  readonly caveats?: readonly Caveat[]
  /** Set by the sampler. The stored counts have a hole before this time, so older ones cannot tell the age of a lag. */
  countedSinceMs?: number
}

/** @throws KafkaError or NetworkError if the cluster does not respond. */
export async function readOffsetsSnapshot(
  client: KafkaClient,
  { nowMs, signal, memory }: SnapshotOptions,
): Promise<OffsetsSnapshot> {
  const options = { signal, timeoutMs: SNAPSHOT_TIMEOUT_MS }
  const [metadata, liveListing] = await Promise.all([
    client.metadata({ fresh: true, signal }),
    client.admin.listGroups(options),
  ])
  const listing = addOfflineCoordinators(liveListing, metadata, OFFSETS_TOPIC)
  const partitions = [...metadata.topics.values()]
    .flatMap(({ name, partitions }) => partitions.map(({ partition }) => ({ topic: name, partition })))
    .slice(0, MAX_SAMPLED_PARTITIONS)
  const groupIds = listing.groups.slice(0, MAX_SAMPLED_GROUPS).map(({ groupId }) => groupId)
  const groups: GroupWithOffsets[] = []
  for (let index = 0; index < groupIds.length; index += GROUPS_PER_REQUEST) {
    const ids = groupIds.slice(index, index + GROUPS_PER_REQUEST)
    groups.push(...(await readGroupsWithOffsets(client, ids, options)))
  }
  const timeMs = nowMs()
  // The end offsets are read last, so that they are never below the committed offsets.
  const endOffsets = await readEndOffsetsWith(client, partitions, { metadata, signal })
  const [uncommitted, stableOffsets] = await Promise.all([
    readUncommitted(client, recallTopics(groups, memory), { metadata, endOffsets, signal }),
    readStableOffsets(client, groups, { endOffsets, memory, signal }),
  ])
  return {
    caveats: listUnreadGroups(listing, groups),
    isIncomplete: listing.failedBrokers.length > 0 || groups.some(({ error }) => error !== null),
    lacksGroups: listing.failedBrokers.length > 0 || groups.some(({ error }) => error?.isRetriable),
    timeMs,
    stableOffsets,
    ...toOffsets(groups, partitions, { endOffsets, uncommitted }),
  }
}

/** Reads only these groups, and the partitions that they read. Throws like `readOffsetsSnapshot`. */
export async function readGroupsSnapshot(
  client: KafkaClient,
  groupIds: readonly string[],
  { nowMs, signal, memory }: SnapshotOptions,
): Promise<OffsetsSnapshot> {
  const results = await readGroupsWithOffsets(client, groupIds, { signal, timeoutMs: SNAPSHOT_TIMEOUT_MS })
  // Kafka describes a group that does not exist as dead.
  const groups = results.filter(({ group }) => group.state !== 'Dead')
  const partitions = groups.flatMap(({ offsets }) => offsets)
  const { endOffsets, uncommitted } = await readLogEnds(client, recallTopics(groups, memory), signal)
  return {
    isIncomplete: groups.some(({ error }) => error !== null),
    timeMs: nowMs(),
    stableOffsets: await readStableOffsets(client, groups, { endOffsets, memory, signal }),
    ...toOffsets(groups, [...partitions, ...uncommitted.flat()], { endOffsets, uncommitted }),
  }
}

/** Kafka also lists partitions in which a group has no offset. This leaves them out. */
export function listCommitted(partitions: readonly GroupPartitionSample[], { endOffsets }: OffsetsSnapshot) {
  return partitions.filter(
    (row) => row.lagRecords !== null || (endOffsets.get(partitionKey(row)) ?? null) === null,
  )
}

/** Adds the lags of a group's partitions. */
export function sumSampledLags(
  { partitions, uncommitted }: Pick<GroupSample, 'partitions' | 'uncommitted'>,
  snapshot: OffsetsSnapshot,
): Figure {
  const lags = listCommitted(partitions, snapshot).map(({ lagRecords }) => lagRecords)
  return sumLags(lags, snapshot.timeMs, uncommitted)
}

/** Kafka has no subscriptions of an empty group, and hides those of a classic group while it rebalances. */
function recallTopics(groups: readonly GroupWithOffsets[], memory: SnapshotMemory | undefined) {
  return groups.map((entry) => ({
    ...entry,
    configuredTopics: memory?.listTopics(entry.group.groupId) ?? [],
  }))
}

/** Only an open transaction can excuse a running group that stands still, so no other partition is asked for. */
async function readStableOffsets(
  client: KafkaClient,
  groups: readonly GroupWithOffsets[],
  {
    endOffsets,
    memory,
    signal,
  }: Omit<SnapshotOptions, 'nowMs' | 'memory'> & {
    readonly endOffsets: ReadonlyMap<string, number>
    readonly memory: SnapshotMemory | undefined
  },
): Promise<Map<string, number>> {
  const standing = groups.flatMap(({ group: { groupId, members, kind }, offsets }) => {
    if (memory === undefined || members.length === 0 || kind === 'share') return []
    const committed = new Map(
      offsets.map((row) => [partitionKey(row), row.offset === null ? null : Number(row.offset)]),
    )
    const assigned = members.flatMap(({ assignment }) =>
      assignment.flatMap(({ topic, partitions }) => partitions.map((partition) => ({ topic, partition }))),
    )
    return (assigned.length > 0 ? assigned : offsets).filter((row) => {
      const offset = committed.get(partitionKey(row)) ?? null
      return (
        (offset ?? 0) < (endOffsets.get(partitionKey(row)) ?? 0) &&
        !memory.hasMoved(groupId, partitionKey(row), offset)
      )
    })
  })
  if (standing.length === 0) return new Map()
  const queries = new Map(
    standing.map(({ topic, partition }) => [
      partitionKey({ topic, partition }),
      { topic, partition, timestampMs: LATEST_TIMESTAMP },
    ]),
  )
  const rows = await withFollowers(client).admin.listOffsets([...queries.values()], {
    signal,
    isolation: 'readCommitted',
    timeoutMs: STATS_TIMEOUT_MS,
  })
  return new Map(rows.flatMap((row) => (row.error === null ? [[partitionKey(row), row.offset]] : [])))
}

function toOffsets(
  groups: readonly GroupWithOffsets[],
  partitions: readonly TopicPartition[],
  {
    endOffsets,
    uncommitted,
  }: {
    readonly endOffsets: ReadonlyMap<string, number>
    readonly uncommitted: readonly UncommittedPartition[][]
  },
): Pick<OffsetsSnapshot, 'endOffsets' | 'groups'> {
  return {
    endOffsets: new Map(partitions.map(partitionKey).map((key) => [key, endOffsets.get(key) ?? null])),
    groups: groups
      .map((entry, index) => ({ ...entry, index }))
      .filter(({ error }) => error === null)
      .map(({ group, offsets, index }) => ({
        groupId: group.groupId,
        state: group.state,
        isShareGroup: group.kind === 'share',
        isSimpleGroup: group.protocolType === '',
        members: group.members.map(({ clientId, clientHost }) => ({ clientId, host: clientHost })),
        memberIds: group.members.map(({ memberId }) => memberId),
        ownerIds: new Map(
          group.members.flatMap(({ memberId, assignment }) =>
            assignment.flatMap(({ topic, partitions }) =>
              partitions.map((partition) => [partitionKey({ topic, partition }), memberId] as const),
            ),
          ),
        ),
        assignedTopics: [
          ...new Set(group.members.flatMap(({ assignment }) => assignment.map(({ topic }) => topic))),
        ],
        ...(findSubscribedTopics(group) !== null && { subscriptions: group.members.map(listMemberTopics) }),
        uncommitted: uncommitted[index] ?? [],
        partitions: offsets.map((offset) => ({
          topic: offset.topic,
          partition: offset.partition,
          lagRecords: computeLag(group, offset, endOffsets.get(partitionKey(offset)) ?? null),
          ...((offset.offset ?? 0) > (endOffsets.get(partitionKey(offset)) ?? Infinity) && {
            isBeyondEnd: true,
          }),
        })),
      })),
  }
}

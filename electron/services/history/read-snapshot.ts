/** Reads the end offsets of all partitions, and the members and offsets of all groups of a cluster. */

import type { KafkaClient, TopicPartition } from '#broker'
import { partitionKey } from '#broker/base/partition-key'
import type { Figure } from '#contract/figure'
import { sumLags } from '#contract/logic/health/lag'
import { listUnreadGroups } from '../shared/cluster/result-gaps.ts'
import { computeLag, type GroupWithOffsets, readGroupsWithOffsets } from '../shared/offsets/group-offsets.ts'
import { readEndOffsetsWith } from '../shared/offsets/read-offsets.ts'
import { readLogEnds, readUncommitted, type UncommittedPartition } from '../shared/offsets/uncommitted.ts'
import type { GroupProgress } from './progress.ts'

/** Maximum number of groups per request. */
const GROUPS_PER_REQUEST = 500

/** At most this many groups and partitions are sampled. */
export const MAX_SAMPLED_GROUPS = 20_000
export const MAX_SAMPLED_PARTITIONS = 100_000

const SNAPSHOT_TIMEOUT_MS = 30_000

export interface SampledMember {
  readonly clientId: string
  readonly host: string
}

/** A partition that a group reads. */
export interface GroupPartitionSample {
  readonly topic: string
  readonly partition: number
  readonly lagRecords: number | null
  /** Set if the committed offset is beyond the end of the log. The lag is then 0. */
  readonly isBeyondEnd?: boolean
}

export interface GroupSample {
  readonly groupId: string
  /** For example `Stable`. */
  readonly state?: string
  /** The broker reports the lag of a share group, and counts only records. */
  readonly isShareGroup?: boolean
  /** True if its consumers assign partitions themselves: no member has ever joined, or `CommitTracker` says so. */
  readonly isSimpleGroup?: boolean
  readonly members: readonly SampledMember[]
  readonly partitions: readonly GroupPartitionSample[]
  /** The partitions that can hold records, but have no committed offset. */
  readonly uncommitted?: readonly UncommittedPartition[]
  /** Set by `CommitTracker` if it has seen the first member join. The rates before say nothing about the consumers. */
  readonly joinedAtMs?: number
  /** Set by `CommitTracker`. */
  readonly progress?: GroupProgress
  readonly memberIds?: readonly string[]
  /** The member that has each partition, by `partitionKey`. */
  readonly ownerIds?: ReadonlyMap<string, string>
  /** The topics that are assigned to its members. */
  readonly assignedTopics?: readonly string[]
}

/** The state of a cluster at one time. Groups that could not be read are omitted. */
export interface OffsetsSnapshot {
  readonly timeMs: number
  /** Keyed by `partitionKey`. The value is null if the end offset of the partition could not be read. */
  readonly endOffsets: ReadonlyMap<string, number | null>
  readonly groups: readonly GroupSample[]
  /** One sentence for each reason why groups are missing. */
  readonly gaps?: readonly string[]
  /** Set by the sampler. The stored counts have a hole before this time, so older ones cannot tell the age of a lag. */
  countedSinceMs?: number
}

/** @throws KafkaError or NetworkError if the cluster does not respond. */
export async function readOffsetsSnapshot(
  client: KafkaClient,
  { nowMs, signal }: { readonly nowMs: () => number; readonly signal: AbortSignal },
): Promise<OffsetsSnapshot> {
  const options = { signal, timeoutMs: SNAPSHOT_TIMEOUT_MS }
  const [metadata, listing] = await Promise.all([
    client.metadata({ fresh: true, signal }),
    client.admin.listGroups(options),
  ])
  const partitions = [...metadata.topics.values()]
    .flatMap(({ name, partitions }) => partitions.map(({ partition }) => ({ topic: name, partition })))
    .slice(0, MAX_SAMPLED_PARTITIONS)
  const groupIds = listing.groups.slice(0, MAX_SAMPLED_GROUPS).map(({ groupId }) => groupId)
  const groups: GroupWithOffsets[] = []
  for (let index = 0; index < groupIds.length; index += GROUPS_PER_REQUEST) {
    const ids = groupIds.slice(index, index + GROUPS_PER_REQUEST)
    groups.push(...(await readGroupsWithOffsets(client, ids, options)))
  }
  // The end offsets are read last, so that they are never below the committed offsets.
  const endOffsets = await readEndOffsetsWith(client, partitions, { metadata, signal })
  const uncommitted = await readUncommitted(client, groups, { metadata, endOffsets, signal })
  return {
    gaps: listUnreadGroups(listing, groups).map(({ reason }) => reason),
    timeMs: nowMs(),
    ...toOffsets(groups, partitions, { endOffsets, uncommitted }),
  }
}

/** Reads only these groups, and the partitions that they read. Throws like `readOffsetsSnapshot`. */
export async function readGroupsSnapshot(
  client: KafkaClient,
  groupIds: readonly string[],
  { nowMs, signal }: { readonly nowMs: () => number; readonly signal: AbortSignal },
): Promise<OffsetsSnapshot> {
  const results = await readGroupsWithOffsets(client, groupIds, { signal, timeoutMs: SNAPSHOT_TIMEOUT_MS })
  // Kafka describes a group that does not exist as dead.
  const groups = results.filter(({ group }) => group.state !== 'Dead')
  const partitions = groups.flatMap(({ offsets }) => offsets)
  const { endOffsets, uncommitted } = await readLogEnds(client, groups, signal)
  return { timeMs: nowMs(), ...toOffsets(groups, partitions, { endOffsets, uncommitted }) }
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

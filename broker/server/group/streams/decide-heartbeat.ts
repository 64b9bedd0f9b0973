/** Decides the records for a heartbeat that has passed `check-heartbeat.ts`. The functions are pure. */
import type { StreamsGroupHeartbeatRequest } from '../../../protocol/generated/streams-group-heartbeat.ts'
import { STATIC_LEAVE_EPOCH } from '../consumer/member.ts'
import { type GroupClient, JOIN_EPOCH } from '../modern/membership.ts'
import { advance, MEMBER_STATE, type MemberProgress, toStoredProgress } from './member-progress.ts'
import { assignTasks } from './sticky-assignor.ts'
import { NO_TOPOLOGY, NOT_VALIDATED, StreamsGroup } from './streams-group.ts'
import type { StreamsRecord } from './streams-records.ts'
import { areSameTasks, fromLists, NO_TASKS, type TaskId, type Tasks, toLists, toTaskId } from './tasks.ts'
import { type TopologyPlan, taskCountOf } from './topology.ts'

interface HeartbeatFacts {
  readonly client: GroupClient
  readonly plan: TopologyPlan
  readonly metadataHash: number
  readonly standbyCount: number
  /** True while the coordinator waits for more members before the next assignment. */
  readonly isDelayed: boolean
}

/** Returns the records for a member that joins or stays, and the group as it is after them. */
export function decideHeartbeat(
  original: StreamsGroup,
  request: StreamsGroupHeartbeatRequest,
  facts: HeartbeatFacts,
) {
  const { groupId, memberId } = request
  const group = new StreamsGroup(groupId, original)
  const records: StreamsRecord[] = []
  const add = (newRecords: readonly StreamsRecord[]) => {
    for (const record of newRecords) {
      records.push(record)
      group.replay(record)
    }
  }
  if (group.topology === NO_TOPOLOGY)
    add([{ type: 'streamsTopology', key: { groupId }, value: request.topology }])
  const memberRecords = decideMember(group, request, facts.client)
  // The epoch comes first: if a crash cuts off the other records, the next heartbeat still computes an assignment.
  add(decideEpoch(group, facts, memberRecords.length > 0))
  add(memberRecords)
  if (group.metadata.epoch > group.targetEpoch && !facts.isDelayed) add(decideTargets(group, facts))
  const progress = advance(group.progressOf(memberId), {
    target: group.targetOf(memberId),
    targetEpoch: group.targetEpoch,
    reported: request.activeTasks && fromLists(request),
    isFree: (task, role) => isFreeFor(group, memberId, { task, role }),
  })
  if (progress !== group.progressOf(memberId)) add([toProgressRecord(group, memberId, progress)])
  return { records, group }
}

/** Removes a member. The next heartbeat of another member gives its tasks away. */
export function decideLeave(group: StreamsGroup, memberId: string): StreamsRecord[] {
  const { groupId, metadata } = group
  const epoch = metadata.epoch + 1
  const emptyTarget = { type: 'streamsTarget', key: { groupId }, value: { assignmentEpoch: epoch } } as const
  return [
    { type: 'streamsGroup', key: { groupId }, value: { ...metadata, epoch } },
    ...toTombstones(group, memberId),
    ...(group.members.size === 1 ? [emptyTarget] : []),
  ]
}

/** Keeps the tasks of a static member until it returns, or until its session ends. */
export function decideStaticLeave(group: StreamsGroup, memberId: string): StreamsRecord[] {
  return [
    toProgressRecord(group, memberId, {
      ...group.progressOf(memberId),
      memberEpoch: STATIC_LEAVE_EPOCH,
      previousMemberEpoch: JOIN_EPOCH,
      state: MEMBER_STATE.stable,
      revoking: NO_TASKS,
    }),
  ]
}

function decideMember(
  group: StreamsGroup,
  request: StreamsGroupHeartbeatRequest,
  client: GroupClient,
): StreamsRecord[] {
  const { groupId, memberId, memberEpoch, rebalanceTimeoutMs } = request
  const key = { groupId, memberId }
  const stored = group.members.get(memberId)
  const known = memberEpoch === JOIN_EPOCH ? undefined : stored
  const value = {
    instanceId: request.instanceId ?? known?.instanceId ?? null,
    rackId: request.rackId ?? known?.rackId ?? null,
    clientId: client.clientId,
    clientHost: client.clientHost,
    rebalanceTimeoutMs: known && rebalanceTimeoutMs < 0 ? known.rebalanceTimeoutMs : rebalanceTimeoutMs,
    topologyEpoch: request.topology?.epoch ?? known?.topologyEpoch ?? 0,
    processId: request.processId ?? known?.processId ?? memberId,
    userEndpoint: request.userEndpoint ?? known?.userEndpoint ?? null,
    clientTags: request.clientTags ?? known?.clientTags ?? [],
  }
  if (JSON.stringify(value) === JSON.stringify(stored)) return []
  const record = { type: 'streamsMember', key, value } as const
  const replacedId = group.findInstance(request.instanceId) ?? memberId
  if (replacedId === memberId) return [record]
  // The target keeps the tasks for the successor, which gets them like any member.
  return [
    ...toTombstones(group, replacedId),
    record,
    { type: 'streamsMemberTarget', key, value: toLists(group.targetOf(replacedId)) },
  ]
}

function decideEpoch(
  { groupId, metadata, topology }: StreamsGroup,
  { plan, metadataHash, standbyCount }: HeartbeatFacts,
  hasMemberChanged: boolean,
): StreamsRecord[] {
  const validatedTopologyEpoch = plan.problem === null ? topology.epoch : NOT_VALIDATED
  const config = { key: 'num.standby.replicas', value: String(standbyCount) }
  const isUnchanged =
    !hasMemberChanged &&
    metadata.metadataHash === metadataHash &&
    metadata.validatedTopologyEpoch === validatedTopologyEpoch &&
    metadata.lastAssignmentConfigs?.[0]?.value === config.value
  const value = {
    epoch: metadata.epoch + 1,
    metadataHash,
    validatedTopologyEpoch,
    lastAssignmentConfigs: [config],
  }
  return isUnchanged ? [] : [{ type: 'streamsGroup', key: { groupId }, value }]
}

function decideTargets(group: StreamsGroup, { plan, standbyCount }: HeartbeatFacts): StreamsRecord[] {
  const { groupId, members, metadata } = group
  const tasks = (plan.problem === null ? group.topology.subtopologies : []).flatMap((part) =>
    Array.from(
      { length: taskCountOf(part, plan.partitionCounts) },
      (_, partition) =>
        [
          toTaskId(part.subtopologyId, partition),
          part.stateChangelogTopics.length > 0 ? standbyCount : 0,
        ] as const,
    ),
  )
  const assignees = [...members].map(([memberId, { processId }]) => ({
    memberId,
    processId,
    previous: group.targetOf(memberId),
  }))
  const records = [...assignTasks(assignees, new Map(tasks))]
    .filter(([memberId, target]) => !areSameTasks(target, group.targetOf(memberId)))
    .map(
      ([memberId, target]): StreamsRecord => ({
        type: 'streamsMemberTarget',
        key: { groupId, memberId },
        value: toLists(target),
      }),
    )
  return [...records, { type: 'streamsTarget', key: { groupId }, value: { assignmentEpoch: metadata.epoch } }]
}

function isFreeFor(
  group: StreamsGroup,
  memberId: string,
  { task, role }: { task: TaskId; role: keyof Tasks },
): boolean {
  const ownProcessId = group.members.get(memberId)?.processId
  for (const [otherId, { processId }] of group.members) {
    if (otherId === memberId) continue
    const { assigned, revoking } = group.progressOf(otherId)
    const holds = (heldRole: keyof Tasks) => assigned[heldRole].has(task) || revoking[heldRole].has(task)
    if (
      processId === ownProcessId ? holds('active') || holds('standby') : role === 'active' && holds('active')
    )
      return false
  }
  return true
}

function toProgressRecord(
  { groupId }: StreamsGroup,
  memberId: string,
  progress: MemberProgress,
): StreamsRecord {
  return { type: 'streamsMemberCurrent', key: { groupId, memberId }, value: toStoredProgress(progress) }
}

function toTombstones({ groupId }: StreamsGroup, memberId: string): StreamsRecord[] {
  return (['streamsMemberCurrent', 'streamsMemberTarget', 'streamsMember'] as const).map((type) => ({
    type,
    key: { groupId, memberId },
    value: null,
  }))
}

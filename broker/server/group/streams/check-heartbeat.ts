/** Validates StreamsGroupHeartbeat requests. */
import type { StreamsGroupHeartbeatRequest } from '../../../protocol/generated/streams-group-heartbeat.ts'
import { KafkaError } from '../../../protocol/index.ts'
import { STATIC_LEAVE_EPOCH } from '../consumer/member.ts'
import { MAX_MEMBER_METADATA_BYTES, MAX_NAME_LENGTH, MAX_TOPOLOGY_TOPICS } from '../limits.ts'
import { JOIN_EPOCH, unknownMemberError } from '../modern/membership.ts'
import { NO_TOPOLOGY, type StreamsGroup } from './streams-group.ts'
import { countCommonTasks, countTasks, fromLists } from './tasks.ts'
import { inputsOf, type Topology, type TopologyPlan, taskCountOf, topicsOf } from './topology.ts'

/** Checks what does not depend on the group. @throws KafkaError INVALID_REQUEST, STREAMS_INVALID_TOPOLOGY. */
export function checkHeartbeat(request: StreamsGroupHeartbeatRequest): void {
  const problem = findRequestProblem(request)
  if (problem !== null) throw new KafkaError('INVALID_REQUEST', problem)
  const topologyProblem = request.topology && findTopologyProblem(request.topology)
  if (topologyProblem !== null) throw new KafkaError('STREAMS_INVALID_TOPOLOGY', topologyProblem)
}

/** @throws KafkaError unless the sender may join with its topology, or is a member with a valid epoch. */
export function checkSender(group: StreamsGroup, request: StreamsGroupHeartbeatRequest): void {
  const { groupId, memberId, memberEpoch, instanceId, topology } = request
  const holderId = group.findInstance(instanceId) ?? memberId
  if (topology !== null) {
    const isHeld = group.progressOf(holderId).memberEpoch !== STATIC_LEAVE_EPOCH
    if (holderId !== memberId && (isHeld || group.members.has(memberId)))
      throw new KafkaError(
        'UNRELEASED_INSTANCE_ID',
        `The member ${holderId} still uses the instance id ${instanceId}.`,
      )
    if (
      group.topology !== NO_TOPOLOGY &&
      topology.epoch >= group.topology.epoch &&
      toText(topology) !== toText(group.topology)
    )
      throw new KafkaError(
        'INVALID_REQUEST',
        `The group ${groupId} has another topology, which cannot be updated. Delete the group, or use another application.id.`,
      )
    return
  }
  if (instanceId !== null && group.findInstance(instanceId) === undefined)
    throw unknownMemberError(groupId, memberId)
  if (holderId !== memberId) throw new KafkaError('FENCED_INSTANCE_ID')
  if (!group.members.has(memberId)) throw unknownMemberError(groupId, memberId)
  const progress = group.progressOf(memberId)
  if (memberEpoch < JOIN_EPOCH || memberEpoch === progress.memberEpoch) return
  const reported = fromLists(request)
  const hasMissedResponse =
    memberEpoch === progress.previousMemberEpoch &&
    request.activeTasks !== null &&
    countCommonTasks(reported, progress.assigned) === countTasks(reported)
  if (!hasMissedResponse)
    throw new KafkaError(
      'FENCED_MEMBER_EPOCH',
      `The member has the epoch ${progress.memberEpoch}, not ${memberEpoch}. It must drop its tasks and join again.`,
    )
}

/** @throws KafkaError INVALID_REQUEST if the member reports a task that the topology does not have. */
export function checkReportedTasks(
  { activeTasks, standbyTasks, warmupTasks }: StreamsGroupHeartbeatRequest,
  { subtopologies }: Topology,
  { problem, partitionCounts }: TopologyPlan,
): void {
  if (problem !== null) return
  for (const { subtopologyId, partitions } of [activeTasks, standbyTasks, warmupTasks].flatMap(
    (lists) => lists ?? [],
  )) {
    const part = subtopologies.find((each) => each.subtopologyId === subtopologyId)
    const subject = `Subtopology ${subtopologyId.slice(0, MAX_NAME_LENGTH)}`
    if (part === undefined) throw new KafkaError('INVALID_REQUEST', `${subject} is not in the topology.`)
    const taskCount = taskCountOf(part, partitionCounts)
    const unknown = partitions.find((partition) => partition < 0 || partition >= taskCount)
    if (unknown !== undefined)
      throw new KafkaError('INVALID_REQUEST', `${subject} has ${taskCount} tasks, and no task ${unknown}.`)
  }
}

function findRequestProblem(request: StreamsGroupHeartbeatRequest): string | null {
  const { memberEpoch, topology } = request
  for (const field of ['groupId', 'memberId', 'instanceId', 'rackId', 'processId'] as const) {
    const text = request[field]
    if (text !== null && ((field !== 'processId' && text.trim() === '') || text.length > MAX_NAME_LENGTH))
      return `${field} must have 1 to ${MAX_NAME_LENGTH} characters.`
  }
  if (memberEpoch < STATIC_LEAVE_EPOCH) return `${memberEpoch} is no member epoch.`
  if (memberEpoch === STATIC_LEAVE_EPOCH && request.instanceId === null)
    return 'Only a static member can leave temporarily.'
  const taskLists = [request.activeTasks, request.standbyTasks, request.warmupTasks]
  if (taskLists.includes(null) && taskLists.some((list) => list !== null))
    return 'Active, standby and warm-up tasks must be reported together.'
  const retained = [
    topology,
    request.clientTags,
    request.userEndpoint,
    request.taskOffsets,
    request.taskEndOffsets,
  ]
  if (
    JSON.stringify(retained, (_, value: unknown) => (typeof value === 'bigint' ? 0 : value)).length >
    MAX_MEMBER_METADATA_BYTES
  )
    return `The topology, tags and task offsets exceed ${MAX_MEMBER_METADATA_BYTES} bytes.`
  if (memberEpoch !== JOIN_EPOCH) return topology && 'Only a member that joins can send a topology.'
  if (topology === null || request.rebalanceTimeoutMs === -1)
    return 'A member that joins must send its topology and its rebalance timeout.'
  if (topology.subtopologies.some(({ sourceTopicRegex }) => sourceTopicRegex.length > 0))
    return 'A Streams group cannot read topics by pattern. Use group.protocol=classic.'
  return taskLists.every((list) => list?.length === 0)
    ? null
    : 'A member that joins must report empty lists of tasks.'
}

function findTopologyProblem({ epoch, subtopologies }: Topology): string | null {
  if (epoch < 0) return `${epoch} is no topology epoch.`
  const inputs = subtopologies.flatMap(inputsOf)
  if (Math.max(inputs.length, topicsOf(subtopologies).size) > MAX_TOPOLOGY_TOPICS)
    return `A topology can have at most ${MAX_TOPOLOGY_TOPICS} topics.`
  if (new Set(subtopologies.map(({ subtopologyId }) => subtopologyId)).size < subtopologies.length)
    return 'Two subtopologies have the same id.'
  const areIndexes = (indexes: readonly number[], list: readonly unknown[]) =>
    indexes.length <= list.length && indexes.every((index) => index in list)
  for (const part of subtopologies) {
    const subject = `Subtopology ${part.subtopologyId.slice(0, MAX_NAME_LENGTH)}`
    if (inputsOf(part).length === 0) return `${subject} reads no topic.`
    if (part.stateChangelogTopics.some(({ partitions }) => partitions !== 0))
      return `${subject} sets the size of a changelog topic.`
    if (
      !part.copartitionGroups.every(
        (join) =>
          areIndexes(join.sourceTopics, part.sourceTopics) &&
          areIndexes(join.repartitionSourceTopics, part.repartitionSourceTopics),
      )
    )
      return `${subject} joins a topic that it does not read.`
  }
  return null
}

/** The order of the subtopologies does not matter. */
function toText({ epoch, subtopologies }: Topology): string {
  return [epoch, ...subtopologies.map((part) => JSON.stringify(part)).sort()].join()
}

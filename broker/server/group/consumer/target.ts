/** Calculates the target assignment of a consumer group. The functions are pure. */
import type { ClusterImage } from '../../metadata/cluster-image.ts'
import { type Assignment, isSameAssignment, NO_PARTITIONS, toTopicPartitions } from '../modern/assignment.ts'
import type { Assignor, AssignorMember } from '../modern/assignors/assignor.ts'
import { assignRanges } from '../modern/assignors/range.ts'
import { assignUniformly } from '../modern/assignors/uniform.ts'
import { topicIdsOf } from '../modern/topics.ts'
import { type ResolvedRegex, subscribedTopicsOf } from './consumer-group.ts'
import type { ConsumerRecord } from './consumer-records.ts'
import type { ConsumerMember } from './member.ts'

/** The available assignors by name. */
export const ASSIGNORS: ReadonlyMap<string, Assignor> = new Map([
  ['uniform', assignUniformly],
  ['range', assignRanges],
])

/** The state of the group that determines the target assignment. */
export interface TargetInput {
  readonly groupId: string
  readonly groupEpoch: number
  readonly members: ReadonlyMap<string, ConsumerMember>
  /** The previous target assignment, by member id. */
  readonly previousAssignments: ReadonlyMap<string, Assignment>
  readonly regexes: ReadonlyMap<string, ResolvedRegex>
  readonly image: ClusterImage
  /** The name of an assignor in `ASSIGNORS`. */
  readonly assignor: string
}

/** A new target assignment by member id, and the records that store it. */
export interface TargetDecision {
  readonly assignments: ReadonlyMap<string, Assignment>
  /** One record for each changed assignment, and one for the new target epoch. */
  readonly records: readonly ConsumerRecord[]
}

/** Calculates the target assignment for a group epoch. */
export function decideTarget(input: TargetInput): TargetDecision {
  const { groupId, previousAssignments, image } = input
  const assign = ASSIGNORS.get(input.assignor) ?? assignUniformly
  const assignments = assign({
    members: new Map(
      [...input.members].map(([memberId, member]) => [memberId, toAssignorMember(member, input)]),
    ),
    partitionCount: (topicId) => image.topics.getById(topicId)?.partitions.length ?? 0,
  })
  const records: ConsumerRecord[] = []
  for (const [memberId, assignment] of assignments) {
    const previousAssignment = previousAssignments.get(memberId)
    if (previousAssignment !== undefined && isSameAssignment(previousAssignment, assignment)) continue
    records.push(targetRecord(groupId, memberId, assignment))
  }
  records.push({
    type: 'consumerTarget',
    key: { groupId },
    value: { assignmentEpoch: input.groupEpoch },
  })
  return { assignments, records }
}

/** The target assignment record of a member. */
export function targetRecord(groupId: string, memberId: string, assignment: Assignment): ConsumerRecord {
  return {
    type: 'consumerMemberTarget',
    key: { groupId, memberId },
    value: { topicPartitions: toTopicPartitions(assignment) },
  }
}

/** The assignor that the largest number of members selects, or null if no member selects one. */
export function preferredAssignor(members: Iterable<ConsumerMember>): string | null {
  const votes = new Map<string, number>()
  for (const { serverAssignor } of members) {
    if (serverAssignor !== null) votes.set(serverAssignor, (votes.get(serverAssignor) ?? 0) + 1)
  }
  let selectedAssignor: string | null = null
  for (const [name, count] of votes) {
    if (selectedAssignor === null || count > (votes.get(selectedAssignor) ?? 0)) selectedAssignor = name
  }
  return selectedAssignor
}

function toAssignorMember(
  member: ConsumerMember,
  { regexes, previousAssignments, image }: TargetInput,
): AssignorMember {
  return {
    instanceId: member.instanceId,
    topicIds: topicIdsOf(subscribedTopicsOf(member, regexes), image),
    previousAssignment: previousAssignments.get(member.memberId) ?? NO_PARTITIONS,
  }
}

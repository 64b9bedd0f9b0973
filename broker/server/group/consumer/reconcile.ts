/**
 * Moves a member from the current to the target assignment, one step at a time. The member first revokes
 * partitions. It receives a new partition only if no other member owns it. The functions are pure. Source:
 * KIP-848, Kafka's CurrentAssignmentBuilder.
 */
import { assert, assertNever } from '../../../base/index.ts'
import type { Uuid } from '../../../protocol/index.ts'
import {
  type Assignment,
  difference,
  filterPartitions,
  hasPartition,
  intersection,
  NO_PARTITIONS,
  union,
} from '../modern/assignment.ts'
import { type ConsumerMember, type MemberState, retainAssignmentEpochs } from './member.ts'

/** The target assignment, and the state that determines the next step. */
export interface ReconcileInput {
  readonly target: Assignment
  readonly targetEpoch: number
  /** Returns the id of the member that owns a partition. A member owns a partition until it has revoked it. */
  readonly ownerOf: (topicId: Uuid, partition: number) => string | undefined
  /** The ids of the topics that the member subscribes to. Topics that do not exist are not included. */
  readonly subscribedTopicIds: ReadonlySet<Uuid>
  readonly hasSubscriptionChanged: boolean
  /** The partitions that the member reports as owned, or null if the request does not contain this field. */
  readonly reportedPartitions: Assignment | null
}

/** True if the member is stable at the target epoch. */
export function isReconciledTo(member: ConsumerMember, targetEpoch: number): boolean {
  return member.state === 'stable' && member.memberEpoch === targetEpoch
}

/** Returns the member after its next step, or the same member if no step is possible. */
export function reconcile(member: ConsumerMember, input: ReconcileInput): ConsumerMember {
  const { state } = member
  switch (state) {
    case 'stable':
      if (member.memberEpoch !== input.targetEpoch) return computeNextAssignment(member, input)
      return input.hasSubscriptionChanged ? revokeUnsubscribedPartitions(member, input) : member
    case 'unrevoked':
      if (!stillOwnsAny(input.reportedPartitions, member.pendingRevocation))
        return computeNextAssignment(member, input)
      return input.hasSubscriptionChanged ? revokeUnsubscribedPartitions(member, input) : member
    case 'unreleased':
      return computeNextAssignment(member, input)
    default:
      return assertNever(state)
  }
}

function computeNextAssignment(member: ConsumerMember, input: ReconcileInput): ConsumerMember {
  const { targetEpoch, subscribedTopicIds, ownerOf } = input
  const target = filterPartitions(input.target, (topicId) => subscribedTopicIds.has(topicId))
  const keptPartitions = intersection(member.assignedPartitions, target)
  const revokedPartitions = difference(member.assignedPartitions, keptPartitions)
  if (stillOwnsAny(input.reportedPartitions, revokedPartitions)) {
    return withNextState(member, {
      state: 'unrevoked',
      epoch: member.memberEpoch,
      assignedPartitions: keptPartitions,
      pendingRevocation: revokedPartitions,
    })
  }
  const partitionsToAssign = difference(target, keptPartitions)
  // A partition that the member has just revoked can be assigned to it again.
  const freePartitions = filterPartitions(partitionsToAssign, (topicId, partition) => {
    const owner = ownerOf(topicId, partition)
    return owner === undefined || hasPartition(member.pendingRevocation, topicId, partition)
  })
  const canAssignAll = difference(partitionsToAssign, freePartitions).size === 0
  return withNextState(member, {
    state: canAssignAll ? 'stable' : 'unreleased',
    epoch: targetEpoch,
    assignedPartitions: union(keptPartitions, freePartitions),
    pendingRevocation: NO_PARTITIONS,
  })
}

/**
 * Revokes partitions of topics that the member no longer subscribes to, without waiting for a new target
 * assignment.
 */
function revokeUnsubscribedPartitions(member: ConsumerMember, input: ReconcileInput): ConsumerMember {
  const subscribedPartitions = filterPartitions(member.assignedPartitions, (topicId) =>
    input.subscribedTopicIds.has(topicId),
  )
  const unsubscribedPartitions = difference(member.assignedPartitions, subscribedPartitions)
  if (unsubscribedPartitions.size === 0) return member
  const revokedPartitions = union(member.pendingRevocation, unsubscribedPartitions)
  const stillOwnsRevoked = stillOwnsAny(input.reportedPartitions, revokedPartitions)
  return withNextState(member, {
    state: stillOwnsRevoked ? 'unrevoked' : member.state,
    epoch: member.memberEpoch,
    assignedPartitions: subscribedPartitions,
    pendingRevocation: stillOwnsRevoked ? revokedPartitions : member.pendingRevocation,
  })
}

function withNextState(
  member: ConsumerMember,
  nextState: {
    readonly state: MemberState
    readonly epoch: number
    readonly assignedPartitions: Assignment
    readonly pendingRevocation: Assignment
  },
): ConsumerMember {
  assert(
    intersection(nextState.assignedPartitions, nextState.pendingRevocation).size === 0,
    'revoked partitions are not assigned',
  )
  return {
    ...member,
    state: nextState.state,
    memberEpoch: nextState.epoch,
    previousMemberEpoch: member.memberEpoch,
    assignedPartitions: nextState.assignedPartitions,
    pendingRevocation: nextState.pendingRevocation,
    assignmentEpochs: retainAssignmentEpochs(
      member,
      union(
        intersection(member.assignedPartitions, nextState.assignedPartitions),
        nextState.pendingRevocation,
      ),
    ),
  }
}

/**
 * True if the member still owns any of `revokedPartitions`. A member that has not reported its partitions is assumed to
 * still own them.
 */
function stillOwnsAny(reportedPartitions: Assignment | null, revokedPartitions: Assignment): boolean {
  if (revokedPartitions.size === 0) return false
  return reportedPartitions === null || intersection(reportedPartitions, revokedPartitions).size > 0
}

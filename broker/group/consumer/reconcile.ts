/**
 * Moves a member from the current to the target assignment, one step at a time. The member first revokes
 * partitions. It receives a new partition only if no other member owns it. The functions are pure. Source:
 * KIP-848, Kafka's CurrentAssignmentBuilder.
 */
import { assert, assertNever } from '../../base/assert.ts'
import type { Uuid } from '../../wire/reader.ts'
import {
  type Assignment,
  difference,
  filterPartitions,
  hasPartition,
  intersection,
  NO_PARTITIONS,
  union,
} from '../modern/assignment.ts'
import type { ConsumerMember, MemberState } from './member.ts'

/** The target assignment, and the state that determines the next step. */
export interface ReconcileInput {
  readonly target: Assignment
  readonly targetEpoch: number
  /** The member that owns a partition. A member owns a partition until it has revoked it. */
  readonly ownerOf: (topicId: Uuid, partition: number) => string | undefined
  /** The existing topics that the member subscribes to. */
  readonly topicIds: ReadonlySet<Uuid>
  readonly hasSubscriptionChanged: boolean
  /** The partitions that the member reports as owned, or null if it reports none. */
  readonly reportedPartitions: Assignment | null
}

/** True if the member has reached the target epoch. */
export function isReconciledTo(member: ConsumerMember, targetEpoch: number): boolean {
  return member.state === 'stable' && member.memberEpoch === targetEpoch
}

/** Returns the member after its next step, or the same member if no step is possible. */
export function reconcile(member: ConsumerMember, input: ReconcileInput): ConsumerMember {
  const { state } = member
  switch (state) {
    case 'stable':
      if (member.memberEpoch !== input.targetEpoch) return nextStep(member, input)
      return input.hasSubscriptionChanged ? withoutUnsubscribed(member, input) : member
    case 'unrevoked':
      if (!stillOwns(input.reportedPartitions, member.pendingRevocation)) return nextStep(member, input)
      return input.hasSubscriptionChanged ? withoutUnsubscribed(member, input) : member
    case 'unreleased':
      return nextStep(member, input)
    default:
      return assertNever(state)
  }
}

function nextStep(member: ConsumerMember, input: ReconcileInput): ConsumerMember {
  const { targetEpoch, topicIds, ownerOf } = input
  const target = filterPartitions(input.target, (topicId) => topicIds.has(topicId))
  const keptPartitions = intersection(member.assignedPartitions, target)
  const revokedPartitions = difference(member.assignedPartitions, keptPartitions)
  if (stillOwns(input.reportedPartitions, revokedPartitions)) {
    return advanceMember(member, {
      state: 'unrevoked',
      epoch: member.memberEpoch,
      assigned: keptPartitions,
      revoked: revokedPartitions,
    })
  }
  const missingPartitions = difference(target, keptPartitions)
  // A partition that the member has just revoked can be assigned to it again.
  const freePartitions = filterPartitions(missingPartitions, (topicId, partition) => {
    const owner = ownerOf(topicId, partition)
    return owner === undefined || hasPartition(member.pendingRevocation, topicId, partition)
  })
  const isComplete = difference(missingPartitions, freePartitions).size === 0
  return advanceMember(member, {
    state: isComplete ? 'stable' : 'unreleased',
    epoch: targetEpoch,
    assigned: union(keptPartitions, freePartitions),
    revoked: NO_PARTITIONS,
  })
}

/**
 * Revokes partitions of topics that the member no longer subscribes to, without waiting for a new target
 * assignment.
 */
function withoutUnsubscribed(member: ConsumerMember, input: ReconcileInput): ConsumerMember {
  const subscribedPartitions = filterPartitions(member.assignedPartitions, (topicId) =>
    input.topicIds.has(topicId),
  )
  const unsubscribedPartitions = difference(member.assignedPartitions, subscribedPartitions)
  if (unsubscribedPartitions.size === 0) return member
  const revokedPartitions = union(member.pendingRevocation, unsubscribedPartitions)
  const isOwned = stillOwns(input.reportedPartitions, revokedPartitions)
  return advanceMember(member, {
    state: isOwned ? 'unrevoked' : member.state,
    epoch: member.memberEpoch,
    assigned: subscribedPartitions,
    revoked: isOwned ? revokedPartitions : member.pendingRevocation,
  })
}

function advanceMember(
  member: ConsumerMember,
  nextState: {
    readonly state: MemberState
    readonly epoch: number
    readonly assigned: Assignment
    readonly revoked: Assignment
  },
): ConsumerMember {
  assert(
    intersection(nextState.assigned, nextState.revoked).size === 0,
    'revoked partitions are not assigned',
  )
  return {
    ...member,
    state: nextState.state,
    memberEpoch: nextState.epoch,
    previousMemberEpoch: member.memberEpoch,
    assignedPartitions: nextState.assigned,
    pendingRevocation: nextState.revoked,
  }
}

/**
 * True if the member still owns revoked partitions. Also true if it does not report its partitions.
 */
function stillOwns(reportedPartitions: Assignment | null, revokedPartitions: Assignment): boolean {
  if (revokedPartitions.size === 0) return false
  return reportedPartitions === null || intersection(reportedPartitions, revokedPartitions).size > 0
}

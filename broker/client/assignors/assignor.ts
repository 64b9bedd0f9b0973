/** Assignors of classic groups. The group leader runs the assignor that the members have agreed on. */

import { comparePrimitives } from '../../base/index.ts'
import type { TopicPartition } from '../client-types.ts'

/** A group member and its subscription. */
export interface GroupMember {
  readonly memberId: string
  readonly groupInstanceId: string | null
  readonly topics: readonly string[]
  /** The result of the member's `subscriptionUserData`. */
  readonly userData?: Buffer | null
  /** The partitions that the member reads. Empty for a member that is not cooperative. */
  readonly ownedPartitions?: Assignment
  /** The generation in which the member owned these partitions, or -1. */
  readonly generationId?: number
}

/** Partitions by topic. */
export type Assignment = ReadonlyMap<string, readonly number[]>

/** An assignor. `name` identifies it in the group protocol. */
export interface Assignor {
  readonly name: string
  /**
   * If true, members keep their partitions during a rebalance (KIP-429). `assign` returns the final result as usual.
   * The client withholds a partition until its owner has revoked it, and then runs a second rebalance. By default,
   * members revoke all partitions before a rebalance.
   */
  readonly isCooperative?: boolean
  /** Returns data that the member sends to the leader when it joins. `generationId` is -1 for a new member. */
  subscriptionUserData?(subscription: {
    readonly topics: readonly string[]
    readonly generationId: number
  }): Buffer | null
  /**
   * Assigns each partition of `partitionCounts` to one member that subscribes to the topic. The result has an entry for
   * every member. Skips topics without a partition count.
   */
  assign(
    members: readonly GroupMember[],
    partitionCounts: ReadonlyMap<string, number>,
  ): ReadonlyMap<string, Assignment>
  /** Returns data that the leader sends to a member. Called for each member after `assign`. */
  assignmentUserData?(memberId: string, assignment: Assignment): Buffer | null
  /** Called on each member with its whole assignment and the leader's data, before its partitions change. */
  onAssignment?(result: {
    readonly assignment: Assignment
    readonly userData: Buffer | null
    readonly generationId: number
  }): void
}

/** Returns the partitions of an assignment as one list. */
export function toPartitions(assignment: Assignment): TopicPartition[] {
  return [...assignment].flatMap(([topic, partitions]) =>
    partitions.map((partition) => ({ topic, partition })),
  )
}

/**
 * Sorts members in the same way as the Java client: first static members by instance id, then dynamic
 * members.
 */
export function compareMembers(a: GroupMember, b: GroupMember): number {
  if (a.groupInstanceId !== null && b.groupInstanceId !== null) {
    return comparePrimitives(a.groupInstanceId, b.groupInstanceId)
  }
  if (a.groupInstanceId !== null) return -1
  if (b.groupInstanceId !== null) return 1
  return comparePrimitives(a.memberId, b.memberId)
}

/**
 * Assignors of classic groups. These assignors use the eager rebalance protocol: members revoke all partitions before a
 * rebalance.
 */

/** A group member and its subscription. */
export interface GroupMember {
  readonly memberId: string
  readonly groupInstanceId: string | null
  readonly topics: readonly string[]
}

/** Partitions by topic. */
export type Assignment = ReadonlyMap<string, readonly number[]>

/** An assignor. `name` identifies it in the group protocol. */
export interface Assignor {
  readonly name: string
  /**
   * Assigns each partition of `partitionCounts` to one member that subscribes to the topic. The result has an entry for
   * every member. Skips topics without a partition count.
   */
  assign(
    members: readonly GroupMember[],
    partitionCounts: ReadonlyMap<string, number>,
  ): ReadonlyMap<string, Assignment>
}

/**
 * Sorts members in the same way as the Java client: first static members by instance id, then dynamic
 * members.
 */
export function compareMembers(a: GroupMember, b: GroupMember): number {
  if (a.groupInstanceId !== null && b.groupInstanceId !== null) {
    return compareText(a.groupInstanceId, b.groupInstanceId)
  }
  if (a.groupInstanceId !== null) return -1
  if (b.groupInstanceId !== null) return 1
  return compareText(a.memberId, b.memberId)
}

/** Compares two strings by their UTF-16 code units, as Java's `String.compareTo` does. */
export function compareText(a: string, b: string): number {
  if (a === b) return 0
  return a < b ? -1 : 1
}

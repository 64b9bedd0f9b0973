/** When a member of a group got its first and its last assignment from a broker. */
export interface MemberTimes {
  readonly groupId: string
  readonly memberId: string
  readonly firstAtMs: number
  readonly lastAtMs: number
  /** The last topics that it got. For the leader of a classic group, those of all members. */
  readonly topics: readonly string[]
  /** False if the connection of its last request to the coordinator has closed. */
  readonly isConnected: boolean
}

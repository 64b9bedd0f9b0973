import type { CommittingMember } from '../consumer/commit-offsets.ts'

/** The identity and the time limits of a member of a classic group. */
export interface GroupMemberOptions {
  /** Makes the member static (Kafka 2.3 and later). */
  readonly groupInstanceId?: string
  /** Time without heartbeats after which the coordinator removes the member; default 45,000 ms. */
  readonly sessionTimeoutMs?: number
  /** How long the coordinator waits for members to rejoin during a rebalance; default 60,000 ms. */
  readonly rebalanceTimeoutMs?: number
  /** Interval between heartbeats; default 3,000 ms. */
  readonly heartbeatIntervalMs?: number
}

/** A member as the group leader sees it. `metadata` belongs to the protocol that the group selected. */
export interface JoinedMember {
  readonly memberId: string
  readonly groupInstanceId: string | null
  readonly metadata: Buffer
}

/** One protocol that a member supports, and the data that the member sends to the leader. */
export interface OfferedProtocol {
  readonly name: string
  readonly metadata: Buffer
}

/** The content of JoinGroup and SyncGroup. The coordinator passes it on without reading it. */
export interface GroupProtocol {
  /** For example `consumer` or `connect`. All members of a group must have the same type. */
  readonly protocolType: string
  /** Returns the supported protocols, in order of preference. Called before each attempt to join. */
  protocols(): readonly OfferedProtocol[] | Promise<readonly OfferedProtocol[]>
  /** Returns the assignments by member id. Only the group leader is called. */
  assign(
    members: readonly JoinedMember[],
    protocolName: string,
  ): ReadonlyMap<string, Buffer> | Promise<ReadonlyMap<string, Buffer>>
}

/** The result of a rebalance for one member. */
export interface GroupGeneration {
  readonly member: CommittingMember
  readonly isLeader: boolean
  readonly protocolName: string
  readonly assignment: Buffer
}

/** The options of `KafkaClient.runGroupMember`. The member awaits each callback, and sends heartbeats meanwhile. */
export interface RunGroupMemberOptions extends GroupMemberOptions, GroupProtocol {
  readonly groupId: string
  /** Makes the member leave the group. */
  readonly signal: AbortSignal
  /** Called after each rebalance. */
  onAssigned(generation: GroupGeneration): void | Promise<void>
  /**
   * Called once after each `onAssigned`, before the member rejoins or leaves. If `isLost` is true, the coordinator has
   * removed the member, and another member may already have its assignment.
   */
  onRevoked?(reason: { readonly isLost: boolean }): void | Promise<void>
}

/** A member of a classic group, with its pending JoinGroup and SyncGroup responses. */
import type { CancelTimer } from '../../../base/index.ts'
import type { JoinGroupResponseInput } from '../../../protocol/generated/join-group.ts'
import type { SyncGroupResponseInput } from '../../../protocol/generated/sync-group.ts'
import { type ErrorName, errorCode } from '../../../protocol/index.ts'
import type { PendingResponse } from './pending-response.ts'

/**
 * The empty member id. New members send it in JoinGroup, and admin clients send it in LeaveGroup together with an
 * instance id.
 */
export const UNKNOWN_MEMBER_ID = ''

/** The generation id in error responses, and in requests from clients that are not group members. */
export const NO_GENERATION = -1

/** An empty buffer, for a missing assignment or missing metadata. */
export const NO_BYTES: Buffer = Buffer.alloc(0)

/** An assignment protocol that the member supports, with metadata for the group leader. */
export interface MemberProtocol {
  readonly name: string
  readonly metadata: Buffer
}

/** The response to a JoinGroup request. */
export type JoinResponse = JoinGroupResponseInput

/** The response to a SyncGroup request. */
export type SyncResponse = SyncGroupResponseInput

/** The configuration that a member sends when it joins. */
export interface MemberConfig {
  readonly rebalanceTimeoutMs: number
  readonly sessionTimeoutMs: number
  /** The supported protocols, in order of preference. */
  readonly protocols: readonly MemberProtocol[]
}

/** A member of a classic group. */
export class ClassicMember {
  readonly memberId: string
  readonly groupInstanceId: string | null
  readonly clientId: string
  readonly clientHost: string
  config: MemberConfig
  assignment: Buffer = NO_BYTES
  /**
   * True until the member receives its first JoinGroup response. Until then, the client does not know its member id and
   * cannot send heartbeats.
   */
  isNew = false
  waitingJoin: PendingResponse<JoinResponse> | null = null
  waitingSync: PendingResponse<SyncResponse> | null = null
  cancelSessionTimer: CancelTimer = () => {}

  constructor(options: {
    readonly memberId: string
    readonly groupInstanceId: string | null
    readonly clientId: string
    readonly clientHost: string
    readonly config: MemberConfig
  }) {
    this.memberId = options.memberId
    this.groupInstanceId = options.groupInstanceId
    this.clientId = options.clientId
    this.clientHost = options.clientHost
    this.config = options.config
  }

  get isStatic(): boolean {
    return this.groupInstanceId !== null
  }

  /** True while a JoinGroup request waits for its response, even if the client has disconnected. */
  get isAwaitingJoin(): boolean {
    return this.waitingJoin !== null
  }

  /**
   * True while the member is connected and waits for a JoinGroup or SyncGroup response. During this time, its session
   * does not expire. Always false for new members (`isNew`).
   */
  get isExemptFromSessionTimeout(): boolean {
    const pendingResponse = this.waitingJoin ?? this.waitingSync
    return !this.isNew && pendingResponse !== null && !pendingResponse.isDisconnected
  }

  /** Size of the metadata of all protocols, in bytes. */
  get metadataBytes(): number {
    return totalMetadataBytes(this.config.protocols)
  }

  /** The metadata for one protocol. */
  metadataFor(protocol: string): Buffer {
    return this.config.protocols.find(({ name }) => name === protocol)?.metadata ?? NO_BYTES
  }

  /** True if `protocols` matches the member's current protocols in name, metadata and order. */
  hasSameProtocols(protocols: readonly MemberProtocol[]): boolean {
    const currentProtocols = this.config.protocols
    return (
      currentProtocols.length === protocols.length &&
      currentProtocols.every(({ name, metadata }, index) => {
        const newProtocol = protocols[index]
        return newProtocol !== undefined && newProtocol.name === name && newProtocol.metadata.equals(metadata)
      })
    )
  }

  completeJoin(response: JoinResponse): void {
    this.waitingJoin?.complete(response)
    this.waitingJoin = null
  }

  /** Responds to the waiting SyncGroup request. Returns false if no request was waiting. */
  completeSync(response: SyncResponse): boolean {
    if (this.waitingSync === null) return false
    this.waitingSync.complete(response)
    this.waitingSync = null
    return true
  }
}

/** Size of the metadata of all protocols in the list, in bytes. */
export function totalMetadataBytes(protocols: readonly MemberProtocol[]): number {
  return protocols.reduce((sum, { metadata }) => sum + metadata.length, 0)
}

/** A JoinGroup response with an error. */
export function joinError(error: ErrorName, memberId: string = UNKNOWN_MEMBER_ID): JoinResponse {
  return {
    errorCode: errorCode(error),
    generationId: NO_GENERATION,
    protocolType: null,
    protocolName: null,
    leader: UNKNOWN_MEMBER_ID,
    memberId,
    members: [],
  }
}

/** A SyncGroup response with an error. */
export function syncError(error: ErrorName): SyncResponse {
  return { errorCode: errorCode(error), assignment: NO_BYTES }
}

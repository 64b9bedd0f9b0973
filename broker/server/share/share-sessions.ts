/**
 * A share session stores the partitions that one member reads from this broker. A request therefore lists only the
 * added and removed partitions. A session is removed when its connection closes. The session epoch increases with each
 * request, so that the broker can detect lost and repeated requests.
 *
 * Source: KIP-932, ShareSessionCache.
 */
import { assert } from '../../base/index.ts'
import { KafkaError, type Uuid } from '../../protocol/index.ts'
import { MAX_SESSION_PARTITIONS } from './limits.ts'

/** The session epoch that opens a share session. */
export const INITIAL_EPOCH = 0
/** The session epoch that closes a share session. */
export const FINAL_EPOCH = -1

const MAX_EPOCH = 0x7fff_ffff

/** A partition of a session. */
export interface SessionPartition {
  readonly topicId: Uuid
  readonly partition: number
}

/** The client connection on which a session was opened. */
export interface SessionConnection {
  readonly closed: AbortSignal
}

/** The member that a session belongs to. */
export interface SessionMember {
  readonly groupId: string
  readonly memberId: string
}

/** The session of one member. */
export interface ShareSession extends SessionMember {
  /** The partitions in the order in which they were added. */
  readonly partitions: ReadonlyMap<string, SessionPartition>
  /** The keys of the partitions that are new in the session, or whose last result was an error. */
  readonly unreportedKeys: Set<string>
  /** The expected epoch of the next request. */
  readonly epoch: number
}

interface StoredSession extends ShareSession {
  readonly partitions: Map<string, SessionPartition>
  readonly connection: SessionConnection
  readonly onConnectionClose: () => void
  epoch: number
}

/** All share sessions of one broker. */
export class ShareSessions {
  readonly #sessions = new Map<string, StoredSession>()
  /** Number of sessions by group id. */
  readonly #sessionCountByGroup = new Map<string, number>()
  readonly #maxSessions: () => number
  readonly #onConnectionLost: (session: ShareSession) => void

  /** @param onConnectionLost Called when a session ends because its connection closed. */
  constructor(maxSessions: () => number, onConnectionLost: (session: ShareSession) => void) {
    this.#maxSessions = maxSessions
    this.#onConnectionLost = onConnectionLost
  }

  get count(): number {
    return this.#sessions.size
  }

  /** True while a member of the group has a session. */
  hasSessionsForGroup(groupId: string): boolean {
    return this.#sessionCountByGroup.has(groupId)
  }

  /**
   * Opens a session, which replaces any existing session of the member. @throws KafkaError SHARE_SESSION_LIMIT_REACHED.
   */
  open(
    member: SessionMember,
    partitions: readonly SessionPartition[],
    connection: SessionConnection,
  ): ShareSession {
    this.#remove(sessionKey(member))
    if (this.#sessions.size >= this.#maxSessions()) throw new KafkaError('SHARE_SESSION_LIMIT_REACHED')
    const session: StoredSession = {
      ...member,
      partitions: new Map(partitions.map((partition) => [partitionKeyOf(partition), partition])),
      unreportedKeys: new Set(partitions.map(partitionKeyOf)),
      connection,
      epoch: 1,
      onConnectionClose: () => {
        if (this.#sessions.get(sessionKey(member)) !== session) return
        this.#remove(sessionKey(member))
        this.#onConnectionLost(session)
      },
    }
    if (session.partitions.size > MAX_SESSION_PARTITIONS) throw new KafkaError('INVALID_REQUEST')
    this.#sessions.set(sessionKey(member), session)
    this.#sessionCountByGroup.set(member.groupId, (this.#sessionCountByGroup.get(member.groupId) ?? 0) + 1)
    connection.closed.addEventListener('abort', session.onConnectionClose, { once: true })
    return session
  }

  /**
   * Validates and increments the session epoch, then adds and removes the given partitions.
   * @throws KafkaError SHARE_SESSION_NOT_FOUND, INVALID_SHARE_SESSION_EPOCH.
   */
  update(
    member: SessionMember,
    epoch: number,
    change: {
      readonly addedPartitions: readonly SessionPartition[]
      readonly removedPartitions: readonly SessionPartition[]
    },
  ): ShareSession {
    const session = this.#get(member)
    if (session.epoch !== epoch) throw new KafkaError('INVALID_SHARE_SESSION_EPOCH')
    if (
      session.partitions.size + change.addedPartitions.length >
      MAX_SESSION_PARTITIONS + change.removedPartitions.length
    ) {
      throw new KafkaError('INVALID_REQUEST', 'The session has too many partitions')
    }
    session.epoch = epoch === MAX_EPOCH ? 1 : epoch + 1
    for (const partition of change.addedPartitions) {
      const key = partitionKeyOf(partition)
      if (!session.partitions.has(key)) session.unreportedKeys.add(key)
      session.partitions.set(key, partition)
    }
    for (const key of change.removedPartitions.map(partitionKeyOf)) {
      session.partitions.delete(key)
      session.unreportedKeys.delete(key)
    }
    return session
  }

  /** Returns the session of a member. @throws KafkaError SHARE_SESSION_NOT_FOUND. */
  require(member: SessionMember): ShareSession {
    return this.#get(member)
  }

  /** Closes a session. @throws KafkaError SHARE_SESSION_NOT_FOUND. */
  close(member: SessionMember): ShareSession {
    const session = this.#get(member)
    this.#remove(sessionKey(member))
    return session
  }

  #get(member: SessionMember): StoredSession {
    const session = this.#sessions.get(sessionKey(member))
    if (session === undefined) throw new KafkaError('SHARE_SESSION_NOT_FOUND')
    return session
  }

  #remove(key: string): void {
    const session = this.#sessions.get(key)
    if (session === undefined) return
    session.connection.closed.removeEventListener('abort', session.onConnectionClose)
    const isRemoved = this.#sessions.delete(key)
    assert(isRemoved, 'the session exists')
    const remainingSessionCount = (this.#sessionCountByGroup.get(session.groupId) ?? 0) - 1
    assert(remainingSessionCount >= 0, 'the number of sessions is not negative')
    if (remainingSessionCount > 0) this.#sessionCountByGroup.set(session.groupId, remainingSessionCount)
    else this.#sessionCountByGroup.delete(session.groupId)
  }
}

/** The key of a partition in a session. */
export function partitionKeyOf({ topicId, partition }: SessionPartition): string {
  return `${topicId}/${partition}`
}

function sessionKey({ groupId, memberId }: SessionMember): string {
  return `${memberId}/${groupId}`
}

/**
 * Share sessions store the partitions that each member reads from this broker, so that requests contain only
 * changes. A session ends with its connection. Its epoch increases with each request, to detect lost and
 * repeated requests.
 *
 * Source: KIP-932, ShareSessionCache.
 */
import { assert } from '../base/assert.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import type { Uuid } from '../wire/reader.ts'
import { MAX_SESSION_PARTITIONS } from './limits.ts'

/** The session epochs that open and close a session. */
export const INITIAL_EPOCH = 0
export const FINAL_EPOCH = -1

const MAX_EPOCH = 0x7fff_ffff

/** A partition of a session. */
export interface SessionPartition {
  readonly topicId: Uuid
  readonly partition: number
}

/** The connection of a session. */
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
  /** The expected epoch of the next request. */
  readonly epoch: number
}

interface StoredSession extends ShareSession {
  readonly partitions: Map<string, SessionPartition>
  readonly connection: SessionConnection
  readonly onClose: () => void
  epoch: number
}

/** All share sessions of one broker. */
export class ShareSessions {
  readonly #sessions = new Map<string, StoredSession>()
  /** Number of sessions by group id. */
  readonly #groups = new Map<string, number>()
  readonly #maxSessions: () => number
  readonly #onLost: (session: ShareSession) => void

  /** @param onLost called when a session ends because its connection closed. */
  constructor(maxSessions: () => number, onLost: (session: ShareSession) => void) {
    this.#maxSessions = maxSessions
    this.#onLost = onLost
  }

  get count(): number {
    return this.#sessions.size
  }

  /** True while a member of the group has a session. */
  hasGroup(groupId: string): boolean {
    return this.#groups.has(groupId)
  }

  /** Opens a session and replaces the previous one of the member. @throws KafkaError SHARE_SESSION_LIMIT_REACHED. */
  open(
    member: SessionMember,
    partitions: readonly SessionPartition[],
    connection: SessionConnection,
  ): ShareSession {
    this.#remove(keyOf(member))
    if (this.#sessions.size >= this.#maxSessions()) throw new KafkaError('SHARE_SESSION_LIMIT_REACHED')
    const session: StoredSession = {
      ...member,
      partitions: new Map(partitions.map((partition) => [partitionKeyOf(partition), partition])),
      connection,
      epoch: 1,
      onClose: () => {
        if (this.#sessions.get(keyOf(member)) !== session) return
        this.#remove(keyOf(member))
        this.#onLost(session)
      },
    }
    if (session.partitions.size > MAX_SESSION_PARTITIONS) throw new KafkaError('INVALID_REQUEST')
    this.#sessions.set(keyOf(member), session)
    this.#groups.set(member.groupId, (this.#groups.get(member.groupId) ?? 0) + 1)
    connection.closed.addEventListener('abort', session.onClose, { once: true })
    return session
  }

  /**
   * Applies the next request of a session.
   * @throws KafkaError SHARE_SESSION_NOT_FOUND, INVALID_SHARE_SESSION_EPOCH.
   */
  advance(
    member: SessionMember,
    epoch: number,
    change: { readonly added: readonly SessionPartition[]; readonly removed: readonly SessionPartition[] },
  ): ShareSession {
    const session = this.#get(member)
    if (session.epoch !== epoch) throw new KafkaError('INVALID_SHARE_SESSION_EPOCH')
    if (session.partitions.size + change.added.length > MAX_SESSION_PARTITIONS + change.removed.length) {
      throw new KafkaError('INVALID_REQUEST', 'The session has too many partitions')
    }
    session.epoch = epoch === MAX_EPOCH ? 1 : epoch + 1
    for (const partition of change.added) session.partitions.set(partitionKeyOf(partition), partition)
    for (const partition of change.removed) session.partitions.delete(partitionKeyOf(partition))
    return session
  }

  /** Returns the session of a member. @throws KafkaError SHARE_SESSION_NOT_FOUND. */
  require(member: SessionMember): ShareSession {
    return this.#get(member)
  }

  /** Ends a session. @throws KafkaError SHARE_SESSION_NOT_FOUND. */
  close(member: SessionMember): ShareSession {
    const session = this.#get(member)
    this.#remove(keyOf(member))
    return session
  }

  #get(member: SessionMember): StoredSession {
    const session = this.#sessions.get(keyOf(member))
    if (session === undefined) throw new KafkaError('SHARE_SESSION_NOT_FOUND')
    return session
  }

  #remove(key: string): void {
    const session = this.#sessions.get(key)
    if (session === undefined) return
    session.connection.closed.removeEventListener('abort', session.onClose)
    const isRemoved = this.#sessions.delete(key)
    assert(isRemoved, 'the session exists')
    const count = (this.#groups.get(session.groupId) ?? 0) - 1
    assert(count >= 0, 'the number of sessions is not negative')
    if (count > 0) this.#groups.set(session.groupId, count)
    else this.#groups.delete(session.groupId)
  }
}

/** The key of a partition in a session. */
export function partitionKeyOf({ topicId, partition }: SessionPartition): string {
  return `${topicId}/${partition}`
}

function keyOf({ groupId, memberId }: SessionMember): string {
  return `${memberId}/${groupId}`
}

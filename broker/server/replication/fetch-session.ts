/**
 * The client side of a fetch session (KIP-227). It stores the partitions of the last request, so that the
 * next request contains only changes. It does no network I/O.
 */

import type {
  FetchRequestForgottenTopicInput,
  FetchRequestInput,
  FetchRequestPartitionInput,
  FetchRequestTopicInput,
} from '../../protocol/generated/fetch.ts'
import type { Uuid } from '../../protocol/index.ts'

/** The fetch position of a partition. */
export interface FetchPosition {
  readonly topicId: Uuid
  readonly partition: number
  readonly currentLeaderEpoch: number
  readonly fetchOffset: number
  /** Epoch of the last local record, or -1. */
  readonly lastFetchedEpoch: number
  readonly logStartOffset: number
  readonly partitionMaxBytes: number
}

type PartitionId = Pick<FetchPosition, 'topicId' | 'partition'>

const NO_SESSION = 0
const INITIAL_EPOCH = 0
const MAX_EPOCH = 0x7fff_ffff

type SessionFields = Required<
  Pick<FetchRequestInput, 'sessionId' | 'sessionEpoch' | 'topics' | 'forgottenTopicsData'>
>

/** The fetch session with one leader. */
export class FollowerFetchSession {
  #sessionId = NO_SESSION
  #sessionEpoch = INITIAL_EPOCH
  readonly #lastPositions = new Map<string, FetchPosition>()

  /** The partitions that the next request removes from the session. */
  readonly #removedPositions = new Map<string, FetchPosition>()

  /** False if the next request must contain all partitions. */
  get isOpen(): boolean {
    return this.#sessionId !== NO_SESSION
  }

  remove(partition: PartitionId): void {
    const key = partitionKey(partition)
    const position = this.#lastPositions.get(key)
    if (position !== undefined) this.#removedPositions.set(key, position)
    this.#lastPositions.delete(key)
  }

  /** Returns the session fields of the next request. Partitions without a position keep their previous one. */
  nextRequestFields(positions: Iterable<FetchPosition>): SessionFields {
    if (!this.isOpen) this.reset()
    const changedPositions: FetchPosition[] = []
    for (const position of positions) {
      const key = partitionKey(position)
      const lastPosition = this.#lastPositions.get(key)
      this.#removedPositions.delete(key)
      if (lastPosition === undefined || !isSamePosition(lastPosition, position))
        changedPositions.push(position)
      this.#lastPositions.set(key, position)
    }
    const removedPositions = [...this.#removedPositions.values()]
    this.#removedPositions.clear()
    return {
      sessionId: this.#sessionId,
      sessionEpoch: this.#sessionEpoch,
      topics: groupByTopic(changedPositions).map(
        ([topicId, partitions]): FetchRequestTopicInput => ({
          topicId,
          partitions: partitions.map(toRequestPartition),
        }),
      ),
      forgottenTopicsData: groupByTopic(removedPositions).map(
        ([topicId, partitions]): FetchRequestForgottenTopicInput => ({
          topicId,
          partitions: partitions.map(({ partition }) => partition),
        }),
      ),
    }
  }

  /**
   * Stores the session id from a Fetch response and advances the session epoch. Id 0 means that the leader has not
   * created a session.
   */
  handleResponse(sessionId: number): void {
    if (sessionId === NO_SESSION) {
      this.reset()
      return
    }
    this.#sessionEpoch =
      this.#sessionId === sessionId && this.#sessionEpoch < MAX_EPOCH ? this.#sessionEpoch + 1 : 1
    this.#sessionId = sessionId
  }

  /** Discards the session. The next request contains all partitions and starts a new session. */
  reset(): void {
    this.#sessionId = NO_SESSION
    this.#sessionEpoch = INITIAL_EPOCH
    this.#lastPositions.clear()
    this.#removedPositions.clear()
  }
}

/** Identifies a partition in a map. */
export function partitionKey({ topicId, partition }: PartitionId): string {
  return `${topicId}/${partition}`
}

function isSamePosition(a: FetchPosition, b: FetchPosition): boolean {
  return (
    a.fetchOffset === b.fetchOffset &&
    a.currentLeaderEpoch === b.currentLeaderEpoch &&
    a.lastFetchedEpoch === b.lastFetchedEpoch &&
    a.logStartOffset === b.logStartOffset &&
    a.partitionMaxBytes === b.partitionMaxBytes
  )
}

function groupByTopic(positions: readonly FetchPosition[]): [Uuid, FetchPosition[]][] {
  return [...Map.groupBy(positions, ({ topicId }) => topicId)]
}

function toRequestPartition(position: FetchPosition): FetchRequestPartitionInput {
  return {
    partition: position.partition,
    currentLeaderEpoch: position.currentLeaderEpoch,
    fetchOffset: position.fetchOffset,
    lastFetchedEpoch: position.lastFetchedEpoch,
    logStartOffset: position.logStartOffset,
    partitionMaxBytes: position.partitionMaxBytes,
  }
}

/**
 * The client side of a fetch session (KIP-227). It stores the partitions of the last request, so that the
 * next request contains only changes. It does no network I/O.
 */
import type {
  FetchRequestForgottenTopicInput,
  FetchRequestInput,
  FetchRequestPartitionInput,
  FetchRequestTopicInput,
} from '../wire/generated/fetch.ts'
import type { Uuid } from '../wire/reader.ts'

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

  /**
   * Returns the session fields of the next request. The first request contains all partitions. Later requests contain
   * only changes.
   */
  nextRequestFields(positions: Iterable<FetchPosition>): SessionFields {
    const isFullFetch = this.#sessionId === NO_SESSION
    if (isFullFetch) this.#lastPositions.clear()
    const removedPositions = new Map(this.#lastPositions)
    const changedPositions: FetchPosition[] = []
    for (const position of positions) {
      const key = partitionKey(position)
      const lastPosition = removedPositions.get(key)
      removedPositions.delete(key)
      if (lastPosition === undefined || !isSamePosition(lastPosition, position))
        changedPositions.push(position)
      this.#lastPositions.set(key, position)
    }
    for (const key of removedPositions.keys()) this.#lastPositions.delete(key)
    return {
      sessionId: this.#sessionId,
      sessionEpoch: this.#sessionEpoch,
      topics: groupByTopic(changedPositions).map(
        ([topicId, partitions]): FetchRequestTopicInput => ({
          topicId,
          partitions: partitions.map(toRequestPartition),
        }),
      ),
      forgottenTopicsData: groupByTopic([...removedPositions.values()]).map(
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
  }
}

function partitionKey({ topicId, partition }: FetchPosition): string {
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
  const topics = new Map<Uuid, FetchPosition[]>()
  for (const position of positions) {
    const positionsOfTopic = topics.get(position.topicId)
    if (positionsOfTopic === undefined) topics.set(position.topicId, [position])
    else positionsOfTopic.push(position)
  }
  return [...topics]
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

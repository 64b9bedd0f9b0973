import {
  type ListOffsetsRequest,
  type ListOffsetsRequestPartition,
  listOffsets,
} from '../../protocol/generated/list-offsets.ts'
import {
  EARLIEST_LOCAL_TIMESTAMP,
  EARLIEST_PENDING_UPLOAD_TIMESTAMP,
  EARLIEST_TIMESTAMP,
  type ErrorName,
  errorCode,
  type Int64,
  KafkaError,
  LATEST_TIERED_TIMESTAMP,
  LATEST_TIMESTAMP,
  MAX_TIMESTAMP,
} from '../../protocol/index.ts'
import type { IsolationLevel } from '../replication/partition.ts'
import { type BrokerServices, brokerHandler } from './services.ts'

const READ_COMMITTED = 1
const CONSUMER_REPLICA_ID = -1
/** With this replica id, followers answer too. */
const DEBUGGING_REPLICA_ID = -2

/** If no offset is found, the response uses this value for the timestamp, the offset and the leader epoch. */
const NOT_FOUND = -1

/** First version that supports each special timestamp. */
const FIRST_VERSION_BY_SPECIAL_TIMESTAMP: ReadonlyMap<Int64, number> = new Map([
  [LATEST_TIMESTAMP, 0],
  [EARLIEST_TIMESTAMP, 0],
  [MAX_TIMESTAMP, 7],
  [EARLIEST_LOCAL_TIMESTAMP, 8],
  [LATEST_TIERED_TIMESTAMP, 9],
  [EARLIEST_PENDING_UPLOAD_TIMESTAMP, 11],
])

/**
 * ListOffsets (key 2), v1-v11. A timestamp is a time in milliseconds, or a negative special value:
 * - -1: latest; the last stable offset for `read_committed`
 * - -2: earliest
 * - -3: the record with the highest timestamp
 * - -4: the first offset on the leader's disk
 * - -5: the last offset in the remote tier, if there is one
 * - -6: the first record of a tiered topic that is not copied, if there is one
 *
 * For -3 and -5, Kafka can return a deleted offset, and for -3 it ignores the remote tier. Loupe considers exactly the
 * records that exist, because a client cannot fetch a deleted offset.
 *
 * If the request version does not support the special value, the broker returns UNSUPPORTED_VERSION.
 */
export const listOffsetsHandler = brokerHandler({
  api: listOffsets,
  versions: { min: 1, max: 11 },
  async handle(request, { services, session, clientId, version }) {
    const { replicaId, isolationLevel } = request
    const isolation = isolationOf(request)
    const isKnownLevel = isolationLevel === 0 || isolationLevel === READ_COMMITTED
    const isAllowed = request.topics.map(({ name }) => session.authorizeAndLog('DESCRIBE', 'TOPIC', name))
    const refusedTopics = request.topics
      .filter((_, index) => !isAllowed[index])
      .map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex }) =>
          toFailure(partitionIndex, 'TOPIC_AUTHORIZATION_FAILED'),
        ),
      }))
    // The remote reader limits how many of these searches call the store at a time.
    const topics = groupByTopic(request.topics.filter((_, index) => isAllowed[index])).map(
      async ([name, partitions]) => ({
        name,
        partitions: await Promise.all(
          Array.from(partitions.values(), async ({ partition, isDuplicate }) =>
            isDuplicate || !isKnownLevel
              ? toFailure(partition.partitionIndex, 'INVALID_REQUEST')
              : findOffset(services, { topic: name, partition, replicaId, isolation, version, clientId }),
          ),
        ),
      }),
    )
    return { topics: [...(await Promise.all(topics)), ...refusedTopics] }
  },
})

interface PartitionEntry {
  readonly partition: ListOffsetsRequestPartition
  readonly isDuplicate: boolean
}

/** Kafka answers once for each partition, and leaves out a topic without partitions. */
function groupByTopic(requested: ListOffsetsRequest['topics']): [string, Map<number, PartitionEntry>][] {
  const topics = new Map<string, Map<number, PartitionEntry>>()
  for (const { name, partitions } of requested) {
    for (const partition of partitions) {
      const entries = topics.getOrInsert(name, new Map<number, PartitionEntry>())
      entries.set(partition.partitionIndex, { partition, isDuplicate: entries.has(partition.partitionIndex) })
    }
  }
  return [...topics]
}

/** Returns the isolation level of the request. All but consumers read up to the log end offset. */
function isolationOf({ replicaId, isolationLevel }: ListOffsetsRequest): IsolationLevel {
  if (replicaId !== CONSUMER_REPLICA_ID) return 'logEnd'
  return isolationLevel === READ_COMMITTED ? 'readCommitted' : 'readUncommitted'
}

async function findOffset(
  services: BrokerServices,
  query: {
    readonly partition: ListOffsetsRequestPartition
    readonly topic: string
    readonly replicaId: number
    readonly isolation: IsolationLevel
    readonly version: number
    readonly clientId: string | null
  },
) {
  const { partitionIndex, timestamp, currentLeaderEpoch, maxNumOffsets } = query.partition
  try {
    if (
      timestamp < 0 &&
      query.version < (FIRST_VERSION_BY_SPECIAL_TIMESTAMP.get(timestamp) ?? Number.POSITIVE_INFINITY)
    ) {
      throw new KafkaError('UNSUPPORTED_VERSION')
    }
    const partition = services.replicas.get(query.topic, partitionIndex)
    if (query.replicaId === DEBUGGING_REPLICA_ID) partition.checkEpoch(currentLeaderEpoch)
    else partition.checkLeadership(currentLeaderEpoch)
    const match = await partition.findOffset(timestamp, query.isolation)
    partition.readers?.addLookup(query.clientId ?? '', services.runtime.clock.nowMs())
    return {
      partitionIndex,
      errorCode: 0,
      ...(query.version === 0 && { oldStyleOffsets: match && maxNumOffsets > 0 ? [match.offset] : [] }),
      timestamp: match?.timestampMs ?? NOT_FOUND,
      offset: match?.offset ?? NOT_FOUND,
      leaderEpoch: match?.leaderEpoch ?? NOT_FOUND,
    }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return toFailure(partitionIndex, error.errorName)
  }
}

function toFailure(partitionIndex: number, name: ErrorName) {
  return {
    partitionIndex,
    errorCode: errorCode(name),
    timestamp: NOT_FOUND,
    offset: NOT_FOUND,
    leaderEpoch: NOT_FOUND,
  }
}

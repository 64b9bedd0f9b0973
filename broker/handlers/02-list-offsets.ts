import type { Int64 } from '../base/int64.ts'
import {
  EARLIEST_LOCAL_TIMESTAMP,
  EARLIEST_PENDING_UPLOAD_TIMESTAMP,
  EARLIEST_TIMESTAMP,
  type IsolationLevel,
  LATEST_TIERED_TIMESTAMP,
  LATEST_TIMESTAMP,
  MAX_TIMESTAMP,
} from '../replication/partition.ts'
import {
  type ListOffsetsRequest,
  type ListOffsetsRequestPartition,
  listOffsets,
} from '../wire/generated/list-offsets.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import { type BrokerServices, brokerHandler } from './services.ts'
import type { Session } from './session.ts'

const READ_COMMITTED = 1

/** If no offset is found, the response uses this value for the timestamp, the offset and the leader epoch. */
const NOT_FOUND = -1

/** First version that supports each special timestamp. */
const FIRST_VERSION_BY_SPECIAL_TIMESTAMP: ReadonlyMap<Int64, number> = new Map([
  [LATEST_TIMESTAMP, 1],
  [EARLIEST_TIMESTAMP, 1],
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
  async handle(request, { services, session, version }) {
    const isolation = isolationOf(request)
    // The remote reader limits how many of these searches call the store at a time.
    const topics = request.topics.map(async ({ name, partitions }) => ({
      name,
      partitions: await Promise.all(
        partitions.map((partition) =>
          findOffset(services, { session, topic: name, partition, isolation, version }),
        ),
      ),
    }))
    return { topics: await Promise.all(topics) }
  },
})

/** Returns the isolation level of the request. Followers read up to the log end offset. */
function isolationOf({ replicaId, isolationLevel }: ListOffsetsRequest): IsolationLevel {
  if (replicaId >= 0) return 'logEnd'
  return isolationLevel === READ_COMMITTED ? 'readCommitted' : 'readUncommitted'
}

async function findOffset(
  services: BrokerServices,
  query: {
    readonly session: Session
    readonly topic: string
    readonly partition: ListOffsetsRequestPartition
    readonly isolation: IsolationLevel
    readonly version: number
  },
) {
  const { partitionIndex, timestamp, currentLeaderEpoch } = query.partition
  try {
    query.session.require('DESCRIBE', 'TOPIC', query.topic)
    if (
      timestamp < 0 &&
      query.version < (FIRST_VERSION_BY_SPECIAL_TIMESTAMP.get(timestamp) ?? Number.POSITIVE_INFINITY)
    ) {
      throw new KafkaError('UNSUPPORTED_VERSION')
    }
    const partition = services.replicas.get(query.topic, partitionIndex)
    partition.checkLeadership(currentLeaderEpoch)
    const match = await partition.findOffset(timestamp, query.isolation)
    return {
      partitionIndex,
      errorCode: 0,
      timestamp: match?.timestampMs ?? NOT_FOUND,
      offset: match?.offset ?? NOT_FOUND,
      leaderEpoch: match?.leaderEpoch ?? NOT_FOUND,
    }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return {
      partitionIndex,
      errorCode: error.code,
      timestamp: NOT_FOUND,
      offset: NOT_FOUND,
      leaderEpoch: NOT_FOUND,
    }
  }
}

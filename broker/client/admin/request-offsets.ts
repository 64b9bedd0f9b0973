import { partitionKey } from '../../base/index.ts'
import { listOffsets as listOffsetsApi } from '../../protocol/generated/list-offsets.ts'
import {
  EARLIEST_LOCAL_TIMESTAMP,
  type Int64,
  KafkaError,
  LATEST_TIERED_TIMESTAMP,
  MAX_TIMESTAMP,
} from '../../protocol/index.ts'
import { findKafkaLack } from '../abilities.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import type { Isolation } from '../client-types.ts'
import { errorFromCode } from '../failures.ts'
import { groupByTopic, indexByPartition } from '../send-items.ts'
import type { OffsetQuery } from './admin.ts'

/** An older broker would take these special timestamps for a time, and return a wrong offset. */
const NEWER_TIMESTAMPS = [
  [MAX_TIMESTAMP, 'maxTimestamp'],
  [EARLIEST_LOCAL_TIMESTAMP, 'localStart'],
  [LATEST_TIERED_TIMESTAMP, 'lastTiered'],
] as const
/** First ListOffsets version with the field `timeoutMs`. */
const FIRST_VERSION_WITH_TIMEOUT = 10
const CONSUMER_REPLICA_ID = -1
/** With this replica id, followers answer too. */
const DEBUGGING_REPLICA_ID = -2

/** The answer for one partition. */
export interface FoundOffset {
  readonly offset: number
  readonly timestampMs: Int64
  readonly leaderEpoch: number
}

/** A query that the broker has left out of its response has no entry. */
export type OffsetOutcomes = ReadonlyMap<OffsetQuery, FoundOffset | KafkaError>

/**
 * Sends one ListOffsets request. With a null `isolation`, any replica answers, up to the end of its own log.
 */
export async function requestOffsets(
  core: ClientCore,
  items: readonly OffsetQuery[],
  { broker, scope, isolation }: { broker: number; scope: CallScope; isolation: Isolation | null },
): Promise<OffsetOutcomes> {
  const response = await core.request(
    listOffsetsApi,
    (version) => {
      for (const [timestamp, ability] of NEWER_TIMESTAMPS) {
        const lack = findKafkaLack(ability, version)
        if (lack !== null && items.some(({ timestampMs }) => timestampMs === timestamp))
          throw new KafkaError('UNSUPPORTED_VERSION', lack)
      }
      return {
        replicaId: isolation === null ? DEBUGGING_REPLICA_ID : CONSUMER_REPLICA_ID,
        isolationLevel: isolation === 'readCommitted' ? 1 : 0,
        ...(version >= FIRST_VERSION_WITH_TIMEOUT
          ? { timeoutMs: Math.floor(core.requestTimeoutMs * 0.9) }
          : {}),
        topics: groupByTopic(items).map(([name, topicQueries]) => ({
          name,
          partitions: topicQueries.map(({ partition, timestampMs }) => ({
            partitionIndex: partition,
            timestamp: timestampMs,
          })),
        })),
      }
    },
    { broker, scope },
  )
  const responseByPartition = indexByPartition(response.topics)
  const outcomes = new Map<OffsetQuery, FoundOffset | KafkaError>()
  for (const query of items) {
    const partitionResponse = responseByPartition.get(partitionKey(query))
    if (partitionResponse === undefined) continue
    const foundOffset = {
      offset: partitionResponse.offset,
      timestampMs: partitionResponse.timestamp,
      leaderEpoch: partitionResponse.leaderEpoch,
    }
    const error = errorFromCode(partitionResponse.errorCode, null, 'Describe')
    outcomes.set(query, error === null ? foundOffset : explainLookupError(error))
  }
  return outcomes
}

/** The response contains only an error code, whose usual text does not fit the remote tier. */
function explainLookupError(cause: KafkaError): KafkaError {
  if (cause.errorName !== 'KAFKA_STORAGE_ERROR') return cause
  return new KafkaError(
    cause.errorName,
    'The offset cannot be read from the disk of the broker or its remote tier',
    { cause },
  )
}

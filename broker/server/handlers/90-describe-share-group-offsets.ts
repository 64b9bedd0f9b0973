import {
  type DescribeShareGroupOffsetsResponsePartitionInput,
  describeShareGroupOffsets,
} from '../../protocol/generated/describe-share-group-offsets.ts'
import { KafkaError, ZERO_UUID } from '../../protocol/index.ts'
import type { NamedTopicPartition } from '../group/share/share-requests.ts'
import { NO_START_OFFSET, UNKNOWN_COUNT } from '../share/state-store.ts'
import { requireFeature } from './feature-check.ts'
import type { RequestContext } from './handler.ts'
import { type BrokerServices, brokerHandler } from './services.ts'
import { groupByTopicName } from './share/offset-outcomes.ts'
import { splitBy } from './split-by.ts'

const UNKNOWN_LAG = -1

type RequestedTopics =
  readonly { readonly topicName: string; readonly partitions: readonly number[] }[] | null

/**
 * DescribeShareGroupOffsets (key 90), v0-v1: returns the start offsets and lag of share groups. The lag is the number
 * of unprocessed records.
 *
 * The lag is -1 if the group has not fetched from the partition yet, or if the partition's leader does not respond. If
 * the group does not exist, the broker returns no offsets and no error. Source: KIP-932, KIP-1226.
 */
export const describeShareGroupOffsetsHandler = brokerHandler({
  api: describeShareGroupOffsets,
  versions: { min: 0, max: 1 },
  handle: async (request, context) => ({
    groups: await Promise.all(
      request.groups.map(async ({ groupId, topics }) => {
        try {
          return { groupId, errorCode: 0, topics: await describeGroupOffsets(groupId, topics, context) }
        } catch (error) {
          if (!(error instanceof KafkaError)) throw error
          return { groupId, errorCode: error.code, errorMessage: error.message, topics: [] }
        }
      }),
    ), // concurrency is bounded by the request size
  }),
})

async function describeGroupOffsets(
  groupId: string,
  topics: RequestedTopics,
  { services, session }: RequestContext<BrokerServices>,
) {
  requireFeature(services.image, 'share.version')
  session.require('DESCRIBE', 'GROUP', groupId)
  const [authorizedPartitions, deniedPartitions] = splitBy(
    services.groups.shareRequestHandlerOf(groupId).partitionsToDescribe(groupId, topics),
    ({ topicName }) => session.authorize('DESCRIBE', 'TOPIC', topicName),
  )
  const partitionResults = await Promise.all(
    withoutRepeats(authorizedPartitions).map(async (namedPartition) => ({
      ...namedPartition,
      partitionResponse: await describePartitionOffset(groupId, namedPartition, services),
    })),
  ) // concurrency is bounded by the number of partitions
  // If the client asks for all topics, the response contains only the topics that it is authorized to describe.
  const reportedDeniedPartitions = topics === null ? [] : deniedPartitions
  return groupByTopicName([
    ...partitionResults,
    ...reportedDeniedPartitions.map((namedPartition) => ({
      ...namedPartition,
      topicId: ZERO_UUID,
      partitionResponse: deniedPartitionResponse(namedPartition.partition),
    })),
  ])
}

/** As in Kafka, a repeated partition of an existing topic has one result. */
function withoutRepeats(partitions: readonly NamedTopicPartition[]): NamedTopicPartition[] {
  const keyOf = ({ topicId, partition }: NamedTopicPartition, index: number) =>
    topicId === ZERO_UUID ? index : `${topicId}/${partition}`
  return [...new Map(partitions.map((each, index) => [keyOf(each, index), each])).values()]
}

function deniedPartitionResponse(partitionIndex: number): DescribeShareGroupOffsetsResponsePartitionInput {
  const { code, message } = new KafkaError('TOPIC_AUTHORIZATION_FAILED')
  return {
    partitionIndex,
    startOffset: NO_START_OFFSET,
    leaderEpoch: 0,
    lag: UNKNOWN_LAG,
    errorCode: code,
    errorMessage: message,
  }
}

async function describePartitionOffset(
  groupId: string,
  { topicName, topicId, partition }: NamedTopicPartition,
  services: BrokerServices,
): Promise<DescribeShareGroupOffsetsResponsePartitionInput> {
  const partitionResponse = {
    partitionIndex: partition,
    startOffset: NO_START_OFFSET,
    leaderEpoch: 0,
    lag: UNKNOWN_LAG,
    errorCode: 0,
  }
  if (topicId === ZERO_UUID) return partitionResponse
  try {
    const summary = await services.share.store.summarize({ groupId, topicId, partition })
    const { startOffset, leaderEpoch, deliveryCompleteCount } = summary
    const hasGroupFetched = startOffset !== NO_START_OFFSET && deliveryCompleteCount !== UNKNOWN_COUNT
    const lag = hasGroupFetched
      ? await fetchLag(
          { topicName, partition, effectiveOffset: startOffset + deliveryCompleteCount },
          services,
        )
      : UNKNOWN_LAG
    return { ...partitionResponse, startOffset, leaderEpoch, lag }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return { ...partitionResponse, errorCode: error.code, errorMessage: error.message }
  }
}

async function fetchLag(
  {
    topicName,
    partition,
    effectiveOffset,
  }: { topicName: string; partition: number; effectiveOffset: number },
  services: BrokerServices,
): Promise<number> {
  try {
    return Math.max(
      0,
      (await services.share.highWatermarks.fetchHighWatermark(topicName, partition)) - effectiveOffset,
    )
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return UNKNOWN_LAG // the partition has no leader, for example during an election
  }
}

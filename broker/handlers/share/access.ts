/** Checks whether a share group member is authorized to read the topics of its partitions. */
import type { AcknowledgeResult, PartitionAcknowledgements } from '../../share/share-service.ts'
import type { SessionMember } from '../../share/share-sessions.ts'
import { KafkaError } from '../../wire/kafka-error.ts'
import type { Uuid } from '../../wire/reader.ts'
import type { RequestContext } from '../handler.ts'
import type { BrokerServices } from '../services.ts'
import { splitBy } from '../split-by.ts'

/**
 * Splits the partitions by whether the client is authorized to read their topic. Partitions of unknown topics count as
 * readable.
 */
export function splitByReadAccess<PartitionEntry extends { readonly topicId: Uuid }>(
  partitions: readonly PartitionEntry[],
  { services, session }: RequestContext<BrokerServices>,
): readonly [readable: PartitionEntry[], denied: PartitionEntry[]] {
  return splitBy(partitions, ({ topicId }) => {
    const topic = services.image.topics.getById(topicId)
    return topic === undefined || session.authorizeAndLog('READ', 'TOPIC', topic.name)
  })
}

/**
 * Applies the acknowledgements for partitions that the client is authorized to read. The other partitions get
 * TOPIC_AUTHORIZATION_FAILED.
 */
export async function acknowledgeAuthorizedPartitions(
  context: RequestContext<BrokerServices>,
  request: {
    readonly member: SessionMember
    readonly partitionsWithAcks: readonly PartitionAcknowledgements[]
    readonly allowsRenew: boolean
  },
): Promise<AcknowledgeResult[]> {
  const [readablePartitions, deniedPartitions] = splitByReadAccess(request.partitionsWithAcks, context)
  const results = await context.services.share.acknowledge(request.member, readablePartitions, request)
  const error = new KafkaError('TOPIC_AUTHORIZATION_FAILED')
  return [
    ...results,
    ...deniedPartitions.map(({ topicId, partition }) => ({ partition: { topicId, partition }, error })),
  ]
}

/** Checks whether a share group member is authorized to read the topics of its partitions. */

import { KafkaError, type Uuid } from '../../../protocol/index.ts'
import { checkAcknowledgements } from '../../share/acknowledgements.ts'
import type { AcknowledgeResult, PartitionAcknowledgements } from '../../share/share-service.ts'
import type { SessionMember } from '../../share/share-sessions.ts'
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
 * Validates and applies the acknowledgements of a request. As in Kafka, a partition without acknowledgements has a
 * result only if it has an error, or if other partitions are acknowledged.
 */
export async function acknowledgeAuthorizedPartitions(
  { services, session }: RequestContext<BrokerServices>,
  request: {
    readonly member: SessionMember
    readonly requestedPartitions: readonly PartitionAcknowledgements[]
    readonly allowsRenew: boolean
  },
): Promise<AcknowledgeResult[]> {
  const refusals: AcknowledgeResult[] = []
  const validPartitions = request.requestedPartitions.filter(({ topicId, partition, batches }) => {
    try {
      const topic = services.image.topics.getById(topicId)
      if (topic === undefined) throw new KafkaError('UNKNOWN_TOPIC_ID')
      checkAcknowledgements(batches, request)
      session.require('READ', 'TOPIC', topic.name)
      if (topic.partitions[partition] === undefined) throw new KafkaError('UNKNOWN_TOPIC_OR_PARTITION')
      return true
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      refusals.push({ partition: { topicId, partition }, error })
      return false
    }
  })
  const [acknowledgedPartitions, otherPartitions] = splitBy(
    validPartitions,
    ({ batches }) => batches.length > 0,
  )
  if (acknowledgedPartitions.length === 0) return refusals
  const results = await services.share.acknowledge(request.member, acknowledgedPartitions)
  return [
    ...results,
    ...refusals,
    ...otherPartitions.map(({ topicId, partition }) => ({ partition: { topicId, partition }, error: null })),
  ]
}

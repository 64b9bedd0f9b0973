/** Checks whether a member of a share group may read the topics of its partitions. */
import type { AcknowledgeResult, PartitionAcknowledgements } from '../../share/share-service.ts'
import type { SessionMember } from '../../share/share-sessions.ts'
import { KafkaError } from '../../wire/kafka-error.ts'
import type { Uuid } from '../../wire/reader.ts'
import type { RequestContext } from '../handler.ts'
import type { BrokerServices } from '../services.ts'
import { splitBy } from '../split-by.ts'

/** Splits the partitions into allowed and denied. Unknown topics count as allowed. */
export function splitByReadAccess<Part extends { readonly topicId: Uuid }>(
  partitions: readonly Part[],
  { services, session }: RequestContext<BrokerServices>,
): readonly [readable: Part[], denied: Part[]] {
  return splitBy(partitions, ({ topicId }) => {
    const topic = services.image.topics.getById(topicId)
    return topic === undefined || session.check('READ', 'TOPIC', topic.name)
  })
}

/** Applies the acknowledgements of partitions that the client is authorized to read. */
export async function acknowledgeReadable(
  context: RequestContext<BrokerServices>,
  request: {
    readonly member: SessionMember
    readonly acknowledged: readonly PartitionAcknowledgements[]
    readonly mayRenew: boolean
  },
): Promise<AcknowledgeResult[]> {
  const [readable, denied] = splitByReadAccess(request.acknowledged, context)
  const results = await context.services.share.acknowledge(request.member, readable, request)
  const error = new KafkaError('TOPIC_AUTHORIZATION_FAILED')
  return [
    ...results,
    ...denied.map(({ topicId, partition }) => ({ partition: { topicId, partition }, error })),
  ]
}

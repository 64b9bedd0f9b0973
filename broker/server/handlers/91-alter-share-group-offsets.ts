import { alterShareGroupOffsets } from '../../protocol/generated/alter-share-group-offsets.ts'
import { KafkaError, ZERO_UUID } from '../../protocol/index.ts'
import { requireFeature } from './feature-check.ts'
import { brokerHandler } from './services.ts'
import { requireGroupId, toTopicResponses } from './share/offset-outcomes.ts'
import { splitBy } from './split-by.ts'

/**
 * AlterShareGroupOffsets (key 91), v0: sets the start offsets of a share group that has no members. If the group does
 * not exist, the broker creates it, as Kafka does.
 */
export const alterShareGroupOffsetsHandler = brokerHandler({
  api: alterShareGroupOffsets,
  versions: { min: 0, max: 0 },
  async handle({ groupId, topics }, { services, session }) {
    requireFeature(services.image, 'share.version')
    session.require('READ', 'GROUP', groupId)
    requireGroupId(groupId)
    const [readableTopics, deniedTopics] = splitBy(topics, ({ topicName }) =>
      session.authorizeAndLog('READ', 'TOPIC', topicName),
    )
    const offsets = readableTopics.flatMap(({ topicName, partitions }) =>
      partitions.map(({ partitionIndex, startOffset }) => ({
        topicName,
        partition: partitionIndex,
        startOffset,
      })),
    )
    const idOf = (topicName: string) => services.image.topics.get(topicName)?.topicId ?? ZERO_UUID
    const outcomes = await services.groups.shareRequestHandlerOf(groupId).setStartOffsets(groupId, offsets)
    const error = new KafkaError('TOPIC_AUTHORIZATION_FAILED')
    const deniedOutcomes = deniedTopics.flatMap(({ topicName, partitions }) =>
      partitions.map(({ partitionIndex }) => ({
        topicName,
        topicId: idOf(topicName),
        partition: partitionIndex,
        error,
      })),
    )
    const emptyTopics = topics
      .filter(({ partitions }) => partitions.length === 0)
      .map(({ topicName }) => ({ topicName, topicId: idOf(topicName), partitions: [] }))
    return {
      errorCode: 0,
      responses: [...toTopicResponses([...outcomes, ...deniedOutcomes]), ...emptyTopics],
    }
  },
  fail: (error) => ({ errorCode: error.code, errorMessage: error.message, responses: [] }),
})

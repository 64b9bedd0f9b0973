import { offsetDelete } from '../../protocol/generated/offset-delete.ts'
import { type ErrorName, errorCode } from '../../protocol/index.ts'
import { mergeTopicResults } from './merge-topic-results.ts'
import { brokerHandler } from './services.ts'

/**
 * OffsetDelete (key 47), v0: deletes committed offsets of a group. The offsets of a topic cannot be deleted while the
 * group is subscribed to that topic.
 */
export const offsetDeleteHandler = brokerHandler({
  api: offsetDelete,
  versions: { min: 0, max: 0 },
  async handle(request, { services, session }) {
    session.require('DELETE', 'GROUP', request.groupId)
    const validatePartition = (topic: string, partition: number): ErrorName | null => {
      if (!session.authorizeAndLog('READ', 'TOPIC', topic)) return 'TOPIC_AUTHORIZATION_FAILED'
      const partitionExists = services.image.topics.get(topic)?.partitions[partition] !== undefined
      return partitionExists ? null : 'UNKNOWN_TOPIC_OR_PARTITION'
    }
    const partitionsToDelete = request.topics.flatMap(({ name, partitions }) =>
      partitions
        .filter(({ partitionIndex }) => validatePartition(name, partitionIndex) === null)
        .map(({ partitionIndex }) => ({ topic: name, partition: partitionIndex })),
    )
    const deletionErrors = await services.groups.deleteOffsets(request.groupId, partitionsToDelete)
    let deletionIndex = 0
    const results = request.topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({
        partitionIndex,
        errorCode: errorCode(
          validatePartition(name, partitionIndex) ?? deletionErrors[deletionIndex++] ?? 'NONE',
        ),
      })),
    }))
    const hasRefusals = results.flatMap(({ partitions }) => partitions).length > partitionsToDelete.length
    return { errorCode: 0, topics: mergeTopicResults(results, { hasRefusals }) }
  },
  fail: (error) => ({ errorCode: error.code, topics: [] }),
})

import { offsetDelete } from '../wire/generated/offset-delete.ts'
import { errorCode } from '../wire/kafka-error.ts'
import type { ErrorName } from '../wire/schema/errors.ts'
import { brokerHandler } from './services.ts'

/**
 * OffsetDelete (key 47), v0: deletes committed offsets of a group. The group must not be subscribed to the
 * topics.
 */
export const offsetDeleteHandler = brokerHandler({
  api: offsetDelete,
  versions: { min: 0, max: 0 },
  async handle(request, { services, session }) {
    session.require('DELETE', 'GROUP', request.groupId)
    const errorOf = (topic: string, partition: number): ErrorName | null => {
      if (!session.check('READ', 'TOPIC', topic)) return 'TOPIC_AUTHORIZATION_FAILED'
      const isKnown = services.image.topics.get(topic)?.partitions[partition] !== undefined
      return isKnown ? null : 'UNKNOWN_TOPIC_OR_PARTITION'
    }
    const requested = request.topics.flatMap(({ name, partitions }) =>
      partitions
        .filter(({ partitionIndex }) => errorOf(name, partitionIndex) === null)
        .map(({ partitionIndex }) => ({ topic: name, partition: partitionIndex })),
    )
    const outcomes = await services.groups.deleteOffsets(request.groupId, requested)
    let next = 0
    return {
      errorCode: 0,
      topics: request.topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex }) => ({
          partitionIndex,
          errorCode: errorCode(errorOf(name, partitionIndex) ?? outcomes[next++] ?? 'NONE'),
        })),
      })),
    }
  },
  fail: (error) => ({ errorCode: error.code, topics: [] }),
})

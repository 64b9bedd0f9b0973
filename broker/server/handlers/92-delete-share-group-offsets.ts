import { deleteShareGroupOffsets } from '../../protocol/generated/delete-share-group-offsets.ts'
import { KafkaError, ZERO_UUID } from '../../protocol/index.ts'
import { requireFeature } from './feature-check.ts'
import { brokerHandler } from './services.ts'
import { errorFields, requireGroupId } from './share/offset-outcomes.ts'
import { splitBy } from './split-by.ts'

/** DeleteShareGroupOffsets (key 92), v0: deletes the start offsets of a share group that has no members. */
export const deleteShareGroupOffsetsHandler = brokerHandler({
  api: deleteShareGroupOffsets,
  versions: { min: 0, max: 0 },
  async handle({ groupId, topics }, { services, session }) {
    requireFeature(services.image, 'share.version')
    session.require('DELETE', 'GROUP', groupId)
    requireGroupId(groupId)
    const [allowedNames, deniedNames] = splitBy(
      topics.map(({ topicName }) => topicName),
      (name) => session.authorizeAndLog('READ', 'TOPIC', name),
    )
    const outcomes = await services.groups
      .shareRequestHandlerOf(groupId)
      .deleteStartOffsets(groupId, allowedNames)
    const error = new KafkaError('TOPIC_AUTHORIZATION_FAILED')
    const deniedOutcomes = deniedNames.map((topicName) => ({ topicName, topicId: ZERO_UUID, error }))
    return {
      errorCode: 0,
      responses: [...outcomes, ...deniedOutcomes].map(({ topicName, topicId, error }) => ({
        topicName,
        topicId,
        ...errorFields(error),
      })),
    }
  },
  fail: (error) => ({ errorCode: error.code, errorMessage: error.message, responses: [] }),
})

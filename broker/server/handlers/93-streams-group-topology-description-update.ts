import { streamsGroupTopologyDescriptionUpdate } from '../../protocol/generated/streams-group-topology-description-update.ts'
import { KafkaError } from '../../protocol/index.ts'
import { requireFeature } from './feature-check.ts'
import { brokerHandler } from './services.ts'

/** StreamsGroupTopologyDescriptionUpdate (key 93), v0: a member sends the steps of its topology (KIP-1331). */
export const streamsGroupTopologyDescriptionUpdateHandler = brokerHandler({
  api: streamsGroupTopologyDescriptionUpdate,
  versions: { min: 0, max: 0 },
  handle(request, { services, session }) {
    requireFeature(services.image, 'streams.version')
    session.require('READ', 'GROUP', request.groupId)
    if (request.groupId.trim() === '') throw new KafkaError('INVALID_REQUEST', 'The group id is empty.')
    services.groups.shardOf(request.groupId).streamsRequests.setDescription(request)
    return { errorCode: 0, errorMessage: null }
  },
  fail: (error) => ({ errorCode: error.code, errorMessage: error.message }),
})

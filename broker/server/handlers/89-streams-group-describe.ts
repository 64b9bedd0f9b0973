import { streamsGroupDescribe } from '../../protocol/generated/streams-group-describe.ts'
import { KafkaError } from '../../protocol/index.ts'
import { topicsOf } from '../group/streams/topology.ts'
import { describeEachGroup } from './describe-groups.ts'
import { requireFeature } from './feature-check.ts'
import { brokerHandler } from './services.ts'

const DESCRIPTION_STATUS = { notStored: 1, available: 3 }

/** StreamsGroupDescribe (key 89), v0-v1: returns the topology, members and tasks of Streams groups (KIP-1071). */
export const streamsGroupDescribeHandler = brokerHandler({
  api: streamsGroupDescribe,
  versions: { min: 0, max: 1 },
  handle: (request, { services, session }) =>
    describeEachGroup(request, { session, noAssignor: null }, async (groupId) => {
      requireFeature(services.image, 'streams.version')
      session.require('DESCRIBE', 'GROUP', groupId)
      const shard = services.groups.shardOf(groupId, 'named')
      const { topologyDescription, ...group } = await shard.read(() =>
        shard.streamsRequests.describe(groupId),
      )
      if (
        ![...topicsOf(group.topology.subtopologies)].every((topic) =>
          session.authorizeAndLog('DESCRIBE', 'TOPIC', topic),
        )
      )
        throw new KafkaError('TOPIC_AUTHORIZATION_FAILED', 'The group uses topics that you may not describe.')
      return {
        ...group,
        ...(request.includeTopologyDescription && {
          topologyDescription,
          topologyDescriptionStatus: DESCRIPTION_STATUS[topologyDescription ? 'available' : 'notStored'],
        }),
      }
    }),
})

import { shareGroupDescribe } from '../../protocol/generated/share-group-describe.ts'
import { KafkaError } from '../../protocol/index.ts'
import { describeEachGroup } from './describe-groups.ts'
import { requireFeature } from './feature-check.ts'
import { brokerHandler } from './services.ts'

/** ShareGroupDescribe (key 77), v1: returns the state, members and assignments of share groups (KIP-932). */
export const shareGroupDescribeHandler = brokerHandler({
  api: shareGroupDescribe,
  versions: { min: 1, max: 1 },
  handle: (request, { services, session }) =>
    describeEachGroup(request, { session, noAssignor: '' }, async (groupId) => {
      requireFeature(services.image, 'share.version')
      session.require('DESCRIBE', 'GROUP', groupId)
      const group = await services.groups.describeShareGroup(groupId)
      const topics = group.members.flatMap(({ assignment }) => assignment.topicPartitions)
      if (topics.every(({ topicName }) => session.authorize('DESCRIBE', 'TOPIC', topicName))) return group
      throw new KafkaError('TOPIC_AUTHORIZATION_FAILED')
    }),
})

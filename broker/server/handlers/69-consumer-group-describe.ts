import { consumerGroupDescribe } from '../../protocol/generated/consumer-group-describe.ts'
import { KafkaError } from '../../protocol/index.ts'
import { describeEachGroup } from './describe-groups.ts'
import { requireFeature } from './feature-check.ts'
import { brokerHandler } from './services.ts'

/**
 * ConsumerGroupDescribe (key 69), v0-v1: returns the state, members and assignments of consumer groups
 * (KIP-848).
 */
export const consumerGroupDescribeHandler = brokerHandler({
  api: consumerGroupDescribe,
  versions: { min: 0, max: 1 },
  handle: (request, { services, session }) =>
    describeEachGroup(request, { session, noAssignor: '' }, async (groupId) => {
      requireFeature(services.image, 'group.version')
      session.require('DESCRIBE', 'GROUP', groupId)
      const group = await services.groups.describeConsumerGroup(groupId)
      for (const { assignment, targetAssignment } of group.members)
        for (const { topicName } of [...assignment.topicPartitions, ...targetAssignment.topicPartitions])
          if (!session.authorize('DESCRIBE', 'TOPIC', topicName))
            throw new KafkaError('TOPIC_AUTHORIZATION_FAILED')
      return group
    }),
})

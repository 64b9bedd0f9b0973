/** Creates a topic. The undo deletes it again, but only while it has no records. */
import type { ClusterChange } from '#contract/changes'
import type { ChangeHandler } from '../shared/cluster/change-handler.ts'
import { formatKafkaCommand } from '../shared/cluster/cluster-access.ts'
import { createTopic as create, createTopicCommand } from '../shared/cluster/create-topic.ts'
import { resultOrErrorMessage } from './result-or-error-message.ts'

export const createTopic: ChangeHandler<Extract<ClusterChange, { type: 'createTopic' }>> = {
  targetOf: ({ topic }) => `createTopic/${topic}`,
  describe: async (changes, { client, address, clock, signal }) => {
    const descriptions = []
    for (const change of changes) {
      const topic = { ...change, name: change.topic }
      const checkResult = await resultOrErrorMessage(
        `Creating topic ${change.topic}`,
        create(client, topic, { clock, signal, validateOnly: true }).then(() => ({})),
        signal,
      )
      const configs = Object.entries(change.configs).map(([name, value]) => `, ${name}=${value}`)
      const replicationText =
        change.replicationFactor === null
          ? 'the default replication factor'
          : `replication factor ${change.replicationFactor}`
      descriptions.push({
        action: 'Create topic',
        objectName: change.topic,
        property: 'partitions',
        before: null,
        after: String(change.partitionCount ?? 'default'),
        consequence: `Creates the topic with ${replicationText}${configs.join('')}.`,
        isPermanent: false,
        command: formatKafkaCommand(address, createTopicCommand(topic)),
        undo: { type: 'deleteTopic', topic: change.topic, onlyIfEmpty: true } as const,
        problem: typeof checkResult === 'string' ? checkResult : null,
      })
    }
    return descriptions
  },
  apply: async (change, context) => {
    await create(context.client, { ...change, name: change.topic }, context)
  },
}

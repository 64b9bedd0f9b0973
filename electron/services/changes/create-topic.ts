/** Creates a topic. The undo deletes it again, but only while it has no records. */
import type { ClusterChange } from '#contract/changes'
import type { ChangeHandler } from '../shared/cluster/change-handler.ts'
import { formatKafkaCommand } from '../shared/cluster/cluster-access.ts'
import { normalizeAll } from '../shared/cluster/config-values.ts'
import { createTopicCommand, createTopics } from '../shared/cluster/create-topic.ts'
import { toTopicIdentity } from './delete-topic.ts'
import { toErrorMessage } from './result-or-error-message.ts'

export const createTopic: ChangeHandler<Extract<ClusterChange, { type: 'createTopic' }>> = {
  targetOf: ({ topic }) => `createTopic/${topic}`,
  describe: async (changes, { client, address, clock, signal }) => {
    const errors = await createTopics(
      client,
      changes.map((change) => ({ ...change, name: change.topic })),
      { clock, signal, validateOnly: true },
    )
    const descriptions = []
    for (const change of changes) {
      const topic = { ...change, name: change.topic }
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
        state: { object: `topic/${change.topic}`, before: {}, after: normalizeAll(change.configs) },
        problem: toErrorMessage(`Creating topic ${change.topic}`, errors.get(change.topic)),
      })
    }
    return descriptions
  },
  applyTogether: async (changes, context) => {
    const { client, signal } = context
    const errors = await createTopics(
      client,
      changes.map((change) => ({ ...change, name: change.topic })),
      context,
    )
    const { topics } = await client.metadata({ topics: changes.map(({ topic }) => topic), signal })
    return changes.map(({ topic }) => ({
      error: toErrorMessage('The change', errors.get(topic)),
      leftAs: toTopicIdentity(topics.get(topic)),
    }))
  },
}

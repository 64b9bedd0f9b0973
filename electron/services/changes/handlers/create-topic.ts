/** Creates a topic. The undo deletes it again, but only while it has no records. */

import { isDeepStrictEqual } from 'node:util'
import { AppError } from '#contract/errors'
import type { ClusterChange } from '#contract/kafka/changes'
import {
  type ChangeHandler,
  createTopicCommand,
  createTopics,
  readSameTopic,
  toOutcome,
  validateTopics,
} from '../../../engines/change/index.ts'
import { formatKafkaCommand, normalizeAll } from '../../../engines/cluster/index.ts'
import { toErrorMessage } from '../result-or-error-message.ts'
import { readOverrides, toTopicIdentity } from './delete-topic.ts'

export const createTopic: ChangeHandler<Extract<ClusterChange, { type: 'createTopic' }>> = {
  targetOf: ({ topic }) => `createTopic/${topic}`,
  describe: async (changes, { client, address, clock, signal }) => {
    const errors = await validateTopics(
      client,
      changes.map((change) => ({ ...change, name: change.topic })),
      { clock, signal },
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
    const { errors, topicIds } = await createTopics(
      client,
      changes.map((change) => ({ ...change, name: change.topic })),
      context,
    )
    const topics = await client.metadata({ topics: [...topicIds.keys()], signal }).then(
      (metadata) => metadata.topics,
      () => null, // the undo then expects the requested number of partitions
    )
    return changes.map(({ topic, partitionCount }) => {
      const topicId = topicIds.get(topic)
      const partitions = String(partitionCount ?? topics?.get(topic)?.partitions.length)
      return {
        ...toOutcome(errors.get(topic)),
        ...(topicId && { leftAs: { 'topic id': topicId, partitions } }),
      }
    })
  },
  readBack: async ({ topic, partitionCount, configs }, context) => {
    const current = await readSameTopic(context.client, topic, context)
    if (current === null) return 'unchanged'
    const overrides = (await readOverrides([topic], context)).get(topic)
    if (overrides instanceof Error) throw overrides
    const isAsRequested =
      (partitionCount ?? current.partitions.length) === current.partitions.length &&
      isDeepStrictEqual(overrides, normalizeAll(configs))
    return isAsRequested ? 'applied' : 'unclear'
  },
  completeUndo: async ({ topic }, context, undo) => {
    const current = await readSameTopic(context.client, topic, context)
    if (current === null) throw new AppError('not-found', `Topic ${topic} does not exist.`)
    return { ...undo, leftAs: { ...undo.leftAs, ...toTopicIdentity(current) } }
  },
}

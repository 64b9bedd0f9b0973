/** Adds partitions to a topic. */

import type { KafkaError } from '#broker/protocol'
import type { ClusterChange } from '#contract/kafka/changes'
import {
  APPLIED,
  type ChangeHandler,
  compareValue,
  readSameTopic,
  sentOnce,
  toPropertyState,
} from '../../../engines/change/index.ts'
import { formatKafkaCommand, waitForLeaders } from '../../../engines/cluster/index.ts'

const INTERNAL_CONSEQUENCE =
  'Kafka uses the partition count to locate groups and transactions, so they may lose their offsets and state.'

export const addPartitions: ChangeHandler<Extract<ClusterChange, { type: 'addPartitions' }>> = {
  targetOf: ({ topic }) => `addPartitions/${topic}`,
  describe: async (changes, { client, address, signal }) => {
    const names = [...new Set(changes.map(({ topic }) => topic))]
    const { topics } = await client.metadata({ topics: names, fresh: true, signal })
    return changes.map(({ topic, partitionCount }) => {
      const topicMetadata = topics.get(topic)
      const currentCount = topicMetadata?.error === null ? topicMetadata.partitions.length : null
      return {
        action: 'Add partitions',
        objectName: topic,
        property: 'partitions',
        before: currentCount === null ? null : String(currentCount),
        after: String(partitionCount),
        consequence: `${topicMetadata?.isInternal ? INTERNAL_CONSEQUENCE : 'Existing record keys may map to different partitions afterwards.'} The partition count cannot be reduced.`,
        isPermanent: true,
        command: formatKafkaCommand(address, [
          'kafka-topics.sh',
          '--alter',
          '--topic',
          topic,
          '--partitions',
          String(partitionCount),
        ]),
        state: toPropertyState(`partitions/${topic}`, 'partitions', {
          before: currentCount,
          after: partitionCount,
        }),
        undo: null,
        problem:
          explainUnreadTopic(topicMetadata?.error) ??
          validatePartitionCount(topic, currentCount, partitionCount),
      }
    })
  },
  apply: async ({ topic, partitionCount }, { client, clock, signal }) => {
    await client.admin.createPartitions(topic, partitionCount, sentOnce(signal))
    await waitForLeaders(client, topic, { clock, signal }).catch(() => {}) // the partitions exist anyway
    return APPLIED
  },
  readBack: async ({ topic, partitionCount, boundTo }, { client, signal }, before) => {
    const current = await readSameTopic(client, topic, { identity: boundTo, signal })
    return compareValue(current?.partitions.length, {
      before: Number(before['partitions']),
      after: partitionCount,
    })
  },
}

function explainUnreadTopic(error: KafkaError | null | undefined): string | null {
  return error?.errorName === 'UNKNOWN_TOPIC_OR_PARTITION' ? null : (error?.message ?? null)
}

function validatePartitionCount(topic: string, currentCount: number | null, newCount: number): string | null {
  if (currentCount === null) return `Topic ${topic} does not exist.`
  return newCount > currentCount
    ? null
    : `The partition count is already ${currentCount}. Partitions can only be added.`
}

/** Adds partitions to a topic. */
import type { ClusterChange } from '#contract/changes'
import { kafkaCommand } from '../cluster-access.ts'
import { waitForLeaders } from '../wait-for-leaders.ts'
import type { ChangeHandler } from './change-handler.ts'

export const addPartitions: ChangeHandler<Extract<ClusterChange, { type: 'addPartitions' }>> = {
  targetOf: ({ topic }) => `addPartitions/${topic}`,
  describe: async (changes, { client, address, signal }) => {
    const names = [...new Set(changes.map(({ topic }) => topic))]
    const { topics } = await client.metadata({ topics: names, fresh: true, signal })
    return changes.map(({ topic, partitionCount }) => {
      const current = topics.get(topic)
      const count = current?.error === null ? current.partitions.length : null
      return {
        action: 'Add partitions',
        objectName: topic,
        property: 'partitions',
        before: count === null ? null : String(count),
        after: String(partitionCount),
        consequence: 'Keys move to other partitions. The number cannot be reduced.',
        isPermanent: true,
        command: kafkaCommand(address, [
          'kafka-topics.sh',
          '--alter',
          '--topic',
          topic,
          '--partitions',
          String(partitionCount),
        ]),
        undo: null,
        problem: problemOf(topic, count, partitionCount),
      }
    })
  },
  apply: async ({ topic, partitionCount }, { client, clock, signal }) => {
    await client.admin.createPartitions(topic, partitionCount, { signal })
    await waitForLeaders(client, topic, { clock, signal })
  },
}

function problemOf(topic: string, current: number | null, next: number): string | null {
  if (current === null) return `Topic ${topic} does not exist.`
  return next > current ? null : `The partition count is already ${current}. Partitions can only be added.`
}

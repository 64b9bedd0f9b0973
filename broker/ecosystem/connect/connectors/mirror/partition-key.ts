import type { TopicPartition } from '../../../../client/index.ts'

/** Identifies a partition in a map. */
export function toPartitionKey({ topic, partition }: TopicPartition): string {
  return `${topic}/${partition}`
}

/** Identifies a partition. */
export interface PartitionId {
  readonly topic: string
  readonly partition: number
}

/** Returns the key of a partition in a map. A topic name cannot contain a slash. */
export function partitionKey({ topic, partition }: PartitionId): string {
  return `${topic}/${partition}`
}

/** Returns Kafka's name of a partition, such as `orders-0`. */
export function partitionName({ topic, partition }: PartitionId): string {
  return `${topic}-${partition}`
}

/** Returns the key of a partition in a map. A topic name cannot contain a slash. */
export function partitionKey({
  topic,
  partition,
}: {
  readonly topic: string
  readonly partition: number
}): string {
  return `${topic}/${partition}`
}

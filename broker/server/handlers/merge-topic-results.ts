/**
 * Arranges the results of a request about committed offsets as Kafka does. Topics without partitions are left out. If
 * the broker has refused any partition before it asked the coordinator, a topic that the request repeats appears once.
 */
export function mergeTopicResults<
  Topic extends { readonly name: string; readonly topicId?: string; readonly partitions: readonly unknown[] },
>(topics: readonly Topic[], { hasRefusals }: { readonly hasRefusals: boolean }): Topic[] {
  const filledTopics = topics.filter(({ partitions }) => partitions.length > 0)
  if (!hasRefusals) return filledTopics
  const mergedTopics = new Map<string, Topic>()
  for (const topic of filledTopics) {
    const key = `${topic.topicId}/${topic.name}`
    const earlierPartitions = mergedTopics.get(key)?.partitions ?? []
    mergedTopics.set(key, { ...topic, partitions: [...earlierPartitions, ...topic.partitions] })
  }
  return [...mergedTopics.values()]
}

import { topicKey } from '../task/task.ts'
import type { TopicRef } from '../task/task-context.ts'
import type { Subtopology, TopologyLayout } from '../topology.ts'

/**
 * Returns the subtopologies whose records can reach an internal topic of `reader`. It is empty if `reader` is one of
 * them, as in a join on a foreign key, because a task that waited for itself would never go on.
 */
export function findFeeders(layout: TopologyLayout, reader: Subtopology, topic: TopicRef): Set<Subtopology> {
  const writersOf = (input: TopicRef) =>
    layout.subtopologies.filter(
      ({ nodes }) =>
        input.isInternal &&
        nodes.some(({ sink }) => sink !== null && topicKey(sink.topic) === topicKey(input)),
    )
  const feeders = new Set(writersOf(topic))
  for (const { sourceTopics } of feeders)
    for (const writer of sourceTopics.flatMap(writersOf)) feeders.add(writer)
  return feeders.has(reader) ? new Set() : feeders
}

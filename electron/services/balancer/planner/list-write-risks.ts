/** Warns about the topics that a plan leaves with no more replicas than their `min.insync.replicas`. */
import { countOf } from '#broker/base'
import type { Move } from '#contract/kafka/balancer'

const MAX_TOPIC_NOTES = 10

/** The partition with the fewest replicas decides for its topic. The worst topics come first. */
export function listWriteRisks(
  moves: readonly Pick<Move, 'topic' | 'to'>[],
  minCounts: ReadonlyMap<string, number>,
): string[] {
  const counts = new Map<string, number>()
  for (const { topic, to } of moves) counts.set(topic, Math.min(to.length, counts.get(topic) ?? to.length))
  const risks = [...counts]
    .map(([topic, count]) => ({ topic, count, minCount: minCounts.get(topic) ?? 1 }))
    .filter(({ count, minCount }) => count <= minCount)
    .sort((first, second) => first.count - first.minCount - (second.count - second.minCount))
  const notes = risks.slice(0, MAX_TOPIC_NOTES).map(({ topic, count, minCount }) => {
    const effect =
      count < minCount
        ? 'Lower it first, or writes with acks=all may fail'
        : 'Writes will fail while one of its brokers is down'
    return `${topic} will have a replication factor of ${count}, and its min.insync.replicas is ${minCount}. ${effect}.`
  })
  if (risks.length > notes.length)
    notes.push(
      `Writes are also at risk in ${countOf(risks.length - notes.length, 'other topic')}. Plan fewer topics to see each one.`,
    )
  return notes
}

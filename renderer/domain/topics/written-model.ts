/** Turns the hourly counts of topics into the bars of one topic or group. */
import { type Figure, numberOf } from '#contract/figure'
import type { Written } from '#contract/types/written'

/** The bars of a group cover at most this many of its topics. */
const MAX_TOPICS_PER_GROUP = 8

export interface WrittenSum {
  /** Empty if no topic is known. */
  readonly counts: readonly number[]
  /** The number of bars at the start that can lack deleted records. */
  readonly partialBarCount: number
  /** True if the timestamps of a topic are out of order. */
  readonly isDisordered?: boolean
  /** The number of topics that the counts include. */
  readonly topicCount: number
  /** Why a topic is left out, or null. */
  readonly problem: string | null
}

/** Adds the counts of these topics. Returns null if the answer has none of them. */
export function sumWritten({ topics }: Written, names: readonly string[]): WrittenSum | null {
  const own = topics.filter(({ topic }) => names.includes(topic))
  if (own.length === 0) return null
  const known = own.filter(({ problem }) => problem === null)
  return {
    counts: (known[0]?.counts ?? []).map((_, bar) =>
      known.reduce((sum, { counts }) => sum + (counts[bar] ?? 0), 0),
    ),
    partialBarCount: Math.max(0, ...known.map(({ partialBarCount }) => partialBarCount)),
    ...(known.some(({ isDisordered }) => isDisordered) && { isDisordered: true }),
    topicCount: known.length,
    problem: own.find(({ problem }) => problem !== null)?.problem ?? null,
  }
}

/** Returns when the oldest unread record was written, or null if none is known to wait. */
export function findUnreadStartMs(delay: Figure | undefined): number | null {
  const seconds = numberOf(delay)
  return delay === undefined || !seconds ? null : delay.readAtMs - seconds * 1_000
}

/** Returns the topics that a group's bars cover, beginning with the one in which it is most behind. */
export function pickGroupTopics(
  topics: readonly string[],
  worstTopic: string | undefined,
): readonly string[] {
  return topics
    .toSorted((a, b) => Number(b === worstTopic) - Number(a === worstTopic))
    .slice(0, MAX_TOPICS_PER_GROUP)
}

import type { TopicLag, TopicRates, TopicStats, TopicSummary } from '#contract/kafka/topics'
import { createObjectCache } from '../../lib/object-cache.ts'

/** A row of the topic list. All fields except `topic` are undefined until they are loaded. */
export interface TopicRow {
  readonly topic: TopicSummary
  readonly stats: TopicStats | undefined
  /** Null when no group reads the topic. */
  readonly lag: TopicLag | null | undefined
  /** Why other groups may read the topic. */
  readonly lagGap?: string | undefined
  readonly rates: TopicRates | undefined
}

/** Returns the cached row object if its fields are unchanged, so that React skips rendering it. */
export const memoizeTopicRow = createObjectCache<TopicRow>()

export const topicRowKey = ({ topic }: TopicRow): string => topic.name

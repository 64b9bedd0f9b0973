/** What was written to topics in the last 24 hours. The log tells it, so Loupe need not have been open. */
import { z } from 'zod'
import { TimestampMs } from '../values.ts'

/** Maximum number of topics in one request. */
export const MAX_WRITTEN_TOPICS = 60

/**
 * The records of one topic in each hour, by their timestamps. They are counted as offsets, which include transaction
 * markers and records that compaction has removed.
 */
export const WrittenTopic = z.object({
  topic: z.string(),
  /** Empty if `problem` is set. */
  counts: z.array(z.number().int()),
  /** The number of bars at the start that can lack records, because Kafka has deleted older ones. */
  partialBarCount: z.number().int(),
  /** True if timestamps are out of order, so that records are counted in other hours than their own. */
  isDisordered: z.boolean().optional(),
  /** Why the counts are not known, or null. */
  problem: z.string().nullable(),
})
export type WrittenTopic = z.infer<typeof WrittenTopic>

/** The bars are the last 24 full hours and the current one, so `toMs` lies in the future. */
export const Written = z.object({ fromMs: TimestampMs, toMs: TimestampMs, topics: z.array(WrittenTopic) })
export type Written = z.infer<typeof Written>

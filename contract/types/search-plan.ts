/** How much a search reads, and where it looks first. */

import { z } from 'zod'
import { SizeBytes } from '../values.ts'

/** How much a search reads before it asks the user: bytes of batches as the broker sends them, and time. */
export const SearchBudget = z.object({ sizeBytes: SizeBytes, durationMs: z.number().min(0) })
export type SearchBudget = z.infer<typeof SearchBudget>

/**
 * The budget of a search that the user has not asked to read everything. The bytes protect a production cluster, whose
 * page cache a read of old records displaces. The time protects a slow link, on which these bytes would take an hour.
 */
export const SEARCH_BUDGET: SearchBudget = { sizeBytes: 1_024 * 1_024 * 1_024, durationMs: 60_000 }

/** What a search knows about the likely places of its matches. They have a `readLimit` of their own. */
export const LikelyFirst = z.object({
  /** That of the producers. The default detects it, and `any` guesses no partition. */
  partitioner: z.enum(['auto', 'murmur2', 'crc32', 'any']).optional(),
  /** The times of hits in other topics. */
  timesMs: z.array(z.number()).max(100).optional(),
  /** If true, the search reads only around these times, and ends as if its budget was spent. */
  isBrief: z.boolean().optional(),
})
export type LikelyFirst = z.infer<typeof LikelyFirst>

/** The hash function that selects the partition of a key: `murmur2` in Java clients, `crc32` in librdkafka. */
export const KeyPartitioner = z.enum(['murmur2', 'crc32'])
export type KeyPartitioner = z.infer<typeof KeyPartitioner>

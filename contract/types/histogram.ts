import { z } from 'zod'
import { Caveats } from '../caveat.ts'
import { Offset, PartitionIndex } from '../values.ts'

/** Maximum number of bars of a histogram. */
export const MAX_HISTOGRAM_BUCKETS = 200

/**
 * The number of records over time. It is estimated from offset lookups by timestamp (ListOffsets). A few
 * batches are read only if one bar has many of the records, to find those whose timestamps are out of order.
 */
export const Histogram = z.object({
  /** Start of the first bar and end of the last bar, in Unix milliseconds. Equal when the range is empty. */
  fromMs: z.number(),
  toMs: z.number(),
  /** Number of records in each bar. All bars cover the same length of time. */
  counts: z.array(z.number().int()),
  /** For some partitions, the offsets at which the bars begin, and the end of the last bar. `topic` is set if there are several. */
  edges: z
    .array(z.object({ topic: z.string().optional(), partition: PartitionIndex, offsets: z.array(Offset) }))
    .optional(),
  /** True if timestamps are out of order, so that the counts come from a few batches. */
  isSampled: z.boolean().optional(),
  /** Number of offsets in the whole range. Compacted and transactional topics have fewer records than offsets. */
  recordCount: z.number().int(),
  /** Names the partitions whose offsets could not be read. The counts do not include them. */
  caveats: Caveats,
})
export type Histogram = z.infer<typeof Histogram>

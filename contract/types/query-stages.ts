/** The steps of a running streaming query, with their counts. */
import { z } from 'zod'

/** The span of a window. */
export const Bounds = z.object({ startMs: z.number(), endMs: z.number() })

/** Why a stage passed nothing on for a record. */
export const DropType = z.enum([
  'late',
  'undecodable',
  'no-match',
  'filtered',
  'null-key',
  'null-value',
  'invalid-timestamp',
  'failed',
  'unencodable',
])
export type DropType = z.infer<typeof DropType>

/** One box of a query's graph. It comes after its inputs. `span` is its part of the SQL text. */
export const Stage = z.object({
  id: z.string(),
  kind: z.enum(['source', 'repartition', 'join', 'filter', 'map', 'aggregate', 'sink']),
  title: z.string(),
  /** The topic of a source or a sink, or else a part of the SQL. */
  detail: z.string(),
  span: z.object({ start: z.number(), end: z.number() }),
  inputs: z.array(z.string()),
  inCount: z.number(),
  outCount: z.number(),
  dropCounts: z.partialRecord(DropType, z.number()),
  nsPerRecord: z.number().nullable(),
  stateBytes: z.number().nullable(),
  /** Only for a running query. */
  recordsPerSec: z.number().optional(),
  lagRecords: z.number().optional(),
})
export type Stage = z.infer<typeof Stage>

/** The open windows that close first, each with the slowest task that has it. */
export const OpenWindows = z.object({
  oldest: z.array(
    Bounds.extend({
      closesAtMs: z.number(),
      streamTimeMs: z.number(),
      partition: z.number(),
      keyCount: z.number(),
    }),
  ),
  count: z.number(),
  isComplete: z.boolean(),
})
export type OpenWindows = z.infer<typeof OpenWindows>

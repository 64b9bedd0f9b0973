/**
 * The saved position of a copy. Before a transaction commits, its checkpoint is saved as `pending`, and its number is
 * added to the transaction as the offset metadata of a group. After a crash, this number tells whether it committed.
 */

import path from 'node:path'
import { z } from 'zod'
import type { Logger } from '#broker/base'
import { CopyProgress, SkippedRecord } from '#contract/kafka/copy'
import { JsonStore } from '../../store/json-store.ts'
import { convertNotesToCaveats } from '../../store/notes-to-caveats.ts'

const Checkpoint = z.object({
  /** Counts the commits. */
  sequence: z.number().int(),
  /** The sequence of the last commit that was a transaction, or 0. */
  lastTransaction: z.number().int(),
  progress: CopyProgress,
  /** Number of rows that were read from a file. */
  rowCount: z.number().int(),
  /** Number of bytes that were written to a file. */
  fileSizeBytes: z.number().int(),
  targetTopicId: z.string().nullable(),
  /** True if all records are written. */
  isComplete: z.boolean(),
})
export type Checkpoint = z.infer<typeof Checkpoint>

const SavedCheckpoints = z.object({
  committed: Checkpoint,
  pending: Checkpoint.nullable(),
  /** The counts of a checkpoint say how many of these records belong to it. */
  skipped: z.array(SkippedRecord),
  /** Present if a copy without transactions has sent records after `committed`. Lists those that are known to have arrived. */
  arrivedIds: z.array(z.string()).optional(),
  /** The offsets of the target at which further records of such a copy can be. See `target-tail.ts`. */
  unknownOffsets: z.array(z.object({ partition: z.number(), from: z.number(), to: z.number() })).optional(),
  /** See `own-producers.ts`. Absent for a copy that 0.9.0 or an earlier release has started. */
  producerIds: z.array(z.number()).optional(),
})

export type CheckpointStore = JsonStore<z.infer<typeof SavedCheckpoints> | null>

export function checkpointPath(folder: string, id: string): string {
  return path.join(folder, `${id}.position.json`)
}

/** The value is null if the file is missing or damaged. */
export function openCheckpoints(file: string, logger: Logger): CheckpointStore {
  return new JsonStore({
    file,
    schema: SavedCheckpoints.nullable(),
    initialValue: null,
    migrations: [convertNotesToCaveats],
    logger,
  })
}

export function createFirstCheckpoint(partitions: CopyProgress['partitions']): Checkpoint {
  const counts = { read: 0, written: 0, filtered: 0, skipped: 0 }
  const progress = { counts, fraction: 0, partitions, schemas: [], caveats: [] }
  return {
    sequence: 0,
    lastTransaction: 0,
    progress,
    rowCount: 0,
    fileSizeBytes: 0,
    targetTopicId: null,
    isComplete: false,
  }
}

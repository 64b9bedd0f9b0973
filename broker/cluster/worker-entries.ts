/**
 * The source files of worker threads. Each key is the name of the output file that `scripts/entries.ts` builds from the
 * source file.
 */
export const workerEntries = {
  'broker-worker': 'broker/node/worker.ts',
  'schema-registry': 'broker/node/registry-worker.ts',
  'message-reader': 'electron/services/messages/reader-worker.ts',
  'schema-reader': 'electron/services/schemas/schemas-worker.ts',
  'sql-engine': 'electron/services/sql/sql-worker.ts',
} as const

/** A worker that `launch.ts` can start. */
export type WorkerEntry = keyof typeof workerEntries

import { HOUR_MS, MINUTE_MS } from '#broker/base'
import type { WorkerEntry } from '#broker/system'

/** The worker threads of the app's services. */
export const APP_WORKERS = {
  messageReader: {
    bundle: 'message-reader',
    source: 'electron/services/messages/reader-worker.ts',
    heap: 'reader',
    // People come back to their records, and a new thread must log in and compile its code again.
    idleMs: 30 * MINUTE_MS,
  },
  prefilter: { bundle: 'prefilter', source: 'electron/engines/read/prefilter/prefilter-worker.ts' },
  balancer: { bundle: 'balancer', source: 'electron/services/balancer/planner-worker.ts', heap: 'large' },
  copier: { bundle: 'copier', source: 'electron/services/copy/copy-worker.ts', heap: 'reader' },
  // The thread keeps a plan for an hour.
  exactCopier: {
    bundle: 'exact-copier',
    source: 'electron/services/copy/exact-worker.ts',
    idleMs: 2 * HOUR_MS,
  },
  experiment: {
    bundle: 'experiment',
    source: 'electron/services/experiments/experiment-worker.ts',
    heap: 'large',
  },
  mirrorReader: {
    bundle: 'mirror-reader',
    source: 'electron/services/mirror/mirror-worker.ts',
    heap: 'large',
  },
  schemaReader: { bundle: 'schema-reader', source: 'electron/services/schemas/schemas-worker.ts' },
  sqlEngine: { bundle: 'sql-engine', source: 'electron/services/sql/sql-worker.ts', heap: 'large' },
} as const satisfies Record<string, WorkerEntry & { readonly idleMs?: number }>

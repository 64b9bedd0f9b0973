import type { WorkerEntry } from '#broker/cluster/worker-entries'

/** The worker threads of the app's services. */
export const APP_WORKERS = {
  messageReader: {
    bundle: 'message-reader',
    source: 'electron/services/messages/reader-worker.ts',
    heap: 'reader',
  },
  balancer: { bundle: 'balancer', source: 'electron/services/balancer/planner-worker.ts', heap: 'large' },
  copier: { bundle: 'copier', source: 'electron/services/copy/copy-worker.ts', heap: 'reader' },
  exactCopier: { bundle: 'exact-copier', source: 'electron/services/copy/exact/exact-worker.ts' },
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
} as const satisfies Record<string, WorkerEntry>

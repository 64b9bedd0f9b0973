/** Describes the module of a worker thread. `scripts/entries.ts` builds a bundle for each entry. */
export interface WorkerEntry {
  /** The name of the bundle, without `.js`. */
  readonly bundle: string
  /** The source file, relative to the root of the repository. */
  readonly source: string
  /** A `large` heap can hold whole topics. A `reader` heap collects garbage less often. Default: a small heap. */
  readonly heap?: 'large' | 'reader'
}

/** The worker threads of the cluster. */
export const CLUSTER_WORKERS = {
  node: { bundle: 'broker-worker', source: 'broker/node/worker.ts' },
  schemaRegistry: { bundle: 'schema-registry', source: 'broker/ecosystem/threads/registry-worker.ts' },
  connect: { bundle: 'connect', source: 'broker/ecosystem/threads/connect-worker.ts' },
  connectJob: { bundle: 'connect-job', source: 'broker/ecosystem/threads/connect-job.ts' },
  ksql: { bundle: 'ksql', source: 'broker/ecosystem/threads/ksql-worker.ts', heap: 'large' },
  restProxy: { bundle: 'rest-proxy', source: 'broker/ecosystem/threads/rest-proxy-worker.ts', heap: 'large' },
} as const satisfies Record<string, WorkerEntry>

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
  node: { bundle: 'broker-worker', source: 'broker/server/node/worker.ts' },
  schemaRegistry: { bundle: 'schema-registry', source: 'broker/launch/services/registry-worker.ts' },
  connect: { bundle: 'connect', source: 'broker/launch/services/connect-worker.ts' },
  connectJob: { bundle: 'connect-job', source: 'broker/launch/services/connect-job.ts' },
  ksql: { bundle: 'ksql', source: 'broker/launch/services/ksql-worker.ts', heap: 'large' },
  restProxy: { bundle: 'rest-proxy', source: 'broker/launch/services/rest-proxy-worker.ts', heap: 'large' },
} as const satisfies Record<string, WorkerEntry>

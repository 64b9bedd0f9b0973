/** The types of the package: `library.ts` with the methods that `electron/library.ts` adds to a cluster. */
import type { TestControl } from './launch/test-control.ts'
import type { RunningCluster as BareCluster, StartClusterOptions } from './library.ts'

export type * from './launch/test-control.ts'
export * from './library.ts'

/** A running cluster. */
export interface RunningCluster extends BareCluster, TestControl {}

/**
 * Starts a cluster. Resolves when all brokers serve requests. Rejects with `KafkaError` for invalid options or configs,
 * `DataDirectoryError` or `NodeStartError`; then nothing is left running.
 */
export declare function startCluster(options?: StartClusterOptions): Promise<RunningCluster>

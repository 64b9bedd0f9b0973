/** The signature of the runner. */
import type { StoreReader } from './dsl/processor-types.ts'
import type { RunMetrics, RunState } from './runner/run-options.ts'
import type { RunnerOptions } from './runner/runner-types.ts'
import type { StreamsError } from './streams-error.ts'
import type { Topology } from './topology.ts'

/** Runs a topology on a cluster. */
export declare class StreamsRunner {
  constructor(topology: Topology, options: RunnerOptions)
  readonly state: RunState
  readonly error: StreamsError | null
  /** Resolves when the state is `stopped` or `failed`. Never rejects. */
  readonly done: Promise<void>
  /** Checks the topics and creates the internal ones. A transient runner also fixes its start offsets. Rejects with StreamsError. */
  start(): Promise<void>
  /** Commits, writes checkpoints and leaves the group. */
  stop(): Promise<void>
  pause(): void
  resume(): void
  metrics(): RunMetrics
  /** Reads the committed state of this process. Reads throw `state-unavailable` while the state is not `running` or `paused`. */
  store<K, V>(name: string): StoreReader<K, V>
  /** Deletes the internal topics, the group and the checkpoints of an application that is not running. */
  cleanUp(): Promise<void>
}

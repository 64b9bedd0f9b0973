import type { Logger } from '../../../base/index.ts'
import type { Runtime } from '../../../base/runtime/index.ts'
import type { KafkaClient } from '../../../client/index.ts'
import type { OrderPlan } from '../order/order-plan.ts'
import type { StateStore, StoreSpec } from '../state/state-store.ts'
import type { StepCounts } from '../task/task-context.ts'
import type { TopologyLayout } from '../topology.ts'
import type { RunOptions } from './run-options.ts'

/** The options of `StreamsRunner`. */
export interface RunnerOptions extends RunOptions {
  /** The runner does not close the client. Runners can share one. */
  readonly client: KafkaClient
  readonly runtime: Pick<Runtime, 'clock' | 'random' | 'disk'>
  readonly logger?: Logger
  /** Returns the runners in this thread that write a source topic. */
  readonly writersOf?: (topic: string) => readonly { writerProgress(): WriterProgress | null }[]
  /** Returns true if a reader of the output depends on its order in time. */
  readonly isOutputTimed?: () => boolean
}

/** How far the committed output of a runner has come. */
export interface WriterProgress {
  /** It has the results of all source records that existed at this monotonic time. */
  readonly completeAtMs: number
  /** Every source partition has had a record with at least this timestamp. */
  readonly reachedMs: number
}

/** What the parts of one runner share. It outlives their sessions with the cluster. */
export interface RunContext {
  readonly options: RunnerOptions
  readonly layout: TopologyLayout
  readonly order: OrderPlan
  readonly maxIdleMs: number
  readonly maxOrderWaitMs: number
  readonly logger: Logger
  /** Sets or clears the warning about a subject. */
  readonly warn: (subject: string, text: string | null) => void
  /** Aborted when the runner has to stop. */
  readonly signal: AbortSignal
  readonly totals: { commitCount: number; restoredCount: number }
  readonly globalStores: ReadonlyMap<StoreSpec, StateStore>
  readonly counts: (stepName: string) => StepCounts
  readonly isPaused: () => boolean
  /** Reports whether the tasks of this process are assigned and restored. */
  readonly setReady: (isReady: boolean) => void
  /** Repeats work that needs the registry while that is slow, busy or away. The runner says so meanwhile. */
  readonly waitOutOutage: (work: () => Promise<void>) => Promise<void>
  /** @throws StreamsError `state-too-large`. */
  readonly checkStateSize: () => void
}

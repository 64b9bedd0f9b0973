/** The options and reports of a running topology. */
import type { Logger } from '../../../base/logger.ts'
import type { Runtime } from '../../../base/runtime.ts'
import type { KafkaClient } from '../../../client/index.ts'
import type { RunOptions } from './run-options.ts'

/** The options of `StreamsRunner`. */
export interface RunnerOptions extends RunOptions {
  /** The runner does not close the client. Runners can share one. */
  readonly client: KafkaClient
  readonly runtime: Pick<Runtime, 'clock' | 'random' | 'disk'>
  readonly logger?: Logger
}

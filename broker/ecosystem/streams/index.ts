/**
 * The stream processing library. Other folders import only this file.
 *
 * Tasks (`task/`) are synchronous, and only `runner/` talks to the cluster. `broker/streams-library.ts` is the
 * released API.
 *
 * A store equals its changelog plus the uncommitted changes. After a failed transaction, it rolls back.
 */
export type * from './dsl/dsl-types.ts'
export type * from './dsl/options.ts'
export type * from './dsl/processor-types.ts'
export { StreamsBuilder } from './dsl/streams-builder.ts'
export { OrderPlan } from './order/order-plan.ts'
export { CLOCK_TOLERANCE_MS } from './order/task-clock.ts'
export { PartitionedDriver } from './partitioned-driver.ts'
export type * from './records.ts'
export type * from './runner/run-options.ts'
export type { RunnerOptions } from './runner/runner-types.ts'
export { isTemporary, StreamsRunner } from './runner/streams-runner.ts'
export { readDefaultTimeLimits, type TimeLimits } from './runner/write-limits.ts'
export type * from './serdes/serde.ts'
export { serdes } from './serdes/serdes.ts'
export { fromLatin1, type StorePartition, toId } from './state/state-store.ts'
export { readKey, windowOf } from './state/store-reader.ts'
export { StreamsError, type StreamsErrorCode } from './streams-error.ts'
export type { InputRecord } from './task/input-record.ts'
export {
  type OutputRecord,
  TestDriver,
  type TestDriverOptions,
  type TestInput,
  type TestOutput,
  type TestRecord,
} from './test-driver.ts'
export { Topology } from './topology.ts'
export type * from './topology-description.ts'

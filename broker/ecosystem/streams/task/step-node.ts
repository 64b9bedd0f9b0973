/** The graph that the operators build, and from which tasks are created. */
import type { TimestampExtractor } from '../dsl/options.ts'
import type { Deserializer, Serializer } from '../serdes/serde.ts'
import type { StoreSpec } from '../state/state-store.ts'
import type { Receiver, Step, StepLabel } from './step.ts'
import type { TopicRef } from './task-context.ts'

/** What a source reads. */
export interface SourceSpec {
  readonly topics: readonly TopicRef[]
  readonly key: Deserializer<unknown>
  readonly value: Deserializer<unknown>
  readonly timestamp?: TimestampExtractor<unknown, unknown> | undefined
  readonly startAt?: 'earliest' | 'latest' | undefined
  readonly hasSnapshot?: boolean | undefined
  readonly isGlobal?: boolean
}

/** What a sink writes. */
export interface SinkSpec {
  readonly topic: TopicRef
  readonly key: Serializer<unknown>
  readonly value: Serializer<unknown>
  readonly timestamp?: TimestampExtractor<unknown, unknown> | undefined
  /** True if the records of one task can belong to any partition. */
  readonly isKeyChanged?: boolean
  readonly partition?: ((key: unknown, value: unknown, partitionCount: number) => number) | undefined
}

/** One step of a topology. A node is always created after its inputs. */
export interface StepNode extends StepLabel {
  readonly inputs: readonly StepNode[]
  /** Nodes whose state this step reads, and which must therefore run in the same task. */
  readonly reads: readonly StepNode[]
  /** A later operator can add a store to a table. */
  readonly stores: StoreSpec[]
  readonly source: SourceSpec | null
  readonly sink: SinkSpec | null
  /** True if the step needs equal keys of all its inputs and `reads` in the same partition. */
  readonly isJoin: boolean
  readonly isAsync?: boolean
  /** True for an aggregation whose result does not depend on the order of its records. */
  readonly isCommutative?: boolean
  /** True if the step emits something when a window closes, which no later record may contradict. */
  readonly emitsAtClose?: boolean
  /** Creates the step for one task, after the stores are restored. Returns one receiver for all inputs, or one for each. */
  readonly create: (step: Step) => Receiver | readonly Receiver[]
}

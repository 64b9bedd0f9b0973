/** A topology as plain data. */
import type { Span } from './records.ts'

/** One operator. */
export interface StepDescription {
  readonly name: string
  /** Such as `source`, `filter`, `aggregate` or `sink`. */
  readonly kind: string
  readonly span: Span | null
  /** The names of the steps that it receives records from. */
  readonly inputs: readonly string[]
  readonly stores: readonly string[]
  /** The topics that a source reads or a sink writes. Internal topics lack the prefix `APP-`. */
  readonly topics: readonly string[]
  /** Steps with the same number run in the same task. It is -1 for a global table. */
  readonly subtopology: number
}

/** One store. */
export interface StoreDescription {
  readonly name: string
  readonly kind: 'key-value' | 'window' | 'session' | 'join' | 'buffer'
  readonly retentionMs: number | null
  readonly isGlobal: boolean
}

/** The steps, stores and topics of a topology. */
export interface TopologyDescription {
  readonly steps: readonly StepDescription[]
  readonly stores: readonly StoreDescription[]
  readonly sourceTopics: readonly string[]
  readonly sinkTopics: readonly string[]
  /** The topics that an application creates. Their names lack the prefix `APP-`. */
  readonly internalTopics: readonly { readonly name: string; readonly kind: 'repartition' | 'changelog' }[]
  /** Sets of source topics that must have the same number of partitions. */
  readonly coPartitionedTopics: readonly (readonly string[])[]
}

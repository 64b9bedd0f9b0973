/** All that the engine needs from the outside. A rejection makes the statement fail with that error. */
import type { FunctionRegistry } from '../functions/function-types.ts'
import type { DataSource } from '../plan/data-source.ts'
import type { SchemaRegistryAccess } from '../plan/schema-access.ts'
import type { PersistentQuery } from './catalog.ts'
import type { Command } from './command.ts'

/** What the engine needs to know about a topic. */
export interface TopicFacts {
  readonly partitionCount: number
  readonly replicationFactor: number
}

/** A topic to create. */
export interface NewTopic {
  readonly name: string
  readonly partitionCount: number
  /** Null for the cluster's default. */
  readonly replicationFactor: number | null
  readonly configs: Readonly<Record<string, string>>
}

/** A record of INSERT VALUES. */
export interface InsertedRecord {
  readonly topic: string
  readonly key: Buffer | null
  readonly value: Buffer | null
  readonly timestampMs: number
}

/** One of the newest records of a topic. */
export type SampledRecord = Pick<InsertedRecord, 'key' | 'value'> & {
  readonly headers?: readonly { readonly key: string; readonly value?: Buffer | null }[]
}

/** Why a query stops. */
export type StopReason = 'terminated' | 'replaced' | 'reset'

/** The cluster, the registry and the runner of queries. */
export interface EngineEnvironment {
  /** Returns null if the topic does not exist. */
  describeTopic(name: string): Promise<TopicFacts | null>
  /** Returns some of the newest records. Returns none if the topic is missing or cannot be read. */
  sampleTopic(name: string, recordCount?: number): Promise<readonly SampledRecord[]>
  /** True if a partition no longer starts at its first offset. */
  hasDeletedRecords(name: string): Promise<boolean>
  createTopic(topic: NewTopic): Promise<void>
  /** Sets these configs of a topic, and keeps the others. */
  configureTopic(name: string, configs: NewTopic['configs']): Promise<void>
  /** Returns how long a topic keeps its records. It is Infinity if they do not expire, or if the configs cannot be read. */
  readRetentionMs(name: string): Promise<number>
  /** Returns the retention time of a topic that sets none. It is Infinity if records do not expire. */
  readDefaultRetentionMs(): Promise<number>
  /** Deletes the topic and these subjects. What does not exist is no error. */
  deleteTopic(name: string, subjects: readonly string[]): Promise<void>
  /** Resolves when the record is written. */
  produce(record: InsertedRecord): Promise<void>
  readonly registry: SchemaRegistryAccess
  /** Stores a command for `KsqlEngine.replay`. The catalog changes only after it resolves. */
  storeCommand(command: Command): Promise<void>
  /** Runs `query.plan.topology`, paused if `query.isPaused`. A failure belongs in the query's state, and should not reject. */
  startQuery(query: PersistentQuery): Promise<void>
  /** After `replaced`, a query with the same id starts and needs the offsets and the state. After `terminated`, they can be deleted. After `reset`, they must be. */
  stopQuery(id: string, reason: StopReason): Promise<void>
  pauseQuery(id: string): void
  resumeQuery(id: string): void
  /** Exists without a statement, unless the user declares a source with its name. */
  readonly builtInSource?: DataSource
  nowMs(): number
  /** Default: the built-in functions. */
  readonly functions?: FunctionRegistry
}

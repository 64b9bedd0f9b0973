/** The signatures of the library's classes. */
import type { GlobalKTable, KStream, KTable } from './dsl/dsl-types.ts'
import type { SourceOptions, TableSourceOptions } from './dsl/options.ts'
import type { StoreReader } from './dsl/processor-types.ts'
import type { Header, RecordErrorHandler, TraceHook, Windowed } from './records.ts'
import type { RunMetrics, RunState } from './runner/run-options.ts'
import type { RunnerOptions } from './runner/runner-types.ts'
import type { Deserializer, Serde, Serializer } from './serdes/serde.ts'
import type { StreamsError } from './streams-error.ts'
import type { TopologyDescription } from './topology-description.ts'

/** Builds a topology. A topic can be read by several sources, each with its own serdes. */
export declare class StreamsBuilder {
  stream<K = string, V = unknown>(
    topics: string | readonly string[],
    options?: SourceOptions<K, V>,
  ): KStream<K, V>
  table<K = string, V = unknown>(topic: string, options?: TableSourceOptions<K, V>): KTable<K, V>
  globalTable<K = string, V = unknown>(topic: string, options?: TableSourceOptions<K, V>): GlobalKTable<K, V>
  build(): Topology
}

/** The steps of an application. It holds no state, so it can run many times. */
export declare class Topology {
  describe(): TopologyDescription
}

/** The built-in serdes. Numbers and windowed keys have Java's formats. */
export declare const serdes: {
  readonly string: Serde<string>
  readonly bytes: Serde<Buffer>
  readonly int32: Serde<number>
  /** Java's Long, for safe integers. */
  readonly long: Serde<number>
  readonly bigint: Serde<bigint>
  readonly double: Serde<number>
  json<T = unknown>(): Serde<T>
  /** Loupe's own format: null, booleans, numbers, bigints, strings, Buffers, Dates, arrays, Maps, Sets and plain objects. */
  structured<T = unknown>(): Serde<T>
  timeWindowed<K>(inner: Serde<K>, sizeMs: number): Serde<Windowed<K>>
  sessionWindowed<K>(inner: Serde<K>): Serde<Windowed<K>>
}

/** A record that a topology wrote. */
export interface OutputRecord<K = Buffer | null, V = Buffer | null> {
  readonly topic: string
  readonly key: K
  readonly value: V
  readonly timestampMs: number
  readonly headers: readonly Header[]
}

/** Runs a topology synchronously, with one partition per topic and without the cache, like Java's TopologyTestDriver. */
export declare class TestDriver {
  constructor(
    topology: Topology,
    options?: {
      readonly onRecordError?: RecordErrorHandler
      readonly trace?: TraceHook
      readonly wallClockMs?: number
    },
  )
  /** Processes a record and all that follows from it. It does not call `open` or `prepare` of the serdes. */
  pipe(record: {
    readonly topic: string
    readonly key: Buffer | null
    readonly value: Buffer | null
    readonly timestampMs?: number
    readonly headers?: readonly Header[]
    /** What `RecordContext` reports. The defaults are 0 and a count per topic. */
    readonly partition?: number
    readonly offset?: number
  }): void
  /** Removes and returns the records of a topic, or of all topics that are not internal, in the order of writing. */
  read(topic?: string): OutputRecord[]
  input<K = string, V = unknown>(
    topic: string,
    serdes?: { readonly key?: Serializer<K>; readonly value?: Serializer<V> },
  ): { pipe(key: K | null, value: V | null, timestampMs?: number): void }
  output<K = string, V = unknown>(
    topic: string,
    serdes?: { readonly key?: Deserializer<K>; readonly value?: Deserializer<V> },
  ): { read(): OutputRecord<K | null, V | null>[] }
  advanceWallClock(durationMs: number): void
  store<K, V>(name: string): StoreReader<K, V>
}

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

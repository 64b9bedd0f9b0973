/** The options of the operators. */
import type { RecordContext, Span } from '../records.ts'
import type { Deserializer, Serde, Serializer } from '../serdes/serde.ts'

/** Every operator accepts these options. */
export interface StepOptions {
  /**
   * Unique in the topology; letters, digits, `.`, `_` and `-`. Stores and internal topics are named after it. The
   * default is the kind of the step with a count of that kind, such as `aggregate-2`.
   */
  readonly name?: string
  readonly span?: Span
}

/** The options of an asynchronous step. */
export interface AsyncOptions extends StepOptions {
  /** The calls that run at once in one process. Calls for equal keys run one after the other. Default: 16. */
  readonly concurrency?: number
  /** A call that takes longer fails its record. Default: 30,000 ms. */
  readonly timeoutMs?: number
}

/**
 * The serdes for a step's store or repartition topic. The default for keys is the serde that the stream was read with,
 * or `serdes.string` after the key has changed. The default for values is the serde that the stream was read with, if
 * it can write and has no `prepare`, and otherwise `serdes.structured()`.
 */
export interface StateOptions<K, V> extends StepOptions {
  readonly key?: Serde<K>
  readonly value?: Serde<V>
}

/** The options of a step that returns a table. */
export interface TableOptions<K, V> extends StateOptions<K, V> {
  /** Keeps the table in a store with this name, for queries. Aggregations always have a store, named after the step. */
  readonly store?: string
  /** Says that an aggregation gives the same result in any order, so that its records need not wait for each other. */
  readonly isCommutative?: boolean
}

/** The options of `toTable`. */
export interface ToTableOptions<K, V> extends TableOptions<K, V> {
  /** The rows existed before they were written, so a lookup finds the first row of a key at any earlier time. */
  readonly hasSnapshot?: boolean
  /** Returns the row for an update that can lack some of its fields. It needs `store`. */
  readonly complete?: (update: V, readRow: () => V | null) => V
}

/** The options of `joinTable` and `leftJoinTable`. */
export interface TableJoinOptions<K, V> extends StateOptions<K, V> {
  /** Keeps a record without a row until its key gets one: always, or only while the table is empty. The table must come from `toTable`. */
  readonly waitsForRow?: 'always' | 'while-empty'
  /** A left join cannot wait, so it calls this when such a row arrives. */
  readonly onLateRow?: (key: K) => void
}

/** Returns the time of a record. A negative time drops the record; so does an error, if the error handler agrees. */
export type TimestampExtractor<K, V> = (key: K, value: V, record: RecordContext) => number

/** How to read a topic. The defaults are `serdes.string` and `serdes.json()`. */
export interface SourceOptions<K, V> extends StepOptions {
  readonly key?: Serde<K>
  readonly value?: Deserializer<V>
  readonly timestamp?: TimestampExtractor<K, V>
  /** Where to start without a committed offset. Default: the application's `startAt`. */
  readonly startAt?: 'earliest' | 'latest'
  /** The topic starts with the snapshot of a database table. While the snapshot is being written, other topics wait for it. */
  readonly hasSnapshot?: boolean
}

/** How to read a topic as a table. The table gets a store if `store` is set, or if a later step needs one. */
export interface TableSourceOptions<K, V> extends SourceOptions<K, V> {
  readonly store?: string
  readonly storeValue?: Serde<V>
}

/** How to write a topic. The defaults are the stream's serdes, or else `serdes.string` and `serdes.json()`. */
export interface SinkOptions<K, V> extends StepOptions {
  readonly key?: Serializer<K>
  readonly value?: Serializer<V>
  readonly timestamp?: TimestampExtractor<K, V>
  /** Default: murmur2 of the key, as in Java. */
  readonly partition?: (key: K, value: V, partitionCount: number) => number
}

/** The options of `repartition` and of the groupings. */
export interface RepartitionOptions<K, V> extends StateOptions<K, V> {
  /** Default: that of the topics it is joined with, or else the highest count among the topics it comes from. */
  readonly partitionCount?: number
}

/** The options of an aggregation over windows. */
export interface WindowedOptions<K, V> extends TableOptions<K, V> {
  /** `final` emits one result per window, when the window closes. Default: `changes`. */
  readonly emit?: 'changes' | 'final'
  /** How long the store keeps a window. The default and minimum is the window's size plus its grace. */
  readonly retentionMs?: number
}

/** A record at time t joins the other stream's records from t - beforeMs to t + afterMs, both inclusive. */
export interface JoinWindow {
  readonly beforeMs: number
  readonly afterMs: number
  /** Default: 0. */
  readonly graceMs?: number
  /**
   * When a left or outer join emits a record without a partner. Default: `at-close`. `at-once` is the behaviour of Java's
   * deprecated `JoinWindows.of`, whose grace is 24 hours minus `beforeMs + afterMs`.
   */
  readonly emitUnmatched?: 'at-close' | 'at-once'
}

/** The options of a join of two streams. */
export interface StreamJoinOptions<K, V, W> extends StateOptions<K, V> {
  readonly window: JoinWindow
  readonly otherValue?: Serde<W>
}

/** The options of a join of two tables on a key that the left value contains. */
export interface ForeignKeyJoinOptions<K, V, F, R> extends TableOptions<K, R> {
  readonly foreignKey: (value: V, key: K) => F | null
}

/** The options of a join with a global table. */
export interface GlobalJoinOptions<K, V, G> extends StepOptions {
  readonly lookupKey: (key: K, value: V) => G | null
}

/** Holds back a table's updates until the window closes, or for some stream time after a key's first update. */
export type SuppressOptions = StepOptions &
  (
    | { readonly until: 'window-closes' }
    | {
        readonly until: 'time-limit'
        readonly waitMs: number
        /** With more keys in the buffer, the oldest are emitted early. */
        readonly maxRecords?: number
      }
  )

/** Windows of a fixed size, aligned to 1970. Without `advanceMs` they tumble, with it they hop. The default grace is 0. */
export interface TimeWindows {
  readonly type: 'time'
  readonly sizeMs: number
  readonly advanceMs?: number
  readonly graceMs?: number
}

/** One window for each distinct set of records that are at most `differenceMs` apart (KIP-450). */
export interface SlidingWindows {
  readonly type: 'sliding'
  readonly differenceMs: number
  readonly graceMs?: number
}

/** Windows that end when a key has no record for more than `gapMs`. */
export interface SessionWindows {
  readonly type: 'session'
  readonly gapMs: number
  readonly graceMs?: number
}

/**
 * The operators, with the names and results of Java's Kafka Streams. As in Java, a key or value is null at run time if
 * the record has none; a null value in a table deletes the row. Functions must not change their arguments,
 * except that an `Aggregator` may change and return the aggregate.
 */
import type { AsyncContext, RecordContext, Sync, Windowed } from '../records.ts'
import type {
  AsyncOptions,
  ForeignKeyJoinOptions,
  GlobalJoinOptions,
  RepartitionOptions,
  SessionWindows,
  SinkOptions,
  SlidingWindows,
  StateOptions,
  StepOptions,
  StreamJoinOptions,
  SuppressOptions,
  TableJoinOptions,
  TableOptions,
  TimeWindows,
  ToTableOptions,
  WindowedOptions,
} from './options.ts'
import type { ProcessOptions, ProcessorFactory } from './processor-types.ts'

/** A function of a record. */
export type Mapper<K, V, R> = (key: K, value: V, record: RecordContext) => R
/** A function of a record that takes the value first. */
export type ValueMapper<K, V, R> = (value: V, key: K, record: RecordContext) => R
/** The function of an asynchronous step. */
export type AsyncMapper<A, B, R> = (first: A, second: B, record: AsyncContext) => PromiseLike<R> | R
/** Combines the two sides of a join. */
export type Joiner<K, V, W, R> = (left: V, right: W, key: K) => R

/** How to fold the values of a key into one. */
export interface Aggregator<K, V, A> {
  initial(): A
  add(aggregate: A, value: V, key: K): A
}

/** Folds the rows of a table. `subtract` removes a row's old value. */
export interface TableAggregator<K, V, A> extends Aggregator<K, V, A> {
  subtract(aggregate: A, value: V, key: K): A
}

/** Folds a session. `merge` combines two sessions that a record connects. */
export interface SessionAggregator<K, V, A> extends Aggregator<K, V, A> {
  merge(left: A, right: A, key: K): A
}

/** A sequence of independent records. After a step that may change the key, joins and aggregations repartition it. */
export interface KStream<K, V> {
  filter(predicate: Mapper<K, V, boolean>, options?: StepOptions): KStream<K, V>
  map<L, W>(mapper: Mapper<K, V, readonly [L, W]>, options?: StepOptions): KStream<L, W>
  mapValues<W>(mapper: ValueMapper<K, V, Sync<W>>, options?: StepOptions): KStream<K, W>
  flatMap<L, W>(mapper: Mapper<K, V, Iterable<readonly [L, W]>>, options?: StepOptions): KStream<L, W>
  flatMapValues<W>(mapper: ValueMapper<K, V, Iterable<W>>, options?: StepOptions): KStream<K, W>
  selectKey<L>(mapper: Mapper<K, V, Sync<L>>, options?: StepOptions): KStream<L, V>
  /** Changes the key's form, such as by removing its window. The caller promises that the partition stays right. */
  mapKeyInPlace<L>(mapper: Mapper<K, V, Sync<L>>, options?: StateOptions<L, V>): KStream<L, V>
  peek<R>(action: Mapper<K, V, Sync<R>>, options?: StepOptions): KStream<K, V>
  /** Calls `action` before the commit, so it can see a record again after a failure. */
  foreach<R>(action: Mapper<K, V, Sync<R>>, options?: StepOptions): void
  /** Like `map`, for a function that returns a promise. Results keep the order of their records. */
  mapAsync<L, W>(mapper: AsyncMapper<K, V, readonly [L, W]>, options?: AsyncOptions): KStream<L, W>
  mapValuesAsync<W>(mapper: AsyncMapper<V, K, W>, options?: AsyncOptions): KStream<K, W>
  flatMapAsync<L, W>(
    mapper: AsyncMapper<K, V, Iterable<readonly [L, W]>>,
    options?: AsyncOptions,
  ): KStream<L, W>
  /** A record is committed only after its call has ended, so the call can be repeated after a failure. */
  foreachAsync(action: AsyncMapper<K, V, unknown>, options?: AsyncOptions): void
  /** Sends each record to the first branch whose predicate accepts it. */
  branch<N extends string>(
    predicates: Readonly<Record<N, Mapper<K, V, boolean>>>,
    options?: StepOptions,
  ): Record<N, KStream<K, V>>
  merge(other: KStream<K, V>, options?: StepOptions): KStream<K, V>
  /** Sends the records through the topic `APP-NAME-repartition`. */
  repartition(options?: RepartitionOptions<K, V>): KStream<K, V>
  to(topic: string, options?: SinkOptions<K, V>): void
  toTable(options?: ToTableOptions<K, V>): KTable<K, V>
  groupByKey(options?: RepartitionOptions<K, V>): GroupedStream<K, V>
  groupBy<L>(selector: Mapper<K, V, Sync<L> | null>, options?: RepartitionOptions<L, V>): GroupedStream<L, V>
  join<W, R>(
    other: KStream<K, W>,
    joiner: Joiner<K, V, W, Sync<R>>,
    options: StreamJoinOptions<K, V, W>,
  ): KStream<K, R>
  leftJoin<W, R>(
    other: KStream<K, W>,
    joiner: Joiner<K, V, W | null, Sync<R>>,
    options: StreamJoinOptions<K, V, W>,
  ): KStream<K, R>
  outerJoin<W, R>(
    other: KStream<K, W>,
    joiner: Joiner<K, V | null, W | null, Sync<R>>,
    options: StreamJoinOptions<K, V, W>,
  ): KStream<K, R>
  joinTable<W, R>(
    table: KTable<K, W>,
    joiner: Joiner<K, V, W, Sync<R>>,
    options?: TableJoinOptions<K, V>,
  ): KStream<K, R>
  leftJoinTable<W, R>(
    table: KTable<K, W>,
    joiner: Joiner<K, V, W | null, Sync<R>>,
    options?: StateOptions<K, V>,
  ): KStream<K, R>
  joinGlobal<G, W, R>(
    table: GlobalKTable<G, W>,
    joiner: Joiner<K, V, W, Sync<R>>,
    options: GlobalJoinOptions<K, V, G>,
  ): KStream<K, R>
  leftJoinGlobal<G, W, R>(
    table: GlobalKTable<G, W>,
    joiner: Joiner<K, V, W | null, Sync<R>>,
    options: GlobalJoinOptions<K, V, G>,
  ): KStream<K, R>
  /** Runs a processor, which can use stores and timers. */
  process<L, W>(factory: ProcessorFactory<K, V, L, W>, options?: ProcessOptions): KStream<L, W>
}

/** The latest value of each key. Functions are not called for a deleted row, and may be called again for an old value. */
export interface KTable<K, V> {
  /** A row that fails the predicate is deleted from the result. */
  filter(predicate: Mapper<K, V, boolean>, options?: TableOptions<K, V>): KTable<K, V>
  mapValues<W>(mapper: ValueMapper<K, V, Sync<W> | null>, options?: TableOptions<K, W>): KTable<K, W>
  /** Like `mapValues`, but also called for a deleted row, like Java's `transformValues`. */
  transformValues<W>(
    mapper: ValueMapper<K, V | null, Sync<W> | null>,
    options?: TableOptions<K, W>,
  ): KTable<K, W>
  toStream(options?: StepOptions): KStream<K, V | null>
  /** Like `toStream`, with the row's previous value. */
  toChanges(options?: StepOptions): KStream<K, { readonly value: V | null; readonly oldValue: V | null }>
  groupBy<L, W>(
    selector: Mapper<K, V, readonly [L | null, W]>,
    options?: RepartitionOptions<L, W>,
  ): GroupedTable<L, W>
  suppress(options: SuppressOptions): KTable<K, V>
  join<W, R>(
    other: KTable<K, W>,
    joiner: Joiner<K, V, W, Sync<R>>,
    options?: TableOptions<K, R>,
  ): KTable<K, R>
  leftJoin<W, R>(
    other: KTable<K, W>,
    joiner: Joiner<K, V, W | null, Sync<R>>,
    options?: TableOptions<K, R>,
  ): KTable<K, R>
  outerJoin<W, R>(
    other: KTable<K, W>,
    joiner: Joiner<K, V | null, W | null, Sync<R>>,
    options?: TableOptions<K, R>,
  ): KTable<K, R>
  joinOnForeignKey<F, W, R>(
    other: KTable<F, W>,
    joiner: Joiner<K, V, W, Sync<R>>,
    options: ForeignKeyJoinOptions<K, V, F, R>,
  ): KTable<K, R>
  leftJoinOnForeignKey<F, W, R>(
    other: KTable<F, W>,
    joiner: Joiner<K, V, W | null, Sync<R>>,
    options: ForeignKeyJoinOptions<K, V, F, R>,
  ): KTable<K, R>
}

/** A table of which every process has a complete copy, so that joins need no co-partitioning. */
export interface GlobalKTable<K, V> {
  readonly storeName: string
  /** Carries the types only. */
  readonly rowType?: readonly [K, V]
}

/** A stream that is ready to be aggregated. Null keys are dropped. Null values count only in time windows and sessions. */
export interface GroupedStream<K, V> {
  count(options?: TableOptions<K, number>): KTable<K, number>
  reduce(reducer: (aggregate: V, value: V) => V, options?: TableOptions<K, V>): KTable<K, V>
  aggregate<A>(aggregator: Aggregator<K, V, A>, options?: TableOptions<K, A>): KTable<K, A>
  windowedBy(windows: TimeWindows | SlidingWindows): WindowedStream<K, V>
  windowedBy(windows: SessionWindows): SessionStream<K, V>
}

/** A grouped stream in time windows or sliding windows. */
export interface WindowedStream<K, V> {
  count(options?: WindowedOptions<K, number>): KTable<Windowed<K>, number>
  reduce(reducer: (aggregate: V, value: V) => V, options?: WindowedOptions<K, V>): KTable<Windowed<K>, V>
  aggregate<A>(aggregator: Aggregator<K, V, A>, options?: WindowedOptions<K, A>): KTable<Windowed<K>, A>
}

/** A grouped stream in sessions. When sessions merge, the old ones are deleted from the result. */
export interface SessionStream<K, V> extends Omit<WindowedStream<K, V>, 'aggregate'> {
  aggregate<A>(
    aggregator: SessionAggregator<K, V, A>,
    options?: WindowedOptions<K, A>,
  ): KTable<Windowed<K>, A>
}

/** A table that is ready to be aggregated. */
export interface GroupedTable<K, V> {
  count(options?: TableOptions<K, number>): KTable<K, number>
  reduce(
    reducer: Pick<TableAggregator<K, V, V>, 'add' | 'subtract'>,
    options?: TableOptions<K, V>,
  ): KTable<K, V>
  aggregate<A>(aggregator: TableAggregator<K, V, A>, options?: TableOptions<K, A>): KTable<K, A>
}

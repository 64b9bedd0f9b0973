/**
 * Implements `KStream`, `KTable` and their groupings. They return each other, so they share a file. The classes know no
 * types of keys and values: the interfaces in dsl-types.ts check those, and `StreamsBuilder` connects the two.
 */
import type { ValuePair } from '../operators/aggregate.ts'
import { createProcessor } from '../operators/processor.ts'
import { serdes } from '../serdes/serdes.ts'
import { tupleSerde } from '../serdes/tuple-serde.ts'
import { type StoreSpec, toId } from '../state/state-store.ts'
import type { AsyncSpec } from '../task/async-calls.ts'
import type { Receiver, Step, StepLabel } from '../task/step.ts'
import { type AnyAggregator, type Grouping, planAggregation, type Windows } from './aggregations.ts'
import { planAsyncStep } from './async-step.ts'
import type * as Dsl from './dsl-types.ts'
import { planForeignKeyJoin } from './foreign-key-join.ts'
import { internalSerde, invalidTopology, outputSerde, requireInteger } from './graph.ts'
import type * as Options from './options.ts'
import type { ProcessOptions, ProcessorFactory } from './processor-types.ts'
import {
  joinWithTable,
  partitionByKey,
  planStreamJoin,
  planTableLookup,
  repartition,
  type StreamPlan,
} from './stream-plan.ts'
import { planSuppress } from './suppress.ts'
import { refusePromise, synchronous } from './synchronous.ts'
import { lookUpInStore, planSourceTable, type TablePlan } from './table-plan.ts'
import { type JoinType, planTableFilter, planTableJoin, planTableMap } from './table-steps.ts'

type Mapper<R = unknown> = Dsl.Mapper<unknown, unknown, R>
type ValueMapper<R = unknown> = Dsl.ValueMapper<unknown, unknown, R>
type AsyncMapper<R> = Dsl.AsyncMapper<unknown, unknown, R>
type AsyncOptions = Options.AsyncOptions
type Joiner = Dsl.Joiner<unknown, unknown, unknown, unknown>
type Pair = readonly [unknown, unknown]
type StepOptions = Options.StepOptions
type StateOptions = Options.RepartitionOptions<unknown, unknown>
type TableOptions = Options.WindowedOptions<unknown, unknown>
type StreamJoinOptions = Options.StreamJoinOptions<unknown, unknown, unknown>
type TableJoinOptions = Options.TableJoinOptions<unknown, unknown>
type GlobalJoinOptions = Options.GlobalJoinOptions<unknown, unknown, unknown>
type ForeignKeyOptions = Options.ForeignKeyJoinOptions<unknown, unknown, unknown, unknown>
/** Makes the compiler check that a class has every method of an interface. */
type MethodsOf<T> = Record<keyof T, unknown>

const NEW_KEY = { key: null, isKeyChanged: true }
const NEW_VALUE = { value: null }
const FILTERED = { type: 'filtered' } as const

/** Implements `GlobalKTable`. */
export interface GlobalTable {
  readonly storeName: string
  readonly store: StoreSpec
}

/** Implements `KStream`. */
export class Stream implements MethodsOf<Dsl.KStream<unknown, unknown>> {
  readonly #plan: StreamPlan

  constructor(plan: StreamPlan) {
    this.#plan = plan
  }

  filter(predicate: Mapper<boolean>, options?: StepOptions): Stream {
    const test = synchronous(predicate)
    return this.#then(this.#label('filter', options), (step) => (key, value, timestampMs) => {
      if (test(key, value, step.at(timestampMs))) step.forward(key, value, timestampMs, null)
      else step.drop(FILTERED, { key, value, timestampMs })
    })
  }

  map(mapper: Mapper<Pair>, options?: StepOptions): Stream {
    const call = synchronous(mapper)
    const create =
      (step: Step): Receiver =>
      (key, value, timestampMs) => {
        const pair = call(key, value, step.at(timestampMs))
        step.forward(refusePromise(pair[0]), refusePromise(pair[1]), timestampMs, null)
      }
    return this.#then(this.#label('map', options), create, { ...NEW_KEY, ...NEW_VALUE })
  }

  mapValues(mapper: ValueMapper, options?: StepOptions): Stream {
    const call = synchronous(mapper)
    const create =
      (step: Step): Receiver =>
      (key, value, timestampMs) =>
        step.forward(key, call(value, key, step.at(timestampMs)), timestampMs, null)
    return this.#then(this.#label('map-values', options), create, NEW_VALUE)
  }

  flatMap(mapper: Mapper<Iterable<Pair>>, options?: StepOptions): Stream {
    const call = synchronous(mapper)
    const create =
      (step: Step): Receiver =>
      (key, value, timestampMs) => {
        const { outCount } = step.counts
        for (const pair of call(key, value, step.at(timestampMs)))
          step.forward(refusePromise(pair[0]), refusePromise(pair[1]), timestampMs, null)
        if (step.counts.outCount === outCount) step.drop(FILTERED, { key, value, timestampMs })
      }
    return this.#then(this.#label('flat-map', options), create, { ...NEW_KEY, ...NEW_VALUE })
  }

  flatMapValues(mapper: ValueMapper<Iterable<unknown>>, options?: StepOptions): Stream {
    const call = synchronous(mapper)
    const create =
      (step: Step): Receiver =>
      (key, value, timestampMs) => {
        const { outCount } = step.counts
        for (const item of call(value, key, step.at(timestampMs)))
          step.forward(key, refusePromise(item), timestampMs, null)
        if (step.counts.outCount === outCount) step.drop(FILTERED, { key, value, timestampMs })
      }
    return this.#then(this.#label('flat-map-values', options), create, NEW_VALUE)
  }

  selectKey(mapper: Mapper, options?: StepOptions): Stream {
    return this.#then(this.#label('select-key', options), mapKey(synchronous(mapper)), NEW_KEY)
  }

  mapKeyInPlace(mapper: Mapper, options: StateOptions = {}): Stream {
    return this.#then(this.#label('map-key', options), mapKey(synchronous(mapper)), {
      key: options.key ?? null,
    })
  }

  peek(action: Mapper<void>, options?: StepOptions): Stream {
    return this.#then(this.#label('peek', options), observe(synchronous(action)))
  }

  foreach(action: Mapper<void>, options?: StepOptions): void {
    this.#then(this.#label('foreach', options), observe(synchronous(action)))
  }

  mapAsync(mapper: AsyncMapper<Pair>, options?: AsyncOptions): Stream {
    const run: AsyncSpec['run'] = async (key, value, record) => [await mapper(key, value, record)]
    return new Stream({ ...planAsyncStep(this.#plan, { kind: 'map-async', run }, options), ...NEW_KEY })
  }

  mapValuesAsync(mapper: AsyncMapper<unknown>, options?: AsyncOptions): Stream {
    const run: AsyncSpec['run'] = async (key, value, record) => [[key, await mapper(value, key, record)]]
    return new Stream(planAsyncStep(this.#plan, { kind: 'map-values-async', run }, options))
  }

  flatMapAsync(mapper: AsyncMapper<Iterable<Pair>>, options?: AsyncOptions): Stream {
    const run: AsyncSpec['run'] = async (key, value, record) => [...(await mapper(key, value, record))]
    return new Stream({ ...planAsyncStep(this.#plan, { kind: 'flat-map-async', run }, options), ...NEW_KEY })
  }

  foreachAsync(action: AsyncMapper<unknown>, options?: AsyncOptions): void {
    const run: AsyncSpec['run'] = async (key, value, record) => [[key, await action(key, value, record)]]
    planAsyncStep(this.#plan, { kind: 'foreach-async', run }, options)
  }

  branch(
    predicates: Readonly<Record<string, Mapper<boolean>>>,
    options?: StepOptions,
  ): Record<string, Stream> {
    const label = this.#label('branch', options)
    const tests = Object.values(predicates).map(synchronous)
    const fork = this.#then(label, (step) => (key, value, timestampMs) => {
      const selectedIndex = tests.findIndex((predicate) => predicate(key, value, step.at(timestampMs)))
      if (selectedIndex < 0) return step.drop(FILTERED, { key, value, timestampMs })
      step.counts.outCount += 1
      step.keep()
      step.trace({ type: 'out' }, { key, value, timestampMs })
      step.children[selectedIndex]?.(key, value, timestampMs, null)
    })
    const open = (name: string) =>
      fork.#then(
        this.#plan.graph.sublabel(label, 'branch', name.replace(/[^\w.-]/g, '_')),
        (step) => step.forward,
      )
    return Object.fromEntries(Object.keys(predicates).map((name) => [name, open(name)]))
  }

  merge(other: Stream, options?: StepOptions): Stream {
    const [first, second] = [this.#plan, other.#plan]
    const node = first.graph.add(this.#label('merge', options), {
      inputs: [first.node, second.node],
      create: (step) => step.forward,
    })
    const isKeyChanged = first.isKeyChanged || second.isKeyChanged
    return new Stream({
      ...first,
      node,
      key: first.key ?? second.key,
      value: first.value === second.value ? first.value : null,
      isKeyChanged,
    })
  }

  repartition(options: StateOptions = {}): Stream {
    return new Stream(repartition(this.#plan, this.#label('repartition', options), options))
  }

  to(topic: string, options: Options.SinkOptions<unknown, unknown> = {}): void {
    const { graph, node, key, value, isKeyChanged } = this.#plan
    graph.addSink(this.#label('sink', options), node, {
      ...options,
      topic: graph.topic(topic),
      isKeyChanged,
      timestamp: options.timestamp && synchronous(options.timestamp),
      partition: options.partition && synchronous(options.partition),
      key: options.key ?? key ?? serdes.string,
      value: options.value ?? outputSerde(value),
    })
  }

  toTable(options: Options.ToTableOptions<unknown, unknown> = {}): Table {
    const label = this.#label('table', options)
    const { graph, node, key, value } = partitionByKey(this.#plan, label, options)
    return new Table(
      planSourceTable(graph, label, {
        input: node,
        key,
        value,
        store: options.store,
        storeValue: options.value,
        hasSnapshot: options.hasSnapshot,
        complete: options.complete,
      }),
    )
  }

  groupByKey(options: StateOptions = {}): Grouped {
    return this.#group(this.#label('group', options), options)
  }

  groupBy(selector: Mapper, options: StateOptions = {}): Grouped {
    const label = this.#label('group', options)
    const select = synchronous(selector)
    const create =
      (step: Step): Receiver =>
      (key, value, timestampMs) => {
        const groupKey = select(key, value, step.at(timestampMs)) ?? null
        if (groupKey === null) step.drop({ type: 'null-key' }, { key, value, timestampMs })
        else step.forward(groupKey, value, timestampMs, null)
      }
    return this.#then(label, create, NEW_KEY).#group(label, options)
  }

  join(other: Stream, joiner: Joiner, options: StreamJoinOptions): Stream {
    return new Stream(
      planStreamJoin([this.#plan, other.#plan], { type: 'inner', joiner: synchronous(joiner) }, options),
    )
  }

  leftJoin(other: Stream, joiner: Joiner, options: StreamJoinOptions): Stream {
    return new Stream(
      planStreamJoin([this.#plan, other.#plan], { type: 'left', joiner: synchronous(joiner) }, options),
    )
  }

  outerJoin(other: Stream, joiner: Joiner, options: StreamJoinOptions): Stream {
    return new Stream(
      planStreamJoin([this.#plan, other.#plan], { type: 'outer', joiner: synchronous(joiner) }, options),
    )
  }

  joinTable(table: Table, joiner: Joiner, options: TableJoinOptions = {}): Stream {
    return this.#joinTable(table.plan, { joiner: synchronous(joiner), isLeftJoin: false }, options)
  }

  leftJoinTable(table: Table, joiner: Joiner, options: StateOptions = {}): Stream {
    return this.#joinTable(table.plan, { joiner: synchronous(joiner), isLeftJoin: true }, options)
  }

  joinGlobal(table: GlobalTable, joiner: Joiner, options: GlobalJoinOptions): Stream {
    return this.#joinGlobal(table, { joiner: synchronous(joiner), isLeftJoin: false }, options)
  }

  leftJoinGlobal(table: GlobalTable, joiner: Joiner, options: GlobalJoinOptions): Stream {
    return this.#joinGlobal(table, { joiner: synchronous(joiner), isLeftJoin: true }, options)
  }

  process(
    factory: ProcessorFactory<unknown, unknown, unknown, unknown>,
    options: ProcessOptions = {},
  ): Stream {
    const { graph } = this.#plan
    const specs = new Map<object, StoreSpec>()
    for (const definition of options.stores ?? []) {
      const { name, key, value, windows } = definition
      const shape = windows && {
        kind: 'window' as const,
        windowSizeMs: requireInteger(windows.sizeMs, 'sizeMs', 1),
        retentionMs: requireInteger(windows.retentionMs, 'retentionMs', windows.sizeMs),
      }
      const spec = graph.processorStores.get(definition) ?? graph.store({ name, key, value, ...shape })
      graph.processorStores.set(definition, spec)
      specs.set(definition, spec)
    }
    const node = graph.add(this.#label('process', options), {
      inputs: [this.#plan.node],
      stores: [...specs.values()],
      create: (step) => createProcessor(step, factory, specs),
    })
    return new Stream({ ...this.#plan, node, ...NEW_VALUE, ...(!options.keepsKey && NEW_KEY) })
  }

  #group(label: StepLabel, options: StateOptions): Grouped {
    const { graph, node, key, value } = partitionByKey(this.#plan, label, options)
    return new Grouped({ graph, node, key: key ?? serdes.string, value, over: { type: 'stream' } })
  }

  #joinTable(
    table: TablePlan,
    join: { readonly joiner: Joiner; readonly isLeftJoin: boolean },
    options: TableJoinOptions,
  ): Stream {
    return new Stream(planTableLookup([this.#plan, table], join, options))
  }

  #joinGlobal(
    { store }: GlobalTable,
    join: { readonly joiner: Joiner; readonly isLeftJoin: boolean },
    options: GlobalJoinOptions,
  ): Stream {
    if (!this.#plan.graph.nodes.some(({ stores }) => stores.includes(store)))
      throw invalidTopology('The global table belongs to another builder')
    const create = (step: Step) =>
      joinWithTable(step, lookUpInStore(store)(step), { ...join, lookupKey: synchronous(options.lookupKey) })
    return this.#then(this.#label('global-lookup', options), create, NEW_VALUE)
  }

  #label(kind: string, options: StepOptions | undefined): StepLabel {
    return this.#plan.graph.label(kind, options)
  }

  #then(label: StepLabel, create: (step: Step) => Receiver, changes: Partial<StreamPlan> = {}): Stream {
    const node = this.#plan.graph.add(label, { inputs: [this.#plan.node], create })
    return new Stream({ ...this.#plan, ...changes, node })
  }
}

/** Implements `KTable`. */
export class Table implements MethodsOf<Dsl.KTable<unknown, unknown>> {
  readonly plan: TablePlan

  constructor(plan: TablePlan) {
    this.plan = plan
  }

  filter(predicate: Mapper<boolean>, options: TableOptions = {}): Table {
    return new Table(planTableFilter(this.plan, synchronous(predicate), options))
  }

  mapValues(mapper: ValueMapper, options?: TableOptions): Table {
    const call = synchronous(mapper)
    return this.transformValues(
      (value, key, record) => (value === null ? null : call(value, key, record)),
      options,
    )
  }

  transformValues(mapper: ValueMapper, options: TableOptions = {}): Table {
    return new Table(planTableMap(this.plan, synchronous(mapper), options))
  }

  toStream(options?: StepOptions): Stream {
    const { graph, key, value } = this.plan
    const node = graph.add(graph.label('to-stream', options), {
      inputs: [this.plan.node],
      create: (step) => step.forward,
    })
    return new Stream({ graph, node, key, value, isKeyChanged: false })
  }

  toChanges(options?: StepOptions): Stream {
    const { graph } = this.plan
    this.plan.sendOldValues(true)
    const node = graph.add(graph.label('to-stream', options), {
      inputs: [this.plan.node],
      create: (step) => (key, value, timestampMs, oldValue) =>
        step.forward(key, { value, oldValue }, timestampMs, null),
    })
    return new Stream({ graph, node, key: this.plan.key, value: null, isKeyChanged: false })
  }

  groupBy(selector: Mapper<Pair>, options: StateOptions = {}): Grouped {
    const { graph } = this.plan
    const label = graph.label('group', options)
    const key = options.key ?? serdes.string
    const value = internalSerde(options.value)
    this.plan.sendOldValues(true)
    const select = graph.add(label, {
      inputs: [this.plan.node],
      create: (step) => regroup(step, synchronous(selector), key),
    })
    const { partitionCount } = options
    const node = graph.addRepartition(label, [select], {
      key,
      value: tupleSerde([value, value]),
      partitionCount,
    })
    return new Grouped({ graph, node, key, value: options.value ?? null, over: { type: 'table' } })
  }

  suppress(options: Options.SuppressOptions): Table {
    return new Table(planSuppress(this.plan, options))
  }

  join(other: Table, joiner: Joiner, options: TableOptions = {}): Table {
    return this.#join(other, { type: 'inner', joiner: synchronous(joiner) }, options)
  }

  leftJoin(other: Table, joiner: Joiner, options: TableOptions = {}): Table {
    return this.#join(other, { type: 'left', joiner: synchronous(joiner) }, options)
  }

  outerJoin(other: Table, joiner: Joiner, options: TableOptions = {}): Table {
    return this.#join(other, { type: 'outer', joiner: synchronous(joiner) }, options)
  }

  joinOnForeignKey(other: Table, joiner: Joiner, options: ForeignKeyOptions): Table {
    return new Table(
      planForeignKeyJoin({
        left: this.plan,
        right: other.plan,
        isLeftJoin: false,
        joiner: synchronous(joiner),
        options,
      }),
    )
  }

  leftJoinOnForeignKey(other: Table, joiner: Joiner, options: ForeignKeyOptions): Table {
    return new Table(
      planForeignKeyJoin({
        left: this.plan,
        right: other.plan,
        isLeftJoin: true,
        joiner: synchronous(joiner),
        options,
      }),
    )
  }

  #join(
    other: Table,
    join: { readonly type: JoinType; readonly joiner: Joiner },
    options: TableOptions,
  ): Table {
    return new Table(planTableJoin([this.plan, other.plan], join, options))
  }
}

/** Implements `GroupedStream`, `WindowedStream`, `SessionStream` and `GroupedTable`. */
class Grouped implements MethodsOf<Dsl.GroupedStream<unknown, unknown>> {
  readonly #grouping: Grouping

  constructor(grouping: Grouping) {
    this.#grouping = grouping
  }

  windowedBy(windows: Windows): Grouped {
    return new Grouped({ ...this.#grouping, over: windows })
  }

  count(options: TableOptions = {}): Table {
    const counter: AnyAggregator = {
      initial: () => 0,
      add: (count) => Number(count) + 1,
      subtract: (count) => Number(count) - 1,
      merge: (left, right) => Number(left) + Number(right),
    }
    return this.aggregate(counter, { value: serdes.long, isCommutative: true, ...options })
  }

  reduce(reducer: Joiner | Pick<AnyAggregator, 'add' | 'subtract'>, options: TableOptions = {}): Table {
    const { add, subtract } = typeof reducer === 'function' ? { add: reducer, subtract: reducer } : reducer
    const combine: Joiner = (aggregate, value, key) =>
      aggregate === null ? value : add(aggregate, value, key)
    const value = internalSerde(options.value, this.#grouping.value)
    return this.aggregate(
      { initial: () => null, add: combine, merge: combine, subtract },
      { ...options, value },
    )
  }

  aggregate(aggregator: AnyAggregator, options: TableOptions = {}): Table {
    // An aggregator has only the methods that its kind of aggregation calls.
    const checked: AnyAggregator = {
      initial: () => refusePromise(aggregator.initial()),
      add: synchronous(aggregator.add.bind(aggregator)),
      subtract: (aggregate, value, key) => refusePromise(aggregator.subtract(aggregate, value, key)),
      merge: (left, right, key) => refusePromise(aggregator.merge(left, right, key)),
    }
    return new Table(planAggregation(this.#grouping, checked, options))
  }
}

function mapKey(mapper: Mapper): (step: Step) => Receiver {
  return (step) => (key, value, timestampMs) =>
    step.forward(mapper(key, value, step.at(timestampMs)), value, timestampMs, null)
}

function observe(action: Mapper<void>): (step: Step) => Receiver {
  return (step) => (key, value, timestampMs) => {
    action(key, value, step.at(timestampMs))
    step.forward(key, value, timestampMs, null)
  }
}

/** A row that stays in its group is sent as one record, so that the aggregate has no intermediate value (KIP-904). */
function regroup(step: Step, selector: Mapper<Pair>, keySerde: Grouping['key']): Receiver {
  return (key, value, timestampMs, oldValue) => {
    const select = (row: unknown) => {
      const [groupKey, groupValue = null] = row === null ? [] : selector(key, row, step.at(timestampMs))
      const id = groupValue === null ? null : toId(keySerde, groupKey)
      return id === null ? null : { id, groupKey, groupValue }
    }
    const send = (groupKey: unknown, pair: ValuePair) => step.forward(groupKey, pair, timestampMs, null)
    const added = select(value)
    const removed = select(oldValue)
    if (added === null && removed === null)
      return step.drop({ type: value === null ? 'null-value' : 'null-key' }, { key, value, timestampMs })
    if (removed !== null && removed.id !== added?.id) send(removed.groupKey, [null, removed.groupValue])
    if (added !== null)
      send(added.groupKey, [added.groupValue, removed?.id === added.id ? removed.groupValue : null])
  }
}

/**
 * A table while the topology is built. As in Kafka Streams, a table has a store only if something needs one, and computes
 * old values only if a later step asks for them. Both decide which deletions a filter passes on.
 */
import { TableWriter } from '../operators/table-writer.ts'
import type { Serde } from '../serdes/serde.ts'
import { serdes } from '../serdes/serdes.ts'
import { type StoreSpec, toId } from '../state/state-store.ts'
import { TableHistory } from '../state/table-history.ts'
import type { Receiver, Step, StepLabel } from '../task/step.ts'
import type { StepNode } from '../task/step-node.ts'
import { type Graph, internalSerde } from './graph.ts'
import type { TableOptions, ToTableOptions } from './options.ts'

/** Returns the row of a key, or null. It is the current one unless the step has set `lookupMs`. */
export type Lookup = (key: unknown) => { readonly value: unknown; readonly timestampMs: number } | null

/** A table in a graph. */
export interface TablePlan {
  readonly graph: Graph
  readonly node: StepNode
  readonly key: Serde<unknown>
  /** Null if unknown. */
  readonly value: Serde<unknown> | null
  /** For windowed results: how long after its end a window can change. */
  readonly closeDelayMs: number | null
  /** Asks for old values. Unless they are required, it adds no store for them, and returns false instead. */
  sendOldValues(isRequired: boolean): boolean
  /** Adds the stores that lookups need. Returns the function that creates the lookup in a task. */
  prepareLookup(): (step: Step) => Lookup
  /** Lets lookups see older rows. An aggregation, and a derived table with a store, keep none. */
  readonly keepHistory?: (() => void) | undefined
}

/** What `toTable` knows about its rows. */
type RowOptions = {
  readonly [Name in 'hasSnapshot' | 'complete']?: ToTableOptions<unknown, unknown>[Name] | undefined
}

/** Returns the lookup in a key-value store. */
export function lookUpInStore(spec: StoreSpec): (step: Step) => Lookup {
  return (step) => {
    const store = step.store(spec)
    const history = step.context.histories.get(spec)
    return (key) => {
      const id = toId(spec.key, key)
      const pending = id !== null && step.readsEmittedRows ? store.locate(id) : null
      if (pending?.change?.isCached)
        return pending.bytes === null
          ? null
          : { value: store.decode(pending.bytes), timestampMs: pending.timestampMs }
      const entry = id === null ? null : store.find(id)
      const current = () => entry && { value: store.read(entry), timestampMs: entry.timestampMs }
      const { lookupMs, counts } = step
      if (history === undefined || id === null || lookupMs === Number.POSITIVE_INFINITY) return current()
      history.noteLookup(id, lookupMs)
      const older = entry !== null && entry.timestampMs <= lookupMs ? undefined : history.find(id, lookupMs)
      if (older === undefined) return current()
      if (lookupMs < history.completeFromMs) counts.newerRowCount += 1
      else if (older === null) {
        const first = history.findNext(id, lookupMs) ?? current()
        if (first === null) return null
        if (first.timestampMs < step.context.firstRowFromMs) counts.earlyCount += 1
        else {
          counts.firstRowCount += 1
          return { value: first.value, timestampMs: lookupMs }
        }
      }
      return older
    }
  }
}

/** Returns the receiver that writes a table's updates to its key-value store and emits them. */
export function writeToStore(
  step: Step,
  writer: TableWriter,
  { hasSnapshot, complete }: RowOptions = {},
): Receiver {
  const { store } = writer
  const history = step.context.histories.get(store.spec)
  return (key, update, timestampMs) => {
    const id = toId(store.spec.key, key)
    if (id === null) return step.drop({ type: 'null-key' }, { key, value: update, timestampMs })
    const entry = store.locate(id)
    const value =
      complete === undefined || update === null ? update : complete(update, () => store.readForUpdate(entry))
    if (history === undefined) return writer.put(entry, { key, value, timestampMs })
    const isNew = entry.value === null && value !== null
    const isFirst = hasSnapshot === true && isNew && !history.has(id)
    const isAwaited = isNew && history.newRowListeners.length > 0
    if (!isAwaited && history.wasLookedUp(id, timestampMs)) step.counts.lateRowCount += 1
    // A first row replaces nothing, so it takes no room in the history, and a snapshot of any size is read ahead.
    if (!isFirst) history.add(entry, timestampMs)
    writer.put(entry, { key, value, timestampMs: isFirst ? 0 : timestampMs })
    if (isAwaited) for (const listener of history.newRowListeners) listener(id, { key, value })
  }
}

/** Reads the records of a step as the updates of a table. */
export function planSourceTable(
  graph: Graph,
  label: StepLabel,
  options: RowOptions & {
    readonly input: StepNode
    readonly key: Serde<unknown> | null
    readonly value: Serde<unknown> | null
    readonly store: string | undefined
    readonly storeValue: Serde<unknown> | undefined
  },
): TablePlan {
  const key = options.key ?? serdes.string
  let sendsOldValues = false
  const node = graph.add(label, {
    inputs: [options.input],
    create(step) {
      const [store, history] = node.stores
      if (store !== undefined && history !== undefined && !step.context.host.followsJava)
        step.context.histories.set(store, new TableHistory(step.store(store), step.store(history)))
      if (store !== undefined)
        return writeToStore(step, new TableWriter(step, { store, sendsOldValues }), options)
      return (rowKey, value, timestampMs) => {
        if (rowKey === null) step.drop({ type: 'null-key' }, { key: rowKey, value, timestampMs })
        else step.forward(rowKey, value, timestampMs, null)
      }
    },
  })
  const requireStore = () => {
    node.stores[0] ??= graph.store({
      name: options.store ?? label.name,
      key,
      value: internalSerde(options.storeValue, options.value),
    })
    return node.stores[0]
  }
  if (options.store !== undefined) requireStore()
  return {
    graph,
    node,
    key,
    value: options.storeValue ?? options.value,
    closeDelayMs: null,
    sendOldValues(isRequired) {
      if (!isRequired && node.stores.length === 0) return false
      requireStore()
      sendsOldValues = true
      return true
    },
    prepareLookup: () => lookUpInStore(requireStore()),
    keepHistory() {
      const name = `${requireStore().name}-history`
      node.stores[1] ??= graph.store({ name, kind: 'buffer', key, value: serdes.bytes })
    },
  }
}

/** What the receivers of a derived table use. */
export interface DerivedOutput {
  readonly step: Step
  readonly emit: Receiver
  /** True if `emit` needs the old value. A table with a store reads it from there. */
  readonly needsOldValue: boolean
  /** Returns true if the result is known to have no row for the key. */
  readonly isKnownAbsent: (key: unknown, oldValue: unknown) => boolean
}

/** Plans a table that is computed from other tables, and that has a store only if the user names one. */
export function planDerivedTable(
  label: StepLabel,
  parents: readonly [TablePlan, ...TablePlan[]],
  derivation: {
    readonly options: TableOptions<unknown, unknown>
    readonly keepsValue?: boolean
    /** Starts with old values if the parent has them anyway. */
    readonly prefersOldValues?: boolean
    readonly create: (output: DerivedOutput) => Receiver | readonly Receiver[]
    readonly prepareLookup: TablePlan['prepareLookup']
  },
): TablePlan {
  const [parent] = parents
  const { graph } = parent
  const { options } = derivation
  const isJoin = parents.length > 1
  const key = options.key ?? parent.key
  const value = options.value ?? (derivation.keepsValue ? parent.value : null)
  const store =
    options.store === undefined
      ? null
      : graph.store({ name: options.store, key, value: internalSerde(options.value, value) })
  let sendsOldValues = derivation.prefersOldValues === true && parent.sendOldValues(false)
  const node = graph.add(label, {
    inputs: parents.map((table) => table.node),
    stores: store === null ? [] : [store],
    isJoin,
    create(step) {
      const lookUp = store === null ? null : lookUpInStore(store)(step)
      return derivation.create({
        step,
        emit:
          store === null
            ? step.forward
            : writeToStore(step, new TableWriter(step, { store, sendsOldValues })),
        needsOldValue: sendsOldValues && store === null,
        isKnownAbsent: (rowKey, oldValue) =>
          sendsOldValues && (lookUp === null ? oldValue : lookUp(rowKey)) === null,
      })
    },
  })
  return {
    graph,
    node,
    key,
    value,
    closeDelayMs: parent.closeDelayMs,
    sendOldValues(isRequired) {
      if (store !== null && !isJoin) sendsOldValues = true
      else if (parents.every((table) => table.sendOldValues(isRequired || isJoin))) sendsOldValues = true
      return sendsOldValues
    },
    prepareLookup: store === null ? derivation.prepareLookup : () => lookUpInStore(store),
    keepHistory() {
      if (store === null) for (const table of parents) table.keepHistory?.()
    },
  }
}

/** Grouped streams and tables, and the tables that their aggregations return. */
import { aggregateStream, aggregateTable } from '../operators/aggregate.ts'
import { aggregateSessions } from '../operators/session-windows.ts'
import { aggregateSlidingWindows } from '../operators/sliding-windows.ts'
import { TableWriter } from '../operators/table-writer.ts'
import { aggregateTimeWindows } from '../operators/time-windows.ts'
import { WindowState } from '../operators/window-state.ts'
import type { Windowed } from '../records.ts'
import type { Serde } from '../serdes/serde.ts'
import { serdes } from '../serdes/serdes.ts'
import { toId } from '../state/state-store.ts'
import type { Receiver, Step } from '../task/step.ts'
import type { StepNode } from '../task/step-node.ts'
import type { SessionAggregator, TableAggregator } from './dsl-types.ts'
import { type Graph, internalSerde, invalidTopology, requireInteger } from './graph.ts'
import type { SessionWindows, SlidingWindows, TimeWindows, WindowedOptions } from './options.ts'
import { lookUpInStore, type TablePlan } from './table-plan.ts'

/** A record may fall into at most this many hopping windows. */
const MAX_WINDOWS_PER_RECORD = 100_000

/** Records that are partitioned by their key, and how they are aggregated. */
export interface Grouping {
  readonly graph: Graph
  readonly node: StepNode
  readonly key: Serde<unknown>
  readonly value: Serde<unknown> | null
  readonly over: Windows | { readonly type: 'stream' } | { readonly type: 'table' }
}

/** Any kind of windows. */
export type Windows = TimeWindows | SlidingWindows | SessionWindows

/** The functions of all kinds of aggregation. Each kind calls only those that its interface requires. */
export type AnyAggregator = SessionAggregator<unknown, unknown, unknown> &
  TableAggregator<unknown, unknown, unknown>

type Options = WindowedOptions<unknown, unknown>

/** Adds the step that aggregates. */
export function planAggregation(grouping: Grouping, aggregator: AnyAggregator, options: Options): TablePlan {
  const { graph, over } = grouping
  const label = graph.label('aggregate', options)
  const key = options.key ?? grouping.key
  const shape = over.type === 'stream' || over.type === 'table' ? null : shapeOf(over, aggregator)
  const store = graph.store({
    name: options.store ?? label.name,
    key,
    value: internalSerde(options.value),
    ...(shape !== null && {
      kind: over.type === 'session' ? 'session' : 'window',
      windowSizeMs: shape.sizeMs,
      expiresByTimestamp: true,
      retentionMs: requireInteger(options.retentionMs ?? shape.retentionMs, 'retentionMs', shape.retentionMs),
    }),
  })
  let sendsOldValues = false
  let needsExactOldValues = false
  const node = graph.add(label, {
    inputs: [grouping.node],
    stores: [store],
    isCommutative: shape === null && options.isCommutative === true,
    emitsAtClose: shape !== null && options.emit === 'final',
    create(step) {
      // Kafka Streams sends the initial aggregate as the old value of a new row, which decides whether a filter emits a
      // deletion. Loupe does so only for filters, because another aggregation would subtract a row that never existed.
      const sendsInitial =
        sendsOldValues && !needsExactOldValues && (over.type === 'stream' || over.type === 'time')
      const output = {
        store,
        sendsOldValues,
        firstOldValue: sendsInitial ? () => aggregator.initial() : undefined,
      }
      if (shape !== null)
        return shape.create(
          step,
          new WindowState(step, { ...shape, ...output, isSilent: options.emit === 'final' }),
        )
      const writer = new TableWriter(step, output)
      return (over.type === 'table' ? aggregateTable : aggregateStream)(step, writer, aggregator)
    },
  })
  const table = {
    graph,
    node,
    value: store.value,
    sendOldValues(isRequired: boolean) {
      needsExactOldValues ||= isRequired
      sendsOldValues = true
      return true
    },
  }
  if (shape === null) return { ...table, key, closeDelayMs: null, prepareLookup: () => lookUpInStore(store) }
  const isSession = over.type === 'session'
  return {
    ...table,
    key: isSession ? serdes.sessionWindowed(key) : serdes.timeWindowed(key, shape.sizeMs),
    closeDelayMs: shape.graceMs + (isSession ? over.gapMs : 0),
    prepareLookup: () => (step) => {
      const state = step.store(store)
      return (windowedKey) => {
        // The table's keys are windowed.
        const window = windowedKey as Windowed<unknown> | null
        const id = toId(key, window?.key)
        if (window === null || id === null) return null
        const entry = isSession
          ? state.find(id, window.endMs, window.startMs)
          : state.find(id, window.startMs)
        return entry === null ? null : { value: state.read(entry), timestampMs: entry.timestampMs }
      }
    },
  }
}

interface WindowShape {
  readonly sizeMs: number
  readonly graceMs: number
  readonly lifetimeMs: number
  readonly retentionMs: number
  create(step: Step, state: WindowState): Receiver
}

function shapeOf(windows: Windows, aggregator: AnyAggregator): WindowShape {
  const graceMs = requireInteger(windows.graceMs ?? 0, 'graceMs', 0)
  if (windows.type === 'session') {
    const gapMs = requireInteger(windows.gapMs, 'gapMs', 1)
    const create: WindowShape['create'] = (step, state) =>
      aggregateSessions(step, state, { gapMs, aggregator })
    return { sizeMs: 0, graceMs, lifetimeMs: gapMs + graceMs + 1, retentionMs: gapMs + graceMs, create }
  }
  if (windows.type === 'sliding') {
    const differenceMs = requireInteger(windows.differenceMs, 'differenceMs', 1)
    const create: WindowShape['create'] = (step, state) =>
      aggregateSlidingWindows(step, state, { differenceMs, aggregator })
    return {
      sizeMs: differenceMs,
      graceMs,
      lifetimeMs: differenceMs + graceMs + 1,
      retentionMs: 2 * differenceMs + graceMs,
      create,
    }
  }
  if (windows.type !== 'time')
    throw invalidTopology('The type of windows must be "time", "sliding" or "session"')
  const sizeMs = requireInteger(windows.sizeMs, 'sizeMs', 1)
  const advanceMs = requireInteger(windows.advanceMs ?? sizeMs, 'advanceMs', 1)
  if (advanceMs > sizeMs)
    throw invalidTopology(
      `Windows of ${sizeMs} ms cannot advance by ${advanceMs} ms, because records would fall between them`,
    )
  if (sizeMs / advanceMs > MAX_WINDOWS_PER_RECORD)
    throw invalidTopology(
      `Each record would fall into more than ${MAX_WINDOWS_PER_RECORD} windows. Advance them by more than ${advanceMs} ms`,
    )
  const create: WindowShape['create'] = (step, state) =>
    aggregateTimeWindows(step, state, { sizeMs, advanceMs, aggregator })
  return { sizeMs, graceMs, lifetimeMs: sizeMs + graceMs, retentionMs: sizeMs + graceMs, create }
}

/** Aggregations without windows. */
import type { Aggregator, TableAggregator } from '../dsl/dsl-types.ts'
import { toId } from '../state/state-store.ts'
import type { Receiver, Step } from '../task/step.ts'
import type { TableWriter } from './table-writer.ts'

/** What a table's grouping sends to its aggregation: the value to add and the value to subtract. */
export type ValuePair = readonly [value: unknown, oldValue: unknown]

/** Folds a stream. The result has the highest timestamp of its records. */
export function aggregateStream(
  step: Step,
  writer: TableWriter,
  aggregator: Aggregator<unknown, unknown, unknown>,
): Receiver {
  const { store } = writer
  return (key, value, timestampMs) => {
    const id = toId(store.spec.key, key)
    if (id === null || value === null)
      return step.drop({ type: id === null ? 'null-key' : 'null-value' }, { key, value, timestampMs })
    const entry = store.locate(id)
    const aggregate = store.readForUpdate(entry)
    step.at(timestampMs)
    writer.put(entry, {
      key,
      value: aggregator.add(aggregate ?? aggregator.initial(), value, key),
      timestampMs: aggregate === null ? timestampMs : Math.max(timestampMs, entry.timestampMs),
    })
  }
}

/** Folds a table. It receives a `ValuePair` as the value. */
export function aggregateTable(
  step: Step,
  writer: TableWriter,
  aggregator: TableAggregator<unknown, unknown, unknown>,
): Receiver {
  const { store } = writer
  return (key, pair, timestampMs) => {
    const id = toId(store.spec.key, key)
    if (id === null) return step.drop({ type: 'null-key' }, { key, value: pair, timestampMs })
    // The grouping's repartition topic contains only pairs.
    const [value, oldValue] = pair as ValuePair
    const entry = store.locate(id)
    let aggregate = store.readForUpdate(entry)
    const resultTimestampMs = aggregate === null ? timestampMs : Math.max(timestampMs, entry.timestampMs)
    step.at(timestampMs)
    if (oldValue !== null && aggregate !== null) aggregate = aggregator.subtract(aggregate, oldValue, key)
    if (value !== null) aggregate = aggregator.add(aggregate ?? aggregator.initial(), value, key)
    writer.put(entry, { key, value: aggregate, timestampMs: resultTimestampMs })
  }
}

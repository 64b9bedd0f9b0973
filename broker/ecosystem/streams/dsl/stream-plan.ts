/** A stream while the topology is built, and the joins that start from a stream. */

import { DAY_MS } from '../../../base/index.ts'
import { holdForRow, type RowWait } from '../operators/hold-for-row.ts'
import { type JoinSideSpec, joinStreams } from '../operators/stream-join.ts'
import type { Serde } from '../serdes/serde.ts'
import { serdes } from '../serdes/serdes.ts'
import type { Receiver, Step, StepLabel } from '../task/step.ts'
import type { StepNode } from '../task/step-node.ts'
import type { Joiner } from './dsl-types.ts'
import { type Graph, internalSerde, invalidTopology, requireInteger } from './graph.ts'
import type { RepartitionOptions, StreamJoinOptions, TableJoinOptions } from './options.ts'
import type { Lookup, TablePlan } from './table-plan.ts'
import type { JoinType } from './table-steps.ts'

/** A stream in a graph. The serdes are null if unknown. */
export interface StreamPlan {
  readonly graph: Graph
  readonly node: StepNode
  readonly key: Serde<unknown> | null
  readonly value: Serde<unknown> | null
  /** True if a record's key may belong to another partition. */
  readonly isKeyChanged: boolean
}

/** Sends the stream through a repartition topic. */
export function repartition(
  stream: StreamPlan,
  label: StepLabel,
  options: RepartitionOptions<unknown, unknown>,
): StreamPlan {
  const { graph } = stream
  const key = options.key ?? stream.key ?? serdes.string
  const value = internalSerde(options.value, stream.value)
  const node = graph.addRepartition(label, [stream.node], {
    key,
    value,
    partitionCount: options.partitionCount,
  })
  return { graph, node, key, value: options.value ?? stream.value, isKeyChanged: false }
}

/** Repartitions the stream if its key has changed. */
export function partitionByKey(
  stream: StreamPlan,
  label: StepLabel,
  options: RepartitionOptions<unknown, unknown>,
): StreamPlan {
  if (stream.isKeyChanged || options.partitionCount !== undefined) return repartition(stream, label, options)
  return { ...stream, key: options.key ?? stream.key, value: options.value ?? stream.value }
}

/** Joins two streams. */
export function planStreamJoin(
  [left, right]: readonly [StreamPlan, StreamPlan],
  { type, joiner }: { readonly type: JoinType; readonly joiner: Joiner<unknown, unknown, unknown, unknown> },
  options: StreamJoinOptions<unknown, unknown, unknown>,
): StreamPlan {
  const { graph } = left
  const label = graph.label('stream-join', options)
  const { beforeMs, afterMs, emitUnmatched = 'at-close' } = options.window
  const sizeMs = beforeMs + afterMs
  if (!(Number.isSafeInteger(beforeMs) && Number.isSafeInteger(afterMs) && sizeMs >= 0))
    throw invalidTopology(`A join window from ${beforeMs} ms before to ${afterMs} ms after a record is empty`)
  const defaultGraceMs = emitUnmatched === 'at-once' ? Math.max(0, DAY_MS - sizeMs) : 0
  const graceMs = requireInteger(options.window.graceMs ?? defaultGraceMs, 'graceMs', 0)
  const key = options.key ?? left.key ?? right.key ?? serdes.string
  const planSide = (stream: StreamPlan, side: 'left' | 'right') => {
    const name = `${label.name}-${side}`
    const isLeft = side === 'left'
    const isOuter = type === 'outer' || (type === 'left' && isLeft)
    const value = internalSerde(isLeft ? options.value : options.otherValue, stream.value)
    const spec: JoinSideSpec = {
      store: graph.store({
        name,
        kind: 'join',
        key,
        value,
        retentionMs: sizeMs + graceMs,
        expiresByTimestamp: true,
      }),
      isOuter,
      unmatchedStore:
        isOuter && emitUnmatched === 'at-close'
          ? graph.store({ name: `${name}-unmatched`, kind: 'buffer', key, value })
          : null,
      beforeMs: isLeft ? beforeMs : afterMs,
      afterMs: isLeft ? afterMs : beforeMs,
    }
    return { spec, node: partitionByKey(stream, { ...label, name }, { key, value }).node }
  }
  const sides = [planSide(left, 'left'), planSide(right, 'right')] as const
  const node = graph.add(label, {
    inputs: sides.map((side) => side.node),
    stores: sides.flatMap(({ spec }) =>
      spec.unmatchedStore === null ? [spec.store] : [spec.store, spec.unmatchedStore],
    ),
    isJoin: true,
    emitsAtClose: sides.some(({ spec }) => spec.unmatchedStore !== null),
    create: (step) => joinStreams(step, { left: sides[0].spec, right: sides[1].spec, graceMs, joiner }),
  })
  return { graph, node, key, value: null, isKeyChanged: false }
}

/** Joins a stream with a table. */
export function planTableLookup(
  [input, table]: readonly [StreamPlan, TablePlan],
  join: { readonly joiner: Joiner<unknown, unknown, unknown, unknown>; readonly isLeftJoin: boolean },
  options: TableJoinOptions<unknown, unknown>,
): StreamPlan {
  const { graph } = input
  const label = graph.label('table-lookup', options)
  const stream = partitionByKey({ ...input, key: input.key ?? table.key }, label, options)
  const createLookup = table.prepareLookup()
  table.keepHistory?.()
  const [rows, history] = table.node.stores
  if (options.waitsForRow && history === undefined)
    throw invalidTopology('A record can wait only for the row of a table that is read from records')
  const value = internalSerde(options.value, stream.value)
  const waiting = options.waitsForRow
    ? graph.store({ name: `${label.name}-waiting`, kind: 'buffer', key: table.key, value })
    : undefined
  const node = graph.add(label, {
    inputs: [stream.node],
    reads: [table.node],
    stores: waiting === undefined ? [] : [waiting],
    isJoin: true,
    create: (step) =>
      joinWithTable(step, createLookup(step), {
        ...join,
        lookupKey: (key) => key,
        wait: waiting && rows && holdForRow(step, { ...options, ...join, waiting, rows }),
      }),
  })
  return { ...stream, node, value: null }
}

/** Joins each record with the row that a table had at its time. A left join also passes records with a null key. */
export function joinWithTable(
  step: Step,
  lookUp: Lookup,
  options: {
    readonly isLeftJoin: boolean
    readonly lookupKey: (key: unknown, value: unknown) => unknown
    readonly joiner: Joiner<unknown, unknown, unknown, unknown>
    readonly wait?: RowWait | undefined
  },
): Receiver {
  const { isLeftJoin, lookupKey, joiner, wait } = options
  return (key, value, timestampMs) => {
    if (value === null) return step.drop({ type: 'null-value' }, { key, value, timestampMs })
    const tableKey = lookupKey(key, value) ?? null
    const { counts } = step
    const { newerRowCount } = counts
    step.lookupMs = timestampMs
    let row = tableKey === null ? null : lookUp(tableKey)
    if (row === null && tableKey !== null && wait?.isExpected()) {
      // The row that the record would wait for can have been read ahead.
      step.lookupMs = Number.POSITIVE_INFINITY
      row = lookUp(tableKey)
      if (row === null) wait.hold({ key, value, timestampMs })
      if (row === null && !isLeftJoin) return
    }
    if (row !== null && row.timestampMs > timestampMs) counts.newerRowCount = newerRowCount + 1
    if (row === null && !isLeftJoin)
      return step.drop({ type: tableKey === null ? 'null-key' : 'no-match' }, { key, value, timestampMs })
    step.at(timestampMs)
    step.forward(key, joiner(value, row?.value ?? null, key), timestampMs, null)
  }
}

/** The steps that compute a table from other tables, row by row. */

import type { Receiver } from '../task/step.ts'
import type { Joiner, Mapper, ValueMapper } from './dsl-types.ts'
import type { TableOptions } from './options.ts'
import { type DerivedOutput, type Lookup, planDerivedTable, type TablePlan } from './table-plan.ts'

type Options = TableOptions<unknown, unknown>

/** Which sides of a join produce a result without a partner. */
export type JoinType = 'inner' | 'left' | 'outer'

/** Deletes the rows that fail the predicate. A row that was already absent is not deleted again, if that is known. */
export function planTableFilter(
  parent: TablePlan,
  predicate: Mapper<unknown, unknown, boolean>,
  options: Options,
): TablePlan {
  return planDerivedTable(parent.graph.label('filter', options), [parent], {
    options,
    keepsValue: true,
    prefersOldValues: true,
    create:
      ({ step, emit, needsOldValue, isKnownAbsent }) =>
      (key, value, timestampMs, oldValue) => {
        const result = value !== null && predicate(key, value, step.at(timestampMs)) ? value : null
        const oldResult =
          needsOldValue && oldValue !== null && predicate(key, oldValue, step.at(timestampMs))
            ? oldValue
            : null
        if (result === null && isKnownAbsent(key, oldResult))
          step.drop({ type: 'filtered' }, { key, value, timestampMs })
        else emit(key, result, timestampMs, oldResult)
      },
    prepareLookup() {
      const createLookup = parent.prepareLookup()
      return (step) => {
        const lookUp = createLookup(step)
        return (key) => {
          const row = lookUp(key)
          return row !== null && predicate(key, row.value, step.at(row.timestampMs)) ? row : null
        }
      }
    },
  })
}

/** Maps the values. `mapper` is also called for null. */
export function planTableMap(
  parent: TablePlan,
  mapper: ValueMapper<unknown, unknown, unknown>,
  options: Options,
): TablePlan {
  return planDerivedTable(parent.graph.label('map-values', options), [parent], {
    options,
    create:
      ({ step, emit, needsOldValue }) =>
      (key, value, timestampMs, oldValue) => {
        const result = mapper(value, key, step.at(timestampMs)) ?? null
        emit(key, result, timestampMs, needsOldValue ? mapper(oldValue, key, step.at(timestampMs)) : null)
      },
    prepareLookup() {
      const createLookup = parent.prepareLookup()
      return (step) => {
        const lookUp = createLookup(step)
        return (key) => {
          const row = lookUp(key)
          const timestampMs = row?.timestampMs ?? -1
          const value = mapper(row?.value ?? null, key, step.at(timestampMs)) ?? null
          return value === null ? null : { value, timestampMs }
        }
      }
    },
  })
}

/** Joins two tables on their keys. A result has the later timestamp of its two rows. */
export function planTableJoin(
  [left, right]: readonly [TablePlan, TablePlan],
  { type, joiner }: { readonly type: JoinType; readonly joiner: Joiner<unknown, unknown, unknown, unknown> },
  options: Options,
): TablePlan {
  if (type !== 'inner') left.sendOldValues(true)
  if (type === 'outer') right.sendOldValues(true)
  const createLeftLookup = left.prepareLookup()
  const createRightLookup = right.prepareLookup()
  const combine = (leftValue: unknown, rightValue: unknown, key: unknown) => {
    const hasResult =
      leftValue === null ? type === 'outer' && rightValue !== null : rightValue !== null || type !== 'inner'
    return hasResult ? (joiner(leftValue, rightValue, key) ?? null) : null
  }
  const createSide = (
    { step, emit, needsOldValue }: DerivedOutput,
    lookUpOther: Lookup,
    isLeft: boolean,
  ): Receiver => {
    const isOuter = type === 'outer' || (type === 'left' && isLeft)
    // If both rows are deleted in one commit, neither side would otherwise find a result to delete.
    step.readsEmittedRows = true
    return (key, value, timestampMs, oldValue) => {
      const other = lookUpOther(key)
      if (other === null && (!isOuter || (value === null && oldValue === null)))
        return step.drop({ type: 'no-match' }, { key, value, timestampMs })
      const otherValue = other?.value ?? null
      const resultOf = (own: unknown) =>
        isLeft ? combine(own, otherValue, key) : combine(otherValue, own, key)
      const resultTimestampMs = Math.max(timestampMs, other?.timestampMs ?? -1)
      if (resultTimestampMs > timestampMs) step.counts.newerRowCount += 1
      step.at(resultTimestampMs)
      emit(key, resultOf(value), resultTimestampMs, needsOldValue ? resultOf(oldValue) : null)
    }
  }
  return planDerivedTable(left.graph.label('table-join', options), [left, right], {
    options,
    create: (output) => [
      createSide(output, createRightLookup(output.step), true),
      createSide(output, createLeftLookup(output.step), false),
    ],
    prepareLookup: () => (step) => {
      const lookUps = [createLeftLookup(step), createRightLookup(step)]
      return (key) => {
        const [leftRow, rightRow] = lookUps.map((lookUp) => lookUp(key))
        const value = combine(leftRow?.value ?? null, rightRow?.value ?? null, key)
        return value === null
          ? null
          : { value, timestampMs: Math.max(leftRow?.timestampMs ?? -1, rightRow?.timestampMs ?? -1) }
      }
    },
  })
}

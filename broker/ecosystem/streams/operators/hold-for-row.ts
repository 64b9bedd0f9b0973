import type { Joiner } from '../dsl/dsl-types.ts'
import type { TableJoinOptions } from '../dsl/options.ts'
import { type StoreSpec, toId } from '../state/state-store.ts'
import type { Step, StepRecord } from '../task/step.ts'

/** The records of a join whose rows can still arrive. */
export interface RowWait {
  /** True if a row that is missing now is expected. */
  isExpected(): boolean
  hold(record: StepRecord): void
}

/**
 * Keeps records in `waiting` until their keys get rows in `rows`. An inner join then joins them. A left join has already passed them on
 * without their rows, so it keeps only one record of each key, and calls `onLateRow`.
 */
export function holdForRow(
  step: Step,
  options: Pick<TableJoinOptions<unknown, unknown>, 'waitsForRow' | 'onLateRow'> & {
    readonly waiting: StoreSpec
    readonly rows: StoreSpec
    readonly isLeftJoin: boolean
    readonly joiner: Joiner<unknown, unknown, unknown, unknown>
  },
): RowWait {
  const { isLeftJoin } = options
  const [store, rows] = [step.store(options.waiting), step.store(options.rows)]
  const waitingOf = (id: string) => store.range(id, 0, Number.POSITIVE_INFINITY)
  step.context.histories.get(options.rows)?.newRowListeners.push((id, { key, value: row }) => {
    for (const entry of waitingOf(id)) {
      const { timeMs } = entry
      const value = store.readForUpdate(entry)
      store.set(entry, null, timeMs)
      if (isLeftJoin) return options.onLateRow?.(key)
      step.at(timeMs)
      step.forward(key, options.joiner(value, row, key), timeMs, null)
    }
  })
  return {
    isExpected: () => options.waitsForRow === 'always' || rows.rowCount === 0,
    hold(record) {
      const id = toId(store.spec.key, record.key)
      if (id === null) return isLeftJoin ? undefined : step.drop({ type: 'null-key' }, record)
      if (isLeftJoin && waitingOf(id).length > 0) return
      const entry = store.locateDuplicate(id, record.timestampMs)
      store.set(entry, store.encodeRow(entry, record.value), record.timestampMs)
      if (!isLeftJoin) step.keep()
    },
  }
}

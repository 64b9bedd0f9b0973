import type { Joiner } from '../dsl/dsl-types.ts'
import { type StoreSpec, toId } from '../state/state-store.ts'
import type { Step, StepRecord } from '../task/step.ts'

/** Returns a function that keeps a record in `waiting`. The step joins the record when its key gets a row in `rows`. */
export function holdForRow(
  step: Step,
  options: {
    readonly waiting: StoreSpec
    readonly rows: StoreSpec
    readonly joiner: Joiner<unknown, unknown, unknown, unknown>
  },
): (record: StepRecord) => void {
  const store = step.store(options.waiting)
  step.context.histories.get(options.rows)?.newRowListeners.push((id, { key, value: row }) => {
    for (const entry of store.range(id, 0, Number.POSITIVE_INFINITY)) {
      const { timeMs } = entry
      const value = store.readForUpdate(entry)
      store.set(entry, null, timeMs)
      step.at(timeMs)
      step.forward(key, options.joiner(value, row, key), timeMs, null)
    }
  })
  return (record) => {
    const id = toId(store.spec.key, record.key)
    if (id === null) return step.drop({ type: 'null-key' }, record)
    const entry = store.locateDuplicate(id, record.timestampMs)
    store.set(entry, store.encodeRow(entry, record.value), record.timestampMs)
    step.keep()
  }
}

import type { Aggregator } from '../dsl/dsl-types.ts'
import { toId } from '../state/state-store.ts'
import type { Receiver, Step } from '../task/step.ts'
import type { WindowState } from './window-state.ts'

/** Aggregates in tumbling or hopping windows. A record is late for each of its windows that has closed. */
export function aggregateTimeWindows(
  step: Step,
  state: WindowState,
  options: {
    readonly sizeMs: number
    readonly advanceMs: number
    readonly aggregator: Aggregator<unknown, unknown, unknown>
  },
): Receiver {
  const { sizeMs, advanceMs, aggregator } = options
  const { store } = state
  return (key, value, timestampMs) => {
    const id = toId(store.spec.key, key)
    if (id === null) return step.drop({ type: 'null-key' }, { key, value, timestampMs })
    state.advance(timestampMs)
    const firstStartMs = Math.floor(Math.max(0, timestampMs - sizeMs + advanceMs) / advanceMs) * advanceMs
    for (let startMs = firstStartMs; startMs <= timestampMs; startMs += advanceMs) {
      const endMs = startMs + sizeMs
      if (state.isClosed(startMs)) {
        state.dropLate(endMs, { key, value, timestampMs })
        continue
      }
      const entry = store.locate(id, startMs)
      const aggregate = store.readForUpdate(entry)
      state.put(entry, {
        key: { key, startMs, endMs },
        value: aggregator.add(aggregate ?? aggregator.initial(), value, key),
        timestampMs: aggregate === null ? timestampMs : Math.max(timestampMs, entry.timestampMs),
      })
    }
    state.emitClosed()
  }
}

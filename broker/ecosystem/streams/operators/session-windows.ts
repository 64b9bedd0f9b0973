import type { SessionAggregator } from '../dsl/dsl-types.ts'
import type { Entry } from '../state/entry.ts'
import { toId } from '../state/state-store.ts'
import type { Receiver, Step } from '../task/step.ts'
import type { WindowState } from './window-state.ts'

/** Aggregates in sessions. An entry's time is the end of its session, and its suffix is the start. */
export function aggregateSessions(
  step: Step,
  state: WindowState,
  {
    gapMs,
    aggregator,
  }: { readonly gapMs: number; readonly aggregator: SessionAggregator<unknown, unknown, unknown> },
): Receiver {
  const { store } = state
  const put = (entry: Entry, key: unknown, value: unknown) =>
    state.put(entry, {
      key: { key, startMs: entry.suffix, endMs: entry.timeMs },
      value,
      timestampMs: entry.timeMs,
    })
  return (key, value, timestampMs) => {
    const id = toId(store.spec.key, key)
    if (id === null) return step.drop({ type: 'null-key' }, { key, value, timestampMs })
    state.advance(timestampMs)
    const sessions = store
      .range(id, timestampMs - gapMs, Number.POSITIVE_INFINITY)
      .filter((session) => session.suffix <= timestampMs + gapMs)
    let startMs = timestampMs
    let endMs = timestampMs
    for (const session of sessions) {
      startMs = Math.min(startMs, session.suffix)
      endMs = Math.max(endMs, session.timeMs)
    }
    if (state.isClosed(endMs)) return state.dropLate(endMs + gapMs, { key, value, timestampMs })
    let aggregate = aggregator.initial()
    for (const session of sessions) aggregate = aggregator.merge(aggregate, store.readForUpdate(session), key)
    aggregate = aggregator.add(aggregate, value, key)
    if (startMs < endMs) for (const session of sessions) put(session, key, null)
    put(store.locate(id, endMs, startMs), key, aggregate)
    state.emitClosed()
  }
}

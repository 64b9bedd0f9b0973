/** Says that a trace is waiting if it makes no progress, as when the link drops before any read has begun. */

import type { Clock } from '#broker/base'
import type { TraceEvent } from '#contract/kafka/flow'

const STALL_MS = 5_000
const NOTE = 'Waiting for the cluster to answer. The trace continues when it does.'

type Progress = Extract<TraceEvent, { type: 'progress' }>

/** Passes the events on. A note of the trace's own is more exact, so it is kept. */
export async function* noteStalls(
  events: AsyncGenerator<TraceEvent>,
  clock: Clock,
): AsyncGenerator<TraceEvent> {
  let progress: Progress = { type: 'progress', readCount: 0, endedTopics: [] }
  let isStalled = false
  let wake = () => {}
  const startTimer = () =>
    clock.after(STALL_MS, () => {
      isStalled = true
      wake()
    })
  let cancelTimer = startTimer()
  let pending: Promise<IteratorResult<TraceEvent>> | null = null
  try {
    for (;;) {
      pending ??= events.next()
      const whenStalled = new Promise<null>((resolve) => (wake = () => resolve(null)))
      const result: IteratorResult<TraceEvent> | null = await Promise.race([pending, whenStalled])
      if (result?.done) return
      if (result !== null) pending = null
      const event: TraceEvent = result?.value ?? { ...progress, endedTopics: [] }
      const hasAdvanced =
        event.type !== 'progress' || event.readCount !== progress.readCount || event.endedTopics.length > 0
      if (event.type === 'progress') progress = event
      if (hasAdvanced) {
        cancelTimer()
        isStalled = false
      }
      yield isStalled ? { ...progress, waitingFor: progress.waitingFor ?? NOTE } : event
      // The time that a slow caller takes is not a stall.
      if (hasAdvanced) cancelTimer = startTimer()
    }
  } finally {
    cancelTimer()
    const whenClosed = events.return(undefined)
    // A generator closes only after its pending event, which can take minutes.
    if (pending === null) await whenClosed
  }
}

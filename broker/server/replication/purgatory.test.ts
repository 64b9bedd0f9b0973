import { describe, expect, it } from 'vitest'
import { ManualClock } from '../../base/clock.ts'
import { MAX_WAITING_OPERATIONS, Purgatory, WatchList } from './purgatory.ts'

/**
 * Creates a delayed operation that can complete when a test sets `isReady`. `outcome` contains the `isTimeout`
 * argument of each `complete` call.
 */
function createOperation() {
  const outcome: boolean[] = []
  const state = { isReady: false, checks: 0, outcome }
  return {
    state,
    canComplete: () => {
      state.checks += 1
      return state.isReady
    },
    complete: (isTimeout: boolean) => void outcome.push(isTimeout),
  }
}

describe('the purgatory', () => {
  it('completes an operation once, when a change makes it ready', () => {
    const clock = new ManualClock()
    const purgatory = new Purgatory(clock)
    const watchLists = [new WatchList(), new WatchList()]
    const waitingOperation = createOperation()
    purgatory.wait(waitingOperation, { watchLists, maxWaitMs: 100 })
    for (const watchList of watchLists) purgatory.wake(watchList)
    expect(waitingOperation.state).toMatchObject({ checks: 2, outcome: [] })
    waitingOperation.state.isReady = true
    for (const watchList of watchLists) purgatory.wake(watchList)
    clock.advance(1_000)
    expect(waitingOperation.state.outcome).toEqual([false])
    expect([
      purgatory.waitingCount,
      clock.pendingCount,
      watchLists.every((watchList) => watchList.isEmpty),
    ]).toEqual([0, 0, true])
  })

  it('completes an operation as timed out after its maximum wait', () => {
    const clock = new ManualClock()
    const purgatory = new Purgatory(clock)
    const waitingOperation = createOperation()
    purgatory.wait(waitingOperation, { watchLists: [new WatchList()], maxWaitMs: 100 })
    clock.advance(99)
    expect(waitingOperation.state.outcome).toEqual([])
    clock.advance(1)
    expect(waitingOperation.state.outcome).toEqual([true])
  })

  it('removes an operation whose client has disconnected', () => {
    const clock = new ManualClock()
    const purgatory = new Purgatory(clock)
    const watchList = new WatchList()
    const clientAbort = new AbortController()
    const waitingOperation = createOperation()
    purgatory.wait(waitingOperation, { watchLists: [watchList], maxWaitMs: 100, signal: clientAbort.signal })
    clientAbort.abort()
    expect(waitingOperation.state.outcome).toEqual([true])
    expect([purgatory.waitingCount, clock.pendingCount, watchList.isEmpty]).toEqual([0, 0, true])
  })

  it.each([0, -1])('completes an operation immediately if the maximum wait is %i ms', (maxWaitMs) => {
    const purgatory = new Purgatory(new ManualClock())
    const waitingOperation = createOperation()
    purgatory.wait(waitingOperation, { watchLists: [new WatchList()], maxWaitMs })
    expect([waitingOperation.state.outcome, purgatory.waitingCount]).toEqual([[true], 0])
  })

  it('completes an operation immediately if too many operations are waiting', () => {
    const purgatory = new Purgatory(new ManualClock())
    const watchList = new WatchList()
    for (let count = 0; count < MAX_WAITING_OPERATIONS; count += 1) {
      purgatory.wait(createOperation(), { watchLists: [watchList], maxWaitMs: 100 })
    }
    const lateOperation = createOperation()
    purgatory.wait(lateOperation, { watchLists: [watchList], maxWaitMs: 100 })
    expect([lateOperation.state.outcome, purgatory.waitingCount]).toEqual([[true], MAX_WAITING_OPERATIONS])
  })

  it('allows an operation to call `wake` on its own watch list while it completes', () => {
    const purgatory = new Purgatory(new ManualClock())
    const watchList = new WatchList()
    const secondOperation = createOperation()
    const firstOperation = createOperation()
    purgatory.wait(
      {
        canComplete: () => firstOperation.state.isReady,
        complete: () => {
          secondOperation.state.isReady = true
          purgatory.wake(watchList)
        },
      },
      { watchLists: [watchList], maxWaitMs: 100 },
    )
    purgatory.wait(secondOperation, { watchLists: [watchList], maxWaitMs: 100 })
    firstOperation.state.isReady = true
    purgatory.wake(watchList)
    expect([secondOperation.state.outcome, purgatory.waitingCount]).toEqual([[false], 0])
  })
})

describe('an operation whose check wakes its own partition', () => {
  it.each([
    { results: [true], events: ['begin', 'end', 'complete'] },
    { results: [false, true], events: ['begin', 'end', 'begin', 'end', 'complete'] },
    { results: [false, false], events: ['begin', 'end', 'begin', 'end'] },
  ])('is checked again only after that check has ended: $results', ({ results, events }) => {
    const purgatory = new Purgatory(new ManualClock())
    const list = new WatchList()
    const seenEvents: string[] = []
    const canComplete = () => {
      if (seenEvents.push('begin') === 1) purgatory.wake(list)
      seenEvents.push('end')
      return results.shift() === true
    }
    const complete = () => void seenEvents.push('complete')
    purgatory.wait({ canComplete, complete }, { watchLists: [list], maxWaitMs: 500 })
    purgatory.wake(list)
    expect(seenEvents).toEqual(events)
  })
})

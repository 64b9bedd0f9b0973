import { describe, expect, it } from 'vitest'
import { collectInSlices, runInSlices, SLICE_MS } from './background-work.ts'
import { ManualClock } from './clock.ts'

/** Returns a task with `stepCount` steps. Each step takes one millisecond. */
function createTask(clock: ManualClock, stepCount: number, steps: string[], name = 'a') {
  let remainingSteps = stepCount
  return () => {
    remainingSteps -= 1
    clock.advance(1)
    steps.push(name)
    return remainingSteps > 0
  }
}

describe('background work', () => {
  it('runs short tasks immediately', () => {
    const clock = new ManualClock()
    const steps: string[] = []
    runInSlices(clock, createTask(clock, SLICE_MS - 1, steps))
    expect(steps).toHaveLength(SLICE_MS - 1)
    expect(clock.pendingCount).toBe(0)
  })

  it('yields to the event loop after many short tasks', () => {
    const clock = new ManualClock()
    const steps: string[] = []
    for (let task = 0; task < 10; task += 1) runInSlices(clock, createTask(clock, 1, steps))
    expect(steps).toHaveLength(SLICE_MS)
    clock.advance(100)
    expect([steps.length, clock.pendingCount]).toEqual([10, 0])
  })

  it('yields to the event loop after each slice', () => {
    const clock = new ManualClock()
    const steps: string[] = []
    runInSlices(clock, createTask(clock, 10, steps))
    expect(steps).toHaveLength(SLICE_MS)
    clock.advance(1)
    expect(steps.length).toBe(2 * SLICE_MS)
    clock.advance(100)
    expect([steps.length, clock.pendingCount]).toEqual([10, 0])
  })

  it('runs one step of each task in turn within a slice', () => {
    const clock = new ManualClock()
    const steps: string[] = []
    runInSlices(clock, createTask(clock, 6, steps, 'a'))
    runInSlices(clock, createTask(clock, 2, steps, 'b'))
    expect(steps.join('')).toBe('aaaa')
    clock.advance(1)
    expect(steps.join('')).toBe('aaaaabab')
  })

  it('`collectInSlices` resolves with all items, or rejects if the iterator throws', async () => {
    const clock = new ManualClock()
    function* numbers(end: number) {
      for (let number = 0; number < end; number += 1) {
        clock.advance(1)
        yield number
      }
      if (end > 6) throw new TypeError('too many')
    }
    const items = collectInSlices(clock, numbers(6))
    const failingItems = collectInSlices(clock, numbers(7))
    clock.advance(100)
    await expect(items).resolves.toEqual([0, 1, 2, 3, 4, 5])
    await expect(failingItems).rejects.toThrow('too many')
  })

  it('runs no further steps after a task is cancelled', () => {
    const clock = new ManualClock()
    const steps: string[] = []
    const cancel = runInSlices(clock, createTask(clock, 10, steps))
    cancel()
    clock.advance(100)
    expect(steps).toHaveLength(SLICE_MS)
  })

  it('runs the other tasks when one task fails', () => {
    const clock = new ManualClock()
    const steps: string[] = []
    runInSlices(clock, createTask(clock, 6, steps))
    runInSlices(clock, () => {
      throw new TypeError('a bug')
    })
    expect(() => clock.advance(1)).toThrow('a bug')
    clock.advance(100)
    expect(steps).toHaveLength(6)
  })
})

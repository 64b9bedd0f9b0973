import { describe, expect, it } from 'vitest'
import { type Clock, ManualClock } from '../../base/clock.ts'
import { SeededRandom } from '../../base/random.ts'
import { listSeeds } from '../../testing/case-counts.ts'
import { REST_FACTOR, RunningClock } from './running-clock.ts'

/** A machine that can stall. Its timers that became due meanwhile fire late, as real ones do. */
function createMachine() {
  const timers = new ManualClock(0)
  let [realMs, wallOffsetMs] = [0, 1_700_000_000_000]
  const now = () => Math.max(realMs, timers.nowMs())
  const after: Clock['after'] = (delayMs, task) => timers.after(now() + delayMs - timers.nowMs(), task)
  let factor = 1
  let restartTicks = () => {}
  const every: Clock['every'] = (intervalMs, task) => {
    const tick = () => {
      cancel = after(intervalMs * factor, tick)
      task()
    }
    let cancel = after(intervalMs, tick)
    restartTicks = () => {
      cancel()
      cancel = after(intervalMs * factor, tick)
    }
    return () => cancel()
  }
  const clock = new RunningClock({ nowMs: () => now() + wallOffsetMs, monotonicMs: now, after, every })
  return {
    clock,
    rest: (isResting: boolean) => {
      clock.setResting(isResting)
      factor = isResting ? REST_FACTOR : 1
      restartTicks()
    },
    run: (durationMs: number) => timers.advance(now() + durationMs - timers.nowMs()),
    stall: (durationMs: number) => void (realMs = now() + durationMs),
    moveWallClock: (durationMs: number) => void (wallOffsetMs += durationMs),
  }
}

describe('RunningClock', () => {
  it.each(listSeeds(5))('counts a tenth of each rest, and takes none for a stall (seed %i)', (seed) => {
    const random = new SeededRandom(seed)
    const { clock, run, rest } = createMachine()
    const errorsMs: number[] = []
    let expectedMs = 0
    for (let step = 0; step < 200; step += 1) {
      const isResting = random.below(2) === 0
      rest(isResting)
      const delayMs = 1 + random.below(20_000)
      const dueMs = expectedMs + delayMs
      clock.after(delayMs, () => errorsMs.push(Math.abs(clock.monotonicMs() - dueMs)))
      const durationMs = random.below(30_000)
      run(durationMs)
      expectedMs += isResting ? durationMs / REST_FACTOR : durationMs
      expect(clock.monotonicMs()).toBeCloseTo(expectedMs)
    }
    rest(false)
    run(20_000)
    expect(errorsMs).toHaveLength(200)
    expect(Math.max(...errorsMs)).toBeLessThan(0.01)
    expect(clock.totalStalledMs).toBe(0)
  })

  it('notices a pause during a rest', () => {
    const { clock, run, rest, stall } = createMachine()
    rest(true)
    run(25_000)
    stall(600_000)
    expect(clock.totalStalledMs).toBe(594_750)
    expect(clock.monotonicMs()).toBeCloseTo(3_025)
  })

  it.each(listSeeds(20))('ends a timeout after its running time, whatever the stalls (seed %i)', (seed) => {
    const random = new SeededRandom(seed)
    const { clock, run, stall } = createMachine()
    const startedAtMs = clock.nowMs()
    let [ranMs, stalledMs, stallCount, hasFired] = [0, 0, 0, false]
    clock.after(30_000, () => (hasFired = true))
    while (ranMs < 60_000) {
      const durationMs = random.below(8_000)
      run(durationMs)
      ranMs += durationMs
      // A stall adds at most 250 ms, and hides at most the second since the last tick.
      expect(clock.monotonicMs() - ranMs).toBeLessThanOrEqual(250 * stallCount)
      expect(ranMs - clock.monotonicMs()).toBeLessThanOrEqual(1_000 * stallCount)
      expect(hasFired).toBe(clock.monotonicMs() >= 30_000)
      expect(clock.stalledMsSince(startedAtMs)).toBe(ranMs + stalledMs - clock.monotonicMs())
      const stallMs = 1_500 + random.below(600_000)
      stall(stallMs)
      stalledMs += stallMs
      stallCount += 1
    }
  })

  it('counts an idle thread, a short delay and a block on purpose in full', () => {
    const { clock, run, stall } = createMachine()
    run(60_000)
    stall(1_400)
    run(0)
    clock.countAsRunning(() => stall(20_000))
    run(1_000)
    expect([clock.monotonicMs(), clock.totalStalledMs]).toEqual([82_400, 0])
  })

  it('finds a sleep in which only the wall clock went on, and forgets it if that clock is set back', () => {
    const { clock, run, moveWallClock } = createMachine()
    const beforeMs = clock.nowMs()
    moveWallClock(3_600_000)
    run(1_000)
    expect([clock.stalledMsSince(beforeMs), clock.stalledMsSince(clock.nowMs())]).toEqual([3_600_000, 0])
    moveWallClock(-3_600_000)
    expect(clock.stalledMsSince(beforeMs)).toBe(0)
  })

  it('cancels a timer that a stall has postponed', () => {
    const { clock, run, stall } = createMachine()
    const cancel = clock.after(5_000, () => expect.fail('the timer was cancelled'))
    stall(9_000)
    run(1_000)
    cancel()
    run(9_000)
    expect(clock.totalStalledMs).toBe(8_750)
  })
})

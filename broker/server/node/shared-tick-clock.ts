import { type Clock, SECOND_MS } from '../../base/index.ts'

/**
 * Returns a clock that runs all periodic tasks with an interval of whole seconds from one timer, because waking the
 * thread costs an idle node more than the tasks do. The first run of a task can be up to one second early. The timer
 * runs until the thread ends. With longer ticks, a task runs at most once per tick, and long intervals keep their length.
 */
export function createSharedTickClock(
  clock: Clock,
): Clock & { readonly setTickMs: (tickMs: number) => void } {
  const tasks = new Set<{ dueMs: number; readonly intervalMs: number; readonly run: () => void }>()
  let tickAtMs = clock.monotonicMs()
  const tick = () => {
    tickAtMs = clock.monotonicMs()
    for (const task of tasks) {
      if (task.dueMs > tickAtMs + SECOND_MS / 2) continue // the next tick is nearer
      task.dueMs = tickAtMs + task.intervalMs
      task.run()
    }
  }
  let stopTicks = clock.every(SECOND_MS, tick)
  return {
    setTickMs: (tickMs) => {
      stopTicks()
      stopTicks = clock.every(tickMs, tick)
    },
    nowMs: () => clock.nowMs(),
    monotonicMs: () => clock.monotonicMs(),
    after: (delayMs, task) => clock.after(delayMs, task),
    every: (intervalMs, run) => {
      if (intervalMs < SECOND_MS || intervalMs % SECOND_MS !== 0) return clock.every(intervalMs, run)
      const task = { dueMs: tickAtMs + intervalMs, intervalMs, run }
      tasks.add(task)
      return () => void tasks.delete(task)
    },
  }
}

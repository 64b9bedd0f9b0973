import { performance } from 'node:perf_hooks'
import v8 from 'node:v8'
import type { CancelTimer, Clock } from '../base/clock.ts'
import { MIB, SECOND_MS } from '../base/units.ts'

const CHECK_INTERVAL_MS = 10 * SECOND_MS
/** The collection blocks the thread, so a busy thread postpones it, and a large heap goes without it. */
const MAX_BUSY_RATIO = 0.2
const MAX_HEAP_BYTES = 64 * MIB

/**
 * Runs one full garbage collection when this thread is first idle. Loading the code grows V8's young generation, and V8
 * keeps those pages until a collection that an idle thread may never need.
 */
export function releaseStartupMemory(clock: Clock): CancelTimer {
  let previousUtilization = performance.eventLoopUtilization()
  const cancel = clock.every(CHECK_INTERVAL_MS, () => {
    const { utilization } = performance.eventLoopUtilization(previousUtilization)
    previousUtilization = performance.eventLoopUtilization()
    if (utilization > MAX_BUSY_RATIO) return
    cancel()
    // Without the inspector, which a build of Node may lack, the memory only stays in use for longer.
    if (v8.getHeapStatistics().used_heap_size <= MAX_HEAP_BYTES) collectGarbage().catch(() => {})
  })
  return cancel
}

/** The session stays within this thread, and opens no port. */
async function collectGarbage(): Promise<void> {
  const session = new (await import('node:inspector')).Session()
  session.connect()
  // V8 is still using the session during the callback.
  session.post('HeapProfiler.collectGarbage', () => setImmediate(() => session.disconnect()))
}

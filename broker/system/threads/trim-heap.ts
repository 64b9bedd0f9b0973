import { performance } from 'node:perf_hooks'
import v8 from 'node:v8'
import { type CancelTimer, MIB, MINUTE_MS, SECOND_MS } from '../../base/index.ts'

const CHECK_INTERVAL_MS = 10 * SECOND_MS
/** The collection blocks the thread, so a busy thread postpones it, and a large heap goes without it. */
const MAX_BUSY_RATIO = 0.2
const MAX_HEAP_BYTES = 64 * MIB
/** A collection takes about 50 ms, so it must be rare, and have something to return. */
const MIN_PAUSE_MS = MINUTE_MS
const MIN_GROWTH_BYTES = 6 * MIB

/**
 * Returns the unused memory of this thread to the system, whenever its heap has grown and the thread has little to do.
 * Loading code, a burst and even a slow flow of records each grow V8's young generation to its limit, and V8 keeps those
 * pages. A lower limit would cost a busy thread its speed; after a trim, the generation grows again when it is needed.
 */
export function trimHeapWhenCalm(): CancelTimer {
  let previousBusyMs = readBusyMs()
  let trimmedAtMs = Number.NEGATIVE_INFINITY
  let smallestBytes = 0
  const timer = setInterval(() => {
    const utilization = (readBusyMs() - previousBusyMs) / CHECK_INTERVAL_MS
    previousBusyMs = readBusyMs()
    const heap = v8.getHeapStatistics()
    const sizeBytes = heap.total_physical_size + heap.external_memory
    smallestBytes = Math.min(smallestBytes, sizeBytes)
    if (utilization > MAX_BUSY_RATIO || heap.used_heap_size > MAX_HEAP_BYTES) return
    if (sizeBytes < smallestBytes + MIN_GROWTH_BYTES || performance.now() < trimmedAtMs + MIN_PAUSE_MS) return
    trimmedAtMs = performance.now()
    smallestBytes = sizeBytes
    // Without the inspector, which a build of Node may lack, the memory only stays in use for longer.
    collectGarbage().catch(() => {})
  }, CHECK_INTERVAL_MS).unref()
  return () => clearInterval(timer)
}

/** Returns the thread's CPU time, because an event loop also counts as active while other programs have the cores. */
function readBusyMs(): number {
  const { user, system } = process.threadCpuUsage()
  return (user + system) / 1_000
}

/** The session stays within this thread, and opens no port. */
async function collectGarbage(): Promise<void> {
  const session = new (await import('node:inspector')).Session()
  session.connect()
  // V8 is still using the session during the callback.
  session.post('HeapProfiler.collectGarbage', () => setImmediate(() => session.disconnect()))
}

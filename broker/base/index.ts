/**
 * Assertions, waiting, bounded collections, and the interfaces of the clock, random numbers and the log. It also runs in
 * a browser.
 */

export { AssertionError, assert, assertNever, unreachable } from './assert.ts'
export { collectInSlices, runInSlices, SLICE_MS } from './background-work.ts'
export { backoffMs } from './backoff.ts'
export { BoundedCache } from './bounded-cache.ts'
export { BoundedQueue } from './bounded-queue.ts'
export { ChangeNotifier } from './change-notifier.ts'
export { type CancelTimer, type Clock, delay } from './clock.ts'
export { comparePrimitives, isSameList, isSameSet } from './compare.ts'
export { countOf } from './count-of.ts'
export { findDuplicates } from './duplicates.ts'
export { groupBy } from './group-by.ts'
export {
  isIpAddress,
  isIpv4Address,
  isLoopbackAddress,
  isWildcardAddress,
  toPlainIpv4,
} from './ip-address.ts'
export { isStackOverflow } from './is-stack-overflow.ts'
export {
  createLogger,
  describeError,
  type Logger,
  type LogLevel,
  type LogLevels,
  type LogRecord,
  silentLogger,
} from './logger.ts'
export { createMinHeap, type MinHeap } from './min-heap.ts'
export { fieldsOf, isObject, tryParseJson } from './objects.ts'
export { type PartitionId, partitionKey, partitionName } from './partition-key.ts'
export { percentEncode } from './percent-encode.ts'
export { raceAbort } from './race-abort.ts'
export { type Random, SeededRandom } from './random.ts'
export { DAY_MS, GIB, HOUR_MS, KIB, LONG_BYTES, MIB, MINUTE_MS, SECOND_MS } from './units.ts'
export { waitUntil, waitUntilSolved } from './wait-until.ts'

export {
  type Allocate,
  allocateUnpooled,
  type BufferLease,
  BufferPool,
  MIN_POOLED_BYTES,
} from '../protocol/values/buffer-pool.ts'
export {
  addInt64,
  clampInt64,
  divideInt64,
  type Int64,
  int64FromJson,
  int64ToJson,
  maxInt64,
  readClampedInt64,
  readInt64,
  subtractInt64,
  toInt64,
  writeInt64,
} from '../protocol/values/int64.ts'
export { AssertionError, assert, assertNever, unreachable } from './assert.ts'
export { collectInSlices, runInSlices, SLICE_MS } from './background-work.ts'
export { backoffMs } from './backoff.ts'
export { BoundedCache } from './bounded-cache.ts'
export { BoundedQueue } from './bounded-queue.ts'
export { ChangeNotifier } from './change-notifier.ts'
export { type CancelTimer, type Clock, delay } from './clock.ts'
export { comparePrimitives, isSameList, isSameSet } from './compare.ts'
export { countOf } from './count-of.ts'
export { DisposableStack } from './disposable.ts'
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
export { type Disk, DiskError, type DiskErrorCode, type DiskFile, type DiskSpace } from './runtime/disk.ts'
export { ForwardingConnection } from './runtime/forwarding-connection.ts'
export {
  type ConnectionHandler,
  type Network,
  type NetworkConnection,
  NetworkError,
  type NetworkErrorCode,
  type NetworkListener,
  type PinnedCertificate,
  type ProxyServer,
  type ServerCertificate,
  type TlsClientOptions,
  type TlsIdentity,
  type TlsServerOptions,
  UnknownCertificateError,
} from './runtime/network.ts'
export { type ObjectStore, REMOTE_STORAGE_FOLDER } from './runtime/object-store.ts'
export type { Runtime } from './runtime/runtime.ts'
export { DAY_MS, GIB, HOUR_MS, KIB, LONG_BYTES, MIB, MINUTE_MS, SECOND_MS } from './units.ts'
export { waitUntil, waitUntilSolved } from './wait-until.ts'

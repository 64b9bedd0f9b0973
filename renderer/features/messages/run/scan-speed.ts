/** Stores the speed of earlier scans, to estimate the duration of the next scan. */
import type { ConnectionId } from '#contract/values'

/**
 * The speed is stored only if a scan reaches both minimums, because a shorter scan spends most of its time connecting
 * and resolving offsets.
 */
const MIN_RECORDS = 5_000
const MIN_DURATION_MS = 50

const bytesPerMsByConnection = new Map<ConnectionId, number>()

/** Stores the speed of a scan, unless the scan was too short to measure reliably. */
export function storeScanSpeed(
  connectionId: ConnectionId,
  { records, bytes, ms }: { readonly records: number; readonly bytes: number; readonly ms: number },
): void {
  if (records >= MIN_RECORDS && ms >= MIN_DURATION_MS) bytesPerMsByConnection.set(connectionId, bytes / ms)
}

/** Returns the expected time to read a number of bytes, or null if no scan has been measured yet. */
export function estimateScanDurationMs(connectionId: ConnectionId, bytes: number | null): number | null {
  const bytesPerMs = bytesPerMsByConnection.get(connectionId)
  return bytesPerMs === undefined || bytes === null ? null : bytes / bytesPerMs
}

import type { Random } from './random.ts'

/** Each delay varies by this share, so that callers that failed together do not retry together. */
const JITTER = 0.2

/** The first delay, which doubles with each failure up to the longest. */
export interface Backoff {
  readonly firstMs: number
  readonly maxMs: number
}

/** Returns the delay before a retry. `retryIndex` is 0 for the first retry. Without `random`, there is no jitter. */
export function backoffMs(
  { firstMs, maxMs }: Backoff,
  retryIndex: number,
  random?: Pick<Random, 'next'>,
): number {
  const baseMs = Math.min(maxMs, firstMs * 2 ** Math.min(retryIndex, 30))
  if (random === undefined) return baseMs
  return Math.round(baseMs * (1 - JITTER + random.next() * 2 * JITTER))
}

/** Calculates the rate and the histogram of a live tail. */

/** The total numbers of scanned and matched records in a progress event, with the time of the event. */
export interface LiveSample {
  readonly atMs: number
  readonly scanned: number
  readonly matched: number
}

/** Time between two samples. */
export const SAMPLE_INTERVAL_MS = 1_000
const MAX_SAMPLES = 181
const MIN_BAR_COUNT = 10

/** The rate is averaged over this period. */
const RATE_WINDOW_MS = 4_000

/**
 * Samples from this period at the start of a live tail are not used for the rate, because the tail first reads a
 * backlog of existing records.
 */
const WARM_UP_MS = 1_000

/**
 * Appends a sample. If less than `SAMPLE_INTERVAL_MS` has passed since the second-to-last sample, the new sample
 * replaces the last one. `elapsedMs` is the time since the live tail started.
 */
export function addSample(
  samples: readonly LiveSample[],
  sample: LiveSample,
  elapsedMs: number,
): readonly LiveSample[] {
  if (elapsedMs < WARM_UP_MS) return [sample]
  const secondToLastSample = samples.at(-2)
  const isTooSoon =
    secondToLastSample !== undefined && sample.atMs - secondToLastSample.atMs < SAMPLE_INTERVAL_MS
  return [...(isTooSoon ? samples.slice(0, -1) : samples), sample].slice(-MAX_SAMPLES)
}

/** Returns the records per second, or null if there are fewer than two samples. */
export function recentRate(samples: readonly LiveSample[]): number | null {
  const latestSample = samples.at(-1)
  const windowStartSample = samples.find(
    ({ atMs }) => latestSample !== undefined && atMs >= latestSample.atMs - RATE_WINDOW_MS,
  )
  if (
    latestSample === undefined ||
    windowStartSample === undefined ||
    latestSample.atMs <= windowStartSample.atMs
  )
    return null
  return (
    ((latestSample.scanned - windowStartSample.scanned) * 1_000) /
    (latestSample.atMs - windowStartSample.atMs)
  )
}

export interface LiveBars {
  readonly fromMs: number
  readonly toMs: number
  readonly counts: readonly number[]
  readonly matches: readonly number[]
}

/**
 * Returns one bar per second, from the first sample to the latest. Returns null if there are fewer than two samples.
 */
export function liveBars(samples: readonly LiveSample[]): LiveBars | null {
  const latestSample = samples.at(-1)
  if (latestSample === undefined || samples.length < 2) return null
  const elapsedSeconds = Math.ceil((latestSample.atMs - (samples[0]?.atMs ?? 0)) / SAMPLE_INTERVAL_MS)
  const barCount = Math.min(MAX_SAMPLES - 1, Math.max(MIN_BAR_COUNT, elapsedSeconds))
  const fromMs = latestSample.atMs - barCount * SAMPLE_INTERVAL_MS
  const counts = Array.from({ length: barCount }, () => 0)
  const matches = Array.from({ length: barCount }, () => 0)
  for (const [index, sample] of samples.entries()) {
    const previousSample = samples[index - 1]
    const barIndex = Math.min(barCount - 1, Math.floor((sample.atMs - fromMs - 1) / SAMPLE_INTERVAL_MS))
    if (previousSample === undefined || barIndex < 0) continue
    counts[barIndex] = (counts[barIndex] ?? 0) + sample.scanned - previousSample.scanned
    matches[barIndex] = (matches[barIndex] ?? 0) + sample.matched - previousSample.matched
  }
  return { fromMs, toMs: latestSample.atMs, counts, matches }
}

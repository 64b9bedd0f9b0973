/** Calculates the rate and the histogram of a live tail. */

/** The counters of a progress event, with the time of the event. */
export interface LiveSample {
  readonly atMs: number
  readonly scanned: number
  readonly matched: number
}

/** Time between two samples, and maximum number of samples. */
export const SAMPLE_INTERVAL_MS = 1_000
const MAX_SAMPLES = 181

/** The rate is averaged over this period. */
const RATE_SPAN_MS = 4_000

/**
 * The first moments of a live tail are excluded from the rate, because it reads its backlog of existing records then.
 */
const BACKLOG_MS = 1_000

/**
 * Adds a sample. If the last sample is too recent, the new sample replaces it. @param elapsedMs time since the start of
 * the tail.
 */
export function addSample(
  samples: readonly LiveSample[],
  sample: LiveSample,
  elapsedMs: number,
): readonly LiveSample[] {
  if (elapsedMs < BACKLOG_MS) return [sample]
  const previous = samples.at(-2)
  const isTooSoon = previous !== undefined && sample.atMs - previous.atMs < SAMPLE_INTERVAL_MS
  return [...(isTooSoon ? samples.slice(0, -1) : samples), sample].slice(-MAX_SAMPLES)
}

/** Returns the records per second, or null with fewer than two samples. */
export function recentRate(samples: readonly LiveSample[]): number | null {
  const last = samples.at(-1)
  const first = samples.find(({ atMs }) => last !== undefined && atMs >= last.atMs - RATE_SPAN_MS)
  if (last === undefined || first === undefined || last.atMs <= first.atMs) return null
  return ((last.scanned - first.scanned) * 1_000) / (last.atMs - first.atMs)
}

export interface LiveBars {
  readonly fromMs: number
  readonly toMs: number
  readonly counts: readonly number[]
  readonly matches: readonly number[]
}

/** Returns one bar for each second until the last sample, or null with fewer than two samples. */
export function liveBars(samples: readonly LiveSample[]): LiveBars | null {
  const last = samples.at(-1)
  if (last === undefined || samples.length < 2) return null
  const barCount = MAX_SAMPLES - 1
  const fromMs = last.atMs - barCount * SAMPLE_INTERVAL_MS
  const counts = Array.from({ length: barCount }, () => 0)
  const matches = Array.from({ length: barCount }, () => 0)
  for (const [index, sample] of samples.entries()) {
    const before = samples[index - 1]
    const bar = Math.min(barCount - 1, Math.floor((sample.atMs - fromMs - 1) / SAMPLE_INTERVAL_MS))
    if (before === undefined || bar < 0) continue
    counts[bar] = (counts[bar] ?? 0) + sample.scanned - before.scanned
    matches[bar] = (matches[bar] ?? 0) + sample.matched - before.matched
  }
  return { fromMs, toMs: last.atMs, counts, matches }
}

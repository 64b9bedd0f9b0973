import fs from 'node:fs'

/** One result of a benchmark. Prefer CPU time to wall-clock time, because it varies less on a shared machine. */
export interface Metric {
  readonly metric: string
  readonly unit:
    | 'MB/s'
    | 'records/s'
    | 'CPU-ms/MB'
    | 'CPU-ms/s'
    | 'ms'
    | 'ns'
    | 'MB'
    | 'kB'
    | 'kB/min'
    | 'round trips'
    | 'requests/min'
    | 'calls/s'
    | 'items'
    | 'items/s'
    | 'lines'
    | '×'
    | '%'
    | 'frames/s'
  readonly value: number
  /** The limit for `value`, or for its ratio to the peer: a maximum for costs such as time or memory, and a minimum for rates. */
  readonly budget?: number
  /** The same figure of another program. */
  readonly peer?: Comparison
  /** The same figure of the checkout in `LOUPE_BENCH_BASELINE`. The manual leaves it out. */
  readonly baseline?: Comparison
}

export interface Comparison {
  readonly value: number
  /** The median of the rounds' ratios, which can differ from the ratio of the medians. */
  readonly ratio: number
  /** The range that contains the true ratio, as `compareRounds` finds it. A single pair of runs has none. */
  readonly range?: readonly [low: number, high: number]
}

/**
 * Returns the middle value, or NaN for an empty list. For an even number of values, returns the higher of the two
 * middle values.
 */
export function median(values: readonly number[]): number {
  return values.toSorted((left, right) => left - right)[Math.floor(values.length / 2)] ?? Number.NaN
}

/** Reads the resident memory of a process from `/proc`. Returns null on systems other than Linux. */
export function readResidentMemoryMb(pid: number | undefined): number | null {
  try {
    const [, kib] = /VmRSS:\s+(\d+) kB/.exec(fs.readFileSync(`/proc/${pid}/status`, 'utf8')) ?? []
    return kib === undefined ? null : (Number(kib) * 1_024) / 1_000_000
  } catch {
    return null // not Linux
  }
}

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
    | 'calls/s'
    | 'items/s'
    | 'lines'
    | '×'
    | '%'
    | 'frames/s'
  readonly value: number
  /** The limit for `value`: a maximum for costs such as time or memory, and a minimum for rates. */
  readonly budget?: number
}

/**
 * Returns the middle value, or NaN for an empty list. For an even number of values, returns the higher of the two
 * middle values.
 */
export function median(values: readonly number[]): number {
  return values.toSorted((left, right) => left - right)[Math.floor(values.length / 2)] ?? Number.NaN
}

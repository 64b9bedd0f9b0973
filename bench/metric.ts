/** One measurement. CPU time is more repeatable than wall time on a shared machine. */
export interface Metric {
  readonly metric: string
  readonly unit:
    | 'MB/s'
    | 'records/s'
    | 'CPU-ms/MB'
    | 'CPU-ms/s'
    | 'ms'
    | 'MB'
    | 'calls/s'
    | 'items/s'
    | '×'
    | '%'
    | 'frames/s'
  readonly value: number
  /** The limit for `value`: the highest allowed duration, or the lowest allowed rate. */
  readonly budget?: number
}

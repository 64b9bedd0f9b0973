/**
 * The state of a scan: rows, progress and result. `scan-session.ts` feeds it the events from the back end. A scan
 * consists of several runs if the user resumes it.
 */
import type {
  PartitionProgress,
  RecordPreview,
  ScanEvent,
  ScanInput,
  ScanRange,
  SkippedBatches,
} from '#contract/messages'

/** Maximum number of rows of a live tail; the oldest are dropped. */
export const MAX_LIVE_ROWS = 20_000

/** The sums of all previous runs. The counters of the current run are added to them. */
interface Totals {
  readonly rowCount: number
  readonly scannedRecords: number
  readonly matchedRecords: number
  readonly scannedBytes: number
  readonly elapsedMs: number
  readonly skipped: readonly SkippedPartition[]
}

/** The batches of a partition that could not be decoded. */
export interface SkippedPartition extends SkippedBatches {
  readonly partition: number
}

export interface ScanModel {
  /** The rows in display order. The service merges the partitions, so this is the order in which rows are received. */
  readonly rows: readonly RecordPreview[]
  readonly partitions: readonly PartitionProgress[]
  readonly scannedRecords: number
  readonly matchedRecords: number
  readonly scannedBytes: number
  readonly elapsedMs: number
  readonly end: 'end' | 'limit' | null
  /** The offset ranges that the next run must read. They were reported when `restRowCount` rows had arrived. */
  readonly rest: readonly ScanRange[]
  readonly restRowCount: number
  /** Number of scanned records that lie within `rest`, and will therefore be read again. */
  readonly restScannedRecords: number
  readonly before: Totals
}

const ZERO_TOTALS: Totals = {
  rowCount: 0,
  scannedRecords: 0,
  matchedRecords: 0,
  scannedBytes: 0,
  elapsedMs: 0,
  skipped: [],
}

export const EMPTY_SCAN: ScanModel = {
  rows: [],
  partitions: [],
  scannedRecords: 0,
  matchedRecords: 0,
  scannedBytes: 0,
  elapsedMs: 0,
  end: null,
  rest: [],
  restRowCount: 0,
  restScannedRecords: 0,
  before: ZERO_TOTALS,
}

/** Returns the model after the events. */
export function applyEvents(
  model: ScanModel,
  events: readonly ScanEvent[],
  input: Pick<ScanInput, 'from'>,
): ScanModel {
  const newRows = events.flatMap((event) => (event.type === 'records' ? event.records : []))
  let next = newRows.length === 0 ? model : withRows(model, newRows, input)
  let rowCount = model.rows.length
  for (const event of events) {
    if (event.type === 'records') rowCount += event.records.length
    else if (event.type === 'progress') {
      const { before } = next
      const reportedPartitions = new Set(event.partitions.map(({ partition }) => partition))
      next = {
        ...next,
        partitions: [
          ...next.partitions.filter(({ partition }) => !reportedPartitions.has(partition)),
          ...event.partitions,
        ],
        scannedRecords: before.scannedRecords + event.scannedRecords,
        matchedRecords: before.matchedRecords + event.matchedRecords,
        scannedBytes: before.scannedBytes + event.scannedBytes,
        elapsedMs: before.elapsedMs + event.elapsedMs,
        rest: event.rest,
        restRowCount: rowCount,
        restScannedRecords: event.restScannedRecords,
      }
    } else next = { ...next, end: event.reason, rest: event.rest, restRowCount: rowCount }
  }
  return next
}

/**
 * Returns the initial model for resuming a scan. It drops the rows received since the last progress event, and
 * subtracts the records in `rest` from the counters, because the next run reads both again.
 */
export function resume(model: ScanModel): ScanModel {
  const rows = model.rows.slice(0, model.restRowCount)
  const { scannedBytes, elapsedMs } = model
  const counts = {
    scannedRecords: model.scannedRecords - model.restScannedRecords,
    matchedRecords: rows.length,
  }
  const skipped = skippedBatches(model)
  const before = { rowCount: rows.length, ...counts, scannedBytes, elapsedMs, skipped }
  const partitions = model.partitions.map((one) => ({ ...one, skipped: null }))
  return {
    ...model,
    ...counts,
    rows,
    partitions,
    end: null,
    restRowCount: rows.length,
    restScannedRecords: 0,
    before,
  }
}

/** Returns the number of records that a live tail has not read yet. */
export function recordsBehind(
  partitions: readonly Pick<PartitionProgress, 'position' | 'toOffset'>[],
): number {
  return partitions.reduce((sum, { position, toOffset }) => sum + Math.max(0, toOffset - position), 0)
}

/** Returns the batches that could not be decoded in all runs. */
export function skippedBatches({ partitions, before }: ScanModel): readonly SkippedPartition[] {
  const skippedByPartition = new Map(before.skipped.map((one) => [one.partition, one]))
  for (const { partition, skipped } of partitions) {
    if (skipped === null) continue
    const earlier = skippedByPartition.get(partition)
    skippedByPartition.set(partition, {
      ...skipped,
      ...earlier,
      partition,
      batchCount: skipped.batchCount + (earlier?.batchCount ?? 0),
    })
  }
  return [...skippedByPartition.values()].sort((a, b) => a.partition - b.partition)
}

/** Returns the partitions that could not be read completely. */
export function failedPartitions({ partitions }: ScanModel): readonly PartitionProgress[] {
  return partitions.filter(({ error }) => error !== null).sort((a, b) => a.partition - b.partition)
}

function withRows(
  model: ScanModel,
  found: readonly RecordPreview[],
  { from }: Pick<ScanInput, 'from'>,
): ScanModel {
  if (from.type !== 'live') return { ...model, rows: [...model.rows, ...found] }
  const rows = [...[...found].reverse(), ...model.rows]
  return { ...model, rows: rows.slice(0, MAX_LIVE_ROWS) }
}

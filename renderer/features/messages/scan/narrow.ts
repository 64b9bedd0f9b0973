/** Filters the loaded rows, so that the UI can show matches before the next scan returns records. */
import type { RecordPreview, ScanInput, ScanRange } from '#contract/messages'
import { compileRowTest } from './row-test.ts'
import { EMPTY_SCAN, resume, type ScanModel } from './scan-model.ts'
import { NEWEST_RECORDS } from './scan-request.ts'

/** The loaded rows that satisfy the conditions of the next scan. */
interface MatchingRows {
  readonly rows: readonly RecordPreview[]
  /** True if `rows` contains every match in the offsets read so far. */
  readonly isComplete: boolean
}

/** Returns null if only the service can evaluate the conditions. */
export function matchingRows(
  rows: readonly RecordPreview[],
  before: ScanInput,
  next: ScanInput,
): MatchingRows | null {
  if (next.predicate !== before.predicate && next.predicate !== '') return null
  const previousFilters = new Set(before.filters.map((filter) => JSON.stringify(filter)))
  const nextFilters = new Set(next.filters.map((filter) => JSON.stringify(filter)))
  const tests = next.filters
    .filter((filter) => !previousFilters.has(JSON.stringify(filter)))
    .map(compileRowTest)
  let isComplete =
    next.predicate === before.predicate && [...previousFilters].every((filter) => nextFilters.has(filter))
  const keptRows = rows.filter((row) => {
    const results = tests.map((test) => test(row))
    if (results.includes(false)) return false
    if (results.includes(null)) isComplete = false
    return !results.includes(null)
  })
  return { rows: keptRows, isComplete }
}

/** The state for continuing a scan with added conditions: the matches so far, and the unread ranges. */
export interface Continuation {
  readonly model: ScanModel
  readonly ranges: readonly ScanRange[]
}

/**
 * Continues a long scan with more conditions. Returns null if all records must be read again. A short scan always
 * restarts, so that it also finds new records.
 */
export function continueWithAddedFilters(
  model: ScanModel,
  before: ScanInput,
  next: ScanInput,
): Continuation | null {
  if (model.scannedRecords <= NEWEST_RECORDS) return null
  const resumed = resume(model)
  const matching = matchingRows(resumed.rows, before, next)
  if (matching?.isComplete !== true) return null
  const { rows } = matching
  const isNeeded = (partition: number) => next.partitions.length === 0 || next.partitions.includes(partition)
  const ranges = model.rest.filter(({ partition }) => isNeeded(partition))
  return {
    model: {
      ...resumed,
      rest: ranges,
      rows,
      matchedRecords: rows.length,
      restRowCount: rows.length,
      before: { ...resumed.before, rowCount: rows.length, matchedRecords: rows.length },
    },
    ranges,
  }
}

/** Continues a live tail from its last offsets after the conditions change, so that no record is missed. */
export function continueLive(model: ScanModel, before: ScanInput, next: ScanInput): Continuation | null {
  const nextOffsets = new Map(model.rest.map(({ partition, from }) => [partition, from]))
  // Drop rows at or after the resume offset: the next scan reads them again.
  const returnedRows = model.rows.filter(
    ({ partition, offset }) => offset < (nextOffsets.get(partition) ?? Number.POSITIVE_INFINITY),
  )
  const matching = matchingRows(returnedRows, before, next)
  if (matching === null || model.rest.length === 0) return null
  const { rows } = matching
  return {
    model: {
      ...EMPTY_SCAN,
      rows,
      matchedRecords: rows.length,
      before: { ...EMPTY_SCAN.before, rowCount: rows.length, matchedRecords: rows.length },
    },
    ranges: model.rest,
  }
}

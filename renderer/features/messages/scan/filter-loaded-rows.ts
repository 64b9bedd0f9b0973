/** Filters the loaded rows, so that the UI can show matches before the next scan returns records. */

import type { RecordPreview, ScanRange, TopicsScan } from '#contract/kafka/messages'
import { SEARCH_READ_LIMIT } from '#logic/records/scan-request'
import { compileRowPredicate } from './row-predicate.ts'
import { EMPTY_SCAN, modelForResuming, placeKey, type ScanModel } from './scan-model.ts'

/** The loaded rows that satisfy the conditions of the next scan. */
interface MatchingRows {
  readonly rows: readonly RecordPreview[]
  /** True if `rows` contains every match in the offsets read so far. */
  readonly isComplete: boolean
}

/**
 * Applies the filters of the next scan to the loaded rows. Returns null if there is a new JavaScript predicate, which
 * only the back end can evaluate.
 */
export function filterLoadedRows(
  rows: readonly RecordPreview[],
  previousInput: TopicsScan,
  nextInput: TopicsScan,
): MatchingRows | null {
  if (nextInput.predicate !== previousInput.predicate && nextInput.predicate !== '') return null
  const previousFilters = new Set(previousInput.filters.map((filter) => JSON.stringify(filter)))
  const nextFilters = new Set(nextInput.filters.map((filter) => JSON.stringify(filter)))
  const addedFilterPredicates = nextInput.filters
    .filter((filter) => !previousFilters.has(JSON.stringify(filter)))
    .map(compileRowPredicate)
  // The user's `.proto` files can give a field another name or a default, which the rows do not show.
  const hasProtoFiles = [nextInput, ...nextInput.topics]
    .flatMap(({ formats }) => Object.values(formats ?? {}))
    .some((format) => typeof format === 'object' && 'files' in format)
  let isComplete =
    !(hasProtoFiles && addedFilterPredicates.length > 0) &&
    nextInput.predicate === previousInput.predicate &&
    [...previousFilters].every((filter) => nextFilters.has(filter))
  const keptRows = rows.filter((row) => {
    const filterResults = addedFilterPredicates.map((test) => test(row))
    if (filterResults.includes(false)) return false
    if (filterResults.includes(null)) isComplete = false
    return !filterResults.includes(null)
  })
  return { rows: keptRows, isComplete }
}

/** The state for continuing a scan with added conditions: the matches so far, and the unread ranges. */
export interface Continuation {
  readonly model: ScanModel
  readonly ranges: readonly ScanRange[]
}

/**
 * Returns the state from which a long scan can continue after the user has added filter conditions. Returns null if all
 * records must be read again. A short scan always restarts, so that it also finds new records.
 */
export function continueWithAddedFilters(
  model: ScanModel,
  previousInput: TopicsScan,
  nextInput: TopicsScan,
): Continuation | null {
  if (model.scannedRecords <= SEARCH_READ_LIMIT) return null
  const resumedModel = modelForResuming(model)
  const matchResult = filterLoadedRows(resumedModel.rows, previousInput, nextInput)
  if (matchResult?.isComplete !== true) return null
  const { rows } = matchResult
  const isPartitionSelected = (partition: number) =>
    nextInput.partitions.length === 0 || nextInput.partitions.includes(partition)
  const ranges = model.rest.filter(({ partition }) => isPartitionSelected(partition))
  return {
    model: {
      ...resumedModel,
      rest: ranges,
      rows,
      matchedRecords: rows.length,
      previousTotals: { ...resumedModel.previousTotals, rowCount: rows.length, matchedRecords: rows.length },
    },
    ranges,
  }
}

/**
 * Returns the state from which a live tail can continue with new filters, or null if it must read its records again.
 * It can continue only if the loaded rows have every match of the new filters.
 */
export function continueLiveTail(
  model: ScanModel,
  previousInput: TopicsScan,
  nextInput: TopicsScan,
): Continuation | null {
  const nextOffsets = new Map(model.rest.map((range) => [placeKey(range), range.from]))
  // Drop rows at or after the resume offset: the next scan reads them again.
  const rowsBeforeResumeOffset = model.rows.filter(
    (row) => row.offset < (nextOffsets.get(placeKey(row)) ?? Number.POSITIVE_INFINITY),
  )
  const matchResult = filterLoadedRows(rowsBeforeResumeOffset, previousInput, nextInput)
  if (matchResult?.isComplete !== true || model.rest.length === 0) return null
  const { rows } = matchResult
  return {
    model: {
      ...EMPTY_SCAN,
      logs: model.logs,
      omittedLiveCount: model.omittedLiveCount,
      skippedLiveCount: model.skippedLiveCount,
      rows,
      matchedRecords: rows.length,
      previousTotals: {
        ...EMPTY_SCAN.previousTotals,
        rowCount: rows.length,
        matchedRecords: rows.length,
        skippedLiveCount: model.skippedLiveCount,
      },
    },
    ranges: model.rest,
  }
}

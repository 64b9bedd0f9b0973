/**
 * Reads the records of topics: it plans the ranges, filters the records, and makes the rows of a result.
 *
 * - A read says what it has left out. A committed read stops at the last stable offset without an error, and retention
 *   can move the start of its range. Pass the plan's topic id to every fetch (`omissions.ts`), and the `logs` of a scan
 *   to its next page (`continueScan`).
 * - A guess changes only the order of a search (`likely/`). With `likelyFirst`, rows come in any order and can exceed
 *   `limit`, and `rest` can have several ranges of a partition. Sort with `toScanOrder`.
 * - `selectPaths` chooses the fields that a decoder must deliver, for filters and for SQL.
 * - A search that is limited by decoding speed starts up to three more threads, which only discard records that cannot
 *   match (`prefilter/`).
 */

export { withoutPartitionWait, withPartitionWait } from './await-partitions.ts'
export { DecodedRecord } from './decoded-record.ts'
export { FieldReader } from './filters/field-reader.ts'
export { LetterCases, MATCH_CASE } from './filters/letter-cases.ts'
export { showsNumberKey } from './filters/masked-view.ts'
export { RecordMatcher } from './filters/record-matcher.ts'
export { selectPaths } from './filters/select-path.ts'
export type { HeaderRow, HeaderRowEvent, RowContent, RowPayload } from './header-rows.ts'
export { checkHeldRanges, describeHeldRanges, type HeldRange, waitForTransactions } from './held-records.ts'
export { estimateHistogram } from './histogram.ts'
export { narrowSample } from './narrow-sample.ts'
export { describeAwaited, describeDeleted, describeReplaced, describeUnreadable } from './omissions.ts'
export { createSpareThreads, type SpareThreads } from './prefilter/prefilter-pool.ts'
export { listFieldsOfMessage } from './rows/declared-fields.ts'
export { createRowWithBytes, isExportRow, toExportRow } from './rows/export-row.ts'
export { HEADER_ROW_CREATORS } from './rows/header-row.ts'
export { maskHeader, maskPayload } from './rows/mask-records.ts'
export { decodeValuePrefix, splitPayload, toPayload } from './rows/payload.ts'
export { headersSizeBytes, toRecordRow } from './rows/record-rows.ts'
export { createValueRowMaker } from './rows/value-row.ts'
export { limitWideValues } from './rows/wide-values.ts'
export { readTopics } from './scan/read-topics.ts'
export { type ScanOptions, scan } from './scan/scan.ts'
export { openScanSource } from './scan/scan-source.ts'
export { scanTailLast } from './scan/tail-last.ts'
export { countOffsets, fetchTopicMetadata, limitRanges, planScan, type ScanPlan } from './scan-ranges.ts'
export { addMargin, compileTimeRange, inspectTails } from './time-range.ts'
export type { TopicEvent } from './topic-events.ts'

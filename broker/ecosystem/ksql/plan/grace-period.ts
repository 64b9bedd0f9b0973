/** The default grace period. A snapshot is in the order of its table, so its records can be late by any time. */
import { assert, DAY_MS } from '../../../base/index.ts'
import { parseStatement } from '../language/parse-statement.ts'
import type { AnalyzedQuery } from './analyze-query.ts'
import { captureOf } from './data-source.ts'

/** Without GRACE PERIOD, a window accepts late records until it is this old. */
export const DEFAULT_WINDOW_AGE_MS = DAY_MS
const SNAPSHOT_GRACE_DAYS = 36_500
/** The grace period with which a window keeps all rows of a snapshot. */
export const SNAPSHOT_GRACE_MS = SNAPSHOT_GRACE_DAYS * DAY_MS
const SNAPSHOT_GRACE = `GRACE PERIOD ${SNAPSHOT_GRACE_DAYS} DAYS`

/** True if the records of a query are not in the order of their times. */
export function readsSnapshot({ names }: AnalyzedQuery): boolean {
  return captureOf(names.sources)?.isUnordered === true
}

/** True if the window of the query gets `SNAPSHOT_GRACE_MS`. A window with EMIT FINAL or RETENTION must close sooner. */
export function keepsWindowsOpen(analyzed: AnalyzedQuery): boolean {
  const { window, emit } = analyzed.query
  return (
    readsSnapshot(analyzed) && window?.graceMs === null && window.retentionMs === null && emit !== 'FINAL'
  )
}

/** Returns the statement with the grace period that its window gets. */
export function showGracePeriod(sql: string, analyzed: AnalyzedQuery): string {
  if (!keepsWindowsOpen(analyzed)) return sql
  // The spans of `analyzed` are offsets in the whole script, before its variables were replaced.
  const { statement } = parseStatement(sql)
  const window = statement.kind === 'createAsSelect' ? statement.query.window : null
  assert(window !== null, 'the statement has a window')
  const end = window.span.end - 1
  return `${sql.slice(0, end)}, ${SNAPSHOT_GRACE}${sql.slice(end)}`
}

/** Returns a sentence, after a full stop, if the query has got that grace period. */
export function describeGracePeriod(analyzed: AnalyzedQuery): string {
  const hasJoinWindow =
    readsSnapshot(analyzed) && analyzed.query.joins.some(({ within }) => within?.graceMs === null)
  return hasJoinWindow || keepsWindowsOpen(analyzed)
    ? `. It has ${SNAPSHOT_GRACE}, because the rows of a snapshot are not in the order of their times.`
    : ''
}

/** The column that shows where each record has matched the search. It belongs to the search, so no layout stores it. */

import type { RecordMatch, RecordPreview } from '#contract/kafka/messages'
import { pathOfColumn, readFieldCell } from '#logic/records/cells'
import type { FieldPath } from '../../../domain/records/table/field-catalog.ts'
import { widthOfText } from '../../../domain/records/table/table-columns.tsx'
import type { Column } from '../../../ui/data-table/columns.ts'
import type { MenuEntry } from '../../../ui/menu.tsx'

export const MATCH_COLUMN_ID = 'match'

export const MATCH_MENU: readonly MenuEntry[] = [
  { id: 'hide', label: 'Hide this column', disabledReason: 'It goes with the filter.', onSelect: () => {} },
]

/** The column fits these numbers of characters, so that its width rarely changes while matches arrive. */
const LENGTH_STEP = 8
const MAX_LENGTH = 56
/** In pixels: what the header needs, and what is left beside an open record in a small window. */
const MIN_WIDTH = 180
const MAX_CLAIMED_WIDTH = 370
const SAMPLED_ROW_COUNT = 50

function nameOf({ part, name }: RecordMatch): string {
  return part === 'value' ? name : `${part} ${name}`.trim()
}

function toText(match: RecordMatch): string {
  return `${nameOf(match)} ${match.before}${match.text}${match.after}`.trim()
}

/** Returns the characters that the column needs, or 0 if no row has a place that the columns of the key, of a short value and of `namedPaths` do not show. */
export function measureMatches(
  rows: readonly RecordPreview[],
  namedPaths: readonly FieldPath[],
  { showsKey, showsValue }: { readonly showsKey: boolean; readonly showsValue: boolean },
): number {
  const lengths = rows.slice(0, SAMPLED_ROW_COUNT).map(({ match, key, value }) => {
    if (match === undefined) return 0
    const text = match.before + match.text + match.after
    const isShown =
      (showsValue && match.part === 'value' && value.text.length <= MAX_LENGTH) ||
      (showsKey &&
        (key.text === text || (key.text.length <= MAX_LENGTH && key.text.includes(`"${text}"`)))) ||
      (match.path !== undefined && namedPaths.some((path) => readFieldCell(value, path).text === text))
    return isShown ? 0 : toText(match).length
  })
  return Math.min(MAX_LENGTH, Math.ceil(Math.max(0, ...lengths) / LENGTH_STEP) * LENGTH_STEP)
}

/** Returns the columns with that of the matches after the time and the fields of the filter. */
export function withMatchColumn(
  columns: readonly Column<RecordPreview>[],
  length: number,
): readonly Column<RecordPreview>[] {
  if (length === 0) return columns
  const width = Math.max(widthOfText(length), MIN_WIDTH)
  const index = columns.findLastIndex(
    ({ id, isAlwaysVisible }) => id === 'timestamp' || (isAlwaysVisible && pathOfColumn(id) !== null),
  )
  return columns.toSpliced(index + 1, 0, {
    id: MATCH_COLUMN_ID,
    header: 'Match',
    detail: 'where the search has matched',
    width,
    minWidth: Math.min(width, MAX_CLAIMED_WIDTH),
    maxWidth: width,
    isFlexible: true,
    isAlwaysVisible: true,
    plainValue: ({ match }) => (match ? { text: toText(match) } : null),
    cell: ({ match }) =>
      match && (
        <span className="match-cell mono" title={toText(match)}>
          {nameOf(match) !== '' && (
            <span className="match-name json-key">
              <bdi>{nameOf(match)}</bdi>
            </span>
          )}
          {match.before !== '' && (
            <span className="match-before">
              {/* A plain space at the end would move to the start of this right-to-left box. */}
              <bdi>{match.before.replace(/\s/g, '\u00a0')}</bdi>
            </span>
          )}
          <mark>{match.text.replace(/\s/g, ' ')}</mark>
          <span className="match-after">{match.after.replace(/\s/g, ' ')}</span>
        </span>
      ),
  })
}

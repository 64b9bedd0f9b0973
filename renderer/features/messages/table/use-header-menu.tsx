/** The menu of a column: sort, move, hide, and its top values. */
import {
  ArrowDown,
  ArrowLeft,
  ArrowRight,
  ArrowUp,
  Columns3,
  EyeOff,
  MoveHorizontal,
  Terminal,
  X,
} from 'lucide-react'
import { formatInteger, plural } from '#broker/data'
import { MAX_CONDITIONS } from '#contract/app/views'
import { compileCellReader, pathOfColumn } from '#logic/records/cells'
import { useSettings } from '../../../domain/app-state/settings-context.tsx'
import { addFields, moveColumn, setVisible } from '../../../domain/records/table/arrange-columns.ts'
import { formatInstant, summarizeCell } from '../../../domain/records/table/cell-text.ts'
import { listNestedFields } from '../../../domain/records/table/field-catalog.ts'
import { widthOfText } from '../../../domain/records/table/table-columns.tsx'
import type { TimeZone } from '../../../lib/format-time.ts'
import type { MenuEntry } from '../../../ui/menu.tsx'
import type { MessageBrowserState } from '../use-messages.ts'
import { countTopValues, negate, type ValueCount } from './top-values.ts'
import { type SqlAction, useOpenSql } from './use-open-sql.ts'
import type { RecordTable } from './use-record-table.ts'

const MAX_LABEL_CHARACTERS = 52
const FITTED_ROW_COUNT = 1_000
const MAX_FITTED_CHARACTERS = 120

export function useHeaderMenu(
  messages: MessageBrowserState,
  table: RecordTable,
): (columnId: string) => readonly MenuEntry[] {
  const { timeZone } = useSettings().settings
  const openSql = useOpenSql(messages, table)
  const { sort } = table
  return (columnId) => {
    const isSorted = sort?.columnId === columnId
    const sortInSql = openSql({ sort: isSorted ? sort : { columnId, isDescending: false } })
    return [
      {
        id: 'ascending',
        label: 'Sort ascending',
        icon: <ArrowUp size={14} />,
        onSelect: () => messages.setSort({ columnId, isDescending: false }),
      },
      {
        id: 'descending',
        label: 'Sort descending',
        icon: <ArrowDown size={14} />,
        onSelect: () => messages.setSort({ columnId, isDescending: true }),
      },
      ...(isSorted
        ? [
            {
              id: 'unsort',
              label: 'Remove the sort',
              icon: <X size={14} />,
              onSelect: () => messages.setSort(null),
            },
          ]
        : []),
      ...(sortInSql
        ? [
            {
              id: 'sql',
              label: 'Sort the whole topic in SQL',
              icon: <Terminal size={14} />,
              ...sortInSql,
            },
          ]
        : []),
      ...listLayoutEntries(columnId, table),
      ...listValueEntries(columnId, {
        messages,
        table,
        timeZone,
        countInSql: openSql({ countBy: columnId }),
      }),
    ]
  }
}

function listLayoutEntries(
  columnId: string,
  { layout, setLayout, columns, visibleIds, rows, fields }: RecordTable,
): MenuEntry[] {
  const index = visibleIds.indexOf(columnId)
  if (index < 1) return []
  const ids = columns.map(({ id }) => id)
  const move = (label: string, icon: React.ReactNode, targetId: string | undefined): MenuEntry[] =>
    targetId === undefined || targetId === visibleIds[0]
      ? []
      : [{ id: label, label, icon, onSelect: () => setLayout(moveColumn(layout, ids, [columnId, targetId])) }]
  const path = pathOfColumn(columnId) ?? []
  const childPaths =
    fields.get(columnId)?.kind === 'object'
      ? listNestedFields(rows).filter(
          (child) => child.length === path.length + 1 && path.every((name, depth) => child[depth] === name),
        )
      : []
  const fit = () => {
    const read = compileCellReader(columnId)
    const length = Math.max(
      ...rows.slice(0, FITTED_ROW_COUNT).map((row) => summarizeCell(read(row)).length),
      0,
    )
    const width = Math.max(
      columns.find(({ id }) => id === columnId)?.width ?? 0,
      widthOfText(Math.min(length, MAX_FITTED_CHARACTERS)),
    )
    setLayout({ ...layout, widths: { ...layout.widths, [columnId]: width } })
  }
  return [
    'divider',
    ...(childPaths.length === 0
      ? []
      : [
          {
            id: 'split',
            label: 'Split into its fields',
            icon: <Columns3 size={14} />,
            onSelect: () => setLayout(setVisible(addFields(layout, ids, childPaths), [columnId], false)),
          },
        ]),
    ...move('Move left', <ArrowLeft size={14} />, visibleIds[index - 1]),
    ...move('Move right', <ArrowRight size={14} />, visibleIds[index + 1]),
    { id: 'fit', label: 'Fit the width', icon: <MoveHorizontal size={14} />, onSelect: fit },
    {
      id: 'hide',
      label: 'Hide this column',
      icon: <EyeOff size={14} />,
      disabledReason: columns.find(({ id }) => id === columnId)?.isAlwaysVisible
        ? 'The filter names this field.'
        : null,
      onSelect: () => setLayout(setVisible(layout, [columnId], false)),
    },
  ]
}

interface ValueEntryOptions {
  readonly messages: MessageBrowserState
  readonly table: RecordTable
  readonly timeZone: TimeZone
  readonly countInSql: SqlAction | null
}

function listValueEntries(
  columnId: string,
  { messages: { view, change }, table, timeZone, countInSql }: ValueEntryOptions,
): MenuEntry[] {
  const topValues = countTopValues(table.rows, columnId, view.isCaseSensitive)
  if (topValues === null || (topValues.counts.length === 0 && topValues.unreadCount === 0)) return []
  const { counts, isRanges, otherCount, unreadCount } = topValues
  const maxCount = Math.max(...counts.map(({ count }) => count))
  const isTime = table.fields.get(columnId)?.kind === 'time'
  const subject = columnId === 'record' ? 'Partitions' : isRanges ? 'Ranges' : 'Top values'
  const hasNoRoom = view.conditions.length > MAX_CONDITIONS - 2
  return [
    'divider',
    { caption: `${subject} in ${describeRows(table, view.conditions.length > 0 || view.predicate !== '')}` },
    ...counts.map((valueCount, index): MenuEntry => {
      const { conditions, count } = valueCount
      const exclusion = negate(conditions ?? [])
      return {
        id: `value-${index}`,
        label: labelOf(valueCount, isTime ? timeZone : null),
        detail: (
          <span className="top-value">
            <span className="top-value-bar" style={{ width: `${(48 * count) / maxCount}px` }} />
            <span className="top-value-count">{plural(count, 'record')}</span>
          </span>
        ),
        disabledReason:
          conditions === null
            ? 'You cannot filter by a masked or very long value.'
            : hasNoRoom
              ? 'The filter has the maximum number of conditions.'
              : null,
        onSelect: () => change({ conditions: [...view.conditions, ...(conditions ?? [])] }),
        onAltSelect: () => exclusion && change({ conditions: [...view.conditions, exclusion] }),
      }
    }),
    ...(otherCount > 0
      ? [
          {
            caption: `${formatInteger(otherCount)} more ${otherCount === 1 ? 'value is' : 'values are'} not listed.`,
          },
        ]
      : []),
    ...(unreadCount > 0
      ? [{ caption: `Not counted: ${plural(unreadCount, 'record')}, too long or not decoded.` }]
      : []),
    { caption: 'Click a value to filter by it. Alt+click excludes it.' },
    ...(countInSql
      ? [
          {
            id: 'count',
            label: 'Count the whole topic in SQL',
            icon: <Terminal size={14} />,
            ...countInSql,
          },
        ]
      : []),
  ]
}

/** Says which records a count or a sort covers. */
export function describeRows({ rows, isComplete }: RecordTable, isFiltered: boolean): string {
  const [one, many] = isFiltered ? ['match', 'matches'] : ['record', 'records']
  return isComplete
    ? `all ${plural(rows.length, one, many)}`
    : `the ${plural(rows.length, `loaded ${one}`, `loaded ${many}`)}`
}

function labelOf({ texts }: ValueCount, timeZone: TimeZone | null): string {
  if (texts.length === 0) return '(missing)'
  const [first = '', last] = texts.map((text) => {
    const time = timeZone === null ? null : formatInstant(text, timeZone)
    // Ranges divide at whole seconds, but two single values can differ in their fraction alone.
    if (time !== null) return texts.length > 1 ? time.replace(/\.\d+$/, '') : time
    return text === text.trim() ? text || '(empty)' : JSON.stringify(text)
  })
  const isSameDay = timeZone !== null && last?.slice(0, 10) === first.slice(0, 10)
  const label = last === undefined ? first : `${first} to ${isSameDay ? last.slice(11) : last}`
  return label.length > MAX_LABEL_CHARACTERS ? `${label.slice(0, MAX_LABEL_CHARACTERS)}…` : label
}

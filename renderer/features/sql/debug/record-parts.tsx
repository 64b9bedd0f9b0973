/** Small views of records that the query page and the dry run share. */
import { useCallback, useMemo } from 'react'
import type { Field, JoinMiss, Origin, RecordView } from '#contract/kafka/stream-debug'
import { useSettings } from '../../../domain/app-state/settings-context.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { formatDate, formatTimeOfDay } from '../../../lib/format-time.ts'
import { nowMs } from '../../../lib/now.ts'
import { PageLink } from '../../../navigation/navigation.tsx'
import { routes } from '../../../navigation/routes.ts'
import type { Column } from '../../../ui/data-table/columns.ts'
import { describeMiss, type TimeText, textOfFields } from './debug-text.ts'
import './debug.css'

const MAX_DATE_MS = 8.64e15
const CHARACTER_WIDTH = 7.3
/** Headers are in capitals of the proportional font, which are wider. */
const HEADER_EXTRA_LENGTH = 2
const MEASURED_ROW_COUNT = 50

/** Leaves out the date of today, and milliseconds that are 0. */
export function useTimeText(): TimeText {
  const { timeZone } = useSettings().settings
  return useCallback(
    (timeMs) => {
      if (timeMs < 0 || timeMs > MAX_DATE_MS) return timeMs < 0 ? 'none' : String(timeMs)
      const date = formatDate(timeMs, timeZone)
      return `${date === formatDate(nowMs(), timeZone) ? '' : `${date} `}${formatTimeOfDay(timeMs, timeZone).replace('.000', '')}`
    },
    [timeZone],
  )
}

export function FieldList({ fields }: { readonly fields: readonly Field[] | null }) {
  return fields === null ? (
    <i className="muted">no value</i>
  ) : (
    <span className="mono debug-fields">{textOfFields(fields)}</span>
  )
}

export function OriginLink({ origin, label }: { readonly origin: Origin; readonly label?: string }) {
  const { topic, partition, offset } = origin
  return (
    <PageLink
      className="nowrap"
      to={routes.topic(useConnectionId(), topic, { since: `offset ${offset}`, parts: String(partition) })}
    >
      {label ?? `${topic}, partition ${partition}, offset ${offset}`}
    </PageLink>
  )
}

export function MissText({ miss, timestampMs }: { readonly miss: JoinMiss; readonly timestampMs: number }) {
  const origin = miss.partner?.origin
  return (
    <>
      {describeMiss(miss, timestampMs, useTimeText())}{' '}
      {origin && <OriginLink origin={origin} label="Show that record" />}
    </>
  )
}

/** Returns a column of monospaced text that is as wide as its first rows. */
export function textColumn<Row>(
  header: string,
  rows: readonly Row[],
  textOf: (row: Row) => string,
): Column<Row> {
  const texts = rows.slice(0, MEASURED_ROW_COUNT).map(textOf)
  return {
    id: header,
    header,
    width: Math.min(
      240,
      Math.ceil(
        22 +
          CHARACTER_WIDTH *
            Math.max(header.length + HEADER_EXTRA_LENGTH, ...texts.map(({ length }) => length)),
      ),
    ),
    isNumeric: texts.length > 0 && texts.every((text) => /^-?[\d.]{1,40}$/.test(text)),
    cell: (row) => <span className="mono truncate">{textOf(row)}</span>,
  }
}

/** Returns the columns for the window, the key and the values of records. `recordOf` must not change. */
export function useRecordColumns<Row>(
  rows: readonly Row[],
  recordOf: (row: Row) => RecordView,
): Column<Row>[] {
  const timeText = useTimeText()
  return useMemo(() => {
    const fieldsOf = (row: Row) => [...recordOf(row).key, ...(recordOf(row).value ?? [])]
    const names = new Set(rows.flatMap((row) => fieldsOf(row).map(({ name }) => name)))
    const windowOf = (row: Row) => recordOf(row).window?.startMs ?? -1
    return [
      ...(rows.some((row) => windowOf(row) >= 0)
        ? [textColumn('Window', rows, (row) => timeText(windowOf(row)))]
        : []),
      ...[...names].map((name) =>
        textColumn(name, rows, (row) => {
          const field = fieldsOf(row).find((other) => other.name === name)
          return field === undefined ? '' : (field.value ?? 'NULL')
        }),
      ),
    ]
  }, [rows, recordOf, timeText])
}

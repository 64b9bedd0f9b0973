/** The columns of the records table: the position, the time, the key, and one for each field. */

import type { RecordPreview } from '#contract/kafka/messages'
import { MAX_DATE_MS } from '#contract/values'
import { pathText } from '#logic/filter/condition'
import { columnName, compileCellReader, listFields, readFieldCell } from '#logic/records/cells'
import { formatIso, type TimeZone } from '../../../lib/format-time.ts'
import type { PlainValue } from '../../../lib/sheet-text.ts'
import type { Column } from '../../../ui/data-table/columns.ts'
import { Timestamp } from '../../values/values.tsx'
import { AbortedMark } from '../payload-text.tsx'
import { toPlainValue } from './cell-text.ts'
import { type RecordColumnOptions, recordColumns, shortenPath } from './columns.tsx'
import { FieldCell } from './field-cell.tsx'
import type { TableField } from './table-fields.ts'

const CHARACTER_WIDTH = 7.3
/** Of the header's proportional fonts, with room for wide letters. */
const NAME_CHARACTER_WIDTH = 7.6
const DETAIL_CHARACTER_WIDTH = 6
/** The padding of a cell, and room for one more digit or for the arrow of a sort. */
const CELL_PADDING = 32
const MIN_FIELD_WIDTH = 76
/** For a field that has had no value yet. */
const UNKNOWN_TEXT_LENGTH = 10
const HEX_ID_LENGTH = 32
const MAX_NAME_WIDTH = 560
/** In a filter, these names mean a part of the record. The column of such a nested field has its parent's name too. */
const RESERVED_NAME = /^(key|value|header|partition|offset|time)$/i
/** Fits the header `partition, offset`. */
const MIN_RECORD_WIDTH = 108
/** Fits `2023-11-14 22:13:20`. */
const SHORT_TIME_WIDTH = 156

export interface TableColumnOptions
  extends Pick<RecordColumnOptions, 'zone' | 'hasDates' | 'highlight' | 'formats'> {
  /** The hidden field that repeats the key. */
  readonly keyCopy: readonly string[] | undefined
  /** True if the window is narrow. The time then leaves some of its room to the fields. */
  readonly isNarrow: boolean
  readonly keyLength: number
  readonly fields: readonly TableField[]
  readonly timeZone: TimeZone
  readonly positionLength: number
  readonly showsAborted: boolean
}

export function widthOfText(length: number): number {
  return Math.ceil(length * CHARACTER_WIDTH) + CELL_PADDING
}

function widthOfDetail(detail: string): number {
  return Math.ceil(detail.length * DETAIL_CHARACTER_WIDTH) + CELL_PADDING / 2
}

export function tableColumns(options: TableColumnOptions): readonly Column<RecordPreview>[] {
  const { fields, timeZone, zone, positionLength, showsAborted, keyLength } = options
  const isCompact = options.isNarrow && fields.length > 0
  const keyDetail = options.keyCopy === undefined ? '' : `also ${options.keyCopy.at(-1)}`
  const keyWidth = Math.max(
    MIN_FIELD_WIDTH,
    widthOfText(keyLength) - CELL_PADDING / 4,
    widthOfDetail(keyDetail),
  )
  const plainColumns = recordColumns({ ...options, keyWidth, fields: [], numericFlags: [], justSent: null })
  const reuse = (id: string, changes: Partial<Column<RecordPreview>>): Column<RecordPreview>[] => {
    const read = compileCellReader(id)
    return plainColumns
      .filter((column) => column.id === id)
      .map((column) => ({
        ...column,
        plainValue: (row) => toPlainValue(read(row)),
        plainHeader: id,
        ...changes,
      }))
  }
  const readKey = compileCellReader('key')
  return [
    {
      id: 'record',
      header: 'Record',
      detail: 'partition, offset',
      plainHeader: 'record',
      width: Math.max(MIN_RECORD_WIDTH, widthOfText(positionLength + (showsAborted ? 'aborted '.length : 0))),
      isAlwaysVisible: true,
      cell: (row) => (
        <>
          {row.isAborted === true && <AbortedMark />}
          <span className="mono truncate secondary">
            {row.partition} @ {row.offset}
          </span>
        </>
      ),
      plainValue: (row) => ({ text: `${row.partition} @ ${row.offset}${row.isAborted ? ' (aborted)' : ''}` }),
    },
    ...reuse('timestamp', {
      header: 'Time',
      detail: zone,
      ...(isCompact &&
        options.hasDates && {
          width: SHORT_TIME_WIDTH,
          minWidth: SHORT_TIME_WIDTH,
          cell: ({ timestampMs }) => <Timestamp ms={timestampMs} form="short" />,
        }),
      plainValue: ({ timestampMs }) => toPlainTime(timestampMs, timeZone),
    }),
    ...reuse('key', {
      detail: keyDetail,
      plainValue: (row) =>
        row.key.kind === 'binary'
          ? { text: `0x${row.key.text.replaceAll(' ', '')}` }
          : toPlainValue(readKey(row)),
    }),
    ...fields.map((field, index) => fieldColumn(field, index === 0, options)),
    ...reuse('value', {
      detail: 'whole',
      width: 420,
      isFlexible: false,
      isAlwaysVisible: false,
      isHiddenByDefault: fields.length > 0,
    }),
    ...reuse('headers', { width: 80, detail: 'count' }),
    ...reuse('schema', { width: 80, detail: 'id' }),
    ...reuse('size', { width: 80, isHiddenByDefault: true }),
  ]
}

function fieldColumn(
  field: TableField,
  isFirst: boolean,
  { timeZone, zone, highlight, fields }: TableColumnOptions,
): Column<RecordPreview> {
  const { id, path, kind } = field
  // The whole path of a nested field would make its column much wider than its values.
  const parent = path.slice(0, RESERVED_NAME.test(path.at(-1) ?? '') ? -2 : -1)
  const header = path.length > 1 ? path.slice(parent.length).join('.') : pathText(path)
  const isOperation = pathText(path) === 'op' && fields.some((other) => pathText(other.path) === 'after')
  const isFirstItem = field.storedPath.includes('0') && !path.includes('0')
  // OpenTelemetry's ids are bytes.
  const isBytes = field.type.startsWith('bytes') || (isFirstItem && header.endsWith('Id'))
  const type = kind === 'time' ? `${field.type}, ${zone}` : field.type
  const ownDetail = isFirstItem ? `${isBytes ? 'bytes' : type}, first item` : type
  const detail =
    parent.length > 0 ? `in ${shortenPath(parent)}${kind === 'time' ? `, ${zone}` : ''}` : ownDetail
  return {
    id,
    header,
    detail,
    hint: path.length > 1 ? `${pathText(path)}\n${ownDetail}` : header,
    plainHeader: columnName(id),
    width: Math.max(
      isOperation ? widthOfText('r Snapshot'.length) : MIN_FIELD_WIDTH,
      widthOfText(
        field.textLength > 'null'.length || field.type !== ''
          ? isBytes
            ? Math.min(HEX_ID_LENGTH, 2 * field.textLength)
            : field.textLength
          : UNKNOWN_TEXT_LENGTH,
      ),
      Math.min(MAX_NAME_WIDTH, Math.ceil(header.length * NAME_CHARACTER_WIDTH) + CELL_PADDING),
      widthOfDetail(detail),
    ),
    isNumeric: kind === 'number',
    isSpanned: true,
    cell: ({ value }) => (
      <FieldCell cell={readFieldCell(value, path)} {...{ kind, isBytes, isOperation, timeZone, highlight }} />
    ),
    plainValue: ({ value }) => {
      if (listFields(value) === null) return isFirst ? describeFieldlessValue(value) : null
      const cell = readFieldCell(value, path)
      // Protobuf writes its 64-bit numbers as strings.
      return toPlainValue(
        kind === 'number' && !field.isDigits && cell.type === 'string' ? { ...cell, type: 'number' } : cell,
      )
    },
  }
}

/** An empty line in a spreadsheet would look like a record whose fields are all null. */
function describeFieldlessValue({ kind, undecodedReason }: RecordPreview['value']): PlainValue {
  return {
    text:
      undecodedReason !== undefined ? '(not decoded)' : kind === 'null' ? '(tombstone)' : '(no JSON object)',
  }
}

function toPlainTime(timestampMs: RecordPreview['timestampMs'], timeZone: TimeZone): PlainValue {
  const ms = Number(timestampMs)
  return ms < 0 ? null : { text: ms <= MAX_DATE_MS ? formatIso(ms, timeZone) : String(timestampMs) }
}

import { openEnvelope } from '#broker/data'
import type { RecordPreview } from '#contract/kafka/messages'
import type { PayloadFormats } from '#contract/payload-formats'
import { pathText } from '#logic/filter/condition'
import { fieldColumnId, readFieldCell } from '#logic/records/cells'
import { dayBounds, type TimeZone } from '../../../lib/format-time.ts'
import type { Column } from '../../../ui/data-table/columns.ts'
import { Name } from '../../../ui/name/name.tsx'
import { Bytes, Count, MissingValue, OffsetText, Timestamp } from '../../values/values.tsx'
import type { Highlighter } from '../highlight.ts'
import { AbortedMark } from '../payload-text.tsx'
import type { FieldPath } from './field-catalog.ts'
import { FieldCell } from './field-cell.tsx'
import { PreviewText } from './preview-text.tsx'

/** A restored log gives the offsets of removed records to others, so the key has the timestamp. */
export function recordRowKey({ topic, topicId, partition, offset, timestampMs }: RecordPreview): string {
  return `${partition}@${offset}/${topicId ?? topic ?? null}/${timestampMs}`
}

/** The column of a list that has the records of several topics. */
export const TOPIC_COLUMN: Column<RecordPreview> = {
  id: 'topic',
  header: 'Topic',
  plainHeader: 'topic',
  width: 240,
  minWidth: 140,
  maxWidth: 320,
  isAlwaysVisible: true,
  cell: ({ topic = '' }) => <Name text={topic} />,
  plainValue: ({ topic = '' }) => ({ text: topic }),
}

/** Width of `2023-11-14 22:13:20.000`. */
const WIDTH_WITH_DATE = 188

/** Returns true if any record is from a day other than today. The time column then also shows dates. */
export function hasRecordsFromOtherDays(
  records: readonly RecordPreview[],
  zone: TimeZone,
  nowMs: number,
): boolean {
  const { fromMs, untilMs } = dayBounds(nowMs, zone)
  return records.some(({ timestampMs }) => {
    const ms = Number(timestampMs)
    return ms >= 0 && (ms < fromMs || ms >= untilMs)
  })
}

/** Number of rows that determine the width and the alignment of a column. */
const SAMPLED_ROW_COUNT = 200

/** The key column fits 12 characters at least, and two UUIDs at most. */
const KEY_LENGTHS = [12, 16, 20, 24, 30, 36, 48, 60, 72] as const
const CHARACTER_WIDTH = 7.3
const CELL_PADDING = 20

/** Returns a width that fits the keys. It changes in steps, so that the columns of a live tail rarely move. */
export function measureKeyWidth(records: readonly RecordPreview[]): number {
  return widthOfKeys(
    Math.max(0, ...records.slice(0, SAMPLED_ROW_COUNT).map(({ key }) => openEnvelope(key.text).length)),
  )
}

function widthOfKeys(maxLength: number): number {
  const length = KEY_LENGTHS.find((candidate) => candidate >= maxLength) ?? Math.max(...KEY_LENGTHS)
  return Math.ceil(length * CHARACTER_WIDTH) + CELL_PADDING
}

/** Returns true if the field is a number in the records that contain it. Decimals in strings count as numbers. */
export function isNumericField(records: readonly RecordPreview[], path: FieldPath): boolean {
  const texts = records
    .slice(0, SAMPLED_ROW_COUNT)
    .map(({ value }) => readFieldCell(value, path))
    .flatMap(({ type, text }) => (type === 'null' || type === 'missing' || type === 'unread' ? [] : text))
  return texts.length > 0 && texts.every((text) => /^-?\d+(\.\d+)?(e[+-]?\d+)?$/i.test(text))
}

export interface RecordColumnOptions {
  readonly keyWidth: number
  /** For each of `fields`, whether its column is right-aligned. */
  readonly numericFlags: readonly boolean[]
  /** Label of the time zone, such as `UTC+9` or `Zurich`. */
  readonly zone: string
  readonly timeZone: TimeZone
  /** True if the time column shows dates, which need a wider column. */
  readonly hasDates: boolean
  /** JSON fields that get their own column, to the left of the Value column. */
  readonly fields: readonly FieldPath[]
  readonly highlight: Highlighter
  readonly formats: PayloadFormats
  /** The record that was just sent, and its label. */
  readonly justSent: { readonly row: RecordPreview; readonly remark: string } | null
}

export function recordColumns(options: RecordColumnOptions): readonly Column<RecordPreview>[] {
  const { zone, hasDates, fields, highlight, formats, justSent, keyWidth, numericFlags } = options
  return [
    {
      id: 'partition',
      header: 'P',
      hint: 'Partition',
      width: 48,
      isNumeric: true,
      cell: ({ partition }) => <span className="mono">{partition}</span>,
    },
    {
      id: 'offset',
      header: 'Offset',
      width: 92,
      isNumeric: true,
      cell: ({ offset }) => <OffsetText value={offset} />,
    },
    {
      id: 'timestamp',
      priority: 1,
      header: `Time (${zone})`,
      hint: 'The record’s timestamp, set by its producer or by the broker',
      width: hasDates ? WIDTH_WITH_DATE : 108,
      minWidth: hasDates ? WIDTH_WITH_DATE : 44,
      cell: ({ timestampMs }) => <Timestamp ms={timestampMs} />,
    },
    {
      id: 'key',
      priority: 2,
      header: 'Key',
      width: keyWidth,
      minWidth: 60,
      cell: ({ key }) => <PreviewText payload={key} part="key" {...{ highlight, formats }} />,
    },
    ...fields.map((path, index) => ({
      ...fieldColumn(path, options),
      isNumeric: numericFlags[index] === true,
    })),
    {
      id: 'value',
      header: 'Value',
      width: 260,
      minWidth: 140,
      maxWidth: 4_000,
      isFlexible: true,
      isAlwaysVisible: true,
      cell: (row) => (
        <>
          {row.isAborted === true && <AbortedMark />}
          <PreviewText payload={row.value} part="value" {...{ highlight, formats }} />
          {row === justSent?.row && <span className="just-sent">{justSent.remark}</span>}
        </>
      ),
    },
    {
      id: 'headers',
      header: 'Headers',
      hint: 'Number of headers',
      width: 66,
      isNumeric: true,
      isHiddenByDefault: true,
      cell: ({ headerCount }) =>
        headerCount === 0 ? <span className="muted">0</span> : <Count value={headerCount} />,
    },
    {
      id: 'schema',
      header: 'Schema',
      hint: 'Schema id of the value',
      width: 66,
      isNumeric: true,
      isHiddenByDefault: true,
      cell: ({ value: { schemaKey } }) =>
        schemaKey === undefined ? (
          <MissingValue reason="The value has no schema." />
        ) : (
          <span className="mono truncate">{schemaKey}</span>
        ),
    },
    {
      id: 'size',
      header: 'Size',
      hint: 'Key, value and headers, uncompressed',
      width: 70,
      isNumeric: true,
      cell: ({ sizeBytes }) => (
        <span className="mono">
          <Bytes value={sizeBytes} />
        </span>
      ),
    },
  ]
}

/** Of a longer path, a header shows the end. */
const MAX_PATH_LENGTH = 22

export function shortenPath(path: FieldPath): string {
  const ends = path.map((_, index) => `${index > 0 ? '…' : ''}${path.slice(index).join('.')}`)
  return ends.find((text) => text.length <= MAX_PATH_LENGTH) ?? ends.at(-1) ?? ''
}

function fieldColumn(path: FieldPath, { highlight, timeZone }: RecordColumnOptions): Column<RecordPreview> {
  const name = pathText(path)
  const header = name.length > MAX_PATH_LENGTH ? shortenPath(path) : name
  return {
    id: fieldColumnId(path),
    header,
    plainHeader: name,
    hint: 'A field of the JSON value. Right-click a cell to remove this column.',
    width: Math.max(
      110,
      Math.ceil(Math.min(header.length, MAX_PATH_LENGTH) * CHARACTER_WIDTH) + CELL_PADDING,
    ),
    // The user has asked for this column, so the others give way first.
    priority: 3,
    cell: ({ value }) => (
      <FieldCell cell={readFieldCell(value, path)} kind="text" timeZone={timeZone} highlight={highlight} />
    ),
  }
}

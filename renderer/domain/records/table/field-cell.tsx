import { OPERATIONS } from '#broker/data'
import type { RecordPreview } from '#contract/kafka/messages'
import type { Cell } from '#logic/records/cells'
import { listFields } from '#logic/records/cells'
import { formatAsHex } from '#logic/records/hex-text'
import { cx } from '../../../lib/cx.ts'
import type { TimeZone } from '../../../lib/format-time.ts'
import { MissingValue } from '../../values/values.tsx'
import type { Highlighter } from '../highlight.ts'
import { formatInstant, summarizeCell } from './cell-text.ts'
import { PreviewText, type PreviewTextProps, renderWithMatches } from './preview-text.tsx'
import type { TableField } from './table-fields.ts'

const MAX_TITLE_CHARACTERS = 1_000
const MAX_RAW_CHARACTERS = 120

export interface FieldCellProps {
  readonly cell: Cell
  readonly kind: TableField['kind']
  readonly isBytes?: boolean
  /** True for the `op` of change events. */
  readonly isOperation?: boolean
  readonly timeZone: TimeZone
  readonly highlight: Highlighter
}

export function FieldCell({ cell, kind, isBytes, isOperation, timeZone, highlight }: FieldCellProps) {
  const { type } = cell
  if (type === 'missing') return <MissingValue reason="The record does not have this field." />
  if (type === 'unread')
    return (
      <span
        className="payload-word truncate"
        title="The value is too long to show this field here. Open the record."
      >
        not loaded
      </span>
    )
  if (type === 'null' || cell.text === '') return <span className="payload-word">{cell.text || 'empty'}</span>
  const mayBeBinary = isBytes && cell.isMarkedText !== true && !/^(?:\{".*\}|\[["{].*\])$/s.test(cell.text)
  const summary =
    (kind === 'time'
      ? formatInstant(cell.text, timeZone)
      : mayBeBinary
        ? formatAsHex(cell.text, true)
        : null) ?? summarizeCell(cell)
  // In a column of several types, "5" and 5 must look different.
  const text = kind === 'mixed' && type === 'string' ? `"${summary}"` : summary
  const isWord = kind === 'enum' || type === 'boolean'
  return (
    <span
      className={cx(
        'mono truncate field-value',
        isWord && 'field-value--word',
        (type === 'object' || type === 'array') && 'secondary',
      )}
      title={cell.text.slice(0, MAX_TITLE_CHARACTERS)}
    >
      {renderWithMatches(
        text,
        { start: 0, end: text.length },
        { matches: highlight(text, 'value'), isJson: false },
      )}
      {isOperation && <span className="payload-word"> {OPERATIONS.get(cell.text)}</span>}
    </span>
  )
}

/** Returns what stands in place of the fields of a value that has none, or null. */
export function describeFieldless(
  { value }: RecordPreview,
  options: Pick<PreviewTextProps, 'highlight' | 'formats'>,
) {
  if (listFields(value) !== null) return null
  if (value.undecodedReason === undefined) return <PreviewText payload={value} part="value" {...options} />
  return (
    <span className="truncate undecoded-note" title={value.undecodedReason}>
      Not decoded. {value.undecodedReason}{' '}
      <span className="mono muted">{value.text.slice(0, MAX_RAW_CHARACTERS)}</span>
    </span>
  )
}

/** Prints records with the columns and in the order of a saved view. */
import { countOf, MIB } from '#broker/base'
import { formatCsvText } from '#broker/data'
import type { SavedView } from '#contract/app/views'
import { AppError } from '#contract/errors'
import { MAX_SCAN_RECORDS, type WholeRecord } from '#contract/kafka/messages'
import { MAX_DATE_MS } from '#contract/values'
import {
  type Cell,
  type CellRecord,
  columnName,
  compileCellReader,
  listFields,
  pathOfColumn,
} from '#logic/records/cells'
import { createRecordSorter } from '#logic/records/sort-records'
import { createLineFormatter } from '../terminal/output.ts'
import type { Terminal } from '../terminal/terminal.ts'

const MAX_SORTED_CHARACTERS = 256 * MIB
/** A read does not report these. */
const UNKNOWN_COLUMNS = new Set(['size', 'schema'])

interface PrintCall {
  readonly flags: { readonly format: string; readonly spreadsheet: boolean; readonly follow: boolean }
  readonly terminal: Terminal
}

/** Collects all matches, because any of them can be the first. Returns null if the records need no sorting. */
export function createViewSorter({ flags, terminal }: PrintCall, { sort }: SavedView) {
  if (sort === null) return null
  if (flags.follow || UNKNOWN_COLUMNS.has(sort.columnId)) {
    terminal.note(
      `The view sorts by ${columnName(sort.columnId)}, which the command does not support${flags.follow ? ' with --follow' : ''}.`,
    )
    return null
  }
  const records: (WholeRecord & CellRecord)[] = []
  let characterCount = 0
  return {
    add(newRecords: readonly WholeRecord[]): void {
      for (const record of newRecords) {
        records.push(toCellRecord(record))
        characterCount += record.key.text.length + record.value.text.length
      }
      if (records.length > MAX_SCAN_RECORDS || characterCount > MAX_SORTED_CHARACTERS)
        throw new AppError(
          'invalid-input',
          `The view sorts its records, which is limited to ${countOf(MAX_SCAN_RECORDS, 'record')} and 256 MiB. Use --last, --from or loupe sql.`,
        )
    },
    sort: (): WholeRecord[] => createRecordSorter(sort)(records),
  }
}

/** Returns null for the formats that print whole records. */
export function createViewFormatter({ flags }: PrintCall, { columns }: SavedView) {
  const ids = columns.filter((id) => !UNKNOWN_COLUMNS.has(id))
  if (ids.length === 0 || (flags.format !== 'table' && flags.format !== 'csv')) return null
  const readers = ids.flatMap(createReaders)
  const unseenIds = new Set(ids.filter((id) => pathOfColumn(id) !== null))
  const hasOnlyFields = unseenIds.size > 0 && !ids.includes('value')
  const counts = { printed: 0, withoutFields: 0 }
  const toText = ({ type, text }: Cell) => {
    if (flags.format === 'table') return type === 'missing' || type === 'unread' ? '-' : text
    if (type === 'string') return formatCsvText(text, flags.spreadsheet ? 'spreadsheet' : 'raw') || '""'
    return type === 'null' ? '' : formatCsvText(text, 'raw')
  }
  const toLine = (wholeRecord: WholeRecord) => {
    const record = toCellRecord(wholeRecord)
    if (hasOnlyFields && listFields(record.value) === null) counts.withoutFields += 1
    return readers.map(({ id, read }) => {
      const cell = read(record)
      if (cell.type !== 'missing') unseenIds.delete(id)
      return toText(cell)
    })
  }
  let formatLine = (cells: readonly string[]) => `${cells.join(',')}\r\n`
  let hasHeader = false
  return {
    format: (records: readonly WholeRecord[]): string => {
      const lines = records.map(toLine)
      counts.printed += lines.length
      if (!hasHeader && (lines.length > 0 || flags.format === 'csv')) {
        hasHeader = true
        lines.unshift(readers.map(({ name }) => toText({ type: 'string', text: name })))
        if (flags.format === 'table') formatLine = createLineFormatter(lines, [])
      }
      return lines.map((cells) => formatLine(cells)).join('')
    },
    listNotes: (): string[] => [
      ...(counts.printed > 0 && unseenIds.size > 0
        ? [
            `These view columns do not occur in any printed record: ${[...unseenIds].map(columnName).join(', ')}.`,
          ]
        : []),
      ...(counts.withoutFields > 0
        ? [
            `The value of ${countOf(counts.withoutFields, 'record')} is a tombstone or is not a JSON object, so its fields are empty. --format json shows it.`,
          ]
        : []),
    ],
  }
}

function createReaders(
  id: string,
): { readonly id: string; readonly name: string; readonly read: (record: CellRecord) => Cell }[] {
  if (id === 'record')
    return (['partition', 'offset'] as const).map((name) => ({
      id,
      name,
      read: (record) => ({ type: 'number', text: String(record[name]) }),
    }))
  const readCell = compileCellReader(id)
  const read = (record: CellRecord): Cell => {
    const cell = readCell(record)
    if (id === 'timestamp' && cell.type === 'number' && Number(cell.text) <= MAX_DATE_MS)
      return { type: 'string', text: new Date(Number(cell.text)).toISOString() }
    const isBinary = (id === 'key' || id === 'value') && record[id].kind === 'binary'
    return isBinary ? { ...cell, text: `base64:${cell.text}` } : cell
  }
  return [{ id, name: columnName(id), read }]
}

function toCellRecord(record: WholeRecord): WholeRecord & CellRecord {
  return { ...record, headerCount: record.headers.length }
}

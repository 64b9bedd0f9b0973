/** Reads the lines of kafka-console-consumer (KIP-431): timestamp, partition, offset, headers, key and value. */
import { isJson } from '#broker/data/serde'
import type { Cell, FileRow } from './file-rows.ts'
import { readLines } from './json-rows.ts'
import type { TextReader } from './text-reader.ts'

const SAMPLE_LINES = 1_000
const LABEL =
  /^(?:(CreateTime|LogAppendTime|Partition|Offset|Delivery|Epoch):(-?\d+|NOT_PRESENT)|NO_TIMESTAMP)/
const LABEL_COLUMNS: Readonly<Record<string, string>> = {
  CreateTime: 'timestamp',
  LogAppendTime: 'timestamp',
  Partition: 'partition',
  Offset: 'offset',
}
const HEADERS = /^(NO_HEADERS$|[^\s:,"{[]+:)/
const SEVERAL_HEADERS = /^[\w.-]+:[^,]*,[\w.-]+:/
const SUMMARY = /^Processed a total of \d+ messages$/

export function isConsoleOutput(head: string): boolean {
  const lines = sampleLines(head)
  if (lines.slice(0, 5).some((line) => LABEL.test(line) || line.startsWith('NO_HEADERS'))) return true
  const rows = lines.map((line) => line.split('\t'))
  const isRecord = (fields: string[]) =>
    fields.length === 2 || (fields.length === 3 && HEADERS.test(fields[0] ?? ''))
  const hasJsonValue = (fields: string[]) =>
    /^(null|[[{])/.test(fields.at(-1) ?? '') && isJson(fields.at(-1) ?? '')
  const [first] = rows
  if (first === undefined || !isUsual(rows, isRecord) || !isRecord(first)) return false
  return (
    first[0] === 'null' ||
    hasJsonValue(first) ||
    (rows.every(({ length }) => length === 3) &&
      rows.every(([field = '']) => /^[a-z_][\w.-]*:(?![/\\])/i.test(field)))
  )
}

export function openConsoleRows(reader: TextReader, chosenSeparator: string | undefined) {
  const lines = sampleLines(reader.head)
  const separator = chosenSeparator ?? detectSeparator(lines)
  const splitLines = lines.map((line) => splitLine(line, separator))
  const hasLabels = splitLines.slice(0, 5).some(({ labels }) => labels.length > 0)
  const rows = splitLines.filter(({ labels }) => labels.length > 0 === hasLabels).map(({ fields }) => fields)
  // Another separator than a tab can be part of the values, so the number of fields tells less.
  const hasHeaders =
    rows.some(([field]) => field === 'NO_HEADERS') ||
    isUsual(rows, ([field = '', next]) => next !== undefined && SEVERAL_HEADERS.test(field)) ||
    ((hasLabels || (separator === '\t' && chosenSeparator === undefined)) &&
      isUsual(rows, (fields) => fields.length > 2 && HEADERS.test(fields[0] ?? '')))
  const hasKey = !(hasLabels || hasHeaders) || isUsual(rows, ({ length }) => length > (hasHeaders ? 2 : 1))
  const names = [...(hasHeaders ? ['headers'] : []), ...(hasKey ? ['key'] : [])]
  const notes: string[] = []
  if (hasKey && !hasHeaders && rows.length > 0 && rows.every(([field = '']) => HEADERS.test(field)))
    notes.push(
      'Each key has a colon, like a header. If these are headers, choose the column key for the headers, and no key.',
    )
  if (
    hasHeaders &&
    !hasKey &&
    chosenSeparator !== undefined &&
    !rows.some(([field]) => field === 'NO_HEADERS')
  )
    notes.push(
      'The text before the separator is read as headers. If it is the key, choose the column headers for the key, and no headers.',
    )
  if (hasHeaders && separator === ',')
    notes.push(
      'A comma also separates headers, so records with several headers are misread. Print them with another key.separator.',
    )
  let hasNull = false
  const toCell = (text = ''): Cell => {
    if (text !== 'null') return { text }
    if (!hasNull)
      notes.push(
        'The word null is read as a missing key or a tombstone. The console consumer prints the text “null” in the same way.',
      )
    hasNull = true
    return null
  }
  const toRow = (text: string, line: number): FileRow | [] => {
    if (SUMMARY.test(text)) return []
    const { labels, fields } = splitLine(text, separator)
    if (fields.length <= names.length || labels.length > 0 !== hasLabels)
      return {
        line,
        problem:
          'The line lacks a separator or a part. If it continues a value with a line break, the record before it is incomplete.',
      }
    const cells = new Map<string, Cell>()
    for (const label of labels) {
      const [, name = '', number = ''] = LABEL.exec(label) ?? []
      const column = LABEL_COLUMNS[name]
      if (column !== undefined)
        cells.set(column, { text: number, ...(/\d/.test(number) ? { json: number } : {}) })
    }
    cells.set('key', null)
    for (const [index, name] of names.entries()) cells.set(name, toCell(fields[index]))
    return { line, text: null, cells: cells.set('value', toCell(fields.slice(names.length).join(separator))) }
  }
  return {
    notes,
    layout: { separator },
    async *chunks(): AsyncGenerator<FileRow[]> {
      for await (const chunk of readLines(reader, 'fields'))
        yield chunk.flatMap((row) => ('problem' in row ? row : toRow(row.text ?? '', row.line)))
    },
  }
}

function sampleLines(head: string): string[] {
  return head.split(/[\r\n]+/, SAMPLE_LINES).filter((line) => line.trim() !== '' && !SUMMARY.test(line))
}

function isUsual(rows: readonly string[][], test: (fields: string[]) => boolean): boolean {
  return 2 * rows.filter(test).length > rows.length
}

function detectSeparator(lines: readonly string[]): string {
  const rest =
    lines.find((line) => LABEL.test(line))?.replace(LABEL, '') ??
    lines.find((line) => line.startsWith('NO_HEADERS'))?.slice('NO_HEADERS'.length)
  return /^(\W+(?=Partition:|Offset:|NO_HEADERS)| [^\w\s"{[]+ |\W)/.exec(rest ?? '')?.[0] ?? '\t'
}

function splitLine(line: string, separator: string): { labels: string[]; fields: string[] } {
  const labels: string[] = []
  let rest = line
  for (
    let label = LABEL.exec(rest)?.[0];
    label && rest.startsWith(separator, label.length);
    label = LABEL.exec(rest)?.[0]
  ) {
    labels.push(label)
    rest = rest.slice(label.length + separator.length)
  }
  return { labels, fields: rest.split(separator) }
}

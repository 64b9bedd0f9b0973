/** Names the type of a column, and converts its cells to the type that the user has chosen. */
import { isJson } from '#broker/data/serde'
import type { ColumnType } from '#contract/kafka/copy'
import { JSON_NUMBER_PATTERN } from '#logic/filter/compare-values'
import { type Cell, type FileRow, type GoodRow, toJsonObject } from '../file-rows.ts'

type FilledCell = NonNullable<Cell>

/** Each returns undefined if the cell does not have the type. */
export const CONVERTERS: Readonly<Record<ColumnType, (cell: FilledCell) => Cell | undefined>> = {
  text: ({ text }) => ({ text }),
  number: (cell) => {
    const json = (cell.json ?? cell.text)
      .trim()
      .replace(/(?<=^[+-]?)\./, '0.')
      .replace(/^(?:\+|(-))?0*(?=\d)/, '$1')
    return JSON_NUMBER_PATTERN.test(json) ? { text: json, json } : undefined
  },
  boolean: ({ text }) => {
    const json = String(/^(true|yes|1)$/i.test(text))
    return /^(true|yes|1|false|no|0)$/i.test(text) ? { text: json, json } : undefined
  },
  json: ({ text }) => (isJson(text) ? { text, json: text } : undefined),
  base64: ({ text }) => (isBase64(text) ? { text, isBase64: true } : undefined),
  hex: ({ text }) => {
    const digits = text.replace(/^(0x|\\x)|\s/g, '')
    if (digits.length % 2 === 1 || /[^\da-f]/i.test(digits)) return undefined
    return { text: Buffer.from(digits, 'hex').toString('base64'), isBase64: true }
  },
}

export function applyTypes(row: FileRow, types: ReadonlyMap<string, ColumnType>): FileRow {
  if (types.size === 0 || 'problem' in row || row.cells.size === 0) return row
  const cells = new Map(row.cells)
  for (const [name, type] of types) {
    const cell = cells.get(name)
    if (!cell) continue
    const converted = CONVERTERS[type](cell)
    if (converted === undefined && cell.text !== '')
      return { line: row.line, problem: `The column ${name} does not have the type ${type} here.` }
    cells.set(name, converted ?? null)
  }
  return { line: row.line, cells, text: row.text === null ? null : toJsonObject(cells) }
}

/** Returns the JSON values that a cell of CSV or of a sheet can stand for. */
export function listReadings(cell: Cell): string[] {
  if (cell === null) return ['""']
  const asText = JSON.stringify(cell.text)
  if (!cell.isUntyped) return [asText]
  if (cell.text === '') return ['null']
  // pandas writes the integers of a column with gaps as 1.0.
  const number = CONVERTERS.number(cell)?.json?.replace(/\.00?$/, '')
  const nested = /^[[{]/.test(cell.text) ? CONVERTERS.json(cell)?.json : undefined
  return [asText, number, CONVERTERS.boolean(cell)?.json, nested].filter((json) => json !== undefined)
}

export function detectType(sample: readonly GoodRow[], name: string): ColumnType | 'date' | 'mixed' {
  const filledCells = sample.flatMap(({ cells }) => cells.get(name) ?? []).filter(({ text }) => text !== '')
  const [type = 'text', otherType] = new Set(filledCells.map(typeOf))
  return otherType === undefined ? type : 'mixed'
}

export function isBase64(text: string): boolean {
  return text.length % 4 === 0 && /^[A-Za-z\d+/]*={0,2}$/.test(text)
}

function typeOf(cell: FilledCell): ColumnType | 'date' {
  if (cell.isDate) return 'date'
  if (cell.isBase64) return 'base64'
  if (cell.json === undefined) return 'text'
  if (/^[tf]/.test(cell.json)) return 'boolean'
  return /^[-\d]/.test(cell.json) ? 'number' : 'json'
}

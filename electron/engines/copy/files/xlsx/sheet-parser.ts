/** Collects the rows of a sheet from its XML. */
import { PayloadError } from '#broker/data'
import type { SheetRow } from '../columns/table-columns.ts'
import type { Workbook } from './workbook.ts'
import type { XmlHandler } from './workbook-archive.ts'

/** Excel's last column, XFD. */
const MAX_COLUMNS = 16_384
/** Many cells can refer to one long string. Excel itself allows 32,767 characters in a cell. */
const MAX_CELL_CHARACTERS = 128 * 1024
const MAX_ROW_CHARACTERS = 16 * 1024 * 1024

export class SheetParser implements XmlHandler {
  /** The complete rows that are not empty. The caller removes them. */
  readonly rows: SheetRow[] = []
  readonly notes = new Set<string>()
  readonly #workbook: Workbook
  #line = 0
  #cells: (string | null)[] = []
  #textIndexes = new Set<number>()
  #problem: string | undefined
  #characterCount = 0
  #cell = { index: -1, type: 'n', style: 0, text: '', isFormula: false }

  constructor(workbook: Workbook) {
    this.#workbook = workbook
  }

  open(name: string, { r: place, t: type = 'n', s: style, hidden }: Readonly<Record<string, string>>): void {
    if (hidden === '1' || hidden === 'true')
      this.notes.add('The sheet has hidden rows or columns. They are read too.')
    if (name === 'mergeCell')
      this.notes.add('The sheet has merged cells. Only the first of them has the value.')
    if (name === 'row') {
      this.#line = Number.parseInt(place ?? '', 10) || this.#line + 1
      this.#cells = []
      this.#textIndexes = new Set()
      this.#problem = undefined
      this.#characterCount = 0
      this.#cell.index = -1
    }
    if (name !== 'c') return
    const letters = place?.match(/[A-Z]/g)
    const index = letters
      ? letters.reduce((sum, letter) => 26 * sum + letter.charCodeAt(0) - 64, 0) - 1
      : this.#cell.index + 1
    if (index >= MAX_COLUMNS) throw new PayloadError(`row ${this.#line} has more than ${MAX_COLUMNS} columns`)
    this.#cell = { index, type, style: Number(style ?? 0), text: '', isFormula: false }
  }

  close(name: string, text: string, parent: string | undefined): void {
    if (name === 'v' || (name === 't' && parent !== 'rPh')) this.#cell.text += text
    else if (name === 'f') this.#cell.isFormula = true
    else if (name === 'c') this.#addCell(this.#readCell())
    else if (name === 'row' && (this.#cells.length > 0 || this.#problem !== undefined))
      this.rows.push({
        line: this.#line,
        cells: this.#cells,
        textIndexes: this.#textIndexes,
        problem: this.#problem,
      })
  }

  #addCell(text: string): void {
    if (text === '') return
    if (text.length > MAX_CELL_CHARACTERS)
      this.#problem ??= `A cell has more than ${MAX_CELL_CHARACTERS} characters.`
    this.#characterCount += text.length
    if (this.#characterCount > MAX_ROW_CHARACTERS)
      throw new PayloadError(`row ${this.#line} is longer than 16 MiB`)
    while (this.#cells.length < this.#cell.index) this.#cells.push(null)
    this.#cells[this.#cell.index] = text
  }

  #readCell(): string {
    const { index, type, style, text, isFormula } = this.#cell
    if (type === 'e') this.#problem ??= `Column ${index + 1} has the error ${text}.`
    if (isFormula && text === '' && type !== 'str')
      this.#problem ??= `Column ${index + 1} has a formula without a result. Open the workbook in a spreadsheet, and save it.`
    if (text === '' || type === 'e') return ''
    if (type === 'b') return String(text === '1' || text === 'true')
    let content = type === 's' ? this.#workbook.strings[Number(text)] : text
    if (type === 'n') {
      content = this.#workbook.formats[style]?.(Number(text)) ?? undefined
      if (content === undefined) return this.#readNumber(text)
    }
    if (content === undefined) throw new PayloadError(`row ${this.#line} refers to a missing text`)
    this.#textIndexes.add(index)
    return content.replace(/_x([\dA-Fa-f]{4})_/g, (_, digits: string) =>
      String.fromCharCode(Number.parseInt(digits, 16)),
    )
  }

  #readNumber(text: string): string {
    const value = Number(text)
    if (Math.abs(value) >= 1e15)
      this.notes.add(
        'The sheet has numbers of more than 15 digits, which a spreadsheet rounds. Format ids as text.',
      )
    // Excel writes 19.99 as 19.989999999999998, which is the same double.
    return /^-?\d+$/.test(text) || !Number.isFinite(value) ? text : String(value)
  }
}

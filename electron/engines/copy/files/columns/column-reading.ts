/** Chooses how the cells of a column are read, from its first rows. */
import { type Choice, refusal } from '#contract/errors'
import {
  describeVersions,
  findAmountSpelling,
  findDateSpelling,
  type Spelling,
} from '#logic/files/column-spelling'
import { type CellType, type ColumnFacts, chooseCellType } from './cell-type.ts'

/** A column without `type` and `textType` is text. */
export interface ColumnReading {
  readonly type?: CellType | undefined
  /** For the text cells of a workbook. */
  readonly textType?: CellType | undefined
  /** Only for a column of dates. */
  readonly toDate?: Spelling['toPlain'] | undefined
  readonly note?: string | undefined
}

interface SampleCell {
  readonly line: number
  readonly text: string
  /** True for a text cell of a workbook. */
  readonly isText: boolean
}

interface Column extends ColumnFacts {
  /** False if amounts, dates and the text cells of a workbook must keep their text. */
  readonly mayConvert: boolean
  readonly dateOrder: 'day' | 'month' | undefined
}

/** `cells` are not empty. @throws AppError with code `refused` if the column has several meanings. */
export function chooseReading(cells: readonly SampleCell[], column: Column): ColumnReading {
  const { name, isNumber, dateOrder } = column
  const texts = cells.map(({ text }) => text)
  const textCells = cells.filter(({ isText }) => isText)
  const isUntypedText = column.mayConvert && !isNumber && column.separator !== null
  const versionNote = isUntypedText ? describeVersions(name, texts) : null
  if (versionNote !== null) return { note: versionNote }
  const type = textCells.length > 0 ? undefined : chooseCellType(texts, column)
  if (!column.mayConvert || (type !== undefined && !isNumber)) return { type }
  const refuse = ({ text, reason }: NonNullable<Spelling['doubt']>, ...choices: Choice[]) =>
    refusal(
      `The column ${name} has “${text}” in line ${cells.find((cell) => cell.text === text)?.line}, but ${reason}.`,
      [...choices, { label: 'Keep it as text', option: 'columnType', value: `${name}=text` }],
    )
  const dates = isNumber ? null : findDateSpelling(texts, dateOrder && dateOrder === 'day')
  if (dates?.doubt)
    throw refuse(
      dates.doubt,
      { label: 'The day is first', option: 'dateOrder', value: 'day' },
      { label: 'The month is first', option: 'dateOrder', value: 'month' },
    )
  if (dates) return { toDate: dates.toPlain, note: dates.note }
  const asNumbers = { label: 'Read it as plain numbers', option: 'columnType', value: `${name}=number` }
  const amounts = findAmountSpelling(texts)
  if (amounts?.doubt && !isNumber) throw refuse(amounts.doubt, asNumbers)
  const chooseNumberType = (written: readonly string[], separator: string): CellType | undefined => {
    const toPlain = (text: string) => amounts?.toPlain(text) ?? text
    const plainType = chooseCellType(written.map(toPlain), { ...column, separator })
    return plainType && ((text) => plainType(toPlain(text)))
  }
  if (column.separator !== null) {
    const amountType = amounts && chooseNumberType(texts, column.separator)
    return amountType ? { type: amountType, note: amounts.note } : { type }
  }
  // A workbook stores digits as text to keep an id. It does not tell its decimal mark, like a file with semicolons.
  const example = textCells.find(({ text }) => amounts !== null || /^−|\d[.,]\d/.test(text))
  const textType =
    example &&
    chooseNumberType(
      textCells.map(({ text }) => text),
      ';',
    )
  if (!example || !textType) return { type }
  if (amounts === null && textCells.length === cells.length && !isNumber && column.decimalMark === undefined)
    throw refuse(
      { text: example.text, reason: 'its cells are stored as text, as for a version or a code' },
      asNumbers,
    )
  const numberType = chooseCellType(
    cells.flatMap(({ text, isText }) => (isText ? [] : text)),
    column,
  )
  return {
    type: numberType,
    textType,
    note: amounts?.note ?? `is read as numbers, including text cells such as “${example.text}”.`,
  }
}

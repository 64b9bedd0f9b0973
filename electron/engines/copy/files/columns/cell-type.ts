/** Chooses how the cells of a column become JSON. */

import { type DecimalMark, readTypedNumber } from '#broker/data'
import { refusal } from '#contract/errors'
import { JSON_NUMBER_PATTERN } from '#logic/filter/compare-values'

/** Returns the JSON for a cell, or null if the cell is text. */
export type CellType = (text: string) => string | null

const toNumber: CellType = (text) => {
  if (JSON_NUMBER_PATTERN.test(text)) return text
  return /^-?\.\d+$/.test(text) ? text.replace('.', '0.') : null
}
const toBoolean: CellType = (text) => (/^(true|false)$/i.test(text) ? text.toLowerCase() : null)
const NUMBER_TYPES: Readonly<Record<DecimalMark, CellType>> = {
  '.': (text) => toNumber(text) ?? readTypedNumber(text, '.'),
  ',': (text) => readTypedNumber(text, ',') ?? (text.includes('.') ? null : toNumber(text)),
}
const MARKS = ['.', ','] as const

/** Ids of equal length with commas can be a list. */
const ID_LIST = /^\d{3}(,\d{3})+$/

export interface ColumnFacts {
  readonly name: string
  /** Null for a workbook. */
  readonly separator: string | null
  readonly decimalMark: DecimalMark | undefined
  /** True if the user has chosen the type number. */
  readonly isNumber: boolean
  /** False if the values can stay text without a question. */
  readonly mayRefuse: boolean
}

export function isTypedText(text: string): boolean {
  return [toBoolean, ...Object.values(NUMBER_TYPES)].some((type) => type(text) !== null)
}

/**
 * `allTexts` are the filled cells of the first rows. Returns undefined for a column of text.
 * @throws AppError with code `refused` if the numbers can be read in several ways.
 */
export function chooseCellType(allTexts: readonly string[], column: ColumnFacts): CellType | undefined {
  const { name, separator, decimalMark, isNumber } = column
  const texts = isNumber ? allTexts.filter(isTypedText) : allTexts
  const fits = (type: CellType) => texts.every((text) => type(text) !== null)
  if (separator === null) return [toNumber, toBoolean].find(fits)
  const marks = MARKS.filter((mark) => fits(NUMBER_TYPES[mark]))
  if (decimalMark !== undefined && marks.includes(decimalMark)) return NUMBER_TYPES[decimalMark]
  const markedTexts = texts.filter((text) => /[.,'’−]/.test(text))
  const example = markedTexts.find((text) => /[.,]/.test(text))
  // Digits in groups with spaces can be a phone number or an id.
  if (markedTexts.length === 0 && !isNumber) return [toNumber, toBoolean].find(fits)
  if (marks.length === 0) return undefined
  if (example === undefined) return marks.includes(',') && !fits(toNumber) ? toWholeNumber : toNumber
  // A file with decimal commas is separated by semicolons or tabs.
  if (fits(toNumber) && (separator !== ';' || isNumber)) return NUMBER_TYPES['.']
  if (isNumber && separator !== ',' && marks.includes(',')) return NUMBER_TYPES[',']
  const [mark = '.', otherMark] = marks
  const mayBeList =
    mark === ','
      ? separator === ',' && markedTexts.every((text) => /^\d+,\d+$/.test(text))
      : markedTexts.every((text) => ID_LIST.test(text))
  if (otherMark === undefined && (isNumber || !mayBeList)) return NUMBER_TYPES[mark]
  if (!column.mayRefuse) return undefined
  throw refusal(`The column ${name} has values such as “${example}”, which can be read in several ways.`, [
    ...marks.map((value) => ({
      label: example.includes(value) ? 'Read it as a fraction' : 'Read it as a whole number',
      option: 'decimalMark',
      value,
    })),
    { label: 'Keep it as text', option: 'columnType', value: `${name}=text` },
  ])
}

function toWholeNumber(text: string): string | null {
  return toNumber(text) ?? (/[.,]/.test(text) ? null : readTypedNumber(text, '.'))
}

/**
 * Amounts and dates as spreadsheets display them, for imports and for SQL. One cell cannot tell what it is: `(555)` can be
 * an area code, and `3/4/2024` has two meanings. So each function judges a whole column.
 */

import { findDayOrder, parseRecordTime, TYPED_NUMBERS, toIsoForm } from '#broker/data'

/** How the cells of a column are written. */
export interface Spelling {
  /** Returns the plain form of a cell, or null if the cell is written in another way. */
  readonly toPlain: (text: string) => string | null
  /** Continues a sentence that starts with the name of the column. */
  readonly note: string
  /** Set if `toPlain` would guess or lose information. `text` is the cell that shows why. */
  readonly doubt?: { readonly text: string; readonly reason: string } | undefined
}

/** Longer cells are text. */
const MAX_CHARACTERS = 64
/** Dates repeat, so a column remembers this many. */
const MAX_KNOWN_DATES = 10_000
/** The groups are a sign, a currency, a sign, the digits, a sign, a currency and a sign. */
const AMOUNT = /^([-−(]?)(?:(\p{Sc})\s?)?([-−(]?)(\d(?:[\d.,'’\s]*\d)?)([-)]?)(?:\s?(\p{Sc}))?([-)]?)$/u
/** ISO 8601 is plain already. `2024.03.04` can be a version, `20240304T1000` a name, and `[2024,3,4]` a list. */
const KEPT_DATE = /^(\d{4}[-.]\d|\d{8}|\[)/

const VERSION_NAME = /(?<!con|di|in)version$|(^|[^a-z])(ver|release|revision|firmware)$/i
const AMOUNT_NAME = /price|amount|cost|total|fee|balance/i

/**
 * Returns why a column of digits with points contains versions, in which `1.10` is not `1.1`, or null. The sentence continues the name
 * of the column. A value such as `9.05` or `-1.5` shows that a column with any other name contains numbers.
 */
export function describeVersions(name: string, texts: readonly string[]): string | null {
  const example = texts.find((text) => text.includes('.'))
  if (example === undefined) return null
  if (VERSION_NAME.test(name) && texts.every((text) => /^(?!\d\d\.\d\d\.\d{4}$)\d[\d.]*$/.test(text)))
    return `stays text, because “${example}” is a version.`
  if (AMOUNT_NAME.test(name) || !texts.every((text) => /^\d+(\.(0|[1-9]\d*))?$/.test(text))) return null
  const distinctTexts = new Set(texts)
  const twin = texts.find((text) => text.includes('.') && distinctTexts.has(`${text}0`))
  return twin === undefined ? null : `stays text, because “${twin}” and “${twin}0” would be the same number.`
}

/** Returns true if a column with this cell can have a spelling. */
export function mayHaveSpelling(text: string): boolean {
  return splitAmount(text) !== null || toIsoDate(text, findDayOrder(text) ?? true) !== null
}

/**
 * Finds numbers with a currency symbol, with full-width digits, or with a sign as in `(3.75)` and `3.75-`. Their plain form keeps
 * its digits and marks. Returns null for any other column, including one of plain numbers.
 */
export function findAmountSpelling(texts: readonly string[]): Spelling | null {
  const example = texts.find((text) => !/^[-−]?[\d.,'’\s]+$/.test(text))
  if (example === undefined || splitAmount(example) === null) return null
  const amounts = texts.map(splitAmount).filter((amount) => amount !== null)
  if (amounts.length < texts.length) return null
  const currency = amounts.find((amount) => amount.currency !== '')?.currency ?? ''
  // `(1)`, `12-` and a column of `(1.2)` can be references or codes.
  const isCertain =
    currency !== '' ||
    (amounts.some(({ plain }) => /[.,]/.test(plain)) && amounts.some(({ plain }) => !plain.startsWith('-')))
  if (!isCertain) return null
  const isOther = (amount: { currency: string }) => amount.currency !== '' && amount.currency !== currency
  const otherText = texts[amounts.findIndex(isOther)]
  return {
    toPlain(text) {
      const amount = splitAmount(text)
      return amount === null || (otherText === undefined && isOther(amount)) ? null : amount.plain
    },
    note: `is read as numbers${currency && ' without their currency'}, such as “${example}”.`,
    doubt:
      otherText === undefined
        ? undefined
        : { text: otherText, reason: `other amounts in the column are in ${currency}` },
  }
}

/**
 * Finds dates such as `4 Mar 2024` and `22/11/2024 10:00`, whose plain form is ISO 8601. `isDayFirst` applies if no cell reveals
 * the order. Returns null for any other column.
 */
export function findDateSpelling(texts: readonly string[], isDayFirst?: boolean): Spelling | null {
  const [example] = texts
  if (example === undefined || !mayHaveSpelling(example)) return null
  const order = texts.map(findDayOrder).find((found) => found !== undefined) ?? isDayFirst
  const knownDates = new Map<string, string | null>()
  const toPlain = (text: string) => {
    const date = knownDates.get(text) ?? toIsoDate(text, order ?? true)
    if (knownDates.size < MAX_KNOWN_DATES) knownDates.set(text, date)
    return date
  }
  if (!texts.every(toPlain)) return null
  const text = order === undefined ? texts.find((each) => /^\d\d?\/\d/.test(each)) : undefined
  return {
    toPlain,
    note: `is read as dates: “${example}” is ${toPlain(example)}.`,
    doubt:
      text === undefined
        ? undefined
        : { text, reason: 'no date in the column shows whether the day or the month is first' },
  }
}

function splitAmount(text: string): { readonly plain: string; readonly currency: string } | null {
  if (text.length > MAX_CHARACTERS) return null
  const [, first = '', before = '', second = '', digits = '', third = '', after = '', fourth = ''] =
    AMOUNT.exec(/[０-９]/.test(text) ? text.normalize('NFKC') : text) ?? []
  const sign = first + second + third + fourth
  const isNumber = TYPED_NUMBERS['.'].test(digits) || TYPED_NUMBERS[','].test(digits)
  if (!isNumber || (before && after) || !['', '-', '−', '()'].includes(sign)) return null
  return { plain: sign === '' ? digits : `-${digits}`, currency: before + after }
}

/** A time with a zone comes from a program, whose readers expect that form, so it is not converted. */
function toIsoDate(text: string, isDayFirst: boolean): string | null {
  if (text.length > MAX_CHARACTERS || KEPT_DATE.test(text) || findDayOrder(text) === !isDayFirst) return null
  const iso = toIsoForm(text, { isDayFirst })
  return /^[\d-]{10}(T[\d:.]+)?$/.test(iso) && parseRecordTime(iso) !== null ? iso : null
}

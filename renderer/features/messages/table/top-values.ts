/** Counts the values of a column in the loaded records. Each count comes with the conditions that find those records. */

import {
  findJsonRoot,
  listJsonChildren,
  MASK,
  openEnvelope,
  parseRecordDuration,
  parseRecordTime,
  readJsonScalar,
  removeByteMarks,
  SECONDS_PATTERN,
  ValueView,
} from '#broker/data'
import type { RecordPreview } from '#contract/kafka/messages'
import type { Comparison, Condition } from '#contract/types/condition'
import type { FilterTarget } from '#contract/types/record-filter'
import { compareValues, JSON_NUMBER_PATTERN } from '#logic/filter/compare-values'
import { foldCase } from '#logic/filter/letter-case'
import { type Cell, listOpenedFields, pathOfColumn, readFieldCell } from '#logic/records/cells'
import { parseInstant } from '#logic/records/sort-records'

const MAX_VALUES = 8
const RANGE_COUNT = 5
/** The limit of a condition's value. */
const MAX_VALUE_CHARACTERS = 10_000

export interface ValueCount {
  /** One value, or the lowest and the highest of a range. Empty for the records that lack the field. */
  readonly texts: readonly string[]
  readonly count: number
  /** A record must satisfy all. Null if no condition can find the value, such as a masked one. */
  readonly conditions: readonly Comparison[] | null
}

export interface TopValues {
  readonly counts: readonly ValueCount[]
  readonly isRanges: boolean
  /** Number of different values that are not listed. */
  readonly otherCount: number
  /** Number of records whose value is too long or not decoded. */
  readonly unreadCount: number
}

/** Returns null for a column that no condition can name. */
export function countTopValues(
  rows: readonly RecordPreview[],
  columnId: string,
  isCaseSensitive: boolean,
): TopValues | null {
  const target = targetOfColumn(columnId)
  if (target === null) return null
  const read =
    target.type === 'field'
      ? (row: RecordPreview) => readField(row, target.path, isCaseSensitive)
      : target.type === 'key'
        ? readKey
        : readPartition
  const groups = new Map<string, { readonly text: string; readonly isString: boolean; count: number }>()
  const totals = { missing: 0, unread: 0 }
  let hasArrays = false
  // `missing` also finds a null.
  const cells = rows
    .map(read)
    .map((cell): Cell => (cell.type === 'null' ? { type: 'missing', text: '' } : cell))
  const hasOnlyStrings = cells.flatMap(listScalars).every(({ type }) => type !== 'number')
  for (const cell of cells) {
    if (cell.type === 'missing' || cell.type === 'unread') totals[cell.type] += 1
    hasArrays ||= cell.type === 'array'
    // A value stands for all that its condition finds: `1.0` with `1`, and `PAID` with `paid`.
    const scalars = new Map(
      listScalars(cell).map(({ type, text }) => {
        // The string "1.10" is not "1.1", unless the column has numbers too.
        const isString = type === 'string' && hasOnlyStrings && JSON_NUMBER_PATTERN.test(text)
        return [
          isString ? `"${text}` : normalize(text, isCaseSensitive || target.type === 'key'),
          { text, isString },
        ]
      }),
    )
    for (const [key, scalar] of scalars)
      groups.set(key, { ...(groups.get(key) ?? scalar), count: (groups.get(key)?.count ?? 0) + 1 })
  }
  const compare = (operator: Comparison['operator'], value: string, isNegated = false): Comparison => ({
    target,
    operator,
    value,
    isNegated,
  })
  const toCount = ({ text, isString, count }: (typeof values)[number]): ValueCount => ({
    texts: [text],
    count,
    conditions:
      text.includes(MASK) || text.length > MAX_VALUE_CHARACTERS
        ? null
        : [{ ...compare('equals', text), ...(isString && { isText: true }) }],
  })
  const missing =
    totals.missing === 0
      ? []
      : [{ texts: [], count: totals.missing, conditions: [compare('exists', '', true)] }]
  const values = [...groups.values()]
  const ranges =
    target.type === 'field' && !hasArrays && values.length > MAX_VALUES
      ? toRanges(
          values.filter(({ text }) => text !== 'null'),
          compare,
        )
      : null
  const listedValues =
    ranges === null
      ? values.sort((left, right) => right.count - left.count).slice(0, MAX_VALUES)
      : values.filter(({ text }) => text === 'null')
  return {
    counts: [...(ranges ?? []), ...listedValues.map(toCount), ...missing],
    isRanges: ranges !== null,
    otherCount: ranges === null ? values.length - listedValues.length : 0,
    unreadCount: totals.unread,
  }
}

/** Returns the condition for the records that do not satisfy all of these. */
export function negate([first, ...others]: readonly Comparison[]): Condition | null {
  const flip = (comparison: Comparison) => ({ ...comparison, isNegated: !comparison.isNegated })
  return first === undefined ? null : { ...flip(first), ...(others.length > 0 && { or: others.map(flip) }) }
}

function targetOfColumn(columnId: string): FilterTarget | null {
  const path = pathOfColumn(columnId)
  if (path !== null) return { type: 'field', path }
  return columnId === 'key' ? { type: 'key' } : columnId === 'record' ? { type: 'partition' } : null
}

const readPartition = ({ partition }: RecordPreview): Cell => ({ type: 'number', text: String(partition) })

/** As in a condition, a name that an object lacks stands for a name that differs only in letter case. */
function readField({ value }: RecordPreview, path: readonly string[], isCaseSensitive: boolean): Cell {
  const cell = readFieldCell(value, path)
  // A cell shows the first value of a path through a list, but a condition tests all of them.
  if (path.length > 1 && cell.type !== 'missing' && cell.type !== 'unread' && value.text.includes('[')) {
    const found = ValueView.open(removeByteMarks(value.textWithDefaults ?? value.text)).find(path, {
      isCaseSensitive,
    })
    const items = found.flatMap((each) => (each.type === 'array' ? each.children : each))
    if (found.length > 1 && !value.isTruncated)
      return { type: 'array', text: `[${items.map(({ source }) => source).join()}]` }
  }
  if (cell.type !== 'missing' || isCaseSensitive) return cell
  const listNames = (parentPath: readonly string[]) => {
    if (parentPath.length === 0)
      return (listOpenedFields(value) ?? []).flatMap((field) => field.path[0] ?? [])
    const { type, text } = readFieldCell(value, parentPath)
    if (type !== 'object') return []
    return listJsonChildren(text, findJsonRoot(text), Number.POSITIVE_INFINITY).children.map(
      ({ name }) => name,
    )
  }
  const foundPath: string[] = []
  for (const name of path) {
    const names = listNames(foundPath)
    const lowerCaseName = name.toLowerCase()
    const twin = names.includes(name) ? name : names.find((other) => other.toLowerCase() === lowerCaseName)
    foundPath.push(twin ?? name)
  }
  return readFieldCell(value, foundPath)
}

function readKey({ key }: RecordPreview): Cell {
  if (key.kind === 'null') return { type: 'missing', text: '' }
  return {
    type: key.kind === 'binary' || key.isTruncated ? 'unread' : 'string',
    text: openEnvelope(key.text),
  }
}

/** A condition on an array tests each of its items. */
function listScalars({ type, text }: Cell): Cell[] {
  if (type === 'missing' || type === 'unread' || type === 'object') return []
  if (type !== 'array') return [{ type, text }]
  return listJsonChildren(text, findJsonRoot(text), Number.POSITIVE_INFINITY)
    .children.filter((item) => item.type !== 'object' && item.type !== 'array')
    .map((item) => ({ type: item.type, text: readJsonScalar(text, item) }))
}

function normalize(text: string, isCaseSensitive: boolean): string {
  const caseText = isCaseSensitive ? text : foldCase(text)
  if (SECONDS_PATTERN.test(caseText)) return `${parseRecordDuration(caseText) ?? caseText}ns`
  if (!JSON_NUMBER_PATTERN.test(text)) return `"${caseText}`
  const [, sign, whole = '', fraction = '', exponent = '0'] =
    /^(-?)(\d+)(?:\.(\d+))?(?:e(.+))?$/i.exec(text) ?? []
  const digits = (whole + fraction).replace(/^0+/, '')
  return digits === ''
    ? '0'
    : `${sign}${digits.replace(/(?<!0)0+$/, '')}e${digits.length - fraction.length + Number(exponent)}`
}

/** Divides numbers or times into ranges of about equal counts. Returns null for any other values. */
function toRanges(
  values: readonly { readonly text: string; readonly count: number }[],
  compare: (operator: Comparison['operator'], value: string) => Comparison,
): ValueCount[] | null {
  const areTimes = values.every(({ text }) => parseInstant(text) !== null)
  if (!areTimes && !values.every(({ text }) => JSON_NUMBER_PATTERN.test(text))) return null
  const sortedValues = values
    .map((value) => ({ ...value, size: areTimes ? String(parseRecordTime(value.text)?.nanos) : value.text }))
    .sort((left, right) => compareValues(left.size, right.size))
  const targetCount = sortedValues.reduce((sum, { count }) => sum + count, 0) / RANGE_COUNT
  const ranges: { readonly lowest: string; highest: string; count: number }[] = []
  for (const [index, { size, text, count }] of sortedValues.entries()) {
    const range = ranges.at(-1)
    const isFull =
      range === undefined || (range.count >= targetCount && sortedValues[index - 1]?.size !== size)
    if (isFull) ranges.push({ lowest: text, highest: text, count })
    else Object.assign(range, { highest: text, count: range.count + count })
  }
  return ranges.map(({ lowest, highest, count }) => ({
    texts: lowest === highest ? [lowest] : [lowest, highest],
    count,
    conditions: [compare('atLeast', lowest), compare('atMost', highest)],
  }))
}

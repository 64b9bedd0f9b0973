/** Finds the JSON values that the field of a filter condition refers to. The back end and the UI use the same rules. */

import type { FilterOperator } from '../record-filter.ts'
import { JSON_NUMBER_PATTERN } from './compare-values.ts'
import { findJsonRoot, type JsonSpan, readJsonScalar } from './json-outline.ts'
import { findUnionValue, findWrappedPath, listChildren, readEmbeddedJson } from './records/wrappers.ts'
import { compileTextPredicate, type TextComparison } from './text-predicate.ts'
import { isTimeArray } from './time-forms.ts'

/** The path segment that selects all items of an array, or all properties of an object. */
export const ANY_CHILD = '*'

/** Maximum number of arrays and wrappers in a row that a path passes without naming them. */
const MAX_UNNAMED_STEPS = 8

/** Returns true if the path segment is an array index. */
export function isIndex(segment: string): boolean {
  return /^\d+$/.test(segment)
}

/** The operators that compare sizes. */
export const ORDERING_OPERATORS: ReadonlySet<FilterOperator> = new Set([
  'less',
  'atMost',
  'greater',
  'atLeast',
])

/** Tests whether any value of a field satisfies a comparison. */
export interface FieldPredicate {
  /** Takes the JSON text of a whole record value. Returns null if it lacks the field. */
  readonly inDocument: (text: string) => boolean | null
  /** Takes the JSON text of the field alone. */
  readonly inField: (text: string) => boolean
}

/** @throws AppError with code `invalid-input` for an invalid regular expression. */
export function compileFieldPredicate(
  path: readonly string[],
  filter: TextComparison,
  onUnreadableTime?: () => void,
): FieldPredicate {
  const predicate = compileTextPredicate(filter, onUnreadableTime)
  // Quotation marks make a text of a string, but a number stays a number.
  const numberPredicate = compileTextPredicate({ ...filter, isText: false }, onUnreadableTime)
  // As text, `null` and `[1]` would be greater than every number, and every number less than `abc`.
  const fitsNumbers = JSON_NUMBER_PATTERN.test(filter.value) || filter.time !== undefined
  const comparesTime = filter.time !== undefined && !JSON_NUMBER_PATTERN.test(filter.value)
  const isComparable = ({ type }: JsonSpan) =>
    (!ORDERING_OPERATORS.has(filter.operator) && !(type === 'array' && comparesTime)) ||
    (type === 'number' && fitsNumbers) ||
    type === 'string' ||
    // The predicate reports an object that may hold a time, such as `{"$date": 1772440200000}`.
    (type === 'object' && comparesTime)
  const testValue = ({ text, span }: JsonValue, depth: number): boolean => {
    const scalar = readJsonScalar(text, span)
    if (comparesTime && span.type === 'array' && isTimeArray(scalar)) return predicate(scalar)
    const children = depth < MAX_UNNAMED_STEPS ? listChildren(text, span) : []
    const unionValue = span.type === 'object' ? findUnionValue(children) : undefined
    if (unionValue !== undefined && testValue({ text, span: unionValue }, depth + 1)) return true
    if (span.type === 'array' && children.some((item) => testValue({ text, span: item }, depth + 1)))
      return true
    if (!isComparable(span) || (span.type === 'null' && filter.isText) || (unionValue && comparesTime))
      return false
    return (span.type === 'number' ? numberPredicate : predicate)(scalar)
  }
  return {
    inDocument: (text) => {
      const values = findValues({ text, span: findJsonRoot(text) }, path, {
        isCaseSensitive: filter.isCaseSensitive,
        depth: 0,
      })
      return values.length === 0 ? null : values.some((value) => testValue(value, 0))
    },
    inField: (text) => testValue({ text, span: findJsonRoot(text) }, 0),
  }
}

/** JSON inside a string has a text of its own. */
interface JsonValue {
  readonly text: string
  readonly span: JsonSpan
}

interface Search {
  readonly isCaseSensitive: boolean
  /** Number of steps since the last name of the path. */
  readonly depth: number
}

/**
 * Returns the values at a path. A name applies to every item of an array, so `lines.sku` equals `lines.*.sku`. It also
 * applies inside a wrapper (`wrappers.ts`). `log.level` is also the one name "log.level". Unless `isCaseSensitive` is
 * true, a name that an object lacks matches a property that differs only in letter case.
 */
function findValues({ text, span }: JsonValue, path: readonly string[], search: Search): JsonValue[] {
  const [name] = path
  if (name === undefined) return [{ text, span }]
  const { isCaseSensitive, depth } = search
  const enter = (child: JsonSpan, nameCount: number) =>
    findValues({ text, span: child }, path.slice(nameCount), { isCaseSensitive, depth: 0 })
  const pass = (value: JsonValue) =>
    depth < MAX_UNNAMED_STEPS ? findValues(value, path, { isCaseSensitive, depth: depth + 1 }) : []
  const embeddedText = readEmbeddedJson(text, span)
  if (embeddedText !== null) return pass({ text: embeddedText, span: findJsonRoot(embeddedText) })
  const children = listChildren(text, span)
  const select = (wantedName: string) => {
    // If a key is repeated, its last value is used, as in JSON.parse.
    const child = children.findLast((candidate) => candidate.name === wantedName)
    if (child !== undefined) return [child]
    if (wantedName === ANY_CHILD) return children
    const lowerCaseName = wantedName.toLowerCase()
    return isCaseSensitive
      ? []
      : children.filter((candidate) => candidate.name.toLowerCase() === lowerCaseName)
  }
  if (span.type === 'array' && !isIndex(name) && name !== ANY_CHILD)
    return children.flatMap((item) => pass({ text, span: item }))
  let values = select(name).flatMap((child) => enter(child, 1))
  if (span.type !== 'object') return values
  if (path.length > 1 && children.some((child) => child.name.includes('.')))
    for (let nameCount = 2; nameCount <= path.length; nameCount += 1)
      for (const child of select(path.slice(0, nameCount).join('.')))
        values = values.concat(enter(child, nameCount))
  const unionValue = values.length === 0 ? findUnionValue(children) : undefined
  if (unionValue !== undefined) return pass({ text, span: unionValue })
  const [wrapperName, ...innerPath] = findWrappedPath(text, children) ?? []
  // A path that names the wrapper means the stored form, if it exists there.
  if (wrapperName === undefined || (values.length > 0 && path.length > 1)) return values
  return values.concat(
    select(wrapperName)
      .flatMap((child) => findValues({ text, span: child }, innerPath, search))
      .flatMap(pass),
  )
}

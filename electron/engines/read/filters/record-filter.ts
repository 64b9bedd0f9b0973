/**
 * Compiles the filters of a scan. A filter first asks the bytes of a record whether it can match (`byte-clue.ts`), and then
 * decodes only what it needs (`field-reader.ts`).
 */

import { findJsonRoot, openEnvelope, readJsonScalar, removeByteMarks } from '#broker/data'
import { readText } from '#broker/data/serde'
import type { RecordView } from '#broker/protocol'
import { type FilterOperator, type FilterTarget, type RecordFilter } from '#contract/types/record-filter'
import { JSON_NUMBER_PATTERN } from '#logic/filter/compare-values'
import { compileFieldPredicate, type FieldPredicate, mayMeanValueField } from '#logic/filter/field-path'
import { compileTextPredicate } from '#logic/filter/text-predicate'
import { listTypedTextFilters } from '#logic/filter/typed-text'
import { readHeaderNumber } from '#logic/records/header-number'
import { listByteTexts, parseHexBytes, parseIdBytes, readInteger } from '#logic/records/hex-text'
import { formatHex, type PayloadPart, type Storage } from '../../decode/index.ts'
import { DecodedRecord } from '../decoded-record.ts'
import { type ByteClue, compileComparisonClue, compileSearchClue } from './byte-clue.ts'
import { compileByteSearch } from './byte-search.ts'
import { FieldReader } from './field-reader.ts'
import { containsInOriginal, listBinaryParts, storesBytes } from './original-text.ts'
import { selectPaths } from './select-path.ts'

const MAX_REMEMBERED_TEXTS = 10_000
const MAX_REMEMBERED_LENGTH = 200

export interface RecordTest {
  /** Returns false if the stored bytes of the record prove that it does not match. Missing if they never do. */
  readonly canMatch?: ((record: RecordView, key: Storage, value: Storage) => boolean) | undefined
  readonly matches: (record: RecordView, partition: number) => boolean
  /** True if the result can depend on the records that were tested before, or on chance. */
  readonly keepsState?: boolean
}

/**
 * Compiles a filter to a `RecordTest`. @throws AppError with code `invalid-input` for an invalid regular expression.
 */
export function compileFilter(
  { or = [], ...filter }: RecordFilter,
  onUnreadableTime?: () => void,
): RecordTest {
  if (or.length === 0) return compileComparison(filter, onUnreadableTime)
  const tests = [filter, ...or].map((comparison) => compileComparison(comparison, onUnreadableTime))
  return {
    canMatch: tests.every(({ canMatch }) => canMatch !== undefined)
      ? (record, key, value) => tests.some(({ canMatch }) => canMatch?.(record, key, value))
      : undefined,
    matches: (record, partition) => tests.some((test) => test.matches(record, partition)),
  }
}

function compileComparison(filter: RecordFilter, onUnreadableTime?: () => void): RecordTest {
  const { target, operator, isNegated } = filter
  const test = isTextSearch(target, operator)
    ? compileTextSearch(filter)
    : withValueField(compileTargetTest(filter, onUnreadableTime), filter, onUnreadableTime)
  return isNegated ? { matches: (record, partition) => !test.matches(record, partition) } : test
}

/** An object is neither equal to a number nor greater, so `value > 20` means the field of `{"sensor": 7, "value": 21}`. */
function withValueField(test: RecordTest, filter: RecordFilter, onUnreadableTime?: () => void): RecordTest {
  if (!mayMeanValueField(filter)) return test
  const target = { type: 'field', path: ['value'] } satisfies FilterTarget
  const { typedText: _, ...comparison } = filter
  const fieldTest = compileFieldTest(target, { ...comparison, target }, onUnreadableTime)
  return {
    matches: (record, partition) => test.matches(record, partition) || fieldTest.matches(record, partition),
  }
}

function isTextSearch({ type }: FilterTarget, operator: FilterOperator): boolean {
  return operator === 'contains' && (type === 'any' || type === 'key' || type === 'value')
}

/** Searches the key, the value and the headers separately, so that a match never spans two of them. */
function compileTextSearch({ target, value, isCaseSensitive }: RecordFilter): RecordTest {
  if (value === '') return { matches: () => true }
  const search = compileByteSearch(value, isCaseSensitive)
  const byteSearches = listByteSearches(value)
  const contains = (bytes: Buffer) =>
    search(bytes) >= 0 || byteSearches.some(({ needle, fits }) => fits(bytes) && bytes.includes(needle))
  const clue = compileSearchClue(
    { value, isCaseSensitive },
    byteSearches.map(({ needle }) => needle),
  )
  const id = parseIdBytes(value)
  const idBytes = id === null ? null : Buffer.from(id, 'latin1')
  const isStoredIn = (record: RecordView, part: PayloadPart) =>
    containsInOriginal(record, part, search) ||
    listBinaryParts(record, part).some(contains) ||
    (idBytes !== null && storesBytes(record, part, idBytes))
  const canContain = (record: RecordView, part: PayloadPart) => isWorthDecoding(clue, record, part)
  return {
    canMatch: compileCanMatch(clue, target),
    matches: (record) => {
      const containsTerm = (part: Buffer | null) => part !== null && contains(part)
      const isIn = (part: PayloadPart) =>
        canContain(record, part) && (containsTerm(record[part]()) || isStoredIn(record, part))
      if (target.type === 'key') return isIn('key')
      if (isIn('value')) return true
      if (target.type === 'value') return false
      if (isIn('key')) return true
      if (record.headerCount === 0) return false
      return record
        .headers()
        .some((header) => contains(Buffer.from(header.key, 'utf8')) || containsTerm(header.value))
    },
  }
}

/** Asks a clue about the parts of a record that a filter compares. */
function compileCanMatch(clue: ByteClue | null, { type }: FilterTarget): RecordTest['canMatch'] {
  if (clue === null) return undefined
  if (type === 'key' || type === 'keyField') return (record, key) => clue(rangeOf(record, 'key'), key)
  if (type === 'value' || type === 'field')
    return (record, _key, value) => clue(rangeOf(record, 'value'), value)
  if (type === 'header') return (record) => clue(rangeOf(record, 'headers'), 'plain')
  if (type !== 'any') return undefined
  return (record, key, value) =>
    clue(rangeOf(record, 'key'), key) ||
    clue(rangeOf(record, 'value'), value) ||
    clue(rangeOf(record, 'headers'), 'plain')
}

function rangeOf(record: RecordView, part: PayloadPart | 'headers') {
  const { bytes, keyStart, keyEnd, valueStart, valueEnd, headersStart, end } = record
  if (part === 'headers') return { bytes, start: headersStart, end }
  return part === 'key'
    ? { bytes, start: keyStart < 0 ? keyEnd : keyStart, end: keyEnd }
    : { bytes, start: valueStart < 0 ? valueEnd : valueStart, end: valueEnd }
}

/** Returns false if the part is encoded, and its bytes prove that it does not match. */
function isWorthDecoding(clue: ByteClue | null, record: RecordView, part: PayloadPart): boolean {
  const storage =
    clue !== null && record instanceof DecodedRecord ? record.decoder.storageOf(record, part) : null
  return storage === null || storage === 'plain' || clue?.(rangeOf(record, part), storage) !== false
}

/**
 * Returns the bytes that a number or hex digits stand for, and in which payloads they count. Bytes also occur in texts by
 * chance, so they count there only if they are written in pairs, as in the inspector.
 */
function listByteSearches(
  text: string,
): { readonly needle: Buffer; readonly fits: (bytes: Buffer) => boolean }[] {
  const searches = listByteTexts(text).map((fieldText) => ({
    needle: Buffer.from(JSON.stringify(fieldText).slice(1, -1)),
    fits: (_bytes: Buffer): boolean => true,
  }))
  if (/^-?\d{1,17}$/.test(text)) {
    const needle = Buffer.alloc(4)
    // The low half of a Long, or a whole Integer.
    const lowHalf = Array.from(text.replace('-', '')).reduce(
      (half, digit) => (half * 10 + Number(digit)) >>> 0,
      0,
    )
    needle.writeUInt32BE((text.startsWith('-') ? -lowHalf : lowHalf) >>> 0)
    searches.push({ needle, fits: (bytes) => readBinaryInteger(bytes) === text })
  }
  const hex = /^[\da-f]{1,7}$/i.test(text) ? null : (parseHexBytes(text) ?? parseIdBytes(text))
  const isInPairs = /^(?:\w\w\s){3}/.test(text)
  const needle = Buffer.from(hex ?? '', 'latin1')
  if (hex !== null)
    searches.push({ needle, fits: (bytes) => isInPairs || (bytes.includes(needle) && isBinary(bytes)) })
  return searches
}

/** The table shows such a payload as its number. */
function readBinaryInteger(bytes: Buffer): string | null {
  return bytes.length <= 8 && bytes[0] !== undefined && bytes[0] % 0xff === 0
    ? readInteger(bytes.toString('hex'))
    : null
}

function isBinary(bytes: Buffer): boolean {
  return typeof readText(bytes) !== 'string'
}

/**
 * Compiles a test that compares one part of the record (`filter.target`, such as a header or the offset) as text. A
 * record that lacks this part does not match.
 */
function compileTargetTest(filter: RecordFilter, onUnreadableTime?: () => void): RecordTest {
  const { target } = filter
  if ('path' in target) return compileFieldTest(target, filter, onUnreadableTime)
  const condition = compileTextPredicate(filter, onUnreadableTime)
  // A header with a null value still counts as existing.
  if (target.type === 'header' && filter.operator === 'exists')
    return { matches: (record) => findHeaders(record, target.name, filter).length > 0 }
  const isNumber = JSON_NUMBER_PATTERN.test(filter.value)
  const hex = parseHexBytes(filter.value) ?? parseIdBytes(filter.value)
  const shownHex = hex !== null && filter.operator === 'equals' ? formatHex(Buffer.from(hex, 'latin1')) : null
  const test = (part: Buffer | string | null) => {
    if (part === null || typeof part === 'string') return part !== null && condition(part)
    const text = part.toString('utf8')
    const integer = isNumber ? readBinaryInteger(part) : null
    if (condition(integer ?? text)) return true
    if (shownHex !== null && part.length === hex?.length && isBinary(part))
      return formatHex(part) === shownHex
    if (target.type !== 'key' && target.type !== 'value') return false
    // Avro's schema "string" and JSON serializers put quotation marks around a text.
    const payloadText = text.startsWith('{"@') ? removeByteMarks(text) : openEnvelope(text)
    const isWrapped = payloadText !== text || (text.startsWith('"') && text.endsWith('"'))
    return isWrapped && condition(readJsonScalar(payloadText, findJsonRoot(payloadText)))
  }
  // The value of a header can be a binary number, but its name is always there.
  const clue =
    target.type === 'header'
      ? compileSearchClue({ ...filter, value: target.name })
      : compileComparisonClue(filter)
  return {
    canMatch: target.type === 'header' && target.name === '' ? undefined : compileCanMatch(clue, target),
    matches: (record, partition) => readTarget(record, partition, filter).some(test),
  }
}

/** Like the name of a field, a name that the record lacks matches in another letter case. */
function findHeaders(record: RecordView, name: string, { isCaseSensitive }: RecordFilter) {
  const headers = record.headers()
  const isExact = isCaseSensitive || headers.some(({ key }) => key === name)
  return headers.filter(({ key }) => (isExact ? key === name : key.toLowerCase() === name.toLowerCase()))
}

function compileFieldTest(
  target: Extract<FilterTarget, { readonly path: unknown }>,
  filter: RecordFilter,
  onUnreadableTime?: () => void,
): RecordTest {
  const { operator } = filter
  const part = target.type === 'field' ? 'value' : 'key'
  const predicate = compileFieldPredicate(target.path, filter, onUnreadableTime)
  // Times seldom repeat, and each one that cannot be read must be reported.
  const inDocument = filter.time === undefined ? rememberResults(predicate.inDocument) : predicate.inDocument
  // A field with a default has a value although it is not set, but it does not exist.
  const reader = new FieldReader({
    part,
    selection: selectPaths([target.path]),
    hasDefaults: operator !== 'exists',
  })
  /** Null if the record lacks the field. */
  const matchesField = (record: RecordView) => {
    const text = reader.read(record)
    return text === null ? null : inDocument(text, reader.otherNames)
  }
  const clue = compileComparisonClue(filter)
  const canFieldMatch = compileCanMatch(clue, target)
  const textTests = part === 'key' ? [] : listTypedTextFilters(filter).map((each) => compileComparison(each))
  const hasText: RecordTest['matches'] = (record, partition) =>
    textTests.length > 0 && textTests.every((test) => test.matches(record, partition))
  const [textSearch] = textTests
  return {
    canMatch:
      canFieldMatch &&
      ((record, key, value) =>
        canFieldMatch(record, key, value) ||
        (textSearch !== undefined && textSearch.canMatch?.(record, key, value) !== false)),
    matches: (record, partition) =>
      isWorthDecoding(clue, record, part)
        ? (matchesField(record) ?? hasText(record, partition))
        : hasText(record, partition) && matchesField(record) === null,
  }
}

/**
 * The text of the selected fields is short, and a state, a name or an amount repeats in many records. Looking up its result is
 * much faster than following the path again. A full table takes no more texts, so unique values cost only that lookup.
 */
function rememberResults(test: FieldPredicate['inDocument']): FieldPredicate['inDocument'] {
  const results = new Map<string, { readonly otherNames: unknown; readonly result: boolean | null }>()
  return (text, otherNames) => {
    if (text.length > MAX_REMEMBERED_LENGTH) return test(text, otherNames)
    const known = results.get(text)
    if (known !== undefined && known.otherNames === otherNames) return known.result
    const result = test(text, otherNames)
    if (results.size < MAX_REMEMBERED_TEXTS) results.set(text, { otherNames, result })
    return result
  }
}

/** Returns what a filter compares. A header can occur several times. */
function readTarget(
  record: RecordView,
  partition: number,
  filter: RecordFilter,
): readonly (Buffer | string | null)[] {
  const { target } = filter
  const readPart = (part: PayloadPart) =>
    filter.operator === 'matches' ? [record[part](), ...listBinaryParts(record, part)] : [record[part]()]
  switch (target.type) {
    case 'partition':
      return [String(partition)]
    case 'offset':
      return [String(record.offset)]
    case 'time':
      return [String(record.timestampMs)]
    case 'key':
    case 'keyField':
      return readPart('key')
    case 'value':
    case 'field':
      return readPart('value')
    case 'any':
      return [...readPart('key'), ...readPart('value'), ...record.headers().map(({ value }) => value)]
    case 'header':
      return findHeaders(record, target.name, filter).map(
        ({ key, value }) => readHeaderNumber(key, value) ?? value,
      )
  }
}

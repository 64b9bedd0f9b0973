/**
 * Compiles the filters of a scan. Most filters test the raw bytes of a record, without decoding the record. Some
 * filters can rule out a whole batch at once, which makes searches fast.
 */
import type { RecordView } from '#broker'
import { readText } from '#broker/serde/text-decoder'
import { JSON_NUMBER_PATTERN } from '#contract/logic/compare-values'
import { findSearchAnchor } from '#contract/logic/escaped-text'
import { ANY_CHILD, compileFieldPredicate, isIndex } from '#contract/logic/field-path'
import { listTypedTextFilters } from '#contract/logic/filter/typed-text'
import { readHeaderNumber } from '#contract/logic/header-number'
import { listByteTexts, parseHexBytes, readInteger } from '#contract/logic/hex-text'
import { findJsonRoot, readJsonScalar } from '#contract/logic/json-outline'
import { openEnvelope } from '#contract/logic/records/wrappers'
import { compileTextPredicate } from '#contract/logic/text-predicate'
import { type FilterOperator, type FilterTarget, type RecordFilter } from '#contract/record-filter'
import { formatHex } from '../payloads/payload-format.ts'
import { BatchSearch } from './batch-search.ts'
import { compileByteSearch } from './byte-search.ts'
import { DecodedRecord } from './decoded-record.ts'
import { compileFieldMatcher } from './field-matcher.ts'
import { compilePayloadSearch, type PayloadSearch } from './payload-search.ts'

export interface RecordTest {
  /** Returns false if no record in the decompressed bytes of a batch can match. */
  readonly canMatch: (bytes: Buffer) => boolean
  /** The same for one record of a batch. Both are only for payloads that need no decoding. */
  readonly canMatchRecord?: (record: RecordView) => boolean
  readonly matches: (record: RecordView, partition: number) => boolean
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
    canMatch: (bytes) => tests.some((test) => test.canMatch(bytes)),
    matches: (record, partition) => tests.some((test) => test.matches(record, partition)),
  }
}

function compileComparison(filter: RecordFilter, onUnreadableTime?: () => void): RecordTest {
  const { target, operator, isNegated } = filter
  const test = isTextSearch(target, operator)
    ? compileTextSearch(filter)
    : compileTargetTest(filter, onUnreadableTime)
  // A negated filter never excludes a batch: if the batch lacks the text, all its records match.
  return isNegated ? { canMatch: () => true, matches: (...args) => !test.matches(...args) } : test
}

function isTextSearch({ type }: FilterTarget, operator: FilterOperator): boolean {
  return operator === 'contains' && (type === 'any' || type === 'key' || type === 'value')
}

/** Searches the key, the value and the headers separately, so that a match never spans two of them. */
function compileTextSearch({ target, value, isCaseSensitive }: RecordFilter): RecordTest {
  if (value === '') return { canMatch: () => true, matches: () => true }
  const search = compileByteSearch(value, isCaseSensitive)
  const byteSearches = listByteSearches(value)
  const contains = (bytes: Buffer) =>
    search(bytes) >= 0 || byteSearches.some(({ needle, fits }) => fits(bytes) && bytes.includes(needle))
  const canPayloadContain = compilePayloadSearch(value, isCaseSensitive)
  // A text that is no part of a decimal or a time, and has no mark of JSON, is in a decoded envelope only if it is in its bytes.
  const isUnchanged = /[^\d.+tze-]/i.test(value) && !/[\s"{}[\]:,]/.test(value)
  const canContain: PayloadSearch = (record, part) => {
    const envelope = isUnchanged && record instanceof DecodedRecord ? record.envelopeOf(part) : null
    return envelope === null ? canPayloadContain(record, part) : contains(envelope)
  }
  const anchor = findSearchAnchor(value)
  const batchSearch = anchor === '' ? null : new BatchSearch(anchor, isCaseSensitive)
  // Remembered for the records of the batch.
  let batch = { bytes: NO_BYTES, hasNeedle: false }
  const hasNeedle = (bytes: Buffer) => {
    if (byteSearches.length > 0 && bytes !== batch.bytes)
      batch = { bytes, hasNeedle: byteSearches.some(({ needle }) => bytes.includes(needle)) }
    return batch.hasNeedle
  }
  return {
    canMatch: (bytes) =>
      (batchSearch?.mayBeInBatch(bytes) !== false && (anchor === value || search(bytes) >= 0)) ||
      hasNeedle(bytes),
    canMatchRecord: (record) => batchSearch?.mayBeIn(record) !== false || hasNeedle(record.bytes),
    matches: (record) => {
      const containsTerm = (part: Buffer | null) => part !== null && contains(part)
      if (target.type === 'key') return canContain(record, 'key') && containsTerm(record.key())
      if (canContain(record, 'value') && containsTerm(record.value())) return true
      if (target.type === 'value') return false
      if (canContain(record, 'key') && containsTerm(record.key())) return true
      if (record.headerCount === 0) return false
      return record
        .headers()
        .some((header) => contains(Buffer.from(header.key, 'utf8')) || containsTerm(header.value))
    },
  }
}

const NO_BYTES: Buffer = Buffer.alloc(0)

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
  const hex = /^[\da-f]{1,7}$/i.test(text) ? null : parseHexBytes(text)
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
  if (target.type === 'field') return compileFieldTest(target.path, filter, onUnreadableTime)
  const condition =
    target.type === 'keyField'
      ? compileFieldPredicate(target.path, filter, onUnreadableTime).inDocument
      : compileTextPredicate(filter, onUnreadableTime)
  // A header with a null value still counts as existing.
  if (target.type === 'header' && filter.operator === 'exists')
    return { canMatch: () => true, matches: (record) => findHeaders(record, target.name, filter).length > 0 }
  const isNumber = JSON_NUMBER_PATTERN.test(filter.value)
  const hex = parseHexBytes(filter.value)
  const shownHex = hex !== null && filter.operator === 'equals' ? formatHex(Buffer.from(hex, 'latin1')) : null
  const test = (part: Buffer | string | null) => {
    if (part === null || typeof part === 'string') return part !== null && condition(part) === true
    const text = part.toString('utf8')
    const integer = isNumber ? readBinaryInteger(part) : null
    if (condition(integer ?? text)) return true
    if (shownHex !== null && part.length === hex?.length && isBinary(part))
      return formatHex(part) === shownHex
    if (target.type !== 'key' && target.type !== 'value') return false
    // Avro's schema "string" and JSON serializers put quotation marks around a text.
    const payloadText = openEnvelope(text)
    const isWrapped = payloadText !== text || (text.startsWith('"') && text.endsWith('"'))
    return isWrapped && condition(readJsonScalar(payloadText, findJsonRoot(payloadText))) === true
  }
  const searchName = compileByteSearch(target.type === 'header' ? target.name : '', filter.isCaseSensitive)
  return {
    canMatch: (bytes) => searchName(bytes) >= 0,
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
  path: readonly string[],
  filter: RecordFilter,
  onUnreadableTime?: () => void,
): RecordTest {
  const { operator, value, isCaseSensitive } = filter
  const matchesField = compileFieldMatcher(path, filter, onUnreadableTime)
  // An equal time can have any text.
  const isSearch = operator === 'contains' || (operator === 'equals' && filter.time === undefined)
  const canContain = compilePayloadSearch(isSearch ? value : '', isCaseSensitive)
  const fieldName = path.findLast((name) => !isIndex(name) && name !== ANY_CHILD)
  // Skip batches that lack the field name. Do this only if the name has no special characters, because the JSON text
  // might contain such characters in escaped form.
  const search =
    fieldName !== undefined && /^[\w-]+$/.test(fieldName)
      ? compileByteSearch(fieldName, isCaseSensitive)
      : null
  const textTests = listTypedTextFilters(filter).map((each) => compileComparison(each))
  const hasText: RecordTest['matches'] = (record, partition) =>
    textTests.length > 0 && textTests.every((test) => test.matches(record, partition))
  return {
    canMatch: (bytes) => search === null || search(bytes) >= 0,
    matches: (record, partition) =>
      canContain(record, 'value')
        ? (matchesField(record) ?? hasText(record, partition))
        : hasText(record, partition) && matchesField(record) === null,
  }
}

/** Returns what a filter compares. A header can occur several times. */
function readTarget(
  record: RecordView,
  partition: number,
  filter: RecordFilter,
): readonly (Buffer | string | null)[] {
  const { target } = filter
  switch (target.type) {
    case 'partition':
      return [String(partition)]
    case 'offset':
      return [String(record.offset)]
    case 'time':
      return [String(record.timestampMs)]
    case 'key':
    case 'keyField':
      return [record.key()]
    case 'value':
    case 'field':
      return [record.value()]
    case 'any':
      return [record.key(), record.value(), ...record.headers().map(({ value }) => value)]
    case 'header':
      return findHeaders(record, target.name, filter).map(
        ({ key, value }) => readHeaderNumber(key, value) ?? value,
      )
  }
}

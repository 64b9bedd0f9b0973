/** Writes the SQL that applies the filter, the range and a sort or a count to the whole topic. */

import { ANY_CHILD, isIndex } from '#broker/base/paths/value-view'
import { findEnvelope } from '#broker/base/paths/wrappers'
import { JSON_NUMBER_PATTERN } from '#contract/logic/filter/compare-values'
import { pathText, targetText } from '#contract/logic/filter/condition'
import { NUMBER_START } from '#contract/logic/filter/text-predicate'
import { fieldColumnId, pathOfColumn } from '#contract/logic/records/cells'
import { listByteTexts, parseHexBytes } from '#contract/logic/records/hex-text'
import { quoteIdentifier, quoteStringLiteral } from '#contract/logic/sql/sql-text'
import { parseDurationValue } from '#contract/logic/time/parse-duration'
import type { PayloadPreview, ScanInput } from '#contract/messages'
import type { RecordFilter } from '#contract/record-filter'
import type { RecordSort } from '#contract/views'
import type { TableField } from '../../../domain/records/table/table-fields.ts'

const RESULT_ROWS = 1_000
/** A DOUBLE keeps this many digits. */
const MAX_DOUBLE_DIGITS = 15

const SYMBOLS = { equals: '=', less: '<', atMost: '<=', greater: '>', atLeast: '>=' } as const
const RECORD_COLUMNS: Readonly<Record<string, string>> = {
  record: '_partition',
  timestamp: '_timestamp',
  key: '_key',
  size: '_value_size',
  schema: '_schema_id',
  headers: 'cardinality(_headers)',
}

/** SQL calls a field with one of these names `value._key`. */
const RENAMED_FIELD = /^_(key|partition|offset|timestamp|headers|value)$/i
/** These are renamed only in some statements. An empty name gets no column. */
const UNREACHABLE_FIELD = /^(_(bytes|key_size|value_size|schema_id))?$/i

type Fields = ReadonlyMap<
  string,
  Pick<TableField, 'path' | 'kind' | 'type' | 'isDigits' | 'isKnown'> &
    Partial<Pick<TableField, 'storedPath' | 'isSometimesList'>>
>
type Question = { readonly sort: RecordSort } | { readonly countBy: string }

export interface ViewSql {
  readonly text: string
  /** False if a comment names a part of the filter that the statement lacks. */
  readonly isComplete: boolean
}

/** Returns null for a column that SQL does not have. `keys` are some keys of the topic. */
export function toViewSql(
  input: ScanInput & { readonly keys?: readonly PayloadPreview[] },
  fields: Fields,
  question: Question,
): ViewSql | null {
  const columnId = 'sort' in question ? question.sort.columnId : question.countBy
  const path = pathOfColumn(columnId)
  const column = path === null ? (RECORD_COLUMNS[columnId] ?? null) : toColumn(path, fields)
  if (column === null || input.topics !== undefined) return null
  const omissions = [
    ...(input.predicate === '' ? [] : ['the JavaScript condition']),
    ...(input.from.type === 'group' ? ['the start at the offsets of a group'] : []),
    ...(input.isolation === 'readUncommitted' ? ['uncommitted records'] : []),
    ...listUnreadLists(path, input.filters, fields).map((list) => `records with a list of ${list}`),
  ]
  const conditions = listRangeConditions(input)
  // A filter sees the number in a binary key and the payload of an envelope, and `_key` does not.
  const hasBinaryKey = input.keys?.some(({ kind }) => kind === 'binary')
  const hasEnvelope = input.keys?.some(({ text }) => findEnvelope(text) !== null)
  const convert = (comparison: RecordFilter) => {
    const { target } = comparison
    if (
      target.type === 'key' &&
      hasBinaryKey &&
      comparison.operator === 'equals' &&
      /^\d{1,17}$/.test(comparison.value)
    )
      return `TRY_CAST(_key AS BIGINT) ${comparison.isNegated ? 'IS DISTINCT FROM' : '='} ${comparison.value}`
    if (target.type === 'key' && (hasBinaryKey || hasEnvelope)) return null
    const isWrapped = target.type === 'keyField' && hasEnvelope && target.path[0] !== 'payload'
    return toCondition(
      isWrapped ? { ...comparison, target: { ...target, path: ['payload', ...target.path] } } : comparison,
      fields,
    )
  }
  for (const filter of input.filters) {
    const alternatives = [filter, ...(filter.or ?? [])].map(convert)
    if (alternatives.includes(null))
      omissions.push(`the condition on ${targetText(filter.target) || JSON.stringify(filter.value)}`)
    else conditions.push(alternatives.length > 1 ? `(${alternatives.join(' OR ')})` : alternatives.join(''))
  }
  const direction = 'sort' in question && question.sort.isDescending ? ' DESC' : ''
  const field = fields.get(columnId)
  const sortKeys = [
    ...(field?.isDigits ? [`TRY_CAST(${column} AS DOUBLE)`] : []),
    ...(field?.type.startsWith('duration') ? [`TRY_CAST(rtrim(${column}, 's') AS DOUBLE)`] : []),
    // A field with mixed types is text in SQL, where 10 comes before 9.
    ...(field?.kind === 'mixed' ? [`TRY_CAST(${column}::VARCHAR AS DOUBLE)`] : []),
    ...(field?.kind === 'array' ? [`len(${column})`] : []),
    column,
    ...(columnId === 'record' ? ['_offset'] : []),
  ]
  const counted = field?.kind === 'array' ? `unnest(list_distinct(${column}))` : column
  const lines = [
    ...omissions.map((omission) => `-- Left out, because SQL has no equal: ${omission.replace(/\s+/g, ' ')}`),
    `SELECT ${'sort' in question ? '*' : `${counted} AS value`}`,
    `FROM ${quoteIdentifier(input.topic)}`,
    ...conditions.map((condition, index) => `${index === 0 ? 'WHERE' : '  AND'} ${condition}`),
    ...('sort' in question ? [`ORDER BY ${sortKeys.map((key) => key + direction).join(', ')}`] : []),
  ]
  const statement = 'sort' in question ? lines : countLines(lines, omissions.length)
  return { text: `${statement.join('\n')}\nLIMIT ${RESULT_ROWS};`, isComplete: omissions.length === 0 }
}

/** A path in SQL finds nothing in a record that has a list where others have an object. A filter and a column do. */
function listUnreadLists(
  column: readonly string[] | null,
  filters: ScanInput['filters'],
  fields: Fields,
): string[] {
  const paths = filters
    .flatMap((filter) => [filter, ...(filter.or ?? [])])
    .flatMap(({ target }) => (target.type === 'field' ? [target.path] : []))
  const parents = [column ?? [], ...paths].flatMap((path) => path.map((_, length) => path.slice(0, length)))
  return [
    ...new Set(
      parents
        .filter((path) => fields.get(fieldColumnId(path))?.isSometimesList)
        .map((path) => pathText(path.slice(-1))),
    ),
  ]
}

/** A list cannot be taken apart and grouped in one SELECT. */
function countLines(lines: readonly string[], commentCount: number): string[] {
  const innerLines = lines.slice(commentCount).map((line) => `  ${line}`)
  return [
    ...lines.slice(0, commentCount),
    'SELECT value, count(*) AS records',
    'FROM (',
    ...innerLines,
    ')',
    'GROUP BY value',
    'ORDER BY records DESC',
  ]
}

/** Returns null if the name would select no column, or that of another field: SQL ignores letter case. */
function toColumn(path: readonly string[], fields: Fields): string | null {
  const storedPath = fields.get(fieldColumnId(path))?.storedPath ?? path
  const wrappers = storedPath.slice(0, -path.length)
  if (wrappers.includes('0')) return null
  // SQL chooses the row of a change event as a filter does, so the path must not name one of the two.
  const isInRow = /^(?:after|before)$/.test(wrappers.at(-1) ?? '')
  const [name = '', ...names] = isInRow ? [...wrappers.slice(0, -1), ...path] : storedPath
  const hasTwin = [...fields.values()].some(
    ({ path: [other = ''], isKnown }) =>
      isKnown && other !== name && other.toLowerCase() === name.toLowerCase(),
  )
  if (hasTwin || UNREACHABLE_FIELD.test(name)) return null
  if (!RENAMED_FIELD.test(name)) return [name, ...names].map(quoteIdentifier).join('.')
  return isInRow ? null : [`value.${name}`, ...names].map(quoteIdentifier).join('.')
}

const toTimestamp = (ms: number | string) => `epoch_ms(${BigInt(ms)})`

function listRangeConditions({ from, to, partitions }: ScanInput): string[] {
  return [
    ...(partitions.length > 0 ? [`_partition IN (${partitions.join(', ')})`] : []),
    ...(from.type === 'offset' ? [`_offset >= ${from.offset}`] : []),
    ...(from.type === 'timestamp' ? [`_timestamp >= ${formatTimestamp(from.timestampMs)}`] : []),
    ...(to.type === 'offset' ? [`_offset < ${to.offset}`] : []),
    ...(to.type === 'timestamp' ? [`_timestamp < ${formatTimestamp(to.timestampMs)}`] : []),
  ]
}

function formatTimestamp(ms: number | string): string {
  const date = new Date(Number(ms))
  return date.getUTCFullYear() <= 9_999
    ? `TIMESTAMP '${date.toISOString().slice(0, -1).replace('T', ' ')}'`
    : toTimestamp(ms)
}

/** Returns null if SQL would select other records. */
function toCondition(filter: RecordFilter, fields: Fields): string | null {
  const condition = toPositiveCondition(filter, fields)
  // A record without the field satisfies a negated condition.
  return condition !== null && filter.isNegated ? `(${condition}) IS NOT TRUE` : condition
}

function toPositiveCondition(filter: RecordFilter, fields: Fields): string | null {
  const { target, operator, value } = filter
  const symbol =
    operator === 'contains' || operator === 'matches' || operator === 'exists' ? null : SYMBOLS[operator]
  switch (target.type) {
    case 'partition':
    case 'offset':
      return symbol && `_${target.type} ${symbol} ${BigInt(value)}`
    case 'time':
      return symbol && `_timestamp ${symbol} ${formatTimestamp(value)}`
    case 'key':
      return compareText('_key', filter)
    case 'header':
      return compareText(toHeader(quoteStringLiteral(target.name), filter), filter)
    case 'keyField':
      return compareInJson('_key', target.path, filter)
    case 'field':
      return compareField(target.path, fields, filter)
    default:
      // A search of the text also sees the names of fields, and the punctuation of JSON.
      return null
  }
}

/** Compares a field of a column that holds JSON as text. */
function compareInJson(column: string, path: readonly string[], filter: RecordFilter): string | null {
  if (path.some((name) => name === ANY_CHILD || isIndex(name))) return null
  const steps = path.map(
    (name, index) => ` ${index === path.length - 1 ? '->>' : '->'} ${quoteStringLiteral(name)}`,
  )
  return compareText(`(TRY_CAST(${column} AS JSON)${steps.join('')})`, filter)
}

function toHeader(name: string, { isCaseSensitive }: RecordFilter): string {
  const inAnyCase = `[entry.value FOR entry IN map_entries(_headers) IF lower(entry.key) = lower(${name})][1]`
  return isCaseSensitive ? `_headers[${name}]` : inAnyCase
}

function compareField(typedPath: readonly string[], fields: Fields, filter: RecordFilter): string | null {
  const { operator, value } = filter
  // `log.level` is also the one name "log.level".
  const path = fields.get(fieldColumnId([typedPath.join('.')]))?.isKnown ? [typedPath.join('.')] : typedPath
  const textLength = path.findIndex(
    (_, length) => fields.get(fieldColumnId(path.slice(0, length)))?.kind === 'text',
  )
  const textColumn = textLength < 0 ? null : toColumn(path.slice(0, textLength), fields)
  if (textColumn !== null && operator !== 'exists' && value.toLowerCase() !== 'null')
    return compareInJson(textColumn, path.slice(textLength), filter)
  const field = fields.get(fieldColumnId(path))
  const column = toColumn(path, fields)
  if (field === undefined || column === null) return null
  // The table shows ids of bytes in hex, and SQL does not.
  if (/^(?:bytes|fixed)/.test(field.type) && parseHexBytes(value) !== null) {
    const texts = operator === 'equals' ? listByteTexts(value) : []
    const toLiteral = (text: string) => `(${quoteStringLiteral(JSON.stringify(text))}::JSON ->> '$')`
    return texts.length === 0 ? null : `${column} IN (${texts.map(toLiteral).join(', ')})`
  }
  // In SQL, a null and a missing field are the same.
  if (operator === 'exists' || value.toLowerCase() === 'null') return null
  const symbol = operator === 'contains' || operator === 'matches' ? null : SYMBOLS[operator]
  switch (field.kind) {
    case 'number':
      if (!field.isDigits)
        return symbol !== null && JSON_NUMBER_PATTERN.test(value) ? `${column} ${symbol} ${value}` : null
      return compareText(column, filter)
    case 'time':
      return symbol && filter.time ? compareInstant(column, symbol, BigInt(filter.time.instantNs)) : null
    case 'text':
    case 'enum':
    case 'boolean':
      return compareText(`${column}::VARCHAR`, filter)
    default:
      return null
  }
}

/** Returns null for a time between two microseconds, which the timestamps of SQL cannot tell apart. */
function compareInstant(column: string, symbol: string, instantNs: bigint): string | null {
  if (instantNs % 1_000_000n === 0n)
    return `${column} ${symbol} ${formatTimestamp(Number(instantNs / 1_000_000n))}`
  return instantNs % 1_000n === 0n ? `${column} ${symbol} make_timestamp(${instantNs / 1_000n})` : null
}

function compareText(
  text: string,
  { operator, value, isCaseSensitive, time, isText }: RecordFilter,
): string | null {
  // A filter reads such a text as a time in several forms, which one cast does not cover.
  if (time !== undefined && !JSON_NUMBER_PATTERN.test(value)) return null
  const literal = quoteStringLiteral(value)
  const [left, right] = isCaseSensitive ? [text, literal] : [`lower(${text})`, `lower(${literal})`]
  if (operator === 'exists') return `${text} IS NOT NULL`
  if (operator === 'contains') return `contains(${left}, ${right})`
  if (operator === 'matches') return `regexp_matches(${text}, ${literal}${isCaseSensitive ? '' : ", 'i'"})`
  if (parseDurationValue(value) !== null) return null
  const symbol = SYMBOLS[operator]
  if ((isText && operator === 'equals') || !JSON_NUMBER_PATTERN.test(value))
    return operator === 'equals' ? `${left} = ${right}` : `${text} ${symbol} ${literal}`
  // A filter compares two numbers as numbers, and anything else as text.
  if (value.length > MAX_DOUBLE_DIGITS) return operator === 'equals' ? `${text} = ${literal}` : null
  const otherNumbers = operator === 'equals' || isText ? '' : '|-?(0|[1-9]\\d*)(\\.\\d+)?s|-Infinity'
  const isNumber = `regexp_full_match(${text}, '-?(0|[1-9]\\d*)(\\.\\d+)?([eE][+-]?\\d+)?${otherNumbers}')`
  const number = operator === 'equals' ? text : `rtrim(${text}, 's')`
  const hasOrder =
    operator === 'equals' || isText ? '' : `regexp_matches(${text}, '${NUMBER_START.source}') AND `
  return `if(${isNumber}, TRY_CAST(${number} AS DOUBLE) ${symbol} ${value}, ${hasOrder}${text} ${symbol} ${literal})`
}

/** Writes the SQL that applies the filter, the range and a sort or a count to the whole topic. */

import { ANY_CHILD, findEnvelope, isIndex, parseDurationValue, SECONDS_PATTERN } from '#broker/data'
import type { RecordSort } from '#contract/app/views'
import type { PayloadPreview, ScanInput } from '#contract/kafka/messages'
import type { RecordFilter } from '#contract/types/record-filter'
import { JSON_NUMBER_PATTERN, LOOSE_NUMBER_PATTERN } from '#logic/filter/compare-values'
import { targetText } from '#logic/filter/condition'
import { isMixedCaseId } from '#logic/filter/letter-case'
import { NUMBER_START } from '#logic/filter/text-predicate'
import { fieldColumnId, pathOfColumn } from '#logic/records/cells'
import { listEqualByteTexts, parseHexBytes } from '#logic/records/hex-text'
import { quoteIdentifier, quoteStringLiteral } from '#logic/sql/sql-text'
import type { TableField } from '../../../domain/records/table/table-fields.ts'
import { findPathFacts, type PathFacts } from './path-facts.ts'

const RESULT_ROWS = 1_000
/** A DOUBLE keeps this many digits. */
const MAX_DOUBLE_DIGITS = 15

/** A date or a timestamp without a zone, and a time of day. SQL keeps microseconds. */
const LOCAL_TIME = /^\d{4}-\d\d-\d\d(?:[T ]\d\d:\d\d:\d\d(?:\.\d{1,6})?)?$/
const TIME_OF_DAY = /^\d\d:\d\d(?::\d\d(?:\.\d{1,6})?)?$/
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
/** What is known about the topic. `values` are those of the loaded records. */
interface Topic {
  readonly fields: Fields
  readonly values: readonly PayloadPreview[]
}

type Question = { readonly sort: RecordSort } | { readonly countBy: string }

export interface ViewSql {
  /** Empty if there is a refusal, because a statement without a part of the filter would give another answer. */
  readonly text: string
  /** A sentence that names the part for which SQL has no equal, or null. */
  readonly refusal: string | null
}

/** Returns null for a column that SQL does not have. `keys` and `values` are those of some records of the topic. */
export function toViewSql(
  input: ScanInput & Partial<Record<'keys' | 'values', readonly PayloadPreview[]>>,
  fields: Fields,
  question: Question,
): ViewSql | null {
  const columnId = 'sort' in question ? question.sort.columnId : question.countBy
  const path = pathOfColumn(columnId)
  const column = path === null ? (RECORD_COLUMNS[columnId] ?? null) : toColumn(path, fields)
  if (column === null) return null
  const topic = { fields, values: input.values ?? [] }
  const omissions = [
    ...(input.predicate === '' ? [] : ['the JavaScript condition']),
    ...(input.from.type === 'group' ? ['the start at the offsets of a group'] : []),
    ...(input.isolation === 'readUncommitted' ? ['uncommitted records'] : []),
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
      topic,
    )
  }
  for (const filter of input.filters) {
    const alternatives = [filter, ...(filter.or ?? [])].map(convert)
    if (alternatives.includes(null))
      omissions.push(`the condition on ${targetText(filter.target) || JSON.stringify(filter.value)}`)
    else conditions.push(alternatives.length > 1 ? `(${alternatives.join(' OR ')})` : alternatives.join(''))
  }
  if (omissions.length > 0)
    return { text: '', refusal: `SQL cannot express ${omissions.join(', or ').replace(/\s+/g, ' ')}.` }
  const direction = 'sort' in question && question.sort.isDescending ? ' DESC' : ''
  const operand = path === null ? null : toOperand(path, topic, true)
  const counted =
    operand?.isList && !operand.facts.areTimeArrays ? `unnest(list_distinct(${operand.sql}))` : column
  const sortKeys =
    operand === null
      ? [column, ...(columnId === 'record' ? ['_offset'] : [])].map((key) => key + direction)
      : listSortKeys(operand, direction)
  const lines = [
    `SELECT ${'sort' in question ? '*' : `${counted} AS value`}`,
    `FROM ${quoteIdentifier(input.topic)}`,
    ...conditions.map((condition, index) => `${index === 0 ? 'WHERE' : '  AND'} ${condition}`),
    ...('sort' in question ? [`ORDER BY ${sortKeys.join(', ')}`] : []),
  ]
  const statement = 'sort' in question ? lines : countLines(lines)
  return { text: `${statement.join('\n')}\nLIMIT ${RESULT_ROWS};`, refusal: null }
}

/** A field in SQL. */
interface Operand {
  readonly sql: string
  readonly isList: boolean
  /** True if the items of the list were cast to text. */
  readonly isCast: boolean
  readonly field: ReturnType<Fields['get']>
  readonly facts: PathFacts
}

function toOperand(
  typedPath: readonly string[],
  { fields, values }: Topic,
  isCaseSensitive: boolean,
): Operand | null {
  const facts = findPathFacts(values, typedPath, isCaseSensitive)
  const path = facts.names
  const column = path && toColumn(path, fields)
  if (path === null || column === null) return null
  const field = fields.get(fieldColumnId(path))
  // A record that is not loaded can repeat any element of XML, or have a list in a field of mixed types. So both must fit.
  if (values.some(({ format }) => format === 'xml') || (field?.kind === 'mixed' && field.type !== '')) {
    const sql = `if(typeof(${column}) LIKE '%[]', TRY_CAST(${column} AS VARCHAR[]), [${column}::VARCHAR])`
    return { sql, isList: true, isCast: true, field, facts }
  }
  const hasList = path.some((_, index) => {
    const { kind, isSometimesList } = fields.get(fieldColumnId(path.slice(0, index + 1))) ?? {}
    return kind === 'array' || isSometimesList
  })
  return { sql: column, isList: hasList || facts.passesList || facts.endsInList, isCast: false, field, facts }
}

/** Follows `sort-records.ts`. The cell of a path through a list shows its first value. */
function listSortKeys({ sql, isList, isCast, field, facts }: Operand, direction: string): string[] {
  if (facts.areTimeArrays && !facts.passesList) return [sql + direction]
  if (isList && (facts.endsInList || field?.kind === 'array') && !facts.passesList)
    return [`len(${sql})`, sql].map((key) => key + direction)
  const value = !isList ? sql : facts.hasNull ? `${sql}[1]` : `list_any_value(${sql})`
  const { kinds, texts } = facts
  if (
    field?.type.startsWith('duration') ||
    (texts.length > 0 && texts.every((text) => SECONDS_PATTERN.test(text)))
  )
    return [`TRY_CAST(rtrim(${value}, 's') AS DOUBLE)`, `${value}::VARCHAR`].map((key) => key + direction)
  // The table sorts as a dictionary does, and puts `a9` before `a10`.
  const hasNumbers = texts.some((text) => /\d/.test(text) && !/^\d{4}-\d\d-\d\d|^\d\d:\d\d/.test(text))
  const padded = `regexp_replace(regexp_replace(${value}::VARCHAR, '\\d+', repeat('0', 20) || '\\0', 'g'), '\\d*(\\d{20})', '\\1', 'g')`
  const textKey = `${hasNumbers ? padded : `${value}::VARCHAR`} COLLATE en${direction}`
  // Numbers in strings are text in SQL, where 10 comes before 9. A DOUBLE cannot tell long ids apart.
  const numberKeys = ['DOUBLE', 'DECIMAL(38, 10)'].map(
    (type) => `TRY_CAST(${value}::VARCHAR AS ${type})${direction}`,
  )
  if (field?.isDigits || (isCast && field?.kind === 'number')) return numberKeys
  const isText = field?.kind === 'text' || field?.kind === 'enum'
  if (field?.kind !== 'mixed' && !(isText && kinds.has('digits')))
    return [isText ? textKey : value + direction]
  // Words follow the numbers, and a descending order reverses that.
  return [
    `${value} IS NULL`,
    ...numberKeys.map((key) => (direction === '' ? key : `${key} NULLS FIRST`)),
    textKey,
  ]
}

/** A list cannot be taken apart and grouped in one SELECT. */
function countLines(lines: readonly string[]): string[] {
  const innerLines = lines.map((line) => `  ${line}`)
  return [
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
function toCondition(filter: RecordFilter, topic: Topic): string | null {
  const condition = toPositiveCondition(filter, topic)
  // A record without the field satisfies a negated condition.
  return condition !== null && filter.isNegated ? `(${condition}) IS NOT TRUE` : condition
}

function toPositiveCondition(filter: RecordFilter, topic: Topic): string | null {
  const { target, operator, value } = filter
  const symbol =
    operator === 'contains' || operator === 'matches' || operator === 'exists' ? null : SYMBOLS[operator]
  switch (target.type) {
    case 'partition':
    case 'offset':
      return symbol && `_${target.type} ${symbol} ${BigInt(value)}`
    case 'time':
      if (filter.time?.end)
        return symbol && compareTime('_timestamp', { symbol, time: filter.time }, 'instantNs')
      return symbol && `_timestamp ${symbol} ${formatTimestamp(value)}`
    case 'key':
      return compareText('_key', filter)
    case 'header':
      return compareText(toHeader(quoteStringLiteral(target.name), filter), filter)
    case 'keyField':
      return compareInJson('_key', target.path, filter)
    case 'field':
      return compareField(target.path, topic, filter)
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

function compareField(typedPath: readonly string[], topic: Topic, filter: RecordFilter): string | null {
  const { fields } = topic
  const { operator, value } = filter
  // `log.level` is also the one name "log.level".
  const path = fields.get(fieldColumnId([typedPath.join('.')]))?.isKnown ? [typedPath.join('.')] : typedPath
  const isInText = path.some((_, length) => fields.get(fieldColumnId(path.slice(0, length)))?.kind === 'text')
  const operand = toOperand(path, topic, filter.isCaseSensitive)
  // In SQL, a null and a missing field are the same.
  const meansNull = operator === 'equals' ? value.toLowerCase() === 'null' : /null/i.test(value)
  if (operand === null || meansNull) return null
  if (operator === 'exists') return filter.skipsNull ? testExistence(path, operand, topic) : null
  const { sql, isList, field, facts } = operand
  const symbol = operator === 'contains' || operator === 'matches' ? null : SYMBOLS[operator]
  const time = JSON_NUMBER_PATTERN.test(value) || operand.isCast || facts.passesList ? undefined : filter.time
  if (symbol && time && (facts.areEpochs || facts.areTimeArrays))
    return compareTime(sql, { symbol, time }, facts.areEpochs ? 'instantNs' : 'wallClockNs')
  // A string has a list in SQL only if the records that SQL reads have one, and the type of its items is unknown.
  if (facts.isInText && isList) return null
  if (isInText && !isList)
    return ordersNumbers(operand, filter) ? `${sql} ${symbol} ${value}` : compareText(sql, filter)
  if (field === undefined && facts.kinds.size === 0) return null
  if (!isList) return compareValue(sql, operand, filter)
  // A filter also tests the JSON of the whole list.
  if (facts.endsInList && (operator === 'matches' || /^$|[[\]",\\]/.test(value))) return null
  const condition = compareValue('item', operand, filter)
  return condition && `list_bool_or([${condition} FOR item IN ${sql}])`
}

/**
 * True if SQL orders the text as the filter does, because all loaded values are numbers. If another record has a word there, the
 * statement fails and names the cast. SQL reads a version such as `1.10` as text.
 */
function ordersNumbers({ sql, facts: { kinds } }: Operand, filter: RecordFilter): boolean {
  const { operator, value, number, isText } = filter
  const isOrdering = !['equals', 'contains', 'matches', 'exists'].includes(operator)
  const isNumber =
    !isText && number === undefined && value.length <= MAX_DOUBLE_DIGITS && JSON_NUMBER_PATTERN.test(value)
  const hasOnlyNumbers = kinds.size > 0 && [...kinds].every((kind) => kind === 'number' || kind === 'digits')
  return isOrdering && isNumber && hasOnlyNumbers && !/version|release/i.test(sql)
}

/** A null counts as missing, as it does in SQL. */
function testExistence(
  path: readonly string[],
  { sql, isCast, facts }: Operand,
  { fields, values }: Topic,
): string | null {
  // A field of proto2 that is not set is missing, although SQL has its default.
  const stored = values.map((value) => ({ ...value, textWithDefaults: value.text }))
  if (findPathFacts(stored, path, false).valueCount !== facts.valueCount) return null
  const parents = path.slice(1).map((_, index) => path.slice(0, index + 1))
  const passesList =
    facts.passesList ||
    parents.some(
      (parent) =>
        fields.get(fieldColumnId(parent))?.kind === 'array' ||
        findPathFacts(values, parent, false).endsInList,
    )
  // The lists in the items become one list, in which an empty one leaves no trace.
  if (passesList) return facts.endsInList ? null : `list_count(${sql}) > 0`
  return isCast ? `list_count(${sql}) > 0` : `${sql} IS NOT NULL`
}

/** Returns the kind that decides how the values of a field, or the items of a list, are compared. */
function findKind({ field, facts: { kinds }, isCast }: Operand): TableField['kind'] | 'digits' | null {
  const hasOnly = (...allowed: string[]) =>
    kinds.size > 0 && [...kinds].every((kind) => allowed.includes(kind))
  if (
    field !== undefined &&
    field.kind !== 'array' &&
    field.kind !== 'mixed' &&
    !kinds.has('nested') &&
    !kinds.has('union')
  )
    return field.isDigits || (isCast && field.kind === 'number') ? 'digits' : field.kind
  if (field?.kind === 'mixed' && field.type !== '')
    return hasOnly('number', 'digits', 'text', 'boolean') ? 'mixed' : null
  if (hasOnly('number')) return isCast ? 'digits' : 'number'
  if (hasOnly('time')) return 'time'
  if (hasOnly('number', 'digits')) return 'digits'
  return hasOnly('text', 'digits', 'time') || hasOnly('boolean') ? 'text' : null
}

function compareValue(column: string, operand: Operand, filter: RecordFilter): string | null {
  const { operator, value } = filter
  const { field, facts, isCast } = operand
  // The table shows ids of bytes in hex, and SQL does not.
  if (/^(?:bytes|fixed)/.test(field?.type ?? '') && parseHexBytes(value) !== null) {
    const texts = operator === 'equals' ? listEqualByteTexts(value) : []
    const toLiteral = (text: string) => `(${quoteStringLiteral(JSON.stringify(text))}::JSON ->> '$')`
    return texts.length === 0 ? null : `${column} IN (${texts.map(toLiteral).join(', ')})`
  }
  const symbol =
    operator === 'contains' || operator === 'matches' || operator === 'exists' ? null : SYMBOLS[operator]
  switch (findKind(operand)) {
    case 'number': {
      const number = filter.number ?? value
      return symbol !== null && JSON_NUMBER_PATTERN.test(number) ? `${column} ${symbol} ${number}` : null
    }
    case 'mixed': {
      // A filter does not order a number against a word, but in this column both are text.
      const isOrdering = symbol !== null && symbol !== '='
      return isOrdering && !JSON_NUMBER_PATTERN.test(value) ? null : compareText(column, filter)
    }
    case 'digits':
      return compareText(`${column}::VARCHAR`, filter)
    case 'time': {
      if (facts.areEpochs)
        return symbol && JSON_NUMBER_PATTERN.test(value) ? `${column} ${symbol} ${value}` : null
      const time = isCast ? `TRY_CAST(${column} AS TIMESTAMPTZ)` : column
      return symbol && filter.time ? compareTime(time, { symbol, time: filter.time }, 'instantNs') : null
    }
    case 'text': {
      const condition = symbol && compareTimeText(column, { symbol, texts: facts.texts }, filter)
      // SQL writes a timestamp in another way than the record does.
      const hasTimestamps =
        facts.texts.length > 0 && facts.texts.every((text) => /^\d{4}-\d\d-\d\d[T ]\d\d:/.test(text))
      // A cast would hide a list in a record that is not loaded. Without one, the statement fails instead.
      const isWords = field?.type === 'string' && facts.texts.some((text) => /^\D/.test(text))
      return (
        condition ?? (hasTimestamps ? null : compareText(isWords ? column : `${column}::VARCHAR`, filter))
      )
    }
    case 'enum':
    case 'boolean':
      return compareText(`${column}::VARCHAR`, filter)
    default:
      return null
  }
}

/** Compares a field whose `texts` are all dates, local timestamps, times of day or durations. Returns null for any other field. */
function compareTimeText(
  column: string,
  { symbol, texts }: { readonly symbol: string; readonly texts: readonly string[] },
  { value, time, isText }: RecordFilter,
): string | null {
  const areAll = (pattern: RegExp) => !isText && texts.length > 0 && texts.every((text) => pattern.test(text))
  if (time !== undefined && areAll(LOCAL_TIME))
    return compareTime(`TRY_CAST(${column} AS TIMESTAMP)`, { symbol, time }, 'wallClockNs')
  if (time !== undefined && areAll(TIME_OF_DAY) && TIME_OF_DAY.test(value))
    return `TRY_CAST(${column} AS TIME) ${symbol} TRY_CAST('${value}' AS TIME)`
  const nanos = symbol === '=' && !SECONDS_PATTERN.test(value) ? null : parseDurationValue(value)
  if (nanos === null || !areAll(SECONDS_PATTERN)) return null
  return `TRY_CAST(rtrim(${column}, 's') AS DECIMAL(27, 9)) ${symbol} ${nanos} * 0.000000001`
}

function compareTime(
  column: string,
  { symbol, time }: { readonly symbol: string; readonly time: NonNullable<RecordFilter['time']> },
  clock: 'instantNs' | 'wallClockNs',
): string | null {
  const start = compareInstant(column, time.end ? '>=' : symbol, BigInt(time[clock]))
  return time.end ? `(${start} AND ${compareInstant(column, '<', BigInt(time.end[clock]))})` : start
}

/** Returns null for a time between two microseconds, which the timestamps of SQL cannot tell apart. */
function compareInstant(column: string, symbol: string, instantNs: bigint): string | null {
  if (instantNs % 1_000_000n === 0n)
    return `${column} ${symbol} ${formatTimestamp(Number(instantNs / 1_000_000n))}`
  return instantNs % 1_000n === 0n ? `${column} ${symbol} make_timestamp(${instantNs / 1_000n})` : null
}

function compareText(
  text: string,
  { operator, value, isCaseSensitive, time, number, isText }: RecordFilter,
): string | null {
  // A filter reads such a text as a time in several forms, which one cast does not cover.
  if (time !== undefined && !JSON_NUMBER_PATTERN.test(value)) return null
  const literal = quoteStringLiteral(value)
  const heedsCase = isCaseSensitive || (operator === 'equals' && isMixedCaseId(value))
  const [left, right] = heedsCase ? [text, literal] : [`lower(${text})`, `lower(${literal})`]
  if (operator === 'exists') return `${text} IS NOT NULL`
  if (operator === 'contains') return `contains(${left}, ${right})`
  if (operator === 'matches') return `regexp_matches(${text}, ${literal}${isCaseSensitive ? '' : ", 'i'"})`
  if (parseDurationValue(value) !== null || number !== undefined) return null
  const symbol = SYMBOLS[operator]
  if ((isText && operator === 'equals') || !JSON_NUMBER_PATTERN.test(value))
    return operator === 'equals' ? `${left} = ${right}` : `${text} ${symbol} ${literal}`
  // A filter compares two numbers as numbers, and anything else as text.
  if (value.length > MAX_DOUBLE_DIGITS) return operator === 'equals' ? `${text} = ${literal}` : null
  const otherNumbers =
    operator === 'equals' || isText
      ? ''
      : '|-?(0|[1-9]\\d*)(\\.\\d+)?s|-Infinity' + `|${LOOSE_NUMBER_PATTERN.source.slice(1, -1)}`
  const isNumber = `regexp_full_match(${text}, '-?(0|[1-9]\\d*)(\\.\\d+)?([eE][+-]?\\d+)?${otherNumbers}')`
  const digits = operator === 'equals' ? text : `rtrim(${text}, 's')`
  const hasOrder =
    operator === 'equals' || isText ? '' : `regexp_matches(${text}, '${NUMBER_START.source}') AND `
  return `if(${isNumber}, TRY_CAST(${digits} AS DOUBLE) ${symbol} ${value}, ${hasOrder}${text.replace(/(?:::VARCHAR)?$/, '::VARCHAR')} ${symbol} ${literal})`
}

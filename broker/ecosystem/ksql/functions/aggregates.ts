/** The aggregate functions. */
import { hash } from 'node:crypto'
import { formatDecimal, powerOfTen } from '../../../data/serde/index.ts'
import { addInt64, type Int64 } from '../../../protocol/index.ts'
import { areEqual, compareValues, identityOf, isOrdered } from '../types/compare-values.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { addExactly, checkBigint, checkDouble, checkInteger, overflowError } from '../types/overflow.ts'
import {
  arrayOf,
  BIGINT,
  DOUBLE,
  formatType,
  NULL_TYPE,
  type SqlType,
  type SqlValue,
  STRING,
  structOf,
} from '../types/sql-type.ts'
import { type List, untyped } from '../types/value-parts.ts'
import type { AggregateFunction, Aggregation, Call, Variant } from './function-types.ts'

/** The default limit of COLLECT_LIST, COLLECT_SET and HISTOGRAM. */
const MAX_COLLECTED = 1_000
/** COUNT_DISTINCT keeps this many of the smallest hashes, and estimates the count from them when there are more. */
const MAX_HASHES = 4_096
/** The advice for a DECIMAL sum that overflows adds this many digits. */
const SPARE_SUM_DIGITS = 12
const NUMBERS = ['INTEGER', 'BIGINT', 'DOUBLE']

type AggregateVariant = Variant<Aggregation>
type Numbers = readonly number[]
type Pair = readonly [SqlValue, number]

const variant = (
  parameters: string,
  returns: string,
  create: (call: Call) => Aggregation,
): AggregateVariant => ({ parameters, returns, create })
const firstType = ({ types }: Pick<Call, 'types'>) => types[0] ?? NULL_TYPE
const sameType = (parameters: string, returns: string, create: (call: Call) => Aggregation) => ({
  ...variant(parameters, returns, create),
  typeOf: firstType,
})
const doubles = (...names: string[]) => structOf(names.map((name) => ({ name, type: DOUBLE })))

/** Orders the values of sessions that merge. It starts at the clock, so that it also grows across restarts. */
let lastSequence = 0

const TABLE: Readonly<Record<string, readonly [string, ...AggregateVariant[]]>> = {
  COUNT: [
    'The number of rows, or of values that are not null.',
    variant('', 'BIGINT', () => count(true)),
    variant('value ANY', 'BIGINT', () => count(false)),
  ],
  COUNT_DISTINCT: [
    `The number of distinct values. Above ${MAX_HASHES}, the result is an estimate.`,
    variant('value ANY', 'BIGINT', countDistinct),
  ],
  SUM: [
    'The sum of the values.',
    ...[...NUMBERS, 'DECIMAL'].map((type) =>
      sameType(`value ${type}`, type, ({ resultType }) => sum(resultType)),
    ),
  ],
  SUM_LIST: [
    'The sum of the items of all arrays.',
    ...NUMBERS.map((type) => variant(`values ARRAY<${type}>`, type, sumList)),
  ],
  MIN: ['The smallest value.', variant('value T', 'T', (call) => extreme(call, -1))],
  MAX: ['The largest value.', variant('value T', 'T', (call) => extreme(call, 1))],
  AVG: [
    'The mean of the values.',
    ...NUMBERS.map((type) =>
      variant(`value ${type}`, 'DOUBLE', () =>
        sums(
          ['SUM', 'COUNT'],
          (x) => [x, 1],
          ([total = 0, n = 0]) => (n === 0 ? 0 : total / n),
        ),
      ),
    ),
  ],
  STDDEV_SAMP: [
    'The variance of the sample, as in ksqlDB. STDDEV_SAMPLE is the standard deviation.',
    ...NUMBERS.map((type) => variant(`value ${type}`, 'DOUBLE', () => variance((value) => value))),
  ],
  STDDEV_SAMPLE: [
    'The standard deviation of the sample.',
    ...NUMBERS.map((type) => variant(`value ${type}`, 'DOUBLE', () => variance(Math.sqrt))),
  ],
  CORRELATION: [
    "Pearson's correlation of two columns.",
    variant('x DOUBLE, y DOUBLE', 'DOUBLE', correlation),
  ],
  COLLECT_LIST: [
    `The values. The query stops above ${MAX_COLLECTED}, unless you set ksql.functions.collect_list.limit to keep only the first ones.`,
    variant('value T', 'ARRAY<T>', (call) => collect(call, 'list')),
  ],
  COLLECT_SET: [
    'Like COLLECT_LIST, for distinct values. The setting contains collect_set.',
    variant('value T', 'ARRAY<T>', (call) => collect(call, 'set')),
  ],
  HISTOGRAM: [
    `How often each text occurs. The query stops above ${MAX_COLLECTED} distinct texts.`,
    variant('value STRING', 'MAP<STRING, BIGINT>', histogram),
  ],
  ATTR: ['The value that all rows share, or null if they differ.', variant('value T', 'T', attribute)],
  EARLIEST_BY_OFFSET: [
    'The first value, or the first few. Nulls are ignored by default.',
    ...byOffset(false),
  ],
  LATEST_BY_OFFSET: ['The last value, or the last few. Nulls are ignored by default.', ...byOffset(true)],
  TOPK: [
    'The k largest values. With further columns, each is a struct of `sort_col`, `col0`, `col1` and so on.',
    variant('value T, k INTEGER', 'ARRAY<T>', (call) => top(call, false)),
    {
      ...variant('value T, others ANY..., k INTEGER', 'ARRAY<STRUCT>', (call) => top(call, false)),
      typeOf: ({ types }) =>
        arrayOf(
          structOf(
            types
              .slice(0, -1)
              .map((type, index) => ({ name: index === 0 ? 'sort_col' : `col${index - 1}`, type })),
          ),
        ),
    },
  ],
  TOPKDISTINCT: [
    'The k largest distinct values.',
    variant('value T, k INTEGER', 'ARRAY<T>', (call) => top(call, true)),
  ],
}

/** The functions. */
export const AGGREGATE_FUNCTIONS: readonly AggregateFunction[] = Object.entries(TABLE).map(
  ([name, [description, ...variants]]) => ({
    kind: 'aggregate',
    name,
    category: 'Aggregates',
    description,
    variants,
  }),
)

function count(countsNull: boolean): Aggregation {
  const step = (change: number) => (state: number, value: SqlValue) =>
    countsNull || value !== null ? state + change : state
  return { stateType: BIGINT, initial: 0, add: step(1), subtract: step(-1), merge: addInt64 }
}

function countDistinct(): Aggregation {
  const insert = (hashes: Numbers, value: number) => {
    const index = hashes.findLastIndex((other) => other <= value)
    return hashes[index] === value || index + 1 >= MAX_HASHES
      ? hashes
      : hashes.toSpliced(index + 1, 0, value).slice(0, MAX_HASHES)
  }
  return {
    stateType: arrayOf(BIGINT),
    initial: [],
    add: (hashes: Numbers, value: SqlValue) =>
      value === null
        ? hashes
        : insert(hashes, Number.parseInt(hash('md5', identityOf(value)).slice(0, 13), 16)),
    merge: (earlier: Numbers, later: Numbers) => later.reduce(insert, earlier),
    result: (hashes: Numbers) =>
      hashes.length < MAX_HASHES
        ? hashes.length
        : Math.round(((MAX_HASHES - 1) * 2 ** 52) / (hashes.at(-1) ?? 1)),
  }
}

function sum(type: SqlType): Aggregation & { subtract: Aggregation['add'] } {
  const step = (sign: 1 | -1): Aggregation['add'] => {
    if (type.kind === 'DECIMAL')
      return (state: bigint, value: bigint | null) => state + (sign > 0 ? 1n : -1n) * (value ?? 0n)
    if (type.kind === 'DOUBLE')
      return (state: number, value: number | null) => addDouble(state, value ?? 0, sign)
    return (state: Int64, value: Int64 | null) => addExactly(state, value ?? 0, sign)
  }
  return {
    stateType: type,
    initial: type.kind === 'DECIMAL' ? 0n : 0,
    add: step(1),
    subtract: step(-1),
    merge: step(1),
    check: findSumCheck(type),
  }
}

function findSumCheck(type: SqlType): Aggregation['check'] {
  if (type.kind === 'DOUBLE') return undefined
  if (type.kind !== 'DECIMAL') return type.kind === 'BIGINT' ? checkBigint : checkInteger
  const { precision, scale } = type
  const wider = `DECIMAL(${precision + SPARE_SUM_DIGITS}, ${scale})`
  return (total: bigint) => {
    if ((total < 0n ? -total : total) < powerOfTen(precision)) return total
    throw overflowError(
      `${formatDecimal(total, scale)} is out of range for ${formatType(type)}. Compute it in a wider type, with CAST(… AS ${wider}).`,
    )
  }
}

/** @throws KsqlError if the total overflows, or cannot be restored after an infinite value or NaN. */
function addDouble(total: number, value: number, sign: number): number {
  if (sign < 0 && !Number.isFinite(value))
    throw new KsqlError(
      `A row with the value ${value} has changed, and ${value} cannot be subtracted from a total.`,
    )
  return checkDouble(total + sign * value, total, value)
}

function sumList({ resultType }: Call): Aggregation {
  const single = sum(resultType)
  const each = (step: Aggregation['add']) => (state: SqlValue, items: List | null) =>
    (items ?? []).reduce(untyped(step), state)
  return { ...single, add: each(single.add), subtract: each(single.subtract) }
}

function checkOrder(call: Call): SqlType {
  const type = firstType(call)
  if (!isOrdered(type) || type.kind === 'BOOLEAN')
    throw new KsqlError(`The values of ${formatType(type)} have no order.`)
  return type
}

function extreme(call: Call, sign: number): Aggregation {
  const add = (state: SqlValue, value: SqlValue) =>
    state === null || compareValues(value, state) * sign > 0 ? value : state
  return { stateType: checkOrder(call), initial: null, add, merge: add }
}

/** An aggregation whose state is a few sums. Rows with a null are ignored. */
function sums(
  names: string[],
  terms: (x: number, y: number) => Numbers,
  result: (state: Numbers) => number,
): Aggregation {
  const combine = (state: Numbers, other: Numbers, sign = 1) =>
    state.map((total, index) => addDouble(total, other[index] ?? 0, sign))
  const step =
    (sign: number) =>
    (state: Numbers, x: Int64 | null, y: Int64 | null = 0) =>
      x === null || y === null ? state : combine(state, terms(Number(x), Number(y)), sign)
  return {
    stateType: doubles(...names),
    initial: names.map(() => 0),
    add: step(1),
    subtract: step(-1),
    merge: (earlier: Numbers, later: Numbers) => combine(earlier, later),
    result,
  }
}

function correlation(): Aggregation {
  const aggregation = sums(
    ['X', 'Y', 'XX', 'YY', 'XY', 'COUNT'],
    (x, y) => [x, y, checkDouble(x * x, x, x), checkDouble(y * y, y, y), x * y, 1],
    ([x = 0, y = 0, xx = 0, yy = 0, xy = 0, n = 0]) =>
      (n * xy - x * y) / Math.sqrt((n * xx - x * x) * (n * yy - y * y)),
  )
  return {
    ...aggregation,
    // The largest term of the result.
    check: ([, , xx = 0, yy = 0, , n = 0]: Numbers) => checkDouble(n * xx * (n * yy), xx, yy),
  }
}

/** The method of Youngs and Cramer, which does not lose digits to a large mean. */
function variance(finish: (variance: number) => number): Aggregation {
  const spread = (x: number, total: number, n: number) =>
    n > 0 ? (x * (n + 1) - (total + x)) ** 2 / (n * (n + 1)) : 0
  return {
    stateType: doubles('SUM', 'COUNT', 'M2'),
    initial: [0, 0, 0],
    add: ([total = 0, n = 0, m2 = 0]: Numbers, x: Int64 | null) =>
      x === null ? [total, n, m2] : [addDouble(total, Number(x), 1), n + 1, m2 + spread(Number(x), total, n)],
    subtract: ([total = 0, n = 0, m2 = 0]: Numbers, x: Int64 | null) =>
      x === null
        ? [total, n, m2]
        : [
            addDouble(total, Number(x), -1),
            n - 1,
            Math.max(0, m2 - spread(Number(x), total - Number(x), n - 1)),
          ],
    merge: ([a = 0, n = 0, m2 = 0]: Numbers, [b = 0, k = 0, k2 = 0]: Numbers) => [
      addDouble(a, b, 1),
      n + k,
      m2 + k2 + (n * k > 0 ? ((a / n - b / k) ** 2 * n * k) / (n + k) : 0),
    ],
    check: ([total = 0, n = 0, m2 = 0]: Numbers) => checkDouble(m2, total, n),
    result: ([, n = 0, m2 = 0]: Numbers) => (n < 2 ? 0 : finish(m2 / (n - 1))),
  }
}

function collect({ resultType, properties, followsSql }: Call, kind: 'list' | 'set'): Aggregation {
  const setting = `ksql.functions.collect_${kind}.limit`
  const limit = Number(properties[setting] ?? MAX_COLLECTED)
  const add = (items: List, value: SqlValue): List => {
    if (kind === 'set' && items.some((item) => areEqual(item, value))) return items
    if (items.length < limit) return [...items, value]
    // ksqlDB also leaves out values at its default limit. Loupe does so only at a limit that the user has chosen.
    if (!followsSql && properties[setting] !== undefined) return items
    throw new KsqlError(
      `A group has more than ${limit} values. To keep ${followsSql ? 'more' : `the first ${limit * 10}`}, run SET '${setting}' = '${limit * 10}'; before the query.`,
      undefined,
      { code: 'advised' },
    )
  }
  const subtract = (items: List, value: SqlValue) => {
    const index = items.findLastIndex((item) => areEqual(item, value))
    return index < 0 ? items : items.toSpliced(index, 1)
  }
  return {
    stateType: resultType,
    initial: [],
    add,
    subtract: kind === 'list' ? subtract : undefined,
    merge: (earlier: List, later: List) => later.reduce(add, earlier),
  }
}

/** Counts each different value. `onFull` is called for a value that finds no room. */
function tally(type: SqlType, onFull?: () => void): Aggregation {
  const change = (pairs: readonly Pair[], [value, difference]: Pair): readonly Pair[] => {
    const index = pairs.findIndex((pair) => areEqual(pair[0], value))
    if (index < 0 && difference > 0 && pairs.length >= MAX_COLLECTED) onFull?.()
    if (index < 0)
      return difference > 0 && pairs.length < MAX_COLLECTED ? [...pairs, [value, difference]] : pairs
    const total = (pairs[index]?.[1] ?? 0) + difference
    return total > 0 ? pairs.with(index, [value, total]) : pairs.toSpliced(index, 1)
  }
  return {
    stateType: arrayOf(
      structOf([
        { name: 'VALUE', type },
        { name: 'COUNT', type: BIGINT },
      ]),
    ),
    initial: [],
    add: (pairs: readonly Pair[], value: SqlValue) => change(pairs, [value, 1]),
    subtract: (pairs: readonly Pair[], value: SqlValue) => change(pairs, [value, -1]),
    merge: (earlier: readonly Pair[], later: readonly Pair[]) => later.reduce(change, earlier),
  }
}

function histogram(): Aggregation {
  return {
    ...tally(STRING, () => {
      throw new KsqlError(
        `A group has more than ${MAX_COLLECTED} distinct texts. Instead of HISTOGRAM, add the text to GROUP BY, and select COUNT(*).`,
        undefined,
        { code: 'advised' },
      )
    }),
    result: (pairs: readonly Pair[]) => new Map(pairs.filter(([text]) => text !== null)),
  }
}

function attribute(call: Call): Aggregation {
  return {
    ...tally(firstType(call)),
    result: (pairs: readonly Pair[]) => (pairs.length === 1 ? (pairs[0]?.[0] ?? null) : null),
  }
}

function readCount(value: SqlValue | undefined): number {
  if (typeof value === 'number' && value > 0) return value
  throw new KsqlError('The number of values must be a literal of at least 1.')
}

function byOffset(isLatest: boolean): AggregateVariant[] {
  const create = (call: Call, isList: boolean): Aggregation => {
    const size = isList ? readCount(call.constants[1]) : 1
    const flagIndex = isList ? 2 : 1
    const ignoresNulls = call.types.length > flagIndex ? call.constants[flagIndex] : true
    if (typeof ignoresNulls !== 'boolean')
      throw new KsqlError('Whether to ignore nulls must be the literal TRUE or FALSE.')
    const keep = (pairs: readonly Pair[]) => (isLatest ? pairs.slice(-size) : pairs.slice(0, size))
    return {
      stateType: arrayOf(
        structOf([
          { name: 'VALUE', type: firstType(call) },
          { name: 'SEQUENCE', type: BIGINT },
        ]),
      ),
      initial: [],
      add: (pairs: readonly Pair[], value: SqlValue) => {
        if ((value === null && ignoresNulls) || (!isLatest && pairs.length >= size)) return pairs
        lastSequence = Math.max(lastSequence + 1, call.nowMs() * 1_000)
        return keep([...pairs, [value, lastSequence]])
      },
      merge: (earlier: readonly Pair[], later: readonly Pair[]) =>
        keep([...earlier, ...later].sort((left, right) => left[1] - right[1])),
      result: (pairs: readonly Pair[]) => (isList ? pairs.map(([value]) => value) : (pairs[0]?.[0] ?? null)),
    }
  }
  return ['', ', ignoreNulls BOOLEAN'].flatMap((flag) => [
    variant(`value T${flag}`, 'T', (call) => create(call, false)),
    variant(`value T, count INTEGER${flag}`, 'ARRAY<T>', (call) => create(call, true)),
  ])
}

function top(call: Call, isDistinct: boolean): Aggregation {
  checkOrder(call)
  const size = readCount(call.constants.at(-1))
  const hasColumns = call.types.length > 2
  const sortValue = untyped((item: List): SqlValue => (hasColumns ? (item[0] ?? null) : item))
  const insert = (items: List, item: SqlValue): List =>
    sortValue(item) === null || (isDistinct && items.some((other) => areEqual(other, item)))
      ? items
      : [...items, item]
          .sort((left, right) => compareValues(sortValue(right), sortValue(left)))
          .slice(0, size)
  return {
    stateType: call.resultType,
    initial: [],
    add: (items: List, ...values: SqlValue[]) =>
      insert(items, hasColumns ? values.slice(0, -1) : (values[0] ?? null)),
    merge: (earlier: List, later: List) => later.reduce(insert, earlier),
  }
}

/** The functions for arrays, maps, lambdas and nulls, and the table functions. */
import { addInt64, type Int64, subtractInt64 } from '../../../protocol/index.ts'
import { areEqual, compareValues, identityOf, isOrdered } from '../types/compare-values.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { formatType, NULL_TYPE, type SqlValue } from '../types/sql-type.ts'
import type { Entries, List } from '../types/value-parts.ts'
import { createTextWriter } from '../types/value-text.ts'
import { defineScalars, MAX_RESULT_LENGTH, nullable, type ScalarVariant, strict } from './define.ts'
import type { Call, TableFunction } from './function-types.ts'

const MAX_CUBE_ITEMS = 16
const ARRAYS = 'left ARRAY<T>, right ARRAY<T>'

type Lambda = (...values: SqlValue[]) => SqlValue

const ordered = (variant: ScalarVariant): ScalarVariant => ({
  ...variant,
  create: (call) => {
    findItemType(call)
    return variant.create(call)
  },
})
const extreme = (sign: number) =>
  ordered(
    strict('items ARRAY<T>', 'T', (items: List) =>
      items.reduce(
        (best, item) => (best === null || compareValues(item, best) * sign > 0 ? item : best),
        null,
      ),
    ),
  )
const firstValue = (...values: SqlValue[]) => values.find((value) => value !== null) ?? null

/** The scalar functions. */
export const COLLECTION_FUNCTIONS = [
  ...defineScalars('Arrays and maps', {
    ARRAY_CONCAT: [
      'The items of both arrays. A null array counts as empty.',
      nullable(ARRAYS, 'ARRAY<T>', (left: List | null, right: List | null) =>
        left && right ? [...left, ...right] : (left ?? right),
      ),
    ],
    ARRAY_CONTAINS: [
      'Whether the array contains the value.',
      nullable(
        'items ARRAY<T>, value T',
        'BOOLEAN',
        (items: List | null, value: SqlValue) => items?.some((item) => areEqual(item, value)) ?? false,
      ),
    ],
    ARRAY_DISTINCT: ['The distinct items.', strict('items ARRAY<T>', 'ARRAY<T>', distinct)],
    ARRAY_EXCEPT: [
      'The distinct items that are only in the left array.',
      strict(ARRAYS, 'ARRAY<T>', (left: List, right: List) => select(left, right, false)),
    ],
    ARRAY_INTERSECT: [
      'The distinct items that are in both arrays.',
      strict(ARRAYS, 'ARRAY<T>', (left: List, right: List) => select(left, right, true)),
    ],
    ARRAY_JOIN: [
      'The items as one text, with a comma or the delimiter between them.',
      ...['', ', delimiter STRING'].map(
        (delimiter): ScalarVariant => ({
          parameters: `items ARRAY<T>${delimiter}`,
          returns: 'STRING',
          acceptsNull: true,
          create: (call) => {
            const write = createTextWriter(findItemType(call))
            return (items: List | null, between: string | null = ',') =>
              items?.map(write).join(between ?? '') ?? null
          },
        }),
      ),
    ],
    ARRAY_LENGTH: [
      'The number of items.',
      strict('items ARRAY<T>', 'INTEGER', (items: List) => items.length),
    ],
    ARRAY_MAX: ['The largest item that is not null.', extreme(1)],
    ARRAY_MIN: ['The smallest item that is not null.', extreme(-1)],
    ARRAY_REMOVE: [
      'The items that differ from the value.',
      nullable(
        'items ARRAY<T>, value T',
        'ARRAY<T>',
        (items: List | null, value: SqlValue) => items?.filter((item) => !areEqual(item, value)) ?? null,
      ),
    ],
    ARRAY_SORT: [
      'The items in the order `ASC` (the default) or `DESC`. Nulls come last.',
      ...['', ', direction STRING'].map((direction) =>
        ordered(strict(`items ARRAY<T>${direction}`, 'ARRAY<T>', sort)),
      ),
    ],
    ARRAY_UNION: [
      'The distinct items that are in either array.',
      strict(ARRAYS, 'ARRAY<T>', (left: List, right: List) => distinct([...left, ...right])),
    ],
    AS_MAP: [
      'A map from an array of keys and an array of values.',
      strict(
        'keys ARRAY<STRING>, values ARRAY<T>',
        'MAP<STRING, T>',
        (keys: List, values: List) =>
          new Map(keys.slice(0, values.length).map((key, index) => [key, values[index] ?? null])),
      ),
    ],
    ELT: [
      'The text at a position, counted from 1.',
      nullable(
        'position INTEGER, texts STRING...',
        'STRING',
        (position: number | null, ...texts: List) => texts[(position ?? 0) - 1] ?? null,
      ),
    ],
    ENTRIES: [
      'The entries of a map, optionally sorted by key.',
      strict(
        'map MAP<STRING, T>, sorted BOOLEAN',
        'ARRAY<STRUCT<K STRING, V T>>',
        (map: Entries, isSorted: boolean) =>
          [...map].sort(([left], [right]) => (isSorted ? compareValues(left, right) : 0)),
      ),
    ],
    FIELD: [
      'The position of a text among the others, or 0.',
      nullable('text STRING, others STRING...', 'INTEGER', (text: SqlValue, ...others: List) =>
        text === null ? 0 : others.indexOf(text) + 1,
      ),
    ],
    GENERATE_SERIES: [
      'The numbers from start to end, both included.',
      ...['INTEGER', 'BIGINT'].flatMap((type) =>
        ['', ', step INTEGER'].map((step) =>
          strict(`start ${type}, end ${type}${step}`, `ARRAY<${type}>`, series),
        ),
      ),
    ],
    MAP_KEYS: ['The keys of a map.', strict('map MAP<K, V>', 'ARRAY<K>', (map: Entries) => [...map.keys()])],
    MAP_UNION: [
      'The entries of both maps. For a key in both maps, the value of the right map is used.',
      nullable(
        'left MAP<K, V>, right MAP<K, V>',
        'MAP<K, V>',
        (left: Entries | null, right: Entries | null) =>
          left && right ? new Map([...left, ...right]) : (left ?? right),
      ),
    ],
    MAP_VALUES: [
      'The values of a map.',
      strict('map MAP<K, V>', 'ARRAY<V>', (map: Entries) => [...map.values()]),
    ],
    SLICE: [
      'The items between two positions, both included and counted from 1.',
      nullable(
        'items ARRAY<T>, from INTEGER, to INTEGER',
        'ARRAY<T>',
        (items: List | null, from: number | null, to: number | null) => {
          const [start, end] = [(from ?? 1) - 1, to ?? items?.length ?? 0]
          return items === null || start < 0 || start > end || end > items.length
            ? null
            : items.slice(start, end)
        },
      ),
    ],
  }),
  ...defineScalars('Lambdas', {
    FILTER: [
      'The items or entries that pass the test.',
      strict('items ARRAY<T>, test (T) => BOOLEAN', 'ARRAY<T>', (items: List, test: Lambda) =>
        items.filter((item) => test(item)),
      ),
      strict(
        'map MAP<K, V>, test (K, V) => BOOLEAN',
        'MAP<K, V>',
        (map: Entries, test: Lambda) => new Map([...map].filter((entry) => test(...entry))),
      ),
    ],
    REDUCE: [
      'Combines all items or entries into one value.',
      nullable(
        'items ARRAY<T>, state S, step (S, T) => S',
        'S',
        (items: List | null, start: SqlValue, step: Lambda) =>
          start === null ? null : (items ?? []).reduce((state, item) => step(state, item), start),
      ),
      nullable(
        'map MAP<K, V>, state S, step (S, K, V) => S',
        'S',
        (map: Entries | null, start: SqlValue, step: Lambda) =>
          start === null
            ? null
            : [...(map ?? [])].reduce<SqlValue>((state, entry) => step(state, ...entry), start),
      ),
    ],
    TRANSFORM: [
      'Changes each item or entry.',
      strict('items ARRAY<T>, change (T) => R', 'ARRAY<R>', (items: List, change: Lambda) =>
        items.map((item) => change(item)),
      ),
      strict(
        'map MAP<K, V>, key (K, V) => L, value (K, V) => R',
        'MAP<L, R>',
        (map: Entries, key: Lambda, value: Lambda) => {
          const result = new Map([...map].map((entry) => [key(...entry), value(...entry)]))
          if (result.size < map.size) throw new KsqlError('TRANSFORM gave two entries the same key.')
          return result
        },
      ),
    ],
  }),
  ...defineScalars('Nulls and keys', {
    AS_VALUE: ['Copies a key column into the value.', strict('key T', 'T', firstValue)],
    COALESCE: ['The first value that is not null.', nullable('first T, others T...', 'T', firstValue)],
    IFNULL: ['The value, or the fallback if it is null.', nullable('value T, fallback T', 'T', firstValue)],
    NULLIF: [
      'Null if both values are equal, and otherwise the first.',
      nullable('value T, other T', 'T', (value: SqlValue, other: SqlValue) =>
        areEqual(value, other) ? null : value,
      ),
    ],
  }),
]

/** The table functions. */
export const TABLE_FUNCTIONS: readonly TableFunction[] = [
  {
    name: 'EXPLODE',
    description: 'One row for each item.',
    variants: [{ parameters: 'items ARRAY<T>', returns: 'T', create: () => (items: List) => items }],
  },
  {
    name: 'CUBE_EXPLODE',
    description: 'One row for each way to replace items with null.',
    variants: [{ parameters: 'items ARRAY<T>', returns: 'ARRAY<T>', create: () => cube }],
  },
].map((definition) => ({ ...definition, kind: 'table', category: 'Table functions' }))

function findItemType({ types: [type] }: Call) {
  const item = type?.kind === 'ARRAY' ? type.item : NULL_TYPE
  if (!isOrdered(item))
    throw new KsqlError(`The function does not accept items of the type ${formatType(item)}.`)
  return item
}

function distinct(items: List): List {
  return [...new Map(items.map((item) => [identityOf(item), item])).values()]
}

function select(left: List, right: List, isShared: boolean): List {
  const others = new Set(right.map(identityOf))
  return distinct(left).filter((item) => others.has(identityOf(item)) === isShared)
}

function sort(items: List, direction = 'ASC'): List | null {
  if (!/^(ASC|DESC)(ENDING)?$/i.test(direction)) return null
  const sign = /^A/i.test(direction) ? 1 : -1
  return items.toSorted(
    (left, right) => Number(left === null) - Number(right === null) || compareValues(left, right) * sign,
  )
}

function series(start: Int64, end: Int64, step = end < start ? -1 : 1): List {
  const stepCount = Number(subtractInt64(end, start)) / step
  if (step === 0 || stepCount < 0) throw new KsqlError('The step must lead from the start to the end.')
  if (stepCount >= MAX_RESULT_LENGTH) throw new KsqlError(`A series has at most ${MAX_RESULT_LENGTH} items.`)
  return Array.from({ length: Math.floor(stepCount) + 1 }, (_, index) => addInt64(start, index * step))
}

function cube(items: List): readonly List[] {
  if (items.length > MAX_CUBE_ITEMS)
    throw new KsqlError(`CUBE_EXPLODE accepts at most ${MAX_CUBE_ITEMS} items.`)
  return items.reduce<List[]>(
    (rows, item) =>
      rows.flatMap((row) => (item === null ? [null] : [null, item]).map((value) => [...row, value])),
    [[]],
  )
}

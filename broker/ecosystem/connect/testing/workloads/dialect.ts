/** What the generator of workloads must know about a database. */
import type { Random } from '../../../../base/random.ts'

/** A type of column, with SQL expressions for its values. */
export interface SqlType {
  readonly sql: string
  /** Usual and extreme values. */
  readonly samples: readonly string[]
  readonly random?: (random: Random) => string
  /** A distinct value for each number in place of `#`, if the type can be a key. */
  readonly key?: string
  /** Shows the column `#` exactly, if the dialect's own way does not. */
  readonly show?: string
  /** True if Connect's own types cannot hold all of its values, so that the JDBC source does not get it. */
  readonly isCaptureOnly?: boolean
}

/** A kind of table. In its SQL, `@` is the table, `…` its other columns, and `KEY_TYPE` a type that can be a key. */
export interface TableKind {
  readonly name: string
  /** They must create the columns `k` and `n`, of which `n` is an integer. */
  readonly create: readonly string[]
  /** Default: the same statements. */
  readonly createCopy?: readonly string[]
  /** The expression for `k`, if the kind has a fixed type for it. */
  readonly key?: string
  /** Types and statements that the server refuses for this kind. */
  readonly refuses?: RegExp
}

/** A number follows each. */
export const COLUMN_NAMES = ['c', 'Mixed Case ', 'é"`', 'select.']

/** One database product. */
export interface Dialect {
  readonly types: readonly SqlType[]
  readonly kinds: readonly TableKind[]
  readonly columnNames: readonly string[]
  readonly quote: (name: string) => string
  readonly show: string
  readonly localTimeType: string
  /** DDL that keeps the rows of the table `@`. `#` is a new number. */
  readonly maintenance: readonly string[]
  /** Settings of a session that change how it is logged. */
  readonly sessionSettings: readonly string[]
  /** Statements that delete the row `#` of the table `@`, or change it, in a way that only this product has. */
  readonly specialChanges: readonly (readonly string[])[]
}

/** Describes a type. The samples are separated by ` | `. One that starts with `=` is an expression, the others are texts. */
export function sqlType(
  sql: string,
  samples: string,
  details: Omit<SqlType, 'sql' | 'samples'> = {},
): SqlType {
  return {
    sql,
    ...details,
    samples: samples.split(' | ').map((text) => (text.startsWith('=') ? text.slice(1) : toLiteral(text))),
  }
}

/** Returns one of the items. */
export function pick<Item>(random: Random, items: readonly Item[]): Item {
  const item = items[random.below(items.length)]
  if (item === undefined) throw new RangeError('There is nothing to pick.')
  return item
}

const toLiteral = (text: string) => `'${text.replaceAll("'", "''")}'`
const digits = (random: Random, count: number) =>
  Array.from({ length: count }, () => random.below(10)).join('')
const sign = (random: Random) => pick(random, ['', '-'])
const CHARACTERS = [
  'a',
  'Z',
  '0',
  ' ',
  "'",
  '"',
  '\\',
  ',',
  '{',
  '}',
  '\n',
  '\t',
  'é',
  '漢',
  '😀',
  '\u2028',
  '\ufeff',
  'NULL',
]

/** Makers of random literals. */
export const RANDOM = {
  decimal: (wholeDigits: number, scale: number) => (random: Random) =>
    `${sign(random)}0${digits(random, random.below(wholeDigits + 1))}${scale === 0 ? '' : `.${digits(random, scale)}`}`,
  float: (maxExponent: number) => (random: Random) =>
    `${sign(random)}1.${digits(random, 17)}e${sign(random)}${random.below(maxExponent)}`,
  text: (random: Random) =>
    toLiteral(Array.from({ length: random.below(12) }, () => pick(random, CHARACTERS)).join('')),
  /** Too large for a page of the database, even after compression. */
  largeHex: (random: Random) =>
    `'${Buffer.from(random.bytes(pick(random, [3_000, 5_000, 40_000]))).toString('hex')}'`,
  timestamp: (fractionDigits: number) => (random: Random) =>
    `'${new Date((1 + random.below(2_000_000_000)) * 1_000).toISOString().slice(0, 19).replace('T', ' ')}.${digits(random, fractionDigits) || 0}'`,
  duration: (fractionDigits: number) => (random: Random) =>
    `'${sign(random)}${random.below(838)}:${random.below(60)}:${random.below(60)}.${digits(random, fractionDigits) || 0}'`,
}

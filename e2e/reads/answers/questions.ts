/** The questions about a topic of sales, each with the answer that plain JavaScript computes from a full read. */
import { MIDNIGHT_MS } from './scenario.ts'

/** A record as Python reads it with the latest schema. */
export interface Sale {
  readonly partition: number
  readonly offset: number
  readonly timestampMs: number
  readonly key: string
  readonly id: number
  readonly customer: string
  readonly email: string
  readonly status: string
  readonly cents: number
  readonly details: string
  readonly parts: number | readonly number[]
  readonly ref: string
  readonly voucher: { readonly code: string }
  readonly quantity?: number
}

export interface Search {
  readonly topic: string
  readonly filters: readonly string[]
  readonly from?: string
  readonly to?: string
}

export type Question = ({ readonly sql: string } | Search) & {
  /** The cells of each row, joined with commas, in any order. A search has the partition and the offset of each match. */
  readonly rows: readonly string[]
  /** True if the question can need a value that masking hides. The masked search of an assistant then says that it is incomplete. */
  readonly isHidden?: true
  /** What the error of a statement must name. A statement with `isHidden` fails only while masking is on. */
  readonly refusal?: RegExp
}

interface Table {
  readonly topic: string
  readonly sales: readonly Sale[]
}

const MIDNIGHT = new Date(MIDNIGHT_MS).toISOString()
const sum = (numbers: readonly number[]) => numbers.reduce((total, number) => total + number, 0)
const feeOf = ({ details }: Sale): number => JSON.parse(details).fee
const partsOf = ({ parts }: Sale) => [parts].flat()
const isEarly = ({ timestampMs }: Sale) => timestampMs < MIDNIGHT_MS

/** A question whose answer changes with any record. */
export function askTotal({ topic, sales }: Table): Question {
  const rows = [`${sales.length},${sum(sales.map(({ cents }) => cents))}`]
  return { sql: `SELECT count(*), sum(cents) FROM "${topic}"`, rows }
}

/** `sale` is the record that the user looks for, and `other` the table to join. The first statements find no snapshot. */
export function listStatements(table: Table, sale: Sale, other: Table): Question[] {
  const { topic, sales } = table
  const ask = (text: string, ...rows: unknown[]) => ({
    sql: text.replace('FROM t', `FROM "${topic}"`),
    rows: rows.map(String),
  })
  const countWhere = (condition: string, test: (sale: Sale) => boolean) =>
    ask(`SELECT count(*) FROM t WHERE ${condition}`, sales.filter(test).length)
  const otherEmails = new Set(other.sales.map(({ email }) => email))
  return [
    countWhere(`_timestamp < '${MIDNIGHT}'`, isEarly),
    countWhere(`_timestamp >= '${MIDNIGHT}'`, (each) => !isEarly(each)),
    countWhere(`_key = '${sale.key}'`, ({ key }) => key === sale.key),
    askTotal(table),
    ask('SELECT sum(cents * quantity) FROM t', sum(sales.map(({ cents, quantity = 0 }) => cents * quantity))),
    ask(
      'SELECT status, count(*) FROM t GROUP BY status',
      ...[...new Set(sales.map(({ status }) => status))].map((status) => [
        status,
        sales.filter((each) => each.status === status).length,
      ]),
    ),
    ask('SELECT max(details.fee) FROM t', Math.max(...sales.map(feeOf))),
    ask('SELECT sum(part) FROM (SELECT unnest(parts) AS part FROM t)', sum(sales.flatMap(partsOf))),
    { ...ask('SELECT sum(parts::INTEGER) FROM t', sum(sales.flatMap(partsOf))), refusal: /parts.*unnest/ },
    ask(`SELECT id FROM t WHERE voucher.code = '${sale.voucher.code}'`, sale.id),
    ask('SELECT count(DISTINCT email) FROM t', new Set(sales.map(({ email }) => email)).size),
    ask(
      `SELECT count(*) FROM t a JOIN (SELECT DISTINCT email FROM "${other.topic}") b ON a.email = b.email`,
      sales.filter(({ email }) => otherEmails.has(email)).length,
    ),
    {
      ...countWhere(`email = '${sale.email}'`, ({ email }) => email === sale.email),
      isHidden: true,
      refusal: /Masking.*email/,
    },
  ]
}

/** The matches of most searches belong to one customer, so that an assistant needs few pages. */
export function listSearches({ topic, sales }: Table, sale: Sale): Question[] {
  const search = (filters: string[], test: (sale: Sale) => boolean) => ({
    topic,
    filters,
    rows: sales.filter(test).map(({ partition, offset }) => `${partition},${offset}`),
  })
  const searchOwn = (filters: string[], test: (sale: Sale) => boolean) =>
    search(
      [`customer = ${sale.customer}`, ...filters],
      (each) => each.customer === sale.customer && test(each),
    )
  const [part = 0] = partsOf(sale)
  return [
    search([`key = ${sale.key}`], ({ key }) => key === sale.key),
    { ...searchOwn([], isEarly), to: MIDNIGHT },
    { ...searchOwn([], (each) => !isEarly(each)), from: MIDNIGHT },
    searchOwn(['quantity < 2'], ({ quantity }) => quantity !== undefined && quantity < 2),
    searchOwn(['details.fee > 20'], (each) => feeOf(each) > 20),
    searchOwn([`parts = ${part}`], (each) => partsOf(each).includes(part)),
    { ...search([sale.ref], ({ ref }) => ref === sale.ref), isHidden: true },
    { ...search([sale.voucher.code], ({ id }) => id === sale.id), isHidden: true },
    { ...search([`email = ${sale.email}`], ({ email }) => email === sale.email), isHidden: true },
  ]
}

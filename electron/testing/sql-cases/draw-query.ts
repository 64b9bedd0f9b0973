/** Generates statements over the topics of `shop-topics.ts`. Each has one result, apart from the order of its rows. */
import type { Random } from '#broker/base/random'
import { FORMS, SHOP_TABLES, TEXTS } from './shop-topics.ts'

/** A table or subquery in a FROM clause. */
interface Source {
  readonly sql: string
  readonly alias: string
  readonly numbers: readonly string[]
  readonly texts: readonly string[]
}

type Kind = 'numbers' | 'texts'
/** The tables of each SELECT around an expression, the innermost first. */
type Scopes = readonly (readonly Source[])[]

const MAX_DEPTH = 2
const ADDRESS_FIELDS = ['address.city', 'address.zipCode']

export function drawQuery(random: Random): string {
  const pick = <Item>(items: readonly Item[]) => items[random.below(items.length)] as Item // the index is in range
  const chance = (oneIn: number) => random.below(oneIn) === 0
  const ctes: string[] = []
  let aliasCount = 0

  const drawSource = (depth: number): Source => {
    const table = pick(SHOP_TABLES)
    const alias = `t${aliasCount++}`
    const topic = () => `${table.name}_${pick(FORMS)}`
    const source = { alias, numbers: table.numbers, texts: [...table.texts, ...ADDRESS_FIELDS] }
    if (depth >= MAX_DEPTH || !chance(3)) return { ...source, sql: `${topic()} ${alias}` }
    const inner = { ...source, alias: `t${aliasCount++}`, sql: '' }
    const name = topic()
    const from = `FROM ${name} ${inner.alias} WHERE ${drawCondition([[inner]], depth + 1)}`
    const [number, text] = [pick(table.numbers), pick(source.texts)]
    const [query, columns] = pick<readonly [string, Partial<Source>]>([
      [`SELECT * ${from}`, {}],
      [from, {}],
      [`SELECT ${inner.alias}.* EXCLUDE (_key) ${from}`, {}],
      [`SELECT * ${from} UNION ALL SELECT * FROM ${name}`, {}],
      [`SELECT id, ${text} ${from}`, { numbers: ['id'], texts: [text.replace('address.', '')] }],
      [`SELECT ${number} AS id, ${text} AS name ${from}`, { numbers: ['id'], texts: ['name'] }],
    ])
    if (chance(2)) return { ...source, ...columns, sql: `(${query}) ${alias}` }
    ctes.push(`${alias} AS (${query})`)
    return { ...source, ...columns, sql: alias }
  }

  /** Leaves out the alias wherever SQL allows that, also if an outer table has the same name. */
  const drawColumn = (scopes: Scopes, kind: Kind, source = pick(pick([scopes[0] ?? [], scopes.flat()]))) => {
    const name = pick(source[kind])
    const head = (column: string) => column.split('.')[0]
    const has = (each: Source) =>
      [...each.numbers, ...each.texts].some((column) => head(column) === head(name))
    const owners = scopes.find((sources) => sources.some(has))?.filter(has)
    const spelling = pick([
      name,
      name,
      name.toLowerCase(),
      name.toUpperCase(),
      `"${name.replace('.', '"."')}"`,
    ])
    return owners?.length === 1 && !chance(4) ? spelling : `${source.alias}.${spelling}`
  }

  const drawCondition = (scopes: Scopes, depth: number): string => {
    const [number, text] = [drawColumn(scopes, 'numbers'), drawColumn(scopes, 'texts')]
    if (depth >= MAX_DEPTH || chance(2))
      return pick([
        `${number} ${pick(['>', '<', '<>'])} ${random.below(9)}`,
        `${text} ${pick(['=', '<>'])} '${pick(TEXTS)}'`,
        `(${text} IS NULL OR ${number} % 2 = 0)`,
        `len(list_filter([1, 5, 9], lambda fee: fee > ${number})) > 0`,
        `CASE ${text} WHEN 'a' THEN false WHEN 'b' THEN false ELSE true END`,
      ])
    const source = drawSource(depth + 1)
    const inner = [[source], ...scopes]
    const item = drawColumn([[source]], 'numbers')
    const from = `FROM ${source.sql} WHERE ${drawCondition(inner, depth + 1)}`
    return pick([
      `${number} ${pick(['IN', 'NOT IN'])} (SELECT ${item} ${from} AND ${item} IS NOT NULL)`,
      `${pick(['', 'NOT '])}EXISTS (SELECT * ${from} AND ${item} = ${drawColumn(inner, 'numbers', scopes[0]?.[0])})`,
      `${number} < (SELECT max(${item}) AS id ${from})`,
    ])
  }

  const sources = chance(2) ? [drawSource(0)] : [drawSource(0), drawSource(0)]
  const [left, right] = sources
  const scopes = [sources]
  const link = chance(3) ? 'USING (id)' : `ON ${left?.alias}.id = ${drawColumn(scopes, 'numbers', right)}`
  const join = right === undefined ? '' : ` ${pick(['', 'LEFT', 'FULL'])} JOIN ${right.sql} ${link}`
  const from = `FROM ${left?.sql}${join} WHERE ${drawCondition(scopes, 0)}`
  const [number, other, text] = [
    drawColumn(scopes, 'numbers'),
    drawColumn(scopes, 'numbers'),
    drawColumn(scopes, 'texts'),
  ]
  const select = pick([
    `SELECT ${number}, ${text} ${from}`,
    `SELECT DISTINCT upper(${text}) AS label, ${number} + 1 AS next ${from} AND next > 2`,
    `SELECT ${number} * 2 AS total, ${other} ${from} ORDER BY total`,
    `SELECT ${text}, count(*), sum(${number}) AS total ${from} GROUP BY ${pick([text, 'ALL', '1'])} HAVING count(${other}) > 0`,
    `SELECT ${number}, sum(${other}) OVER w, rank() OVER w AS place ${from} WINDOW w AS (PARTITION BY ${text} ORDER BY ${number}) QUALIFY place < 4`,
    `SELECT count(*), max(${number}) ${from}`,
  ])
  return `${ctes.length === 0 ? '' : `WITH ${ctes.join(', ')} `}${select}`
}

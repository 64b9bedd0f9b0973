/** The queries on a shop, each in streaming SQL and in the SQL of the source database. */
import { SeededRandom } from '#broker/base/random'
import { pick } from '#broker/ecosystem/connect/testing/workloads/dialect'
import type { Shop } from './generate-shop.ts'

export interface Query {
  /** Also names the topic of the result, and its table in the sink. */
  readonly name: string
  readonly statement: string
  /** Returns the right rows. Its columns have the names of those in the sink. */
  readonly select: string
  readonly columns: readonly string[]
  readonly isStream?: boolean
  /** The columns that identify a row of a windowed table, whose key no converter can read. */
  readonly valueKey?: readonly string[]
}

const ORDER_COLUMNS = ['status', 'quantity', 'amount', 'due', 'placed', 'paid', 'note']
const FILTERS = [
  `amount > 10 OR status <> 'new'`,
  `NOT (quantity < 2 AND status = 'new')`,
  `status IN ('paid', 'held') OR due < '2000-01-01'`,
  `amount BETWEEN 0 AND 100 OR paid IS NULL`,
  `status NOT IN ('new', 'lost') AND placed >= '1970-01-01'`,
]

/**
 * `topicPrefix` is the start of the captured topics, up to the name of the table. Java's sinks need COALESCE for a NULL
 * group, and AS_VALUE for the key of a stream.
 */
export function generateQueries(
  seed: number,
  { shop, topicPrefix, isOnJava }: { shop: Shop; topicPrefix: string; isOnJava: boolean },
) {
  const random = new SeededRandom(seed)
  const declare = (source: string, table: string, more = '') =>
    `CREATE ${source} WITH (KAFKA_TOPIC = '${topicPrefix}${table}'${more});`
  const declarations = [
    ...['customers', 'orders', 'products'].map((table) => declare(`TABLE ${table}`, table)),
    declare('STREAM sales', 'sales'),
    declare('STREAM dated_sales', 'sales', `, TIMESTAMP = 'sold'`),
  ]
  const average = `AVG(${pick(random, ['amount', 'quantity'])}) AS mean`
  const totals = ['COUNT(*) AS n', 'COUNT(amount) AS priced', 'SUM(amount) AS total']
  const group = (keys: Readonly<Record<string, string>>, rest: string, more: readonly string[] = []) => ({
    items: [...Object.entries(keys).map(([name, key]) => `${key} AS ${name}`), ...totals, ...more],
    rest: `${rest} GROUP BY ${Object.values(keys).join(', ')}`,
  })
  const join = (kind: string) => ({
    items: [...shop.orderKey.map((name) => `o.${name} AS ${name}`), 'o.amount AS amount', 'name', 'tier'],
    rest: `FROM orders o ${kind} customers c ON o.customer_id = c.id`,
  })
  const joined = toQuery('JOINED', join('JOIN'))
  const byTier = toQuery('BY_TIER', group({ label: `COALESCE(tier, 'none')` }, 'FROM joined'))
  const soldItems = toQuery('SOLD_ITEMS', {
    items: ['s.id AS sale', 's.product_id AS product', 's.amount AS amount', 'sold', 'title'],
    rest: `FROM sales s ${pick(random, ['JOIN', 'LEFT JOIN'])} products p ON s.product_id = p.id`,
  })
  const byProduct = toQuery('BY_PRODUCT', group({ item: 'product' }, 'FROM sold_items'))
  const queries: Query[] = [
    toQuery('FILTERED', {
      items: [...shop.orderKey, ...ORDER_COLUMNS, 'amount * 3 AS tripled'],
      rest: `FROM orders WHERE ${pick(random, FILTERS)}`,
    }),
    toQuery(
      'BY_STATUS',
      group({ label: isOnJava ? `COALESCE(status, 'none')` : 'status' }, 'FROM orders', [
        'SUM(quantity) AS pieces',
        average,
      ]),
    ),
    toQuery('BY_DAY', group({ placed_on: 'CAST(placed AS DATE)' }, 'FROM orders')),
    toQuery(
      'BY_CUSTOMER',
      group(
        { customer: 'customer_id', paid_on: 'CAST(paid AS DATE)' },
        isOnJava ? 'FROM orders WHERE customer_id IS NOT NULL AND paid IS NOT NULL' : 'FROM orders',
      ),
    ),
    toQuery(
      'BY_MONTH',
      group(
        {
          placed_in: shop.isPostgres
            ? `DATE_TRUNC('${pick(random, ['week', 'month', 'quarter'])}', placed)::date`
            : 'YEAR(placed) * 100 + EXTRACT(MONTH FROM placed)',
        },
        'FROM orders',
        shop.isPostgres
          ? [
              'MAX(due - DATE(placed)) AS days',
              'SUM(LENGTH(note)) FILTER (WHERE quantity > 1) AS letters',
              `MAX(TO_CHAR(due, 'YYYY-MM-DD')) AS last_due`,
            ]
          : [
              'MAX(DATEDIFF(due, placed)) AS days',
              'SUM(LENGTH(note)) AS letters',
              `MAX(DATE_FORMAT(placed, '%Y-%m-%d %H:%i')) AS last_placed`,
              `COUNT(CONCAT(status, note)) AS noted`,
            ],
      ),
    ),
    toQuery(
      'EXTREMES',
      group({ label: `COALESCE(tier, 'none')` }, 'FROM customers c JOIN orders o ON o.customer_id = c.id', [
        'MAX(due) AS last_due',
        'MIN(quantity) AS fewest',
        'COUNT(DISTINCT quantity) AS sizes',
      ]),
    ),
    toQuery('STAR', {
      items: [...shop.orderKey.map((name) => `o.${name} AS ${name}`), 'name', 'title'],
      rest: 'FROM orders o JOIN customers c ON o.customer_id = c.id LEFT JOIN products p ON o.product_id = p.id',
    }),
    joined,
    toQuery('LEFT_JOINED', join('LEFT JOIN')),
    { ...byTier, select: `WITH joined AS (${joined.select}) ${byTier.select}` },
    {
      ...soldItems,
      statement: soldItems.statement
        .replace('CREATE TABLE', 'CREATE STREAM')
        .replace('s.product_id AS product', (item) =>
          isOnJava ? 's.product_id, AS_VALUE(s.product_id) AS product' : item,
        ),
      isStream: true,
    },
    { ...byProduct, select: `WITH sold_items AS (${soldItems.select}) ${byProduct.select}` },
    {
      name: 'DAILY_SALES',
      statement: `CREATE TABLE daily_sales AS SELECT product_id, AS_VALUE(product_id) AS product,
        CAST(FROM_UNIXTIME(WINDOWSTART) AS DATE) AS sold_on, ${totals.join(', ')}
        FROM dated_sales WINDOW TUMBLING (SIZE 1 DAY) GROUP BY product_id;`,
      select: `SELECT product_id, CAST(sold AS DATE), ${totals.join(', ')} FROM sales GROUP BY 1, 2`,
      columns: ['product', 'sold_on', ...totals.map(toColumnName)],
      valueKey: ['PRODUCT', 'SOLD_ON'],
    },
  ]
  return { declarations, queries }
}

/** Both languages get the same text. */
function toQuery(name: string, { items, rest }: { items: readonly string[]; rest: string }): Query {
  const select = `SELECT ${items.join(', ')} ${rest}`
  return { name, statement: `CREATE TABLE ${name} AS ${select};`, select, columns: items.map(toColumnName) }
}

function toColumnName(item: string): string {
  return item.split(' ').at(-1) ?? ''
}

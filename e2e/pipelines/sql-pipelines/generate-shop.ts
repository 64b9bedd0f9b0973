/** Makes the tables of a shop and their history from a seed. */
import { type Random, SeededRandom } from '#broker/base/random'
import { pick, RANDOM } from '#broker/ecosystem/connect/testing/workloads/dialect'

/** `customers` and `orders` change in every way, `sales` only gets rows, and `products` stays as it is. */
export const TABLES = ['customers', 'orders', 'products', 'sales'] as const

export interface Shop {
  readonly isPostgres: boolean
  /** The columns of the primary key of `orders`. */
  readonly orderKey: readonly string[]
  /** False if amounts are PostgreSQL's `numeric` without a scale. */
  readonly hasScale: boolean
  /** Creates the tables, and the rows of the snapshot. */
  readonly setup: readonly string[]
  /** Each step ends with rows that change every result, so a result cannot be right before the step has arrived. */
  readonly steps: readonly (readonly string[])[]
}

export interface ShopOptions {
  readonly isPostgres: boolean
  /** The number of rows that `orders` and `sales` each have in the snapshot. */
  readonly rowCount: number
  readonly stepCount: number
  /** True if PostgreSQL must log whole old rows. Otherwise the seed decides. */
  readonly logsOldRows?: boolean
}

const CHANGES_PER_STEP = 25
const CUSTOMER_COUNT = 6
const PRODUCT_COUNT = 4
const ROWS_PER_INSERT = 500
/** Changes choose among this many orders, so that one row meets several of them. */
const BUSY_ORDER_COUNT = 30
/** The time of a sale is that of its record, which a broker refuses before 1970 and in the future. */
const SALE_DAYS = ['1971-01-01', '1999-12-31', '2020-02-29', '2020-03-01', '2024-10-27']
const DAYS = [...SALE_DAYS, '2037-06-15']
const CLOCK_TIMES = ['00:00:00', '00:00:00.001', '02:30:00.12', '12:34:56.789', '23:59:59.999']

type Values = Readonly<Record<string, () => string>>

export function generateShop(seed: number, options: ShopOptions): Shop {
  const { isPostgres, rowCount, stepCount } = options
  const random = new SeededRandom(seed)
  const idType = pick(random, ['int', 'bigint', 'varchar(20)'])
  const orderKey = pick(random, [['id'], ['id', 'line'], ['line', 'id']])
  const scale = pick(random, isPostgres ? [2, 4, null] : [2, 4, 0])
  const logsOldRows = random.below(4) === 0 || options.logsOldRows === true
  const toId = (number: number) =>
    ({ int: `${number}`, bigint: `${9_007_199_254_740_992n + BigInt(number)}` })[idType] ?? `'k-${number}'`
  const values = describeValues(random, { toId, scale })
  const history = new History(random, { toId, values })
  const money = scale === null ? 'numeric' : `decimal(${pick(random, [12, 20])}, ${scale})`
  const [local, zoned] = isPostgres
    ? [pick(random, ['timestamp', 'timestamp(3)']), 'timestamptz']
    : [pick(random, ['datetime(3)', 'datetime(6)']), 'timestamp(3) NULL']
  const setup = [
    `CREATE TABLE customers (id ${idType} PRIMARY KEY, name varchar(80), tier varchar(10) DEFAULT 'basic')`,
    `CREATE TABLE orders (id ${idType}, line smallint NOT NULL, customer_id ${idType}, product_id ${idType}, status varchar(10) DEFAULT 'new',
      quantity int DEFAULT 1, amount ${money} DEFAULT 5, due date, placed ${local} NOT NULL, paid ${zoned},
      note ${isPostgres ? 'text' : 'mediumtext'}, PRIMARY KEY (${orderKey.join()}))`,
    `CREATE TABLE products (id ${idType} PRIMARY KEY, title varchar(80))`,
    `CREATE TABLE sales (id int PRIMARY KEY, product_id ${idType} NOT NULL, amount ${money},
      sold ${pick(random, [local, zoned])})`,
    ...(isPostgres && logsOldRows ? ['ALTER TABLE orders REPLICA IDENTITY FULL'] : []),
    ...history.fill(rowCount),
  ]
  const steps = Array.from({ length: stepCount }, () => history.step())
  return { isPostgres, orderKey, hasScale: scale !== null, setup, steps }
}

/** The makers of literals for the columns that are no keys. */
function describeValues(
  random: Random,
  { toId, scale }: { toId: (number: number) => string; scale: number | null },
) {
  const orNull = (make: () => string) => () => (random.below(4) === 0 ? 'NULL' : make())
  const oneOf = (texts: readonly string[]) => () => `'${pick(random, texts)}'`
  const timeOn = (days: readonly string[]) => () => `'${pick(random, days)} ${pick(random, CLOCK_TIMES)}'`
  const amount = orNull(() => RANDOM.decimal(pick(random, [2, 2, 8]), scale ?? random.below(7))(random))
  const text = orNull(() => RANDOM.text(random))
  return {
    customers: { name: text, tier: orNull(oneOf(['basic', 'gold', 'größer'])) },
    orders: {
      // Some of these customers do not exist, or not yet.
      customer_id: orNull(() => toId(random.below(CUSTOMER_COUNT + 4))),
      // Only MySQL finds a product by its id in upper case.
      product_id: orNull(() => toId(random.below(PRODUCT_COUNT + 1)).replace('k', pick(random, ['k', 'K']))),
      status: orNull(oneOf(['new', 'new', 'paid', 'paid', 'sent', 'lost', ''])),
      // Two of the largest quantity overflow an int.
      quantity: orNull(() => String(pick(random, [0, 1, 2, 7, -3, 2_000_000_000]))),
      amount,
      due: orNull(oneOf(['1931-05-06', '1969-12-31', ...DAYS])),
      placed: timeOn(['1931-05-06', '1969-12-31', ...DAYS]),
      paid: orNull(timeOn(DAYS)),
      note: text,
    },
    products: { title: text },
    sales: { product_id: () => toId(random.below(PRODUCT_COUNT + 1)), amount, sold: timeOn(SALE_DAYS) },
  } satisfies Record<(typeof TABLES)[number], Values>
}

interface Makers {
  readonly toId: (number: number) => string
  readonly values: ReturnType<typeof describeValues>
}

/** Writes statements that are valid in any state: a new row takes an unused key, and a change may match no row. */
class History {
  readonly #random: Random
  readonly #makers: Makers
  readonly #nextIds = { customers: 0, orders: 0, products: 0, sales: 0 }
  readonly #busyOrders = Array.from({ length: BUSY_ORDER_COUNT }, (_, index) => index)

  constructor(random: Random, makers: Makers) {
    this.#random = random
    this.#makers = makers
  }

  fill(rowCount: number): string[] {
    const counts = Array.from({ length: Math.ceil(rowCount / ROWS_PER_INSERT) }, (_, index) =>
      Math.min(ROWS_PER_INSERT, rowCount - index * ROWS_PER_INSERT),
    )
    return [
      this.#insert('customers', CUSTOMER_COUNT),
      this.#insert('products', PRODUCT_COUNT),
      ...counts.flatMap((count) => [this.#insert('orders', count), this.#insert('sales', count)]),
      ...Array.from({ length: 8 }, () => this.#enlargeNote()),
      `UPDATE orders SET status = 'held', amount = NULL, quantity = NULL WHERE ${this.#anyOrder()}`,
    ]
  }

  step(): string[] {
    const changes = Array.from({ length: CHANGES_PER_STEP }, () => this.#change()).flat()
    const { toId } = this.#makers
    const customer = toId(this.#nextIds.customers++)
    return [
      ...changes,
      `INSERT INTO customers (id, name) VALUES (${customer}, 'last')`,
      `INSERT INTO orders (id, line, customer_id, status, amount, placed)
        VALUES (${toId(this.#nextIds.orders++)}, 0, ${customer}, 'paid', 99, '2001-02-03 04:05:06')`,
      `INSERT INTO sales VALUES (${this.#nextIds.sales++}, ${toId(0)}, 99, '2001-02-03 04:05:06')`,
    ]
  }

  #change(): string[] {
    const random = this.#random
    const { toId, values } = this.#makers
    const anyCustomer = () => `id = ${toId(random.below(this.#nextIds.customers))}`
    const updateOrder = () => `UPDATE orders SET ${this.#assign(values.orders)} WHERE ${this.#anyOrder()}`
    const deleteOrder = () => `DELETE FROM orders WHERE ${this.#anyOrder()}`
    const changes = [
      () => [updateOrder()],
      () => [updateOrder(), updateOrder(), updateOrder()],
      () => [deleteOrder()],
      () => [this.#enlargeNote()],
      () => {
        this.#busyOrders[random.below(BUSY_ORDER_COUNT)] = this.#nextIds.orders
        return [this.#insert('orders', 1)]
      },
      () => {
        const index = random.below(BUSY_ORDER_COUNT)
        const [oldId, id] = [this.#busyOrders[index] ?? 0, this.#nextIds.orders++]
        this.#busyOrders[index] = id
        return [`UPDATE orders SET id = ${toId(id)} WHERE id = ${toId(oldId)}`]
      },
      () => [`UPDATE orders SET line = line + 1 WHERE ${this.#anyOrder()}`],
      // A group appears with only NULLs, or loses its last row.
      () => [`UPDATE orders SET status = 'held', amount = NULL, quantity = NULL WHERE ${this.#anyOrder()}`],
      () => [`UPDATE orders SET status = 'new' WHERE status = '${pick(random, ['held', 'lost'])}'`],
      () => [pick(random, [`DELETE FROM orders WHERE status = 'held'`, deleteOrder()])],
      () => ['BEGIN', updateOrder(), deleteOrder(), updateOrder(), pick(random, ['COMMIT', 'ROLLBACK'])],
      () => [this.#insert('customers', 1)],
      () => [`UPDATE customers SET ${this.#assign(values.customers)} WHERE ${anyCustomer()}`],
      () => [
        random.below(2) === 0
          ? `DELETE FROM customers WHERE ${anyCustomer()}`
          : `UPDATE customers SET id = ${toId(this.#nextIds.customers++)} WHERE ${anyCustomer()}`,
      ],
      () => [this.#insert('sales', 1 + random.below(4))],
      () => [this.#insert('sales', 1)],
    ]
    return pick(random, changes)()
  }

  #insert(table: (typeof TABLES)[number], rowCount: number): string {
    const { toId, values } = this.#makers
    const columns: Values = {
      id: () => (table === 'sales' ? String : toId)(this.#nextIds[table]++),
      ...(table === 'orders' && { line: () => String(this.#random.below(3)) }),
      ...values[table],
    }
    const rows = Array.from(
      { length: rowCount },
      () =>
        `(${Object.values(columns)
          .map((make) => make())
          .join()})`,
    )
    return `INSERT INTO ${table} (${Object.keys(columns).join()}) VALUES ${rows.join()}`
  }

  #assign(values: Values): string {
    const entries = Object.entries(values)
    const chosen = new Map([pick(this.#random, entries), pick(this.#random, entries)])
    return [...chosen].map(([name, make]) => `${name} = ${make()}`).join(', ')
  }

  /** PostgreSQL stores such a value outside its row, and leaves it out of the log while it does not change. */
  #enlargeNote(): string {
    return `UPDATE orders SET note = ${RANDOM.largeHex(this.#random)} WHERE ${this.#anyOrder()}`
  }

  #anyOrder(): string {
    return `id = ${this.#makers.toId(pick(this.#random, this.#busyOrders))}`
  }
}

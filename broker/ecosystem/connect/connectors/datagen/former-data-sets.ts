/** The quickstarts with fields of Loupe's own. Connectors that have written these go on with them, so they must not change. */

import {
  Decimal,
  LOGICAL_NAMES,
  type Schema,
  STRING_SCHEMA,
  type Value,
} from '../../../../data/serde/index.ts'
import type { DataSet, Draw } from './schema-data-set.ts'

type Column = readonly [Schema, (draw: Draw) => Value]

const USER_COUNT = 100
const PRODUCT_COUNT = 50
const MONEY: Schema = {
  type: 'bytes',
  name: LOGICAL_NAMES.decimal,
  version: 1,
  parameters: { scale: '2', 'connect.decimal.precision': '10' },
}

const sequence: Column = [{ type: 'int64' }, ({ number }) => number]
const now: Column = [{ type: 'int64', name: LOGICAL_NAMES.timestamp, version: 1 }, ({ nowMs }) => nowMs]
const id = (prefix: string, count: number): Column => [
  STRING_SCHEMA,
  ({ below }) => `${prefix}-${below(count) + 1}`,
]
const upTo = (max: number): Column => [{ type: 'int32' }, ({ below }) => below(max) + 1]
const price = (maxCents: number): Column => [
  MONEY,
  ({ below }) => new Decimal(BigInt(below(maxCents) + 1), 2),
]
const oneOf = (...texts: string[]): Column => [STRING_SCHEMA, ({ below }) => texts[below(texts.length)] ?? '']
const [userId, productId] = [id('user', USER_COUNT), id('product', PRODUCT_COUNT)]
const country = oneOf('BR', 'DE', 'FR', 'IN', 'JP', 'NG', 'US')

function define(name: string, columns: Readonly<Record<string, Column>>): DataSet {
  const entries = Object.entries(columns)
  return {
    schema: {
      type: 'struct',
      name: `loupe.datagen.${name}`,
      fields: entries.map(([field, [schema]]) => ({ name: field, schema })),
    },
    create: (draw) => entries.map(([, [, create]]) => create(draw)),
  }
}

const storeId = id('store', 20)
const cardId = id('card', 200)
const status = oneOf('200', '302', '404', '500')
const customers = define('Customer', {
  user_id: userId,
  level: oneOf('new', 'regular', 'loyal'),
  country,
  joined_at: now,
})

/** By the value of `quickstart`. */
export const FORMER_DATA_SETS: Readonly<Record<string, DataSet>> = {
  orders: define('Order', {
    order_id: sequence,
    user_id: userId,
    product_id: productId,
    quantity: upTo(5),
    total: price(50_000),
    country,
    ordered_at: now,
  }),
  users: define('User', {
    user_id: userId,
    plan: oneOf('free', 'team', 'business'),
    country,
    updated_at: now,
  }),
  product: define('Product', {
    product_id: productId,
    category: oneOf('books', 'garden', 'music', 'tools'),
    price: price(10_000),
    stock: upTo(500),
  }),
  pageviews: define('PageView', {
    user_id: userId,
    page: oneOf('/', '/search', '/product', '/cart', '/checkout'),
    duration_ms: upTo(30_000),
    viewed_at: now,
  }),
  ratings: define('Rating', {
    rating_id: sequence,
    user_id: userId,
    product_id: productId,
    stars: upTo(5),
    rated_at: now,
  }),
  clickstream: define('Click', {
    user_id: userId,
    session_id: id('session', 1_000),
    path: oneOf('/', '/help', '/offers', '/account'),
    status,
    size_bytes: upTo(90_000),
    clicked_at: now,
  }),
  clickstream_codes: define('StatusCode', { status, owner: oneOf('web', 'platform', 'search') }),
  clickstream_users: customers,
  shoe_customers: customers,
  purchases: define('Purchase', {
    purchase_id: sequence,
    product_id: productId,
    store_id: storeId,
    quantity: upTo(5),
    unit_price: price(10_000),
    bought_at: now,
  }),
  credit_cards: define('Card', {
    card_id: cardId,
    user_id: userId,
    kind: oneOf('credit', 'debit', 'prepaid'),
    credit_limit: price(900_000),
  }),
  transactions: define('Transaction', {
    transaction_id: sequence,
    card_id: cardId,
    user_id: userId,
    store_id: storeId,
    amount: price(50_000),
    paid_at: now,
  }),
  stores: define('Store', { store_id: storeId, country, staff_count: upTo(40) }),
  inventory: define('Stock', {
    product_id: productId,
    store_id: storeId,
    quantity: upTo(500),
    counted_at: now,
  }),
  shoes: define('Shoe', {
    product_id: productId,
    style: oneOf('boot', 'runner', 'sandal'),
    price: price(20_000),
  }),
  shoe_orders: define('ShoeOrder', {
    order_id: sequence,
    product_id: productId,
    user_id: userId,
    ordered_at: now,
  }),
  pizza_orders: define('PizzaOrder', {
    order_id: sequence,
    store_id: storeId,
    topping: oneOf('basil', 'mushroom', 'olive'),
    total: price(6_000),
    ordered_at: now,
  }),
  stock_trades: define('Trade', {
    symbol: oneOf('ALPH', 'BRAV', 'CHAR', 'DELT'),
    side: oneOf('buy', 'sell'),
    quantity: upTo(1_000),
    price: price(90_000),
    user_id: userId,
    traded_at: now,
  }),
}

/**
 * Generates the records of a small online shop: clicks, orders and payments. The same seed and start time generate the
 * same records.
 */
import type { Random } from '#broker/base'
import type { DemoPreview } from '#contract/kafka/local-cluster'
import { LARGE_ORDER_CENTS } from '#logic/demo-shop'
import type { ShopSchemaName } from './shop-schemas.ts'

/** A record before it is produced. */
export interface ShopRecord {
  readonly topic: string
  readonly key: string | null
  /** Null for a tombstone. */
  readonly value: string | null
  readonly headers: Readonly<Record<string, string>>
  /** The value schema. If omitted, the value is plain JSON. */
  readonly schema?: ShopSchemaName
}

const FIRST_NAMES = [
  'Ada',
  'Björn',
  'Chloé',
  'Dmitri',
  'Emeka',
  'Fatima',
  'Giulia',
  'Haruki',
  'Inés',
  'Jan',
  'Kofi',
  'Léa',
]
const LAST_NAMES = [
  'Aalto',
  'Bauer',
  'Costa',
  'Dubois',
  'Eriksen',
  'Fischer',
  'García',
  'Haddad',
  'Ito',
  'Jansen',
]
const CITIES = ['Lisboa', 'Zürich', 'Kraków', 'Malmö', 'Gent', 'Porto', 'Wien', 'Tallinn', 'Bergen', 'Graz']
const PAGES = ['/', '/search', '/cart', '/checkout', '/account', '/offers', '/help']
export const PRODUCTS = [
  ['espresso-maker', 12_900],
  ['wool-blanket', 8_450],
  ['desk-lamp', 5_990],
  ['field-notes', 1_290],
  ['trail-shoes', 13_500],
  ['cast-iron-pan', 4_750],
  ['headphones', 18_900],
  ['seed-box', 990],
] as const
/** A repeated method is chosen more often. */
const PAYMENT_METHODS = ['card', 'card', 'card', 'card', 'wallet', 'invoice', 'transfer', 'wallet'] as const
const CARRIERS = ['CARRIER_POST', 'CARRIER_EXPRESS', 'CARRIER_PICKUP'] as const
const DECLINE_REASONS = ['expired', 'insufficient funds', 'suspected fraud'] as const

const PREVIEW_ORDER_COUNT = 3

/** Number of customers of the shop. */
export const CUSTOMER_COUNT = 400

/** Order ids are above 2^53, to show that Loupe displays 64-bit values without loss of precision. */
const BASE_ORDER_ID = 9_007_199_254_740_993n

/**
 * The first order id of a run is `BASE_ORDER_ID + startTimeMs * ORDER_IDS_PER_MS`, so a restarted demo uses higher ids
 * than the previous run.
 */
const ORDER_IDS_PER_MS = 1_000n

interface Order {
  readonly orderId: bigint
  readonly lines: readonly { readonly sku: string; readonly quantity: number }[]
  readonly totalCents: number
}

export class Shop {
  readonly preview: DemoPreview = { largeOrders: [], paymentCountByMethod: {} }
  readonly #random: Random
  #nextOrderId: bigint

  /** `startTimeMs` is used only to compute the first order id. */
  constructor(random: Random, startTimeMs: number) {
    this.#random = random
    this.#nextOrderId = BASE_ORDER_ID + BigInt(startTimeMs) * ORDER_IDS_PER_MS
  }

  /** Returns a customer record with the customer id as its key. Some records are tombstones. */
  nextCustomer(index: number, nowMs: number): ShopRecord {
    const id = customerId(index)
    if (this.#random.below(200) === 0) return jsonRecord('customers', id, null)
    return jsonRecord('customers', id, {
      id,
      name: `${this.#pick(FIRST_NAMES)} ${this.#pick(LAST_NAMES)}`,
      city: this.#pick(CITIES),
      loyaltyPoints: this.#random.below(5_000),
      newsletter: this.#random.below(3) === 0,
      updatedAt: new Date(nowMs).toISOString(),
    })
  }

  nextClick(nowMs: number): ShopRecord {
    const session = `s-${this.#random.below(1_500).toString(36).padStart(3, '0')}`
    const isProductPage = this.#random.below(3) === 0
    return jsonRecord('clicks', session, {
      session,
      page: isProductPage ? `/p/${this.#pick(PRODUCTS)[0]}` : this.#pick(PAGES),
      at: nowMs,
      customer: this.#random.below(4) === 0 ? customerId(this.#random.below(CUSTOMER_COUNT)) : null,
      ms: 20 + this.#random.below(480),
      eventId: this.#randomUuid(),
    })
  }

  /**
   * Returns an order, its payment and, if the payment was approved, its shipment. For about one in forty orders, it
   * also returns a record for the dead-letter topic.
   */
  nextPurchase(nowMs: number): ShopRecord[] {
    const orderId = this.#nextOrderId++
    const customer = customerId(this.#random.below(CUSTOMER_COUNT))
    const lines = Array.from({ length: 1 + this.#random.below(3) }, () => {
      const [sku, cents] = this.#pick(PRODUCTS)
      return { sku, quantity: 1 + this.#random.below(3), cents }
    })
    const totalCents = lines.reduce((sum, line) => sum + line.quantity * line.cents, 0)
    if (totalCents > LARGE_ORDER_CENTS)
      this.preview.largeOrders = [{ atMs: nowMs, customer, totalCents }, ...this.preview.largeOrders].slice(
        0,
        PREVIEW_ORDER_COUNT,
      )
    const headers = { source: 'web-shop', trace: this.#randomHex(16) }
    // The order id is too large for a JavaScript number, so its digits are inserted into the JSON text.
    const order = JSON.stringify({
      orderId: '#',
      customer,
      lines,
      totalCents,
      currency: 'EUR',
      placedAt: new Date(nowMs).toISOString(),
    })
    const orderText = order.replace('"#"', String(orderId))
    const records: ShopRecord[] = [
      { topic: 'orders', key: customer, value: orderText, headers },
      ...this.#createPaymentAndShipment({ orderId, lines, totalCents }, nowMs).map((shopRecord) => ({
        ...shopRecord,
        headers,
      })),
    ]
    if (this.#random.below(40) === 0)
      records.push(deadLetterRecord(customer, orderText, { headers, orderId }))
    return records
  }

  #createPaymentAndShipment(
    { orderId, lines, totalCents }: Order,
    nowMs: number,
  ): Omit<ShopRecord, 'headers'>[] {
    const key = String(orderId)
    const method = this.#pick(PAYMENT_METHODS)
    this.preview.paymentCountByMethod[method] = (this.preview.paymentCountByMethod[method] ?? 0) + 1
    const isApproved = this.#random.below(20) > 0
    const isoTime = new Date(nowMs).toISOString()
    const amount = (totalCents / 100).toFixed(2)
    const payment = `"orderId":${key},"method":"${method}","amount":${amount},"approved":${isApproved},"at":"${isoTime}"`
    // Simulates an outdated producer: invoice payments still use the first schema version.
    const usesOldSchema = method === 'invoice'
    const reason = isApproved ? null : this.#pick(DECLINE_REASONS)
    const newSchemaFields = `,"currency":"EUR","declineReason":${JSON.stringify(reason)}`
    const paymentRecord = {
      topic: 'payments',
      key,
      value: `{${payment}${usesOldSchema ? '' : newSchemaFields}}`,
      schema: usesOldSchema ? 'payment' : 'paymentWithCurrency',
    } as const
    if (!isApproved) return [paymentRecord]
    const shipment = {
      orderId: key,
      carrier: this.#pick(CARRIERS),
      city: this.#pick(CITIES),
      sentAt: isoTime,
      parcels: lines.map(({ sku, quantity }) => ({
        sku,
        quantity,
        weightKg: (1 + this.#random.below(40)) / 10,
      })),
    }
    return [paymentRecord, { topic: 'shipments', key, value: JSON.stringify(shipment), schema: 'shipment' }]
  }

  #pick<T>(choices: readonly T[]): T {
    return choices[this.#random.below(choices.length)] as T // `below` returns a valid index, and no list is empty
  }

  #randomUuid(): string {
    return this.#randomHex(30).replace(/^(.{8})(.{4})(.{3})(.{3})/, '$1-$2-4$3-a$4-')
  }

  #randomHex(length: number): string {
    return Buffer.from(this.#random.bytes(length / 2)).toString('hex')
  }
}

/** A third of the dead letters is broken. The others failed in the consumer, and can be sent back as they are. */
function deadLetterRecord(
  key: string,
  orderText: string,
  { headers, orderId }: Pick<ShopRecord, 'headers'> & Pick<Order, 'orderId'>,
): ShopRecord {
  const isBroken = orderId % 3n === 0n
  return {
    topic: 'orders.dead-letters',
    key,
    value: isBroken ? orderText.slice(0, Math.floor(orderText.length * 0.6)) : orderText,
    headers: {
      ...headers,
      'error.class': isBroken ? 'SyntaxError' : 'TimeoutError',
      'error.message': isBroken ? 'Unexpected end of JSON input' : 'The warehouse did not answer within 5 s',
      'original.topic': 'orders',
    },
  }
}

function jsonRecord(topic: string, key: string, value: object | null): ShopRecord {
  return { topic, key, value: value === null ? null : JSON.stringify(value), headers: {} }
}

function customerId(index: number): string {
  return `c-${String(index).padStart(4, '0')}`
}

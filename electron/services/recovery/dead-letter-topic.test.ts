import { expect, it } from 'vitest'
import { chooseDeadLetterTopic } from './dead-letter-topic.ts'

it.each([
  ['orders', ['orders.dead-letters', 'orders.DLT'], 'orders.DLT'],
  ['orders', ['orders-dlt', 'orders.billing.dlq', 'orders.shipping.dlq'], 'orders.billing.dlq'],
  ['orders', ['error.orders.billing'], 'error.orders.billing'],
  ['orders', ['dlq.orders'], 'dlq.orders'],
  ['orders-retry-2000', ['orders', 'orders-dlt'], 'orders-dlt'],
  ['ORDERS_RETRY_30S', ['ORDERS_DLQ'], 'ORDERS_DLQ'],
  [
    'orders',
    ['orders-eu.DLT', 'old-orders.DLT', 'orders.shipping.dlq', 'orders.error'],
    'orders.dead-letters',
  ],
  ['o'.repeat(249), [], `${'o'.repeat(236)}.dead-letters`],
])('chooses for %s among %j', (topic, names, expected) => {
  expect(chooseDeadLetterTopic([topic, ...names], { topic, groupId: 'billing' })).toBe(expected)
})

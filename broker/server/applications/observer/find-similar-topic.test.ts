import { expect, it } from 'vitest'
import { findSimilarTopic } from './find-similar-topic.ts'

const TOPICS = ['orders', 'sales.eu', 'events1', 'order-events'].map((name) => ({ name }))

it.each([
  ['odrers', 'orders'],
  ['order', 'orders'],
  ['Order_events', 'order-events'],
  ['sales.es', null],
  ['events2', null],
  ['offers', null],
])('takes %s for a typo of %s', (name, expected) => {
  expect(findSimilarTopic(name, TOPICS)).toBe(expected)
})

import { expect, it } from 'vitest'
import { joinTopics, splitTopics } from './topic-set.ts'

it('restores the names from a text that has each shared start once', () => {
  const names = ['12', 'prod.billing.invoice', 'prod.billing.invoice.DLT', 'prod.billing.refund', 'prod.crm']
  const text = joinTopics([...names.toReversed(), '12'])
  expect(text).toBe('12,prod.billing.invoice,20~.DLT,13~refund,prod.crm')
  expect(splitTopics(text)).toEqual(names)
  expect(splitTopics(joinTopics(['orders', 'orders']))).toBeNull()
})

import { describe, expect, it } from 'vitest'
import { checkTopicName } from './topic-name.ts'

const EXISTING_TOPICS = ['shop.orders', 'clicks']

describe('checkTopicName', () => {
  it.each(['a', 'Orders-2.v1', 'a'.repeat(249), '...', '_internal', ''])('accepts "%s"', (name) => {
    expect(checkTopicName(name, EXISTING_TOPICS)).toEqual({ problem: null, notice: null })
  })

  it.each([
    ['not a name', 'only letters'],
    ['größe', 'only letters'],
    ['a/b', 'only letters'],
    ['.', 'cannot be named'],
    ['..', 'cannot be named'],
    ['a'.repeat(250), '249'],
    ['clicks', 'already exists'],
    ['shop_orders', 'collides with shop.orders'],
  ])('rejects "%s"', (name, expectedMessage) => {
    expect(checkTopicName(name, EXISTING_TOPICS).problem).toContain(expectedMessage)
  })

  it('warns about a name that contains both `.` and `_`', () => {
    expect(checkTopicName('shop.order_lines', EXISTING_TOPICS)).toMatchObject({ problem: null })
    expect(checkTopicName('shop.order_lines', EXISTING_TOPICS).notice).toContain('metric names')
  })
})

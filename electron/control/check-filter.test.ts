import { expect, it } from 'vitest'
import { checkFilter } from './check-filter.ts'

it.each([
  'id => 1',
  'id=>1',
  'id =< 1',
  'id =! 1',
  'id =~ ^a',
  'id >> 1',
  'id = = 1',
  'id >',
  '> 1',
  'id = 1 and',
  'id = 1 and total >',
  'id = 1 && ',
  'id = 1 total = 2',
  'id = 1, total=2',
  '1 < id < 5',
  '(id = 1',
  'id = 1)',
  'name = "lamp',
  'status is paid',
  'id in (1, 2',
  'note contains',
  'voucher exists 5',
  ' ',
])('refuses "%s"', (filter) => {
  expect(() => checkFilter(filter)).toThrow(
    expect.objectContaining({ code: 'invalid-input', message: expect.stringContaining('condition') }),
  )
})

it.each([
  'id >= 1',
  'id>-1',
  'key = YQ==',
  'value = <order/>',
  'note = "a => b"',
  "note contains 'x = 1 and'",
  'note contains salt or pepper',
  "name = O'Neil",
  'note ~ ^(a|b) = \\d',
  '(id = 1 or id = 2) and voucher exists',
  'voucher missing and id = 1',
  'status in (paid, shipped)',
  'header source != test',
  'value = {"id":1}',
  'time > 2 h ago',
  'invoice for lamp',
])('accepts "%s"', (filter) => {
  expect(() => checkFilter(filter)).not.toThrow()
})

import { describe, expect, it } from 'vitest'
import { conditionText, fieldCondition } from './condition.ts'
import { parseExpression } from './parse-expression.ts'

const chipsOf = (text: string) => {
  const conditions = parseExpression(text)
  return Array.isArray(conditions) ? conditions.map(conditionText) : conditions
}

describe('parseExpression', () => {
  it.each([
    ['key:c-0141', ['key = c-0141']],
    ['Key: c-0141', ['key = c-0141']],
    ['partition:3', ['partition = 3']],
    ['value:lamp', ['value contains lamp']],
    ['header source:web', ['header source = web']],
    ['lines[*].sku = lamp', ['lines.*.sku = lamp']],
    ['lines[].sku = lamp', ['lines.*.sku = lamp']],
    ["$.status == 'paid'", ['status = paid']],
    ['status <> paid', ['status ≠ paid']],
    ['voucher EXISTS', ['voucher exists']],
    ['a = 1 or a = 2', ['a = 1 or a = 2']],
    ['a = 1 OR b > 2 || c exists', ['a = 1 or b > 2 or c exists']],
    ['status = paid or shipped', ['status = paid or status = shipped']],
    ['s = paid or shipped and id < 10', ['s = paid or s = shipped', 'id < 10']],
    ['id < 10 and s = paid or shipped', ['id < 10', 's = paid or s = shipped']],
    ['not status = paid', ['status ≠ paid']],
    ['key.group = mine or value.key.group = mine', ['key.group = mine or value.key.group = mine']],
    ['a = 1 and b = 2 && key:k', ['a = 1', 'b = 2', 'key = k']],
    ['a = 1 and b = 2 or c = 3', ['a = 1 or c = 3', 'b = 2 or c = 3']],
    ['a = 1 and (b = 2 or c = 3)', ['a = 1', 'b = 2 or c = 3']],
    ['(a = 1) or (a = 2)', ['a = 1 or a = 2']],
    ['a in (1, "x, y")', ['a = 1 or a = x, y']],
    ['a not in (1, 2)', ['a ≠ 1', 'a ≠ 2']],
    ['title = "salt or pepper"', ['title = "salt or pepper"']],
    ['title = salt and pepper', ['title = "salt and pepper"']],
    ['note contains salt or pepper', ['note contains "salt or pepper"']],
    ["name = O'Brien or name = O'Neil", ["name = O'Brien or name = O'Neil"]],
    ['note ~ (a or b)|c', ['note ~ "(a or b)|c"']],
    ['note = made in (Italy)', ['note = made in (Italy)']],
  ])('reads %s', (text, chips) => {
    expect(chipsOf(text)).toEqual(chips)
    expect(chips.map(chipsOf)).toEqual(chips.map((chip) => [chip]))
  })

  it.each([
    'salt or pepper',
    'urn:order:1',
    '12:30',
    'a =',
    `${'('.repeat(5_000)}a = 1${')'.repeat(5_000)}`.replace('=', ''),
  ])('finds no condition in text %#', (text) => {
    expect(parseExpression(text)).toBeNull()
  })

  it('names the limit of an expression that expands too far', () => {
    expect(parseExpression(Array.from({ length: 40 }, () => 'a = 1 and b = 2').join(' or '))).toMatch(
      /^Too many/,
    )
  })

  it.each(['a or b', "'quoted'", '"quoted"', ' padded ', 'x && y = 1', '=1'])(
    'keeps the value %j when a chip is edited',
    (value) => {
      const condition = fieldCondition(['name'], value)
      expect(parseExpression(conditionText(condition))).toEqual([condition])
    },
  )
})

import { expect, it } from 'vitest'
import { parseNameRules } from './name-rules.ts'

it.each([
  ['DEFAULT', 'OWN billing host', 'billing'],
  ['DEFAULT', 'OTHER billing', null],
  ['RULE:[1:$1@$0](.*@OTHER)s/@.*///L,DEFAULT', 'OTHER Billing', 'billing'],
  ['RULE:[2:$1-$2]s/a/o/g/U', 'OWN a a', 'O-O'],
  ['RULE:[2:$1]', 'OWN billing', null],
  ['RULE:[1:$1@$0]', 'OWN billing', null],
])('applies %s to %s', (rules, parts, name) => {
  expect(parseNameRules(rules.split(','))(parts.split(' '), 'OWN')).toBe(name)
})

it('refuses an invalid rule', () => {
  expect(() => parseNameRules(['RULE:billing'])).toThrow('invalid rule')
})

import { expect, it } from 'vitest'
import type { Acl } from '#contract/acls'
import { findingsOf } from './findings.ts'

const READ: Acl = {
  principal: 'User:a',
  host: '*',
  permission: 'ALLOW',
  operation: 'READ',
  resourceType: 'TOPIC',
  pattern: 'LITERAL',
  resourceName: 'orders',
}
const existing = { topics: ['orders', 'clicks'], users: ['a'] }

it.each<[string, Partial<Acl>[], string[]]>([
  ['a Deny for one topic under an allowed prefix', [{ pattern: 'PREFIXED' }, { permission: 'DENY' }], []],
  ['a denied host', [{}, { permission: 'DENY', host: '10.0.0.4' }], []],
  [
    'a denied prefix',
    [{}, { permission: 'DENY', pattern: 'PREFIXED', resourceName: 'or' }],
    ['Contradicting'],
  ],
  [
    'wildcards',
    [{ principal: 'User:*' }, { resourceName: '*', operation: 'WRITE' }],
    ['Too wide', 'Too wide'],
  ],
  ['a missing topic and user', [{ resourceName: 'carts' }, { principal: 'User:b' }], ['Unused', 'Unused']],
])('classifies %s', (_, changes, kinds) => {
  const acls = changes.map((change) => ({ ...READ, ...change }))
  expect(findingsOf({ acls, allowsWithoutAcl: false }, existing).map(({ kind }) => kind)).toEqual(kinds)
})

it('names the topics that are open to everybody', () => {
  expect(findingsOf({ acls: [READ], allowsWithoutAcl: true }, existing)[0]?.text).toMatch(
    /everybody: clicks$/,
  )
})

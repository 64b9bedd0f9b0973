import { expect, it } from 'vitest'
import type { Acl } from '#contract/kafka/acls'
import { findAclProblems } from './findings.ts'

const READ_ACL: Acl = {
  principal: 'User:a',
  host: '*',
  permission: 'ALLOW',
  operation: 'READ',
  resourceType: 'TOPIC',
  pattern: 'LITERAL',
  resourceName: 'orders',
}
const existingNames = { topics: ['orders', 'clicks'], users: ['a'] }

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
])('returns the expected findings for %s', (_, aclOverrides, expectedKinds) => {
  const acls = aclOverrides.map((overrides) => ({ ...READ_ACL, ...overrides }))
  expect(findAclProblems({ acls, allowsWithoutAcl: false }, existingNames).map(({ kind }) => kind)).toEqual(
    expectedKinds,
  )
})

it('lists the topics without ACLs if `allow.everyone.if.no.acl.found` is true', () => {
  expect(findAclProblems({ acls: [READ_ACL], allowsWithoutAcl: true }, existingNames)[0]?.text).toMatch(
    /all users: clicks$/,
  )
})

it('does not call an ACL for all topics unused while the cluster has no topic', () => {
  const acls = [{ ...READ_ACL, resourceName: '*' }]
  expect(findAclProblems({ acls, allowsWithoutAcl: false }, { ...existingNames, topics: [] })).toEqual([])
})

it('marks an unused literal star, which is no prefix of the topics that exist', () => {
  const acls = [{ ...READ_ACL, resourceName: 'orders*' }]
  const [finding] = findAclProblems({ acls, allowsWithoutAcl: false }, existingNames)
  expect(finding?.text).toContain('"orders*" (literal, no prefix)')
})

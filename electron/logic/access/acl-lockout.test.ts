import { expect, it } from 'vitest'
import type { Acl } from '#contract/kafka/acls'
import { type AclChanges, createLockoutCheck } from './acl-lockout.ts'

/** A name that ends with a dot is a prefix. */
const read = (resourceName: string, fields: Partial<Acl> = {}): Acl => ({
  principal: 'User:finance',
  host: '*',
  permission: 'ALLOW',
  operation: 'READ',
  resourceType: 'TOPIC',
  pattern: resourceName.endsWith('.') ? 'PREFIXED' : 'LITERAL',
  resourceName,
  ...fields,
})

function check(acls: Acl[], changes: Partial<AclChanges>, allowsWithoutAcl: boolean | null = true) {
  const plan = { created: [], deleted: [], ...changes }
  return createLockoutCheck({ acls, allowsWithoutAcl }, plan)(plan)
}

it.each([
  ['no ACL', [], read('a.b'), true],
  ['an ACL on a group of that name', [read('a.b', { resourceType: 'GROUP' })], read('a.b'), true],
  ['an ACL on one name under the prefix', [read('a.b')], read('a.'), true],
  ['no ACL, and a denial', [], read('a.b', { permission: 'DENY' }), true],
  ['an ACL on that name', [read('a.b', { operation: 'WRITE' })], read('a.b'), false],
  ['an ACL on a prefix', [read('a.')], read('a.b.'), false],
  ['an ACL on all names', [read('*')], read('a.'), false],
  ['no ACL, and all rights for everyone', [], read('a.b', { principal: 'User:*', operation: 'ALL' }), false],
])('tells whether a new ACL locks others out with %s', (_, acls, acl, locksOut) => {
  expect(check(acls, { created: [acl] })?.includes('locks out') ?? false).toBe(locksOut)
})

it('is silent if the setting is off, and conditional if it is unknown', () => {
  expect(check([], { created: [read('a')] }, false)).toBeNull()
  expect(check([], { created: [read('a')] }, null)).toMatch(/^If allow.everyone/)
})

it('says when the last ACLs of a resource are deleted', () => {
  const acls = [read('a'), read('a', { operation: 'WRITE' })]
  expect(check(acls, { deleted: acls.slice(1) })).toBeNull()
  expect(check(acls, { deleted: acls })).toContain('everyone may use the topic a afterwards')
})

const admin = (fields: Partial<Acl> = {}) =>
  read('kafka-cluster', { resourceType: 'CLUSTER', operation: 'ALTER', ...fields })

it.each([
  ['deleting its only such ACL', [admin()], { deleted: [admin()] }, true],
  ['deleting one of two', [admin(), admin({ operation: 'ALL' })], { deleted: [admin()] }, false],
  [
    'deleting it while all users have one',
    [admin(), admin({ principal: 'User:*' })],
    { deleted: [admin()] },
    false,
  ],
  [
    'a denial of Describe',
    [admin()],
    { created: [admin({ permission: 'DENY', operation: 'DESCRIBE' })] },
    true,
  ],
  [
    'a denial on a topic',
    [admin()],
    { created: [read('a', { permission: 'DENY', operation: 'ALL' })] },
    false,
  ],
])('tells whether a principal can no longer change ACLs after %s', (_, acls, changes, isLost) => {
  expect(check(acls, changes, false)?.startsWith('User:finance can no longer change ACLs') ?? false).toBe(
    isLost,
  )
})

it('says that a denial for all users can hit the connection', () => {
  const denial = read('a', { principal: 'User:*', permission: 'DENY' })
  expect(check([], { created: [denial] }, false)).toContain('can include this connection')
})

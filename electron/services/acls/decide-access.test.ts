import { describe, expect, it } from 'vitest'
import type { AccessCheckRequest, Acl } from '#contract/kafka/acls'
import { decideAccess } from './decide-access.ts'

const acl = (overrides: Partial<Acl>): Acl => ({
  principal: 'User:billing',
  host: '*',
  permission: 'ALLOW',
  operation: 'READ',
  resourceType: 'TOPIC',
  pattern: 'LITERAL',
  resourceName: 'orders.eu',
  ...overrides,
})
const prefixedAcl = acl({ pattern: 'PREFIXED', resourceName: 'orders' })
const denyAcl = acl({ permission: 'DENY' })
const request: AccessCheckRequest = {
  principal: 'User:billing',
  host: '10.0.0.4',
  operation: 'READ',
  resourceType: 'TOPIC',
  resourceName: 'orders.eu',
}
const decide = (acls: readonly Acl[], overrides: Partial<AccessCheckRequest> = {}) =>
  decideAccess(
    { acls: [...acls], superUsers: ['User:admin'], allowsWithoutAcl: false },
    { ...request, ...overrides },
  )

describe('decideAccess', () => {
  it('denies access if both a Deny ACL and an Allow ACL match, and reports both ACLs', () => {
    expect(decide([prefixedAcl, denyAcl])).toMatchObject({
      isAllowed: false,
      decidedBy: 'deny',
      denying: denyAcl,
      allowing: prefixedAcl,
    })
  })

  it('allows Describe if an ACL allows Read, because Read implies Describe', () => {
    expect(decide([prefixedAcl], { operation: 'DESCRIBE' })).toMatchObject({
      decidedBy: 'allow',
      allowing: prefixedAcl,
    })
  })

  it('ignores ACLs for other hosts', () => {
    const otherHostAcl = acl({ host: '10.0.0.5' })
    expect(decide([otherHostAcl])).toMatchObject({ isAllowed: false, decidedBy: 'default', hasAcls: true })
  })

  it('always allows a super user, and still reports the matching Deny ACL', () => {
    const denyAllUsersAcl = { ...denyAcl, principal: 'User:*' }
    expect(decide([denyAllUsersAcl], { principal: 'User:admin' })).toMatchObject({
      isAllowed: true,
      decidedBy: 'super-user',
      denying: denyAllUsersAcl,
    })
  })

  it('follows `allow.everyone.if.no.acl.found` for resources without ACLs', () => {
    const listing = { acls: [prefixedAcl], superUsers: null, allowsWithoutAcl: true }
    const requestForOtherTopic = { ...request, resourceName: 'payments' }
    const expected = { isAllowed: true, decidedBy: 'default', isSuperUser: null, hasAcls: false }
    expect(decideAccess(listing, requestForOtherTopic)).toMatchObject(expected)
    expect(decideAccess({ ...listing, allowsWithoutAcl: null }, requestForOtherTopic).isAllowed).toBe(false)
  })
})

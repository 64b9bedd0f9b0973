import { describe, expect, it } from 'vitest'
import type { AccessQuestion, Acl } from '#contract/acls'
import { decideAccess } from './decide-access.ts'

const acl = (change: Partial<Acl>): Acl => ({
  principal: 'User:billing',
  host: '*',
  permission: 'ALLOW',
  operation: 'READ',
  resourceType: 'TOPIC',
  pattern: 'LITERAL',
  resourceName: 'orders.eu',
  ...change,
})
const byPrefix = acl({ pattern: 'PREFIXED', resourceName: 'orders' })
const denial = acl({ permission: 'DENY' })
const question: AccessQuestion = {
  principal: 'User:billing',
  host: '10.0.0.4',
  operation: 'READ',
  resourceType: 'TOPIC',
  resourceName: 'orders.eu',
}
const decide = (acls: readonly Acl[], changed: Partial<AccessQuestion> = {}) =>
  decideAccess(
    { acls: [...acls], superUsers: ['User:admin'], allowsWithoutAcl: false },
    { ...question, ...changed },
  )

describe('decideAccess', () => {
  it('denies access because of a Deny ACL, and also reports the matching Allow ACL', () => {
    expect(decide([byPrefix, denial])).toMatchObject({
      isAllowed: false,
      decidedBy: 'deny',
      denying: denial,
      allowing: byPrefix,
    })
  })

  it('allows an operation that an Allow ACL only implies', () => {
    expect(decide([byPrefix], { operation: 'DESCRIBE' })).toMatchObject({
      decidedBy: 'allow',
      allowing: byPrefix,
    })
  })

  it('ignores ACLs for other hosts', () => {
    const other = acl({ host: '10.0.0.5' })
    expect(decide([other])).toMatchObject({ isAllowed: false, decidedBy: 'default', hasAcls: true })
  })

  it('allows everything to super users, and still names the matching Deny ACL', () => {
    const forAll = { ...denial, principal: 'User:*' }
    expect(decide([forAll], { principal: 'User:admin' })).toMatchObject({
      isAllowed: true,
      decidedBy: 'super-user',
      denying: forAll,
    })
  })

  it('uses the default of the cluster for resources without ACLs', () => {
    const listing = { acls: [byPrefix], superUsers: null, allowsWithoutAcl: true }
    const other = { ...question, resourceName: 'payments' }
    const expected = { isAllowed: true, decidedBy: 'default', isSuperUser: null, hasAcls: false }
    expect(decideAccess(listing, other)).toMatchObject(expected)
    expect(decideAccess({ ...listing, allowsWithoutAcl: null }, other).isAllowed).toBe(false)
  })
})

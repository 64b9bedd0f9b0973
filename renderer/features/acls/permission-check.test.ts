import { describe, expect, it } from 'vitest'
import type { AccessCheckResult, Acl } from '#contract/acls'
import {
  checkFormFromAcl,
  decisionSteps,
  EMPTY_CHECK_FORM,
  explainDecision,
  parseCheckForm,
  readableGroups,
} from './permission-check.ts'
import { findReversal } from './reversal.ts'

const acl: Acl = {
  principal: 'User:billing',
  host: '*',
  permission: 'DENY',
  operation: 'READ',
  resourceType: 'TOPIC',
  pattern: 'PREFIXED',
  resourceName: 'orders',
}

describe('the permission check form', () => {
  it('is valid only if it has both a principal and a resource name', () => {
    expect(parseCheckForm(EMPTY_CHECK_FORM)).toBeNull()
    expect(parseCheckForm({ ...EMPTY_CHECK_FORM, principal: 'billing' })).toBeNull()
    expect(parseCheckForm({ ...EMPTY_CHECK_FORM, principal: ' billing ', resourceName: 'orders' })).toEqual({
      principal: 'User:billing',
      host: '*',
      operation: 'READ',
      resourceType: 'TOPIC',
      resourceName: 'orders',
    })
  })

  it('needs no resource name if the resource type is `CLUSTER`', () => {
    const draft = checkFormFromAcl({
      ...acl,
      resourceType: 'CLUSTER',
      operation: 'ALL',
      resourceName: 'kafka-cluster',
    })
    expect(parseCheckForm(draft)).toMatchObject({ operation: 'DESCRIBE', resourceName: 'kafka-cluster' })
  })
})

it('explains why access is denied, even if the cluster does not report its super users', () => {
  const checkResult: AccessCheckResult = {
    isAllowed: false,
    decidedBy: 'deny',
    isSuperUser: null,
    denying: acl,
    allowing: null,
    hasAcls: true,
    allowsWithoutAcl: null,
  }
  const question = { ...EMPTY_CHECK_FORM, principal: 'User:billing' }
  expect(explainDecision(question, checkResult)).toBe('An ACL denies Read on topics orders*, from any host.')
  expect(explainDecision(question, { ...checkResult, denying: { ...acl, principal: 'User:*' } })).toMatch(
    /^An ACL for all users denies/,
  )
  expect(decisionSteps(question, checkResult).map(({ text }) => text)).toEqual([
    'The cluster does not report its super users. Super users have all permissions.',
    'Read on topics orders*, from any host.',
    'None applies.',
    'Denied, because the resource has ACLs.',
  ])
  expect(findReversal(question, checkResult)).toEqual({ type: 'deleteAcl', acl })
  expect(findReversal(question, { ...checkResult, decidedBy: 'super-user' })).toBeNull()
  expect(findReversal(question, { ...checkResult, decidedBy: 'default', denying: null })).toEqual({
    type: 'createAcl',
    acl: { ...question, permission: 'ALLOW', pattern: 'LITERAL' },
  })
})

it('lists the groups that a principal is authorized to read', () => {
  const allow: Acl = { ...acl, resourceType: 'GROUP', permission: 'ALLOW' }
  const acls: Acl[] = [
    allow,
    { ...allow, resourceName: 'other-user', principal: 'User:web' },
    { ...allow, resourceName: 'other-host', host: '10.0.0.5' },
    { ...allow, resourceName: 'denied', operation: 'ALL' },
    { ...allow, resourceName: 'den', permission: 'DENY' },
  ]
  const question = { ...EMPTY_CHECK_FORM, principal: 'User:billing', host: '10.0.0.4' }
  expect(readableGroups(acls, question)).toEqual(['groups orders*'])
})

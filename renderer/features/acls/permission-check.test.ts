import { describe, expect, it } from 'vitest'
import type { AccessCheckResult, Acl } from '#contract/kafka/acls'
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
    const form = checkFormFromAcl({
      ...acl,
      resourceType: 'CLUSTER',
      operation: 'ALL',
      resourceName: 'kafka-cluster',
    })
    expect(parseCheckForm(form)).toMatchObject({ operation: 'DESCRIBE', resourceName: 'kafka-cluster' })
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
  const checkRequest = { ...EMPTY_CHECK_FORM, principal: 'User:billing' }
  expect(explainDecision(checkRequest, checkResult)).toBe(
    'An ACL denies Read on topics orders*, from any host.',
  )
  expect(explainDecision(checkRequest, { ...checkResult, denying: { ...acl, principal: 'User:*' } })).toMatch(
    /^An ACL for all users denies/,
  )
  expect(decisionSteps(checkRequest, checkResult).map(({ text }) => text)).toEqual([
    'The cluster does not report its super users. Super users have all permissions.',
    'Read on topics orders*, from any host.',
    'None applies.',
    'Denied, because the resource has ACLs.',
  ])
  expect(findReversal(checkRequest, checkResult)).toEqual({ type: 'deleteAcl', acl })
  expect(findReversal(checkRequest, { ...checkResult, decidedBy: 'super-user' })).toBeNull()
  expect(findReversal(checkRequest, { ...checkResult, decidedBy: 'default', denying: null })).toEqual({
    type: 'createAcl',
    acl: { ...checkRequest, permission: 'ALLOW', pattern: 'LITERAL' },
  })
})

it('lists the groups that a principal is authorized to read', () => {
  const allowAcl: Acl = { ...acl, resourceType: 'GROUP', permission: 'ALLOW' }
  const acls: Acl[] = [
    allowAcl,
    { ...allowAcl, resourceName: 'other-user', principal: 'User:web' },
    { ...allowAcl, resourceName: 'other-host', host: '10.0.0.5' },
    { ...allowAcl, resourceName: 'denied', operation: 'ALL' },
    { ...allowAcl, resourceName: 'den', permission: 'DENY' },
  ]
  const checkRequest = { ...EMPTY_CHECK_FORM, principal: 'User:billing', host: '10.0.0.4' }
  expect(readableGroups(acls, checkRequest)).toEqual(['groups orders*'])
})

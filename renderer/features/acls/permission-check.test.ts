import { describe, expect, it } from 'vitest'
import type { AccessAnswer, Acl } from '#contract/acls'
import {
  checkFormFromAcl,
  EMPTY_CHECK_FORM,
  parseCheckForm,
  readableGroups,
  reasonOf,
  stepsOf,
} from './permission-check.ts'
import { reversalOf } from './reversal.ts'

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
  it('is complete with a principal and a resource', () => {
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

  it('needs no name for the cluster', () => {
    const draft = checkFormFromAcl({
      ...acl,
      resourceType: 'CLUSTER',
      operation: 'ALL',
      resourceName: 'kafka-cluster',
    })
    expect(parseCheckForm(draft)).toMatchObject({ operation: 'DESCRIBE', resourceName: 'kafka-cluster' })
  })
})

it('explains the decision, and says what the cluster does not report', () => {
  const answer: AccessAnswer = {
    isAllowed: false,
    decidedBy: 'deny',
    isSuperUser: null,
    denying: acl,
    allowing: null,
    hasAcls: true,
    allowsWithoutAcl: null,
  }
  const question = { ...EMPTY_CHECK_FORM, principal: 'User:billing' }
  expect(reasonOf(question, answer)).toBe('An ACL denies Read on topics orders*, from any host.')
  expect(reasonOf(question, { ...answer, denying: { ...acl, principal: 'User:*' } })).toMatch(
    /^An ACL for all users denies/,
  )
  expect(stepsOf(question, answer).map(({ text }) => text)).toEqual([
    'The cluster does not report them. They may do everything.',
    'Read on topics orders*, from any host.',
    'None applies.',
    'Denied, because the resource has ACLs.',
  ])
  expect(reversalOf(question, answer)).toEqual({ type: 'deleteAcl', acl })
  expect(reversalOf(question, { ...answer, decidedBy: 'super-user' })).toBeNull()
  expect(reversalOf(question, { ...answer, decidedBy: 'default', denying: null })).toEqual({
    type: 'createAcl',
    acl: { ...question, permission: 'ALLOW', pattern: 'LITERAL' },
  })
})

it('lists the groups that a consumer may use', () => {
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

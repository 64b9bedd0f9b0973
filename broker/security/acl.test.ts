import { describe, expect, it } from 'vitest'
import { type Acl, type AclFilter, findAclProblem, isValidFilter, matchesFilter } from './acl.ts'

const ACL: Acl = {
  resourceType: 2,
  resourceName: 'orders',
  patternType: 3,
  principal: 'User:alice',
  host: '*',
  operation: 3,
  permissionType: 3,
}

const MATCH_ALL_FILTER: AclFilter = {
  resourceTypeFilter: 1,
  resourceNameFilter: null,
  patternTypeFilter: 1,
  principalFilter: null,
  hostFilter: null,
  operation: 1,
  permissionType: 1,
}

describe('matchesFilter', () => {
  it.each([
    ['anything', {}, true],
    ['another resource type', { resourceTypeFilter: 3 }, false],
    ['another host', { hostFilter: '10.0.0.1' }, false],
    ['another principal', { principalFilter: 'User:bob' }, false],
    ['the literal name', { resourceNameFilter: 'orders', patternTypeFilter: 3 }, true],
    ['a PREFIXED pattern with the same name', { resourceNameFilter: 'orders', patternTypeFilter: 4 }, false],
    ['all ACLs that apply to the resource', { resourceNameFilter: 'orders', patternTypeFilter: 2 }, true],
    ['all ACLs that apply to another resource', { resourceNameFilter: 'x', patternTypeFilter: 2 }, false],
  ] as const)('checks an ACL against a filter that selects %s', (_title, fields, expected) => {
    expect(matchesFilter({ ...MATCH_ALL_FILTER, ...fields }, ACL)).toBe(expected)
  })

  it('matches prefixed and wildcard ACLs that apply to the resource if the pattern type is MATCH', () => {
    const filter = { ...MATCH_ALL_FILTER, resourceNameFilter: 'orders.eu', patternTypeFilter: 2 }
    expect(matchesFilter(filter, { ...ACL, patternType: 4 })).toBe(true)
    expect(matchesFilter(filter, { ...ACL, resourceName: '*' })).toBe(true)
    expect(matchesFilter(filter, ACL)).toBe(false)
  })
})

describe('invalid ACLs and filters', () => {
  it.each([
    ['resource type', { resourceType: 9 }],
    ['pattern type', { patternType: 2 }],
    ['operation', { operation: 1 }],
    ['permission type', { permissionType: 1 }],
    ['resource name', { resourceName: '' }],
    ['kafka-cluster', { resourceType: 4, resourceName: 'mine' }],
    ['principal', { principal: 'alice' }],
  ])('reports an invalid %s', (expectedText, fields) => {
    expect(findAclProblem({ ...ACL, ...fields })).toContain(expectedText)
  })

  it('accepts a valid ACL and filter', () => {
    expect(findAclProblem(ACL)).toBeNull()
    expect(isValidFilter(MATCH_ALL_FILTER)).toBe(true)
    expect(isValidFilter({ ...MATCH_ALL_FILTER, operation: 99 })).toBe(false)
  })
})

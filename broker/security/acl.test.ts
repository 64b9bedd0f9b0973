import { describe, expect, it } from 'vitest'
import { type Acl, type AclFilter, findAclProblem, isKnownFilter, matchesFilter } from './acl.ts'

const ACL: Acl = {
  resourceType: 2,
  resourceName: 'orders',
  patternType: 3,
  principal: 'User:alice',
  host: '*',
  operation: 3,
  permissionType: 3,
}

const ANY: AclFilter = {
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
    ['another type', { resourceTypeFilter: 3 }, false],
    ['another host', { hostFilter: '10.0.0.1' }, false],
    ['another principal', { principalFilter: 'User:bob' }, false],
    ['the literal name', { resourceNameFilter: 'orders', patternTypeFilter: 3 }, true],
    ['a PREFIXED pattern with the same name', { resourceNameFilter: 'orders', patternTypeFilter: 4 }, false],
    ['everything that applies to the resource', { resourceNameFilter: 'orders', patternTypeFilter: 2 }, true],
    ['everything that applies to another resource', { resourceNameFilter: 'x', patternTypeFilter: 2 }, false],
  ] as const)('matches ACLs against a filter for %s', (_title, fields, expected) => {
    expect(matchesFilter({ ...ANY, ...fields }, ACL)).toBe(expected)
  })

  it('finds prefixes and wildcards that apply to a resource', () => {
    const filter = { ...ANY, resourceNameFilter: 'orders.eu', patternTypeFilter: 2 }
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
  ])('reports an invalid %s', (text, fields) => {
    expect(findAclProblem({ ...ACL, ...fields })).toContain(text)
  })

  it('accepts a valid ACL and filter', () => {
    expect(findAclProblem(ACL)).toBeNull()
    expect(isKnownFilter(ANY)).toBe(true)
    expect(isKnownFilter({ ...ANY, operation: 99 })).toBe(false)
  })
})

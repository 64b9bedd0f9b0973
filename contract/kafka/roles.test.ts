import { expect, it } from 'vitest'
import { aclText } from './acls.ts'
import { expandRole, findRoleProblem, planRole, type RoleDefinition } from './roles.ts'

const reader = (...TOPIC: string[]): RoleDefinition => ({
  permissions: { TOPIC: ['READ'] },
  bindings: [{ principal: 'User:a', patterns: { TOPIC } }],
})
const aclsOf = (...topics: string[]) => [...expandRole(reader(...topics)).values()]
const keysOf = (...topics: string[]) => [...expandRole(reader(...topics)).keys()]

it('expands names, prefixes and the wildcard', () => {
  expect(aclsOf('a', 'b.*', '*', 'a').map((acl) => aclText(acl))).toEqual(
    ['topic a', 'topics b.*', 'all topics'].map((text) => `Read on ${text}, from any host`),
  )
})

it('deletes only the ACLs that came from the role, and that no other role needs', () => {
  const other = { name: 'other', definition: reader('shared'), ownedKeys: keysOf('shared') }
  const definition = reader('earlier', 'shared', 'own')
  const { created, ownedKeys } = planRole(
    { role: 'r', definition },
    { roles: [other], acls: aclsOf('earlier', 'shared') },
  )
  expect(created).toEqual(aclsOf('own'))
  const role = { name: 'r', definition, ownedKeys }
  const acls = aclsOf('earlier', 'shared', 'own')
  expect(planRole({ role: 'r', definition: null }, { roles: [other, role], acls }).deleted).toEqual(
    aclsOf('own'),
  )
  expect(planRole({ role: 'r', definition: null }, { roles: [role], acls }).deleted).toEqual(
    aclsOf('shared', 'own'),
  )
})

it.each<[string, RoleDefinition]>([
  ['works only at the end', reader('*.eu')],
  ['would not receive any ACLs', reader()],
  ['at most 2000 ACLs', reader(...Array.from({ length: 2_001 }, (_, index) => `t${index}`))],
  ['A group has no operation Write', { permissions: { GROUP: ['WRITE'] }, bindings: [] }],
  ['at least one permission', { permissions: { GROUP: [] }, bindings: [] }],
])('refuses a role: %s', (problem, definition) => {
  expect(findRoleProblem(definition)).toContain(problem)
})

import { expect, it } from 'vitest'
import { Acl } from '#contract/kafka/acls'
import { createEmptyState } from '../cluster-state.ts'
import type { LiveState } from '../read-live-state.ts'
import { listDifferences } from './list-differences.ts'
import { splitDifference } from './split-difference.ts'

const ACL = Acl.parse({
  principal: 'User:billing',
  host: '*',
  permission: 'ALLOW',
  operation: 'READ',
  resourceType: 'TOPIC',
  resourceName: 'orders',
  pattern: 'LITERAL',
})

const createState = (fields: Partial<LiveState>): LiveState => ({
  ...createEmptyState(),
  hasAuthorizer: true,
  roles: [],
  acls: [],
  otherAcls: [],
  otherQuotas: [],
  refusedParts: new Set(),
  hiddenTopics: null,
  refusedTopics: new Set(),
  serviceTopics: [],
  warnings: [],
  leftOut: [],
  ...fields,
})

it('removes an ACL only if the source lacks it, also if it came from a role there', () => {
  const user = new Map([['billing', { mechanisms: [], acls: [ACL], quotas: {} }]])
  const target = createState({ acls: [ACL], user })
  expect(listDifferences({ source: createState({ acls: [ACL] }), target })).toEqual([])
  expect(listDifferences({ source: createState({}), target })).toMatchObject([{ isRemoval: true }])
})

function createRoleState(principal: string, driftCount = 0): LiveState {
  const definition = {
    permissions: { TOPIC: [ACL.operation] },
    bindings: [{ principal, patterns: { TOPIC: ['orders'] } }],
  }
  return createState({ role: new Map([['reader', { definition, driftCount }]]) })
}

it.each([
  [0, 0, 0],
  [1, 0, 1],
  [0, 1, 1],
  [1, 1, 1],
])('lists a role that lacks %i ACLs in the source and %i in the target %i times', (source, target, count) => {
  expect(
    listDifferences({ source: createRoleState('User:a', source), target: createRoleState('User:a', target) }),
  ).toHaveLength(count)
})

it('binds a promoted role to the bindings that the target had', () => {
  const target = createRoleState('User:b')
  const rows = listDifferences({ source: createRoleState('User:a'), target })
  expect(rows.flatMap((row) => splitDifference(row, target))).toMatchObject([
    { change: { basedOn: 'topic: Read for User:b (topic: orders)' } },
    { isRemoval: true },
  ])
})

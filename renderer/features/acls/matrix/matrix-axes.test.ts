import { expect, it } from 'vitest'
import type { Acl } from '#contract/kafka/acls'
import { orderAxes } from './matrix-axes.ts'

const acl = (principal: string, resourceName: string, pattern: Acl['pattern']): Acl => ({
  principal,
  resourceName,
  pattern,
  resourceType: 'TOPIC',
  host: '*',
  operation: 'READ',
  permission: 'ALLOW',
})

it('starts with the resources that have ACLs, and gives each prefix one column first', () => {
  const axes = { names: ['audit', 'pay.1', 'pay.2', 'pay.3', 'stock'], principals: ['User:a', 'User:b'] }
  const acls = [
    acl('User:b', 'stock', 'LITERAL'),
    acl('User:a', 'pay.', 'PREFIXED'),
    acl('User:a', 'gone', 'LITERAL'),
  ]
  expect(orderAxes(axes, acls).names).toEqual(['pay.1', 'stock', 'pay.2', 'pay.3', 'audit'])
})

import { expect, it } from 'vitest'
import type { Acl } from '#contract/kafka/acls'
import { matchingAclRows, operationsText, toAclRows } from './acl-row.ts'

const acl = (overrides: Partial<Acl>): Acl => ({
  principal: 'User:billing',
  host: '*',
  permission: 'ALLOW',
  operation: 'READ',
  resourceType: 'TOPIC',
  pattern: 'LITERAL',
  resourceName: 'orders',
  ...overrides,
})

it('puts ACLs into one row if they differ only in their operation', () => {
  const rows = toAclRows([
    acl({}),
    acl({ operation: 'DESCRIBE_CONFIGS' }),
    acl({ permission: 'DENY' }),
    acl({ pattern: 'PREFIXED' }),
    acl({ host: '10.0.0.4' }),
  ])
  expect(rows.map(operationsText)).toEqual(['Read, DescribeConfigs', 'Read', 'Read', 'Read'])
})

it('matches a row if every word of the filter occurs in one of its columns', () => {
  const rows = toAclRows([acl({}), acl({ principal: 'User:web' }), acl({ pattern: 'PREFIXED' })])
  expect(matchingAclRows(rows, ' BILLING read ')).toHaveLength(2)
  expect(matchingAclRows(rows, 'billing orders*')).toHaveLength(2)
  expect(matchingAclRows(rows, 'billing orders\\*')).toHaveLength(1)
  expect(matchingAclRows(rows, 'web billing')).toEqual([])
})

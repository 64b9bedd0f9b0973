import { expect, it } from 'vitest'
import type { Acl } from '#contract/kafka/acls'
import { listAclMistakes } from './acl-mistakes.ts'

const ACL: Acl = {
  principal: `User:CN=o'neil, O="Shop"`,
  host: '10.0.0.4',
  permission: 'DENY',
  operation: 'ALTER_CONFIGS',
  resourceType: 'GROUP',
  pattern: 'PREFIXED',
  resourceName: '$a b',
}

it.each<readonly [Partial<Acl>, string | null]>([
  [{}, null],
  [{ principal: 'User:*', pattern: 'LITERAL', resourceName: '*', host: '0:0:0:0:0:0:0:1' }, null],
  [{ principal: 'user:eve' }, 'Write User:eve.'],
  [{ principal: 'User: eve' }, 'Write User:eve.'],
  [{ principal: 'User:app-*' }, 'no prefixes for principals'],
  [{ pattern: 'LITERAL', resourceName: 'orders*' }, 'write “orders” with the pattern PREFIXED'],
  [{ resourceName: '*' }, 'Use the pattern LITERAL'],
  [{ resourceType: 'TOPIC', resourceName: ' salaries' }, 'matches no topic'],
  [{ resourceType: 'CLUSTER', pattern: 'LITERAL', resourceName: 'prod' }, 'Write kafka-cluster'],
  [{ host: 'localhost' }, 'not an IP address'],
])('finds that an ACL with %j does not match as meant', (fields, warning) => {
  const acl = { ...ACL, ...fields }
  expect(listAclMistakes(acl)).toEqual(warning === null ? [] : [expect.stringContaining(warning)])
})

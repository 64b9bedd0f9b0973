import { expect, it } from 'vitest'
import { type Acl, aclText } from '#contract/acls'
import { formatAcls, parseAcls } from './acl-file.ts'

const ACL: Acl = {
  principal: `User:CN=o'neil, O="Shop"`,
  host: '10.0.0.4',
  permission: 'DENY',
  operation: 'ALTER_CONFIGS',
  resourceType: 'GROUP',
  pattern: 'PREFIXED',
  resourceName: '$a b',
}

it.each(['csv', 'json', 'sh'] as const)('reads back the ACLs that it exported as %s', (format) => {
  const acls: readonly Acl[] = [
    ACL,
    { ...ACL, host: '*', resourceType: 'CLUSTER', pattern: 'LITERAL', resourceName: 'kafka-cluster' },
  ]
  expect(parseAcls(formatAcls(acls, format))).toEqual({ acls, problem: null })
})

it('reads a multi-line command with the --consumer option', () => {
  const { acls } = parseAcls(
    'bin/kafka-acls.sh --bootstrap-server b:9092 --add \\\n --allow-principal User:a --consumer --topic=t --group g',
  )
  expect(acls.map(aclText)).toEqual([
    'Read on topic t, from any host',
    'Describe on topic t, from any host',
    'Read on group g, from any host',
  ])
})

it.each([
  ['kafka-acls --remove --allow-principal User:a --topic t', '--remove'],
  ['kafka-acls --add --topic t', 'needs --add, a principal'],
  [
    'KafkaPrincipal,ResourceType,ResourceName,Operation,PermissionType\nUser:a,Topic,t,Fly,Allow',
    'ACL 1 has no valid operation',
  ],
  [JSON.stringify({ ...ACL, hosts: '1' }), 'unknown field “hosts”'],
  ['[{', 'JSON'],
])('rejects %s', (text, problem) => {
  expect(parseAcls(text)).toEqual({ acls: [], problem: expect.stringContaining(problem) })
})

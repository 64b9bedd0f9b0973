import { expect, it } from 'vitest'
import { CsvForm } from '#broker/data/text/csv-text'
import { type Acl, aclText } from '#contract/kafka/acls'
import { formatAcls, parseAcls } from './acl-file.ts'

const HEADER = 'principal,resourceType,pattern,resourceName,operation,permission,host'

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

it('protects names from spreadsheets, and reads both forms back', () => {
  const acls = ['-orders', '=1+2', ' a'].map((resourceName) => ({ ...ACL, resourceName }))
  expect(formatAcls(acls, 'csv')).toContain(",'=1+2,")
  expect(formatAcls(acls, 'csv', 'raw')).toContain(',=1+2,')
  for (const form of CsvForm.options) expect(parseAcls(formatAcls(acls, 'csv', form)).acls).toEqual(acls)
})

it.each([
  `${HEADER.replaceAll(',', ', ')}\nUser:intern, TOPIC, LITERAL, salaries, READ, DENY, *\n`,
  `${HEADER}\r\n\r\nUser:intern,TOPIC,LITERAL,salaries,READ,DENY,*\n,,,,,,\n`,
  'ACLs of the shop;;;;\rPermission;Operation;Resource name;Resource type;Principal;\rDeny;Read;salaries;Topic;User:intern;',
  `${HEADER},Remarks\nUser:intern,TOPIC,LITERAL,salaries,READ,DENY,*,until May`,
  'kafka-acls.bat --add ^\r\n --deny-principal User:intern --operation Read --topic salaries\r\n',
])('reads the ACL in %j', (text) => {
  expect(parseAcls(text).acls).toEqual([
    {
      principal: 'User:intern',
      host: '*',
      permission: 'DENY',
      operation: 'READ',
      resourceType: 'TOPIC',
      pattern: 'LITERAL',
      resourceName: 'salaries',
    },
  ])
})

it('reads a multi-line command with the --consumer option', () => {
  const { acls } = parseAcls(
    'bin/kafka-acls.sh --bootstrap-server b:9092 --add \\\n --allow-principal User:a --consumer --topic=t --group g',
  )
  expect(acls.map((acl) => aclText(acl))).toEqual([
    'Read on topic t, from any host',
    'Describe on topic t, from any host',
    'Read on group g, from any host',
  ])
})

it.each([
  ['kafka-acls --remove --allow-principal User:a --topic t', '--remove'],
  ['kafka-acls --add --topic t', 'must include --add, a principal'],
  [
    'KafkaPrincipal,ResourceType,ResourceName,Operation,PermissionType\nUser:a,Topic,t,Fly,Allow',
    'Line 2 has no valid operation',
  ],
  [JSON.stringify({ ...ACL, hosts: '1' }), 'unknown field “hosts”'],
  ['[{', 'JSON'],
  [
    `${HEADER}\nUser:CN=J\ufffdrgen,TOPIC,LITERAL,t,READ,DENY,*`,
    'Line 2 contains \ufffd, so it was read in the wrong encoding',
  ],
  [`${HEADER}\nUser:CN=a,O=b,TOPIC,LITERAL,t,READ,DENY,*`, 'Line 2 has 8 cells'],
  [
    `${HEADER}\nUser:a,TOPIC,LITERAL,t,READ,DENY`,
    'Line 2 has no host. Enter an IP address, or * for all hosts.',
  ],
  [`${HEADER}\nUser:a,TOPIC,,t,READ,DENY,*`, 'Line 2 has no pattern. Write one of LITERAL, PREFIXED.'],
  [`${HEADER}\nbob,TOPIC,LITERAL,t,READ,DENY,*`, 'no valid principal: "bob". Enter a type and a name'],
  [`${HEADER},Host\nUser:a,TOPIC,LITERAL,t,READ,DENY,10.0.0.1,*`, 'host twice'],
  ['User:a,TOPIC,LITERAL,t,READ,DENY,*', 'needs a header'],
])('rejects %s', (text, problem) => {
  expect(parseAcls(text)).toEqual({ acls: [], problem: expect.stringContaining(problem) })
})

it('reads a trailing * as a prefix only if the entry has no pattern', () => {
  const header = 'principal,resourceType,resourceName,operation,permission'
  expect(parseAcls(`${header}\nUser:a,Topic,orders*,Read,Allow\nUser:a,Topic,*,Read,Allow`)).toMatchObject({
    acls: [
      { pattern: 'PREFIXED', resourceName: 'orders' },
      { pattern: 'LITERAL', resourceName: '*' },
    ],
    note: expect.stringContaining('“orders*”, is treated as a prefix'),
  })
  expect(parseAcls(`${header},pattern\nUser:a,Topic,orders*,Read,Allow,Literal`).acls).toMatchObject([
    { pattern: 'LITERAL', resourceName: 'orders*' },
  ])
})

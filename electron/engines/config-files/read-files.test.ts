import { expect, it } from 'vitest'
import { toScopeFilter, toSecretPlaceholder } from './cluster-state.ts'
import { checkFile, listCompletions } from './editor-help.ts'
import { formatState } from './format-state.ts'
import { ConfigFiles } from './read-files.ts'
import { readServerSettings } from './server-resources.ts'

const head = (kind: string) =>
  `apiVersion: kafka.strimzi.io/v1beta2\nkind: ${kind}\nmetadata:\n  name: a\nspec:\n`
const TOPIC = head('KafkaTopic')
const USER = head('KafkaUser')
const read = (text: string) => new ConfigFiles([{ name: 'f', text }])
const ALIAS_BOMB = Array.from(
  { length: 12 },
  (_, level) => `a${level}: &a${level} [${(level === 0 ? 'x,' : `*a${level - 1},`).repeat(9)}]`,
).join('\n')

it.each([
  [`${TOPIC}  partitons: 3`, 'f:6: spec: Unknown field partitons. Did you mean partitions?'],
  [`${TOPIC}  partitions: 1.5`, 'f:6: spec.partitions: Expected a whole number'],
  [head('KafkaTopik'), 'f:2: Unknown kind KafkaTopik. Did you mean KafkaTopic?'],
  [TOPIC.replace('strimzi', 'strimzy'), 'f:1: KafkaTopic needs the apiVersion'],
  [`${TOPIC}---\n${TOPIC}`, 'f:7: The topic a is already defined at f:1.'],
  [
    ['dev', 'prod']
      .map((name) => TOPIC.replace('name: a', `name: ${name}\n  labels: {strimzi.io/cluster: ${name}}`))
      .join('---\n'),
    'dev or prod',
  ],
  [TOPIC + TOPIC, /f:6: .*YAML.* twice/],
  [
    `${USER}  authorization:\n    acls:\n    - resource: {type: cluster}\n      operations: [Raed]`,
    'f:9: spec.authorization.acls[0].operations[0]: Unknown value Raed. Did you mean Read?',
  ],
  [`${USER}  authentication: {type: scram-sha-512, password: hunter22}`, 'valueFrom.secretKeyRef'],
  [
    `${head('KafkaMirrorMaker2')}  clusters: [{alias: east, bootstrapServers: x}]\n  mirrors:\n  - sourceCluster: eats`,
    'f:8: spec.mirrors[0].sourceCluster: Unknown cluster eats. Did you mean east?',
  ],
  [
    'apiVersion: loupe/v1\nkind: StreamingSql\nmetadata: {name: a}\nspec:\n  sql: |\n    -- first\n    DROP STREAM a;',
    'f:7: Only CREATE STREAM',
  ],
  [TOPIC.replace(': ', ':\u00a0'), 'no-break spaces'],
  [`\`\`\`yaml\n${TOPIC}  replicas: 0\n\`\`\``, 'f:7: spec.replicas'],
  [ALIAS_BOMB, 'aliases expand too far'],
  ['a: &a [*a]', 'aliases expand too far'],
])('reports the problem of %j', (text, problem) => {
  expect(read(text).problems[0]).toMatch(problem)
})

it('keeps numbers exact, and reads merged keys, lists, a BOM and CRLF', () => {
  const text = `\ufeff${TOPIC}  config:\n    <<: {retention.ms: 9223372036854775807}\n    cleanup.policy: [compact, delete]\n    empty:\n---\n`
  expect(read(text.replaceAll('\n', '\r\n')).state.topic.get('a')?.configs).toStrictEqual({
    'retention.ms': '9223372036854775807',
    'cleanup.policy': 'compact,delete',
  })
})

it('reads what it writes', () => {
  const { state, problems } = read(
    `${TOPIC}  topicName: _My_Topic\n---\n${USER}  authentication: {type: tls}\n  authorization:\n    acls:\n    - {resource: {type: cluster}, operation: IdempotentWrite, type: deny, host: 10.0.0.1}`,
  )
  expect(problems).toEqual([])
  expect(state.user.get('CN=a')?.acls).toMatchObject([{ principal: 'User:CN=a', permission: 'DENY' }])
  expect(read(formatState(state)).state).toEqual(state)
})

const secret = (body: string) => `---\napiVersion: v1\nkind: Secret\nmetadata: {name: a}\n${body}\n`
const SCRAM_USER = `${USER}  authentication: {type: scram-sha-512}\n`
const VARIABLE = toSecretPlaceholder({ owner: 'a', key: 'password' })

it.each([
  [secret('data: {password: cMOkc3M=, keystore: /v4=}'), 'päss', null],
  [secret('stringData: {password: x}').repeat(2), 'x', null],
  [secret('stringData: {password: "ENC[AES256_GCM,data:eA==,type:str]"}'), VARIABLE, null],
  [secret('data: {password: my-secret!}'), VARIABLE, 'not base64-encoded text'],
  [secret('data: {password: password}'), VARIABLE, 'not base64-encoded text'],
  [secret('stringData: {password: x}') + secret('stringData: {password: y}'), VARIABLE, 'Another Secret'],
])('takes a password from %j only if it is certain', (text, password, problem) => {
  const { state, problems } = read(SCRAM_USER + text)
  expect(state.user.get('a')?.password).toBe(password)
  expect(problems).toEqual(problem === null ? [] : [expect.stringContaining(problem)])
})

it('ignores the name of the cluster in an ACL, as Strimzi does', () => {
  const rule = '{resource: {type: cluster, name: shop, patternType: prefix}, operation: Describe}'
  expect(read(`${USER}  authorization: {acls: [${rule}]}`).state.user.get('a')?.acls).toMatchObject([
    { resourceName: 'kafka-cluster', pattern: 'LITERAL' },
  ])
})

it('matches whole names, and never the topic of a service', () => {
  const isSelected = toScopeFilter([
    { kind: 'topic', pattern: '*s' },
    { kind: 'topic', pattern: 'a.*.a' },
  ])
  const names = ['orders', '_schemas', 'connect-offsets', '__consumer_offsets', 'a.a', 'a.b.a', 'axb.a']
  expect(names.filter((name) => isSelected('topic', name))).toEqual(['orders', 'a.b.a'])
})

it('skips the Role of Kubernetes', () => {
  expect(read('apiVersion: rbac.authorization.k8s.io/v1\nkind: Role')).toMatchObject({
    problems: [],
    isEmpty: true,
  })
})

it('takes the brokers from node pools, and lists what a local cluster does not use', () => {
  const pool = (role: string) => `---\n${head('KafkaNodePool')}  replicas: 2\n  roles: [${role}]\n`
  const files = read(
    `${head('Kafka')}  kafka:\n    version: 3.9.1\n    listeners: []\n    config: {min.insync.replicas: 3, log.dirs: /x, num.partitons: 1}\n  entityOperator: {}\n${pool('broker')}${pool('controller')}`,
  )
  expect(readServerSettings(files, undefined)).toEqual({
    brokers: 2,
    release: '3.9',
    configs: { 'min.insync.replicas': '2' },
  })
  expect(files.warnings.join()).toMatch(
    /kafka.listeners, entityOperator.*f:9: log.dirs is left out.*Did you mean num.partitions/,
  )
  expect(readServerSettings(files, 1).brokers).toBe(1)
})

it('gives the editor the values of nested fields, and warns about a topic config', () => {
  expect(listCompletions()['KafkaUser/spec/authorization/acls/resource/patternType']).toMatchObject([
    { label: 'literal' },
    { label: 'prefix' },
  ])
  expect(
    checkFile({ name: 'f', text: `${TOPIC}  config:\n    retension.ms: 1` }).caveats.map(
      ({ message }) => message,
    ),
  ).toEqual(['f:7: Apache Kafka has no config retension.ms. Did you mean retention.ms?'])
})

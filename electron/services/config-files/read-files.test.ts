import { expect, it } from 'vitest'
import { toScopeFilter } from './cluster-state.ts'
import { formatState } from './format-state.ts'
import { ConfigFiles } from './read-files.ts'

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
  [TOPIC + TOPIC, 'f:6: This is not valid YAML. A key appears twice.'],
  [
    `${USER}  authorization:\n    acls:\n    - resource: {type: cluster}\n      operations: [Raed]`,
    'f:9: spec.authorization.acls[0].operations[0]: Unknown value Raed. Did you mean Read?',
  ],
  [
    `${USER}  authentication: {type: scram-sha-512, password: hunter22}`,
    'A password does not belong in the file.',
  ],
  [ALIAS_BOMB, 'aliases expand too far'],
  ['a: &a [*a]', 'aliases expand too far'],
  ['', 'The files define none'],
])('reports the problem of %j', (text, problem) => {
  expect(read(text).problems[0]).toContain(problem)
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

it('matches whole names, and never the topic of a service', () => {
  const isSelected = toScopeFilter([
    { kind: 'topic', pattern: '*s' },
    { kind: 'topic', pattern: 'a.*.a' },
  ])
  const names = ['orders', '_schemas', 'connect-offsets', '__consumer_offsets', 'a.a', 'a.b.a', 'axb.a']
  expect(names.filter((name) => isSelected('topic', name))).toEqual(['orders', 'a.b.a'])
})

import { expect, it } from 'vitest'
import { ConnectionInput } from '#contract/app/connections'
import { readSettings } from './read-settings.ts'

const URLS = 'http://a:8081,https://b:8081'

it.each([
  [
    'a list of registries',
    `bootstrap.servers=k:9092\nschema.registry.url=http://a:8081, https://b:8081,`,
    { schemaRegistry: URLS },
  ],
  [
    'Kafbat UI',
    `kafka:\n  clusters:\n    - bootstrapServers: k:9092\n      readOnly: true\n      schemaRegistry: ${URLS}\n      schemaRegistryAuth: {username: u, password: p}`,
    {
      isReadOnly: true,
      schemaRegistry: URLS,
      security: { registryUsername: 'u' },
      secrets: { registryPassword: 'p' },
    },
  ],
  [
    'the variables of Kafbat UI, for one of two clusters',
    'KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS=k:9092\nKAFKA_CLUSTERS_0_READONLY=false\nKAFKA_CLUSTERS_1_BOOTSTRAPSERVERS=l:9092\nKAFKA_CLUSTERS_1_READ_ONLY=TRUE',
    { isReadOnly: false, otherClusters: [{ isReadOnly: true }] },
  ],
  [
    'a protection whose value is a variable',
    'kafka:\n  clusters:\n    - bootstrapServers: k:9092\n      read-only: ${LOCKED}',
    { isReadOnly: true },
  ],
  [
    'masking rules, which it names',
    'kafka:\n  clusters:\n    - bootstrapServers: k:9092\n      masking:\n        - type: REMOVE',
    {
      unused: [{ name: 'kafka.clusters.0.masking.0.type', reason: expect.stringContaining('masking rules') }],
    },
  ],
  [
    'the items of a nested list, which it only names for their cluster',
    'kafka:\n  clusters:\n    - bootstrapServers: k:9092\n      kafkaConnect:\n        - password: p\n    - bootstrapServers: l:9092',
    {
      unused: [{ name: 'kafka.clusters.0.kafkaconnect.0.password' }],
      secrets: expect.not.objectContaining({ password: 'p' }),
      otherClusters: [{ unused: [] }],
    },
  ],
  [
    'the Connect clusters of Redpanda Console, which it names',
    'kafka:\n  brokers: [k:9092]\nconnect:\n  clusters:\n    - url: http://c:8083',
    { unused: [{ name: 'connect.clusters.0.url' }] },
  ],
  [
    'kafkactl',
    'contexts:\n  live:\n    brokers: [k:9092]\n    sasl:\n      mechanism: scram-sha512\n    schemaRegistry:\n      url: http://a:8081',
    { security: { mechanism: 'SCRAM-SHA-512' }, schemaRegistry: 'http://a:8081' },
  ],
  [
    'Redpanda Console',
    'kafka:\n  brokers: [k:9092]\nschemaRegistry:\n  urls: [http://a:8081, https://b:8081]\n  authentication:\n    basic: {username: u, password: p}',
    { schemaRegistry: URLS, security: { registryUsername: 'u' }, secrets: { registryPassword: 'p' } },
  ],
])('reads %s', (_, text, expected) => {
  expect(readSettings(text)).toMatchObject(expected)
})

it.each([
  ['tls: {enabled: false}, sasl: {enabled: true, mechanism: plaintext}', 'SASL_PLAINTEXT'],
  ['tls: {enabled: false, ca: a.pem}, sasl: {enabled: false, mechanism: plaintext}', 'PLAINTEXT'],
  ['tls: {enabled: true}, sasl: {enabled: false, mechanism: plaintext}', 'SSL'],
  ['schemaRegistry: {tls: {enabled: false}}, sasl: {mechanism: plaintext}', 'SASL_SSL'],
])('follows the switches of kafkactl: %s', (settings, protocol) => {
  const text = `contexts:\n  live:\n    brokers: [k:9092]\n    ${settings.replace('}, ', '}\n    ')}`
  expect(readSettings(text)).toMatchObject({ security: { protocol } })
})

it('does not take a read-only container or volume for a read-only cluster', () => {
  const text =
    'services:\n  app:\n    image: app\n    read_only: true\n    volumes:\n      - {source: a, read_only: true}\n    environment:\n      KAFKA_BOOTSTRAP_SERVERS: k:9092'
  expect(readSettings(text)).toMatchObject({ bootstrapServers: 'k:9092' })
  expect(readSettings(text)).not.toHaveProperty('isReadOnly')
})

it.each([
  [URLS, true],
  ['http://user:pass,word@a:8081', true],
  ['http://a:8081,b:8081', false],
  ['http://a,b', false],
])('takes %s as the registry of a connection: %s', (text, isValid) => {
  expect(ConnectionInput.shape.schemaRegistry.safeParse(text).success).toBe(isValid)
})

import { expect, it } from 'vitest'
import { type ClusterAddresses, chooseVariables } from './cluster-variables.ts'

const ADDRESSES: ClusterAddresses = {
  bootstrap: 'localhost:9092,localhost:9093',
  brokers: [{ host: '127.0.0.1', port: 40_001 }],
  listeners: { HOST: '127.0.0.1:9092,127.0.0.1:9093', SECURE: '127.0.0.1:9192' },
  containers: { bootstrap: 'host.docker.internal:19092' },
  schemaRegistry: 'http://127.0.0.1:8081',
  connect: 'http://127.0.0.1:8083',
  restProxy: 'https://127.0.0.1:8082',
}
const BROKERS = 'KAFKA_BOOTSTRAP_SERVERS'
const choose = (environment: Record<string, string>, envFile: Record<string, string> = {}) =>
  chooseVariables(ADDRESSES, { environment, envFile })

it.each([
  [BROKERS, '["localhost:9092", "127.0.0.1:9093"]'],
  [BROKERS, 'PLAINTEXT://LOCALHOST:9093/'],
  [BROKERS, 'SASL_PLAINTEXT://localhost:9192'],
  [BROKERS, '127.0.0.1:9093, localhost:9092'],
  [BROKERS, 'localhost'],
  [BROKERS, 'localhost:40001'],
  [BROKERS, 'host.docker.internal:19092'],
  ['SCHEMA_REGISTRY_URL', 'http://shop:secret@localhost:8081/'],
  ['KAFKA_CONNECT_URL', 'localhost:8083'],
  ['KAFKA_REST_URL', '["https://localhost:8082"]'],
])('keeps %s=%s, from the environment and from .env', (name, value) => {
  for (const result of [choose({ [name]: value }), choose({}, { [name]: value })])
    expect(result).toMatchObject({ variables: { [name]: value }, notice: null })
})

it.each([
  [BROKERS, 'localhost:9094', ADDRESSES.bootstrap],
  [BROKERS, 'localhost:9092,kafka.example:9092', ADDRESSES.bootstrap],
  [BROKERS, 'localhost:9092@kafka.example:9092', ADDRESSES.bootstrap],
  [BROKERS, '[::1]:9092', ADDRESSES.bootstrap],
  [BROKERS, 'localhost:8081', ADDRESSES.bootstrap],
  [BROKERS, 'localhost:port', ADDRESSES.bootstrap],
  [BROKERS, '["kafka.example:9092"]', '["localhost:9092","localhost:9093"]'],
  [BROKERS, '[]', '["localhost:9092","localhost:9093"]'],
  ['SCHEMA_REGISTRY_URL', 'http://localhost:8083', ADDRESSES.schemaRegistry],
  ['SCHEMA_REGISTRY_URL', 'http://localhost:8081/apis/ccompat/v7', ADDRESSES.schemaRegistry],
  ['KAFKA_REST_URL', 'http://localhost:8082', ADDRESSES.restProxy],
  ['KAFKA_CLIENT_PROPERTIES', 'production.properties', undefined],
])('replaces %s=%s, and says so', (name, value, expected) => {
  const { variables, notice } = choose({ [name]: value })
  expect(variables).toHaveProperty(name, expected)
  expect(notice).toBe(`Replaced ${name}, which did not name the cluster of this run.`)
})

it('sets an unset or empty variable without a notice', () => {
  expect(choose({ [BROKERS]: '' })).toMatchObject({
    variables: { [BROKERS]: ADDRESSES.bootstrap, SCHEMA_REGISTRY_URL: ADDRESSES.schemaRegistry },
    notice: null,
  })
})

it('prefers the environment to .env, as dotenv does', () => {
  const { variables } = choose({ [BROKERS]: 'kafka.example:9092' }, { [BROKERS]: '["localhost:9092"]' })
  expect(variables[BROKERS]).toBe(ADDRESSES.bootstrap)
})

it('hides the value in .env of a service that the cluster lacks, and prints no password', () => {
  const url = 'https://shop:secret@confluent.example'
  expect(choose({ SCHEMA_REGISTRY_URL: url }, { KSQL_URL: url })).toMatchObject({
    variables: { KSQL_URL: '' },
    notice: 'Replaced SCHEMA_REGISTRY_URL and KSQL_URL of .env, which did not name the cluster of this run.',
  })
})

it('also replaces a name in lower case', () => {
  const list = '["localhost:9092","localhost:9093"]'
  expect(choose({}, { kafka_bootstrap_servers: '["kafka.example:9092"]' }).variables).toMatchObject({
    [BROKERS]: list,
    kafka_bootstrap_servers: list,
  })
})

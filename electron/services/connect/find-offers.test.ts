import { expect, it } from 'vitest'
import { hasOriginal, offerLocalhost, offerOriginal } from './find-offers.ts'

it('replaces only the container names that do not resolve', async () => {
  const config = {
    'database.hostname': 'postgres',
    'database.user': 'postgres',
    'connection.uri': 'mongodb://mongo:123@mongo:27017/mongo',
    'connection.url': 'jdbc:sqlite:postgres',
    'a.bootstrap.servers': 'kafka:9092, known:9092',
    'store.url': 'https://minio.example.com',
  }
  const [offer] = await offerLocalhost(config, async (host) => host === 'known')
  expect(offer?.settings).toEqual({
    'database.hostname': 'localhost',
    'connection.uri': 'mongodb://mongo:123@localhost:27017/mongo',
    'a.bootstrap.servers': 'localhost:9092, known:9092',
  })
  expect(await offerLocalhost(config, async () => true)).toEqual([])
})

it('offers an original only for a connector that has one, and does not run it yet', () => {
  const config = { 'connector.class': 'PostgresConnector' }
  expect(hasOriginal(config)).toBe(true)
  expect(hasOriginal({ ...config, 'loupe.runtime': 'java' })).toBe(false)
  expect(hasOriginal({ 'connector.class': 'FileStreamSource' })).toBe(false)
})

it('keeps a column hidden when the original takes over, and names the missing plugin', () => {
  const config = { 'connector.class': 'MySqlConnector', 'topic.prefix': 'shop', 'column.blacklist': '.*.ssn' }
  const worker = { converters: {}, javaClasses: [], bootstrapServers: 'localhost:9094' }
  expect(offerOriginal(config, worker)).toMatchObject({
    plugins: ['io.debezium:debezium-connector-mysql:3.7.1.Final'],
    settings: {
      'loupe.runtime': 'java',
      'column.blacklist': '',
      'column.exclude.list': '.*.ssn',
      'schema.history.internal.kafka.topic': 'schema-history.shop',
      'schema.history.internal.kafka.bootstrap.servers': 'localhost:9094',
    },
  })
  const javaClasses = ['io.debezium.connector.mysql.MySqlConnector']
  expect(offerOriginal(config, { ...worker, javaClasses }).plugins).toEqual([])
})

it('offers the original for MariaDB if the server is one', () => {
  const worker = { converters: {}, javaClasses: [], bootstrapServers: 'localhost:9094' }
  expect(offerOriginal({ 'connector.class': 'MySqlConnector' }, worker, 'MariaDbConnector')).toMatchObject({
    plugins: [expect.stringContaining('debezium-connector-mariadb')],
    settings: { 'connector.class': 'io.debezium.connector.mariadb.MariaDbConnector' },
  })
})

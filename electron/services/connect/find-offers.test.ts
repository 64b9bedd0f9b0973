import { expect, it } from 'vitest'
import { offerLocalhost, offerOriginal } from './find-offers.ts'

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

it('offers the original for a refusal, and not for a mistake', () => {
  const config = { 'connector.class': 'PostgresConnector' }
  expect(offerOriginal(config, ['Loupe does not support the setting signal.data.collection.'])).toHaveLength(
    1,
  )
  expect(offerOriginal(config, ['The setting topic.prefix is required.'])).toEqual([])
})

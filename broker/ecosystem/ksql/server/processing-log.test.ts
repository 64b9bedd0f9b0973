import { expect, it } from 'vitest'
import { KsqlEngine, MemoryCluster } from '../engine/index.ts'
import { parseStatement } from '../language/parse-statement.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { findLogTopic } from './processing-log.ts'

const FORMER_NAME = 'shop_ksql_processing_log'
const withTopics = (...names: string[]) => ({
  describe: async (name: string) =>
    names.includes(name) ? { partitionCount: 1, replicationFactor: 1 } : null,
})

it.each([
  ['default', 'default_ksql_processing_log'],
  ['default_', 'default_ksql_processing_log'],
  ['shop', 'shopksql_processing_log'],
])('names the topic of the service id %s as ksqlDB does', async (serviceId, topic) => {
  expect(await findLogTopic(serviceId, withTopics(), [])).toBe(topic)
})

it('keeps the topic of an older Loupe that exists, or that a stream is declared on', async () => {
  expect(await findLogTopic('shop', withTopics(FORMER_NAME), [])).toBe(FORMER_NAME)
  const { statement, text } = parseStatement(
    `CREATE STREAM errors (level STRING) WITH (KAFKA_TOPIC = '${FORMER_NAME}', VALUE_FORMAT = 'JSON', PARTITIONS = 1);`,
  )
  if (statement.kind !== 'createSource') return expect.fail()
  const { command } = await new KsqlEngine(new MemoryCluster()).execute({ statement, text })
  expect(await findLogTopic('shop', withTopics(), command === null ? [] : [command])).toBe(FORMER_NAME)
})

it('starts without the right to see the former topic', async () => {
  const topics = { describe: () => Promise.reject(new KsqlError('Not authorized.')) }
  expect(await findLogTopic('shop', topics, [])).toBe('shopksql_processing_log')
})

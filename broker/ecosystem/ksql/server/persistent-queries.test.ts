import { expect, it, vi } from 'vitest'
import { silentLogger } from '../../../base/logger.ts'
import { KafkaError } from '../../../protocol/kafka-error.ts'
import { StreamsRunner } from '../../streams/index.ts'
import { CapturedTables } from '../testing/captured-tables.ts'
import { PersistentQueries } from './persistent-queries.ts'

it.each([
  ['REQUEST_TIMED_OUT', 2],
  ['TOPIC_AUTHORIZATION_FAILED', 1],
] as const)('starts a query that meets %s at its start %i times', async (errorName, count) => {
  const tables = new CapturedTables()
  await tables.run("CREATE STREAM a (n INT) WITH (KAFKA_TOPIC = 'a', VALUE_FORMAT = 'JSON', PARTITIONS = 1)")
  await tables.run('CREATE STREAM b AS SELECT * FROM a')
  const timers: (() => void)[] = []
  const clock = {
    nowMs: () => 0,
    monotonicMs: () => 0,
    every: () => () => {},
    after: (_ms: number, run: () => void) => void timers.push(run),
  }
  const queries = new PersistentQueries({
    prefix: 'query_',
    runtime: { clock },
    logger: silentLogger,
    replicationFactor: async () => 1,
    createTopics: async () => {},
  } as never)
  using start = vi
    .spyOn(StreamsRunner.prototype, 'start')
    .mockRejectedValueOnce(new KafkaError(errorName))
    .mockResolvedValue()
  for (const query of tables.engine.catalog.queries.values()) await queries.start(query)
  for (const run of timers.splice(0)) run()
  await new Promise(setImmediate)
  expect(start).toHaveBeenCalledTimes(count)
})

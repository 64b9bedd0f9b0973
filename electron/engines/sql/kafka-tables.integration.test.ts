/** A `kafka.*` table reads only what a statement needs. Its answers must equal those of a full read, and KafkaJS's. */
import { Kafka, logLevel } from 'kafkajs'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import type { RunningCluster } from '#broker/launch'
import { listSeeds } from '#broker/testing/case-counts'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { openSqlFixture, type SqlFixture } from '../../testing/sql-fixture.ts'
import { KAFKA_TABLES } from './kafka-tables.ts'

const TOPICS = ['orders', 'Orders', 'shop.orders-dlt']
const VALUES: Record<string, string[]> = {
  topic: [...TOPICS, 'none'],
  group_id: ['billing', 'archive', 'none'],
  resource_type: ['topic', 'broker'],
  resource: [...TOPICS, '1'],
  name: ['retention.ms', 'num.partitions', 'none'],
}

let cluster: RunningCluster
let app: SqlFixture

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1 })
  app = await openSqlFixture(cluster)
  await app.client.admin.createTopics(
    TOPICS.map((name, index) => ({ name, partitionCount: index + 1, replicationFactor: 1 })),
  )
  const producer = app.client.producer()
  for (const topic of TOPICS)
    await producer.sendBatch(
      topic,
      Array.from({ length: 9 }, (_, index) => ({ key: Buffer.from(`${index}`), value: null })),
    )
  await app.client.admin.alterGroupOffsets(
    'billing',
    TOPICS.map((topic) => ({ topic, partition: 0, offset: 1 })),
  )
  await app.client.admin.alterGroupOffsets('archive', [{ topic: 'orders', partition: 0, offset: 4 }])
})
afterAll(async () => {
  await app.close()
  await cluster.stop()
})

const readRows = async (text: string) => (await app.run(text)).rows

it('has the offsets that KafkaJS reads', async () => {
  const admin = new Kafka({ brokers: [cluster.bootstrap], logLevel: logLevel.NOTHING }).admin()
  for (const topic of TOPICS) {
    const ends = (await admin.fetchTopicOffsets(topic)).toSorted((a, b) => a.partition - b.partition)
    const where = `WHERE topic = '${topic}'`
    expect(
      await readRows(`SELECT start_offset, end_offset FROM kafka.partitions ${where} ORDER BY partition`),
    ).toEqual(ends.map(({ low, high }) => [low, high]))
    expect(
      await readRows(
        `SELECT end_offset, lag FROM kafka.group_offsets ${where} AND group_id = 'billing' ORDER BY partition`,
      ),
    ).toEqual(
      ends.map(({ high }, partition) => [
        high,
        partition === 0 ? String(Math.max(0, Number(high) - 1)) : null,
      ]),
    )
  }
  await admin.disconnect()
})

it.each(listSeeds(30))('answers as after a full read, with seed %i', async (seed) => {
  const random = new SeededRandom(seed)
  const pick = <Item>(items: readonly Item[]) => items[random.below(items.length)] as Item
  const name = pick(['topics', 'partitions', 'configs', 'groups', 'group_offsets'])
  const columns = Object.keys(KAFKA_TABLES.find((table) => table.name === name)?.columns ?? {})
  const toCondition = () => {
    const column = pick(columns.filter((each) => each in VALUES))
    const [one, other] = [0, 1].map(() => `'${pick(VALUES[column] ?? [])}'`)
    return pick([
      `${column} = ${one}`,
      `t.${column} IN (${one}, ${other})`,
      `${column} <> ${one}`,
      `NOT ${column} = ${one}`,
      `${column} = upper(${one}) COLLATE NOCASE`,
    ])
  }
  const where = `(${toCondition()} ${pick(['AND', 'AND', 'OR'])} ${toCondition()}) AND ${pick(['true', `${pick(columns)} IS NOT NULL`])}`
  const select = (table: string) => `SELECT ${projection} FROM ${table} t WHERE ${where} ORDER BY ALL`
  const projection = pick([`${pick(columns)}, ${pick(columns)}`, 'count(*)', 't'])
  expect(await readRows(select(`kafka.${name}`))).toEqual(await readRows(select(`(FROM kafka.${name})`)))
})

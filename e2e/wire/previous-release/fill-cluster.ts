/** Gives a cluster the data of the generated questions. This version's client writes it, so both releases get the same bytes. */
import { KafkaClient, systemRuntime } from '#broker'
import { SeededRandom } from '#broker/base/random'
import { pickSeed } from '#broker/testing/case-counts'
import { drawRows, encodeRows, FORMS, SHOP_TABLES } from '../../../electron/testing/sql-cases/shop-topics.ts'
import { MIXED_RECORDS } from './generated.ts'
import { RECORDS, START_MS } from './questions.ts'

interface Row {
  readonly key?: string | null
  readonly value: string | Buffer | null
  readonly headers?: Readonly<Record<string, string | undefined>>
}

const toLetter = ({ key, value }: Row, index: number): Row => ({
  key: key ?? null,
  value,
  headers: {
    'kafka_dlt-original-topic': index % 2 === 0 ? 'inbox' : 'latest',
    'kafka_dlt-exception-fqcn': index % 3 === 0 ? 'java.net.SocketTimeoutException' : 'shop.InvalidOrder',
    'kafka_dlt-exception-message': `Order ${index} has failed`,
  },
})

const TEXTS = [
  '<order id="7"><email>ann@example.org</email><total>19.90</total></order>',
  'Struct{id=7,email=ann@example.org,status=paid}',
  '2026-03-01 10:00:00 INFO paid order 17 in 12ms',
  Buffer.from([0, 0, 0, 0, 0, 0, 0, 17]),
  Buffer.from([255, 254, 1]),
]

/** The topics with two partitions. Any other topic has one. */
const TOPICS: Readonly<Record<string, readonly Row[]>> = {
  orders: RECORDS,
  mixed: MIXED_RECORDS,
  texts: TEXTS.map((value, index) => ({ key: `c-${index}`, value })),
  people: [1, 2, 3].map((id) => ({ key: `c-${id}`, value: JSON.stringify({ customerId: id, name: 'a' }) })),
  'orders.DLT': RECORDS.map(toLetter),
  inbox: RECORDS.slice(0, 2),
  latest: RECORDS.slice(0, 4),
}

export function connectTo(bootstrap: string): KafkaClient {
  return new KafkaClient({ bootstrapServers: bootstrap.split(','), clientId: 'test', runtime: systemRuntime })
}

export async function fillCluster({
  bootstrap,
  schemaRegistry,
}: Readonly<Record<'bootstrap' | 'schemaRegistry', string>>): Promise<void> {
  const random = new SeededRandom(pickSeed())
  const tables: Record<string, readonly Row[]> = {}
  for (const table of SHOP_TABLES) {
    const rows = drawRows(table, random)
    for (const form of FORMS) {
      const values = await encodeRows(rows, { table, form, registry: schemaRegistry })
      tables[`${table.name}_${form}`] = values.map((value, index) => ({ key: `c-${index % 7}`, value }))
    }
  }
  await writeTopics(bootstrap, { ...TOPICS, ...tables })
}

export async function writeTopics(
  bootstrap: string,
  topics: Readonly<Record<string, readonly Row[]>>,
): Promise<void> {
  const client = connectTo(bootstrap)
  const producer = client.producer()
  const toBytes = (text: Row['value'] | undefined) =>
    typeof text === 'string' ? Buffer.from(text) : (text ?? null)
  try {
    for (const [topicIndex, [topic, rows]] of Object.entries(topics).entries()) {
      const partitionCount = topic in TOPICS ? 2 : 1
      const configs = new Map(topic === 'latest' ? [['cleanup.policy', 'compact']] : [])
      await client.admin.createTopics([{ name: topic, partitionCount, replicationFactor: 1, configs }])
      const sends = rows.map(({ key, value, headers = {} }, index) =>
        producer.send({
          topic,
          partition: index % partitionCount,
          // No two topics have the same time, because chance orders a tie in a trace.
          timestampMs: START_MS + index * 60_000 + topicIndex,
          key: toBytes(key),
          value: toBytes(value),
          headers: Object.entries(headers).map(([key, value]) => ({ key, value: toBytes(value) })),
        }),
      )
      await Promise.all(sends)
    }
  } finally {
    await producer.close()
    await client.close()
  }
}

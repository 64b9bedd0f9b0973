/** Reads topics without a stream: for PRINT, and to find their columns. */
import type { ConsumerRecord } from '../../../client/index.ts'
import { planRanges } from '../../../client/records/plan-ranges.ts'
import type { StatementOf } from '../language/ast.ts'
import { suggestName } from '../language/suggest-name.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { BIGINT, INTEGER, STRING, TIMESTAMP } from '../types/sql-type.ts'
import type { KsqlServer } from './ksql-server.ts'
import { createPrintDecoder } from './print-decoder.ts'
import { ErrorTally } from './processing-log.ts'
import { HEARTBEAT_MS, type ResultRow, type RowSource } from './row-source.ts'

const SAMPLE_RECORDS = 200
const SAMPLE_PARTITIONS = 16

const PRINT_COLUMNS = Object.entries({
  ROWTIME: TIMESTAMP,
  KEY: STRING,
  VALUE: STRING,
  PARTITION: INTEGER,
  OFFSET: BIGINT,
}).map(([name, type]) => ({ name, type, isKey: false }))

/** Starts PRINT. @throws KsqlError */
export async function openPrint(
  server: KsqlServer,
  statement: StatementOf<'print'>,
  signal: AbortSignal,
): Promise<RowSource> {
  const { fromBeginning, interval, limit } = statement
  const topic = statement.topic.text
  const ranges = await findRanges(server, topic)
  const decode = createPrintDecoder(server, topic)
  let readCount = 0
  async function* batches() {
    const consumer = server.parts.client.consumer({ isolation: 'readCommitted', autoOffsetReset: 'earliest' })
    try {
      consumer.assign(
        ranges.map(({ partition, from, to }) => ({ topic, partition, offset: fromBeginning ? from : to })),
      )
      for (let remainingCount = limit ?? Infinity; remainingCount > 0;) {
        const rows: ResultRow[] = []
        for (const record of await consumer.poll({
          maxWaitMs: HEARTBEAT_MS,
          signal,
        })) {
          if (rows.length === remainingCount || readCount++ % (interval ?? 1) !== 0) continue
          const values = [
            Number(record.timestampMs),
            await decode(record.key, 'key'),
            await decode(record.value, 'value'),
            record.partition,
            record.offset,
          ]
          rows.push({ values, info: null })
        }
        remainingCount -= rows.length
        yield rows
      }
    } finally {
      await consumer.close()
    }
  }
  const errors = new ErrorTally()
  return {
    id: `print_${topic}`,
    kind: 'print',
    columns: PRINT_COLUMNS,
    isTable: false,
    limit,
    batches: batches(),
    errors,
    readCount: () => readCount,
    warnings: () => [],
  }
}

/** Returns some of the newest records of a topic. @throws KsqlError */
export async function sampleTopic(
  server: KsqlServer,
  topic: string,
  signal: AbortSignal,
): Promise<ConsumerRecord[]> {
  const ranges = (await findRanges(server, topic))
    .filter(({ from, to }) => to > from)
    .slice(0, SAMPLE_PARTITIONS)
  const count = Math.ceil(SAMPLE_RECORDS / ranges.length)
  const consumer = server.parts.client.consumer({ isolation: 'readCommitted', autoOffsetReset: 'earliest' })
  const records: ConsumerRecord[] = []
  try {
    consumer.assign(
      ranges.map(({ partition, from, to }) => ({ topic, partition, offset: Math.max(from, to - count) })),
    )
    const hasMore = () => ranges.some(({ partition, to }) => (consumer.position(topic, partition) ?? 0) < to)
    while (records.length < SAMPLE_RECORDS && hasMore()) {
      const polled = await consumer.poll({ maxWaitMs: HEARTBEAT_MS, signal })
      if (polled.length === 0 && records.length > 0) break
      records.push(
        ...polled.map((record) => ({
          ...record,
          key: record.key && Buffer.from(record.key),
          value: record.value && Buffer.from(record.value),
        })),
      )
    }
    return records
  } finally {
    await consumer.close()
  }
}

async function findRanges({ parts: { client } }: KsqlServer, topic: string) {
  const { topics } = await client.metadata({ fresh: true })
  const partitions = topics.get(topic)?.partitions
  if (partitions === undefined)
    throw new KsqlError(`The topic ${topic} does not exist.${suggestName(topic, topics.keys())}`)
  const query = {
    topic,
    partitions,
    start: { type: 'earliest' },
    end: { type: 'latest' },
    isolation: 'readCommitted',
  } as const
  const {
    ranges,
    unreadable: [problem],
  } = await planRanges(client, query, {})
  if (problem !== undefined)
    throw new KsqlError(`Partition ${problem.partition} of ${topic} cannot be read: ${problem.reason}`)
  return ranges
}

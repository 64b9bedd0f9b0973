/** Reads a topic without a stream, for PRINT. */
import type { StatementOf } from '../language/ast.ts'
import { BIGINT, INTEGER, STRING, TIMESTAMP } from '../types/sql-type.ts'
import type { KsqlServer } from './ksql-server.ts'
import { createPrintDecoder } from './print-decoder.ts'
import { ErrorTally } from './processing-log.ts'
import { HEARTBEAT_MS, type ResultRow, type RowSource } from './row-source.ts'
import { findRanges } from './sample-topic.ts'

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

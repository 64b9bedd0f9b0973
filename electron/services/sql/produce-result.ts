import type { KafkaClient } from '#broker'
import type { SqlRow } from '#contract/sql'
import { rowJson } from '#contract/sql-text'
import { asAppErrors } from '../cluster-access.ts'
import type { JobContext } from '../job-runner.ts'
import type { StoredResult } from './engine-contract.ts'

const DELIVERY_TIMEOUT_MS = 30_000
const BATCH_ROWS = 1_000

export interface ResultProduction extends JobContext {
  readonly client: KafkaClient
  readonly topic: string
  readonly readRows: (offset: number) => Promise<readonly SqlRow[]>
}

/** Produces each row as a JSON object. The `_key` column becomes the record key. Returns the job's result message. */
export async function produceResult(
  { columns, rowCount }: StoredResult,
  { client, topic, readRows, signal, report }: ResultProduction,
): Promise<string> {
  const keyIndex = columns.findIndex(({ name }) => name === '_key')
  const isField = (_: unknown, index: number) => index !== keyIndex
  const fields = columns.filter(isField)
  const producer = client.producer({ deliveryTimeoutMs: DELIVERY_TIMEOUT_MS })
  const send = (row: SqlRow) => {
    const key = row[keyIndex] ?? null
    return producer.send({
      topic,
      key: key === null ? null : Buffer.from(key),
      value: Buffer.from(rowJson(fields, row.filter(isField))),
    })
  }
  let done = 0
  let rows: SqlRow[] = []
  try {
    while (done < rowCount && !signal.aborted) {
      if (rows.length === 0) rows = [...(await readRows(done))]
      const batch = rows.splice(0, BATCH_ROWS)
      await asAppErrors(`Producing to ${topic} after ${done} records`, () => Promise.all(batch.map(send)))
      done += batch.length
      report({ done, total: rowCount, unit: 'records' })
    }
  } finally {
    await producer.close()
  }
  return `${done} of ${rowCount} rows produced to ${topic}.`
}

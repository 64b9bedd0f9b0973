import type { KafkaClient } from '#broker'
import type { SqlRow } from '#contract/sql'
import { formatRowAsJson } from '#contract/sql-text'
import { withAppErrors } from '../cluster-access.ts'
import type { JobContext } from '../job-runner.ts'
import type { StoredResult } from './engine-contract.ts'

const DELIVERY_TIMEOUT_MS = 30_000
const BATCH_ROWS = 1_000

export interface ProduceQueryRowsOptions extends JobContext {
  readonly client: KafkaClient
  readonly topic: string
  readonly readRows: (offset: number) => Promise<readonly SqlRow[]>
}

/** Produces each row as a JSON object. The `_key` column becomes the record key. Returns the job's result message. */
export async function produceQueryRows(
  { columns, rowCount }: StoredResult,
  { client, topic, readRows, signal, report }: ProduceQueryRowsOptions,
): Promise<string> {
  const keyIndex = columns.findIndex(({ name }) => name === '_key')
  const isValueColumn = (_: unknown, index: number) => index !== keyIndex
  const valueColumns = columns.filter(isValueColumn)
  const producer = client.producer({ deliveryTimeoutMs: DELIVERY_TIMEOUT_MS })
  const send = (row: SqlRow) => {
    const key = row[keyIndex] ?? null
    return producer.send({
      topic,
      key: key === null ? null : Buffer.from(key),
      value: Buffer.from(formatRowAsJson(valueColumns, row.filter(isValueColumn))),
    })
  }
  let producedCount = 0
  let pendingRows: SqlRow[] = []
  try {
    while (producedCount < rowCount && !signal.aborted) {
      if (pendingRows.length === 0) pendingRows = [...(await readRows(producedCount))]
      const batch = pendingRows.splice(0, BATCH_ROWS)
      await withAppErrors(`Producing to ${topic} after ${producedCount} records`, () =>
        Promise.all(batch.map(send)),
      )
      producedCount += batch.length
      report({ done: producedCount, total: rowCount, unit: 'records' })
    }
  } finally {
    await producer.close()
  }
  return `${producedCount} of ${rowCount} rows produced to ${topic}.`
}

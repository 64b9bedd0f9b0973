/** The CPU time per record of the code that scans JSON. The peer is the checkout in `LOUPE_BENCH_BASELINE`, or else this one. */
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { emptyShape } from '../../broker/data/serde/json-text/shape.ts'
import { compareRounds, runInTurns, timeTask } from '../in-turns.ts'
import { BASELINE, CHECKOUT } from '../loupe-process.ts'
import type { Metric } from '../metric.ts'

const ROUND_COUNT = 15
const RECORD_COUNT = 20_000
const COLUMNS = Object.entries({ ID: 'BIGINT', CUSTOMER: 'STRING', TOTAL: 'DOUBLE', PAID: 'BOOLEAN' }).map(
  ([name, kind]) => ({ name, type: { kind } }),
)

const createOrders = (indent: number) =>
  Array.from({ length: RECORD_COUNT }, (_, id) =>
    Buffer.from(
      JSON.stringify(
        {
          id,
          customer: `customer-${id % 997}`,
          total: (id % 9_973) / 100,
          paid: id % 2 === 0,
          note: null,
          items: [{ sku: `A-${id}`, count: 2, price: 19.99 }],
          address: { street: '221B Baker Street', city: 'London' },
        },
        null,
        indent,
      ),
    ),
  )

export async function run(): Promise<readonly Metric[]> {
  const own = await loadScanners(CHECKOUT)
  const peer = await loadScanners(BASELINE ?? CHECKOUT)
  const metrics: Metric[] = []
  for (const metric of Object.keys(own)) {
    const records = createOrders(metric.includes('indented') ? 1 : 0)
    const rounds = await runInTurns([own[metric], peer[metric]], { roundCount: ROUND_COUNT }, (scan) =>
      timeTask(async () => {
        for (const bytes of records) scan?.(bytes)
      }),
    )
    metrics.push(
      compareRounds(rounds, ({ cpuMs }) => (1_000_000 * cpuMs) / RECORD_COUNT, { metric, unit: 'ns' }),
    )
  }
  return metrics
}

async function loadScanners(folder: string): Promise<Record<string, (bytes: Buffer) => unknown>> {
  const load = (file: string) => import(pathToFileURL(path.resolve(folder, file)).href)
  const { createJsonReader } = await load('broker/ecosystem/ksql/formats/json-reader.ts')
  const { FieldSelection } = await load('broker/data/serde/field-selection.ts')
  const { JsonSelector } = await load('broker/data/serde/json-text/select-json.ts')
  const { JsonScanner } = await load('electron/engines/sql/topics/json-scanner.ts')
  const scanner = new JsonScanner(emptyShape())
  const selector = new JsonSelector(
    new FieldSelection({ wholeNames: ['total'], outerNames: [], needsSchema: false }),
  )
  return {
    'streaming SQL: read four columns': createJsonReader({ columns: COLUMNS }),
    'filter: select one field': (bytes) => selector.select(bytes, 0, bytes.length),
    'snapshot SQL: infer types': (bytes) => scanner.scan(bytes),
    'snapshot SQL: infer types of indented JSON': (bytes) => scanner.scan(bytes),
  }
}

/** The CPU time per record of the code that scans JSON. With `LOUPE_BENCH_BASELINE`, that checkout takes turns in this process. */
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { emptyShape } from '../broker/serde/json-text/shape.ts'
import { type Metric, median } from './metric.ts'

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
  const folders = [path.resolve(import.meta.dirname, '..'), process.env['LOUPE_BENCH_BASELINE'] ?? []].flat()
  const checkouts = await Promise.all(folders.map(loadScanners))
  return Object.keys(checkouts[0] ?? {}).map((metric) => {
    const records = createOrders(metric.includes('indented') ? 1 : 0)
    const rounds = Array.from({ length: ROUND_COUNT }, () =>
      checkouts.map(({ [metric]: scan }) => {
        const start = process.cpuUsage()
        for (const bytes of records) scan?.(bytes)
        const { user, system } = process.cpuUsage(start)
        return ((user + system) * 1_000) / RECORD_COUNT
      }),
    )
    const [value = 0, baseline] = checkouts.map((_, index) =>
      median(rounds.map((round) => round[index] ?? 0)),
    )
    return { metric, unit: 'ns', value, baseline }
  })
}

async function loadScanners(folder: string): Promise<Record<string, (bytes: Buffer) => unknown>> {
  const load = (file: string) => import(pathToFileURL(path.resolve(folder, file)).href)
  const { createJsonReader } = await load('broker/ecosystem/ksql/formats/json-reader.ts')
  const { selectJsonFields } = await load('electron/services/shared/records/json-fields.ts')
  const { JsonScanner } = await load('electron/services/sql/json-scanner.ts')
  const scanner = new JsonScanner(emptyShape())
  const names = [Buffer.from('total')]
  return {
    'streaming SQL: read four columns': createJsonReader({ columns: COLUMNS }),
    'filter: select one field': (bytes) => selectJsonFields({ bytes, start: 0, end: bytes.length }, names),
    'snapshot SQL: infer types': (bytes) => scanner.scan(bytes),
    'snapshot SQL: infer types of indented JSON': (bytes) => scanner.scan(bytes),
  }
}

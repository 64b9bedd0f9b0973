/** Tests that scans and exports report the records that they could not decode. */
import { expect, it } from 'vitest'
import { openSchemaCodec } from '#broker/data/serde/open-schema-codec'
import { encodeBatch } from '#broker/protocol/record-batch-records'
import { withSchemaFrame } from '#broker/protocol/schema-frame'
import { systemRuntime } from '#broker/system'
import type { ScanEvent, ScanInput } from '#contract/kafka/messages'
import type { RecordFilter } from '#contract/types/record-filter'
import { createFakeClient, DEFAULT_SCAN_INPUT } from '../../../testing/scan-fixture.ts'
import { type ScanOptions, scan } from './scan.ts'

const schema = {
  type: 'AVRO',
  text: '{"type":"record","name":"Order","fields":[{"name":"lines","type":{"type":"array","items":{"type":"record","name":"Line","fields":[{"name":"sku","type":"string"}]}}}]}',
  references: [],
} as const
const codec = openSchemaCodec(schema)
const order = (sku: string) => codec.encode(`{"lines":[{"sku":"desk"},{"sku":"${sku}"}]}`)

const UNAVAILABLE = { reason: 'The registry limits the number of requests.', cause: 'outage' } as const
const VALUES = [
  withSchemaFrame(1, order('lamp')),
  withSchemaFrame(2, order('lamp')),
  withSchemaFrame(1, order('sofa')),
  withSchemaFrame(2, order('sofa')),
  withSchemaFrame(1, order('lamp').subarray(0, -1)),
]

async function runScan(overrides: Partial<ScanInput>) {
  const batch = encodeBatch({
    records: VALUES.map((value) => ({ key: null, value, timestampMs: 0 })),
    baseOffset: 0,
  })
  const client = createFakeClient([{ timestamps: VALUES.map(() => 0), corrupt: () => batch }])
  const schemas = {
    find: (id: number) => (id === 1 ? { schema, codec } : UNAVAILABLE),
    findSubjects: () => ({ names: [] }),
    forTopic: (): unknown => schemas,
    load: async () => ({ schema, codec }),
    readVersions: async () => ({ latestId: null }),
  } as unknown as NonNullable<ScanOptions['schemas']>
  const input = { ...DEFAULT_SCAN_INPUT, ...overrides }
  const events: ScanEvent[] = []
  const { signal } = new AbortController()
  for await (const event of scan({ ...systemRuntime, client, schemas, input, signal })) events.push(event)
  return {
    offsets: events.flatMap((event) =>
      event.type === 'records' ? event.records.map(({ offset }) => offset) : [],
    ),
    undecoded: events.findLast((event) => event.type === 'progress')?.undecoded,
  }
}

const skuIs = (value: string, path = ['LINES', 'sku']): RecordFilter => ({
  target: { type: 'field', path },
  operator: 'equals',
  value,
  isNegated: false,
  isCaseSensitive: false,
})

it('counts the records without a schema and the damaged records of a search', async () => {
  expect(await runScan({ filters: [skuIs('lamp')] })).toEqual({
    offsets: [0],
    undecoded: { count: 3, restCount: 0, reason: UNAVAILABLE.reason },
  })
})

it('finds the records that satisfy one of the alternatives', async () => {
  const filters = [{ ...skuIs('lamp'), or: [skuIs('sofa', ['lines', '*', 'sku'])] }]
  expect((await runScan({ filters })).offsets).toEqual([0, 2])
})

it.each(['oldest', 'newest'] as const)(
  'tells which undecoded records a continued scan reads again (%s first)',
  async (order) => {
    const { undecoded } = await runScan({ order, limit: 2 })
    expect(undecoded).toMatchObject({ count: 3, restCount: order === 'oldest' ? 2 : 1 })
  },
)

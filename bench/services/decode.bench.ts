/**
 * Measures how fast 1 KiB payloads are decoded to JSON text, and how fast the message browser searches Avro records.
 */
import { KafkaClient } from '#broker/client'
import { openSchemaCodec } from '#broker/data/serde/open-schema-codec'
import type { SchemaText } from '#broker/data/serde/schema-codec'
import { startCluster } from '#broker/launch'
import { withSchemaFrame } from '#broker/protocol/schema-frame'
import { systemRuntime } from '#broker/system'
import type { ScanInput } from '#contract/kafka/messages'
import { createSearchFilter, type RecordFilter } from '#contract/types/record-filter'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { createSchemaCache } from '../../electron/engines/decode/schema-decoders.ts'
import { type ScanOptions, scan } from '../../electron/engines/read/scan/scan.ts'
import { type Metric, median } from '../metric.ts'

const RECORD_BYTES = 1_024
const DECODED_RECORD_COUNT = 50_000
const SCANNED_RECORD_COUNT = 200_000
const SCAN_ROUNDS = 5
const TOPIC = 'orders'

const AVRO_DEFINITION = {
  type: 'record',
  name: 'Order',
  fields: [
    { name: 'id', type: 'long' },
    { name: 'at', type: { type: 'long', logicalType: 'timestamp-millis' } },
    { name: 'total', type: 'double' },
    {
      name: 'lines',
      type: {
        type: 'array',
        items: {
          type: 'record',
          name: 'Line',
          fields: [
            { name: 'sku', type: 'string' },
            { name: 'label', type: 'string' },
            { name: 'quantity', type: 'int' },
          ],
        },
      },
    },
  ],
}
const PROTOBUF_DEFINITION = `syntax = "proto3";
message Order { int64 id = 1; string at = 2; double total = 3; repeated Line lines = 4; }
message Line { string sku = 1; string label = 2; int32 quantity = 3; }`

const AVRO_SCHEMA: SchemaText = { type: 'AVRO', text: JSON.stringify(AVRO_DEFINITION), references: [] }

const FORMATS: readonly (readonly [string, SchemaText])[] = [
  ['Avro', AVRO_SCHEMA],
  ['Protobuf', { type: 'PROTOBUF', text: PROTOBUF_DEFINITION, references: [] }],
  ['JSON Schema', { type: 'JSON', text: '{"type":"object"}', references: [] }],
]

export async function run(): Promise<readonly Metric[]> {
  const decodeMetrics = FORMATS.flatMap(([name, schema]) => {
    const seconds = measureDecodeSeconds(schema)
    return [
      { metric: `Decode ${name}, 1 KiB`, unit: 'records/s', value: DECODED_RECORD_COUNT / seconds },
      {
        metric: `Decode ${name}, CPU time for 1,000 records of 1 KiB`,
        unit: 'ms',
        value: (seconds * 1_000_000) / DECODED_RECORD_COUNT,
      },
    ] as const
  })
  return [...decodeMetrics, ...(await measureScans())]
}

/** Returns a payload of about 1 KiB. */
function encodePayload(schema: SchemaText, id: number): Buffer {
  const codec = openSchemaCodec(schema)
  const lines: object[] = []
  for (;;) {
    const payload = codec.encode(JSON.stringify({ id, at: '2026-12-24T18:30:00.000Z', total: 129.5, lines }))
    if (payload.length >= RECORD_BYTES) return payload
    lines.push({ sku: `sku-${lines.length}`, label: 'The label of a product', quantity: 3 })
  }
}

/**
 * Returns the CPU time that this thread needs to decode the records. Other load on the machine affects CPU time less
 * than wall-clock time.
 */
function measureDecodeSeconds(schema: SchemaText): number {
  const codec = openSchemaCodec(schema)
  const payload = encodePayload(schema, 1)
  const decodeAll = () => {
    for (let index = 0; index < DECODED_RECORD_COUNT; index += 1) codec.decode(payload)
  }
  decodeAll() // warms up the JIT compiler
  const cpuUsageBefore = process.threadCpuUsage()
  decodeAll()
  const { user, system } = process.threadCpuUsage(cpuUsageBefore)
  return (user + system) / 1_000_000
}

/** Measures the speed of searches in a topic that contains Avro records. */
async function measureScans(): Promise<readonly Metric[]> {
  const cluster = await startCluster({ brokers: 1, schemaRegistry: true })
  const client = new KafkaClient({
    bootstrapServers: cluster.bootstrap.split(','),
    clientId: 'bench',
    runtime: systemRuntime,
  })
  const registryUrl = cluster.schemaRegistry ?? ''
  try {
    await client.admin.createTopics([{ name: TOPIC, partitionCount: 4, replicationFactor: 1 }])
    await fetch(`${registryUrl}/subjects/${TOPIC}-value/versions`, {
      method: 'POST',
      body: JSON.stringify({ schema: AVRO_SCHEMA.text }),
    })
    const value = withSchemaFrame(1, encodePayload(AVRO_SCHEMA, 1))
    const producer = client.producer({ lingerMs: 20 })
    for (let sentCount = 0; sentCount < SCANNED_RECORD_COUNT; sentCount += 10_000) {
      const pendingSends = Array.from({ length: 10_000 }, (_, index) =>
        producer.send({ topic: TOPIC, partition: index % 4, key: null, value }),
      )
      await Promise.all(pendingSends)
    }
    await producer.close()
    const schemas = createSchemaCache(systemRuntime.clock)({
      schemaRegistry: { url: registryUrl, authorization: null },
    })
    const metrics: Metric[] = []
    for (const [name, filter] of SEARCHES) {
      const rates: number[] = []
      while (rates.length < SCAN_ROUNDS)
        rates.push(
          await measureScanRate({ client, schemas, input: { ...BASE_SCAN_INPUT, filters: [filter] } }),
        )
      metrics.push({
        metric: `Search Avro records of 1 KiB: ${name}`,
        unit: 'records/s',
        value: median(rates),
        budget: 100_000,
      })
    }
    return metrics
  } finally {
    await client.close()
    await cluster.stop()
  }
}

/**
 * Returns the number of scanned records per second of this thread's CPU time. The broker's CPU time is not included.
 */
async function measureScanRate(options: Pick<ScanOptions, 'client' | 'schemas' | 'input'>): Promise<number> {
  const { signal } = new AbortController()
  const cpuUsageBefore = process.threadCpuUsage()
  let scannedCount = 0
  for await (const event of scan({ ...systemRuntime, ...options, signal }))
    if (event.type === 'progress') scannedCount = event.scannedRecords
  if (scannedCount !== SCANNED_RECORD_COUNT) throw new TypeError('the scan did not read all records')
  const { user, system } = process.threadCpuUsage(cpuUsageBefore)
  return (scannedCount * 1_000_000) / (user + system)
}

/** The search filters to measure. They match no record, so each search reads the whole topic. */
const SEARCHES: readonly (readonly [string, RecordFilter])[] = [
  [
    'a field',
    {
      target: { type: 'field', path: ['id'] },
      operator: 'equals',
      value: '2',
      isNegated: false,
      isCaseSensitive: false,
    },
  ],
  ['a text', createSearchFilter('nowhere')],
]

const BASE_SCAN_INPUT: ScanInput = {
  connectionId: LOCAL_CONNECTION_ID,
  topic: TOPIC,
  from: { type: 'earliest' },
  partitions: [],
  limit: 100,
  readLimit: null,
  to: { type: 'latest' },
  order: 'oldest',
  filters: [],
  predicate: '',
  isolation: 'readCommitted',
}

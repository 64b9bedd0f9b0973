/** The four large topics of the company. A record depends only on its index, so a test can ask for the id that it contains. */
import avro from 'avsc'
import protobuf from 'protobufjs'
import type { KafkaClient } from '#broker/client'
import type { BatchRecord } from '#broker/client/producer/producer-types'
import { toChangeEvent } from './change-events.ts'
import { drawFacts, type Facts } from './facts.ts'
import { registerSchema, type ServiceAddress } from './service-calls.ts'

export const LARGE_TOPICS = {
  json: 'acme.logistics.shipment-events.v1',
  avro: 'acme.billing.invoice-issued.avro.v2',
  protobuf: 'acme.iot.meter-readings.proto.v1',
  debezium: 'crm-db.public.customers',
} as const

export type LargeFormat = keyof typeof LARGE_TOPICS

export const LARGE_PARTITION_COUNT = 6

/** The records cover this time, up to the start of the writing. */
const SPAN_MS = 20 * 3_600_000
const RECORDS_PER_SEND = 3_000
/** A change event with its schema is several times larger than the other records, so its topic has fewer of them. */
const RECORDS_PER_CHANGE_EVENT = 4
/** One shipment in this many has 300 items, and about 20 kB. */
const LARGE_SHIPMENT_INTERVAL = 5_000

const SHIPMENT_TYPES = ['ShipmentCreated', 'ShipmentPicked', 'ShipmentDelayed', 'ShipmentDelivered']
const INVOICE_STATES = ['DRAFT', 'ISSUED', 'PAID', 'OVERDUE']

const INVOICE_SCHEMA = JSON.stringify({
  type: 'record',
  name: 'InvoiceIssued',
  namespace: 'com.acme.billing',
  fields: [
    { name: 'eventId', type: { type: 'string', logicalType: 'uuid' } },
    { name: 'issuedAt', type: { type: 'long', logicalType: 'timestamp-millis' } },
    { name: 'orderId', type: 'string' },
    { name: 'state', type: { type: 'enum', name: 'State', symbols: INVOICE_STATES } },
    { name: 'total', type: { type: 'bytes', logicalType: 'decimal', precision: 12, scale: 2 } },
    { name: 'weightKg', type: 'double' },
    {
      name: 'customer',
      type: {
        type: 'record',
        name: 'Customer',
        fields: [
          { name: 'name', type: 'string' },
          { name: 'email', type: ['null', 'string'], default: null },
          { name: 'iban', type: 'string' },
        ],
      },
    },
    { name: 'labels', type: { type: 'map', values: 'string' } },
  ],
})

const READING_SCHEMA = `syntax = "proto3";
package acme.iot;

message MeterReading {
  string event_id = 1;
  string order_id = 2;
  string route_id = 3;
  int64 read_at_ms = 4;
  double weight_kg = 5;
  Quality quality = 6;
  Site site = 7;
  repeated float samples = 8;

  enum Quality {
    QUALITY_UNSPECIFIED = 0;
    MEASURED = 1;
    ESTIMATED = 2;
  }
  message Site {
    string city = 1;
    string operator_email = 2;
  }
}
`

export function countLargeRecords(format: LargeFormat, recordCount: number): number {
  return format === 'debezium' ? Math.ceil(recordCount / RECORDS_PER_CHANGE_EVENT) : recordCount
}

/** Creates the topics on any cluster, and writes them with lz4. The record at an index goes to partition `index % 6`. */
export async function writeLargeTopics(
  client: KafkaClient,
  { registry, recordCount }: { readonly registry: ServiceAddress; readonly recordCount: number },
): Promise<void> {
  const encoders = await createEncoders(registry)
  const outcomes = await client.admin.createTopics(
    Object.values(LARGE_TOPICS).map((name) => ({
      name,
      partitionCount: LARGE_PARTITION_COUNT,
      replicationFactor: 1,
      configs: new Map([['retention.ms', '432000000']]),
    })),
  )
  for (const { error } of outcomes) if (error !== null) throw error
  const producer = client.producer({ compression: 'lz4' })
  const startMs = Date.now() - SPAN_MS
  for (const [format, encode] of encoders) {
    const count = countLargeRecords(format, recordCount)
    for (let first = 0; first < count; first += RECORDS_PER_SEND) {
      const records = Array.from({ length: Math.min(RECORDS_PER_SEND, count - first) }, (_, position) => {
        const index = first + position
        const facts = drawFacts(index, startMs + Math.floor((SPAN_MS * index) / count))
        return { ...encode(facts), partition: index % LARGE_PARTITION_COUNT, timestampMs: facts.atMs }
      })
      await producer.sendBatch(LARGE_TOPICS[format], records)
    }
  }
  await producer.close()
}

/** A record as Spring's `JsonSerializer` writes it. */
export function toShipment(facts: Facts): BatchRecord {
  const { eventId, orderId, index, digits } = facts
  const itemCount = index % LARGE_SHIPMENT_INTERVAL === 100 ? 300 : 1
  const value = {
    eventId,
    eventType: SHIPMENT_TYPES[facts.choice],
    occurredAt: new Date(facts.atMs).toISOString(),
    version: 1,
    source: 'urn:acme:warehouse',
    data: {
      orderId,
      trackingNo: `1Z999AA109${digits}`,
      weightKg: facts.weightKg,
      recipient: { name: facts.name, email: facts.email, zip: digits.slice(0, 5), city: facts.city },
      items: Array.from({ length: itemCount }, (_, item) => ({
        sku: `SKU-${(index + item) % 9_000}`,
        quantity: 1 + (item % 3),
        ...(itemCount > 1 && { shelf: `hall-${item % 7}/row-${item}` }),
      })),
    },
  }
  return {
    key: Buffer.from(facts.key),
    value: Buffer.from(JSON.stringify(value)),
    headers: [
      { key: '__TypeId__', value: Buffer.from('com.acme.logistics.ShipmentEvent') },
      { key: 'traceparent', value: Buffer.from(`00-${eventId.replaceAll('-', '')}-${digits}${digits}-01`) },
    ],
  }
}

async function createEncoders(
  registry: ServiceAddress,
): Promise<Map<LargeFormat, (facts: Facts) => BatchRecord>> {
  const invoiceType = avro.Type.forSchema(JSON.parse(INVOICE_SCHEMA))
  const readingType = protobuf.parse(READING_SCHEMA).root.lookupType('acme.iot.MeterReading')
  const invoiceId = await registerSchema(registry, `${LARGE_TOPICS.avro}-value`, {
    schema: INVOICE_SCHEMA,
  })
  const readingId = await registerSchema(registry, `${LARGE_TOPICS.protobuf}-value`, {
    schema: READING_SCHEMA,
    schemaType: 'PROTOBUF',
  })
  const toInvoice = ({ eventId, orderId, weightKg, name, email, ...facts }: Facts) => {
    const total = Buffer.alloc(4)
    total.writeInt32BE(facts.cents)
    const body = invoiceType.toBuffer({
      eventId,
      issuedAt: facts.atMs,
      orderId,
      state: INVOICE_STATES[facts.choice],
      total,
      weightKg,
      customer: { name, email: facts.choice === 0 ? null : email, iban: `DE893704004405${facts.digits}` },
      labels: { channel: 'web', city: facts.city },
    })
    return { key: Buffer.from(facts.key), value: frame(invoiceId, body) }
  }
  const toReading = ({ eventId, orderId, weightKg, city, ...facts }: Facts) => {
    const message = {
      eventId,
      orderId,
      routeId: `route-${facts.index % 400}`,
      readAtMs: facts.atMs,
      weightKg,
      quality: 1 + (facts.choice % 2),
      site: { city, operatorEmail: facts.email },
      samples: [facts.choice + 0.5, facts.cents % 100, 12.25],
    }
    // The zero stands for the first message of the file.
    const body = Buffer.concat([Buffer.of(0), readingType.encode(message).finish()])
    return { key: Buffer.from(`meter-${facts.index % 5_000}`), value: frame(readingId, body) }
  }
  return new Map<LargeFormat, (facts: Facts) => BatchRecord>([
    ['json', toShipment],
    ['avro', toInvoice],
    ['protobuf', toReading],
    ['debezium', toChangeEvent],
  ])
}

function frame(schemaId: number, body: Buffer): Buffer {
  const header = Buffer.alloc(5)
  header.writeInt32BE(schemaId, 1)
  return Buffer.concat([header, body])
}

/** The Avro and Protobuf schemas of the demo shop. Some producers still use the first version of the payment schema. */

import { RegistryClient } from '#broker/client'
import { openSchemaCodec, type SchemaText } from '#broker/data/serde'
import { withSchemaFrame } from '#broker/protocol'
import { type HttpEndpoint, systemRuntime } from '#broker/system'

const PAYMENT = {
  type: 'record',
  name: 'Payment',
  namespace: 'shop',
  doc: 'A payment for an order.',
  fields: [
    { name: 'orderId', type: 'long' },
    {
      name: 'method',
      type: { type: 'enum', name: 'Method', symbols: ['card', 'invoice', 'transfer', 'wallet'] },
    },
    {
      name: 'amount',
      type: { type: 'bytes', logicalType: 'decimal', precision: 12, scale: 2 },
      doc: 'In the currency of the payment.',
    },
    { name: 'approved', type: 'boolean' },
    { name: 'at', type: { type: 'long', logicalType: 'timestamp-millis' } },
  ],
}

const PAYMENT_WITH_CURRENCY = {
  ...PAYMENT,
  fields: [
    ...PAYMENT.fields,
    { name: 'currency', type: 'string', default: 'EUR', doc: 'ISO 4217 code.' },
    { name: 'declineReason', type: ['null', 'string'], default: null },
  ],
}

const SHIPMENT = `syntax = "proto3";
package shop;

import "google/protobuf/timestamp.proto";

// The parcels of one order.
message Shipment {
  int64 order_id = 1;
  Carrier carrier = 2;
  string city = 3;
  google.protobuf.Timestamp sent_at = 4;
  repeated Parcel parcels = 5;

  message Parcel {
    string sku = 1;
    int32 quantity = 2;
    double weight_kg = 3;
  }
}

enum Carrier {
  CARRIER_UNKNOWN = 0;
  CARRIER_POST = 1;
  CARRIER_EXPRESS = 2;
  CARRIER_PICKUP = 3;
}
`

const avroSchemaText = (schema: object): SchemaText => ({
  type: 'AVRO',
  text: JSON.stringify(schema, null, 2),
  references: [],
})

/** The schemas of the demo, in the order in which they are registered. */
export const SHOP_SCHEMAS = {
  payment: { subject: 'payments-value', ...avroSchemaText(PAYMENT) },
  paymentWithCurrency: { subject: 'payments-value', ...avroSchemaText(PAYMENT_WITH_CURRENCY) },
  shipment: { subject: 'shipments-value', type: 'PROTOBUF', text: SHIPMENT, references: [] },
} as const satisfies Readonly<Record<string, SchemaText & { readonly subject: string }>>

export type ShopSchemaName = keyof typeof SHOP_SCHEMAS

/** Serializes the JSON text of a record value with the given schema. */
export type ShopEncoder = (text: string, schema: ShopSchemaName) => Buffer

/**
 * Registers the schemas and returns an encoder for them. Without a registry, the encoder writes plain JSON. Throws if
 * the registry rejects a schema.
 */
export async function openShopEncoder(
  registry: HttpEndpoint | null,
  ownTopics: ReadonlySet<string>,
  signal: AbortSignal,
): Promise<ShopEncoder> {
  if (registry === null) return (text) => Buffer.from(text)
  const client = new RegistryClient(systemRuntime, registry)
  const encoders = new Map<string, (text: string) => Buffer>()
  for (const [name, schema] of Object.entries(SHOP_SCHEMAS)) {
    if (!ownTopics.has(schema.subject.replace(/-value$/, ''))) continue
    const { id } = await client.register(schema.subject, { type: schema.type, text: schema.text }, { signal })
    const codec = openSchemaCodec(schema)
    encoders.set(name, (text) => withSchemaFrame(id, codec.encode(text)))
  }
  return (text, schema) => encoders.get(schema)?.(text) ?? Buffer.from(text)
}

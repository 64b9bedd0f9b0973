/** Finds the converter that can read the keys or the values of a topic. */
import { isUtf8 } from 'node:buffer'
import type { ConnectorConfig } from '#contract/kafka/connect'

export const CONVERTERS = {
  json: 'org.apache.kafka.connect.json.JsonConverter',
  text: 'org.apache.kafka.connect.storage.StringConverter',
  bytes: 'org.apache.kafka.connect.converters.ByteArrayConverter',
  AVRO: 'io.confluent.connect.avro.AvroConverter',
  PROTOBUF: 'io.confluent.connect.protobuf.ProtobufConverter',
  JSON: 'io.confluent.connect.json.JsonSchemaConverter',
} as const

const SCHEMA_LABELS = { AVRO: 'Avro', PROTOBUF: 'Protobuf', JSON: 'JSON Schema' } as const
const FRAME_BYTES = 5
/** The sizes of the numbers that Kafka's converters read, by the start of the converter's name. */
const NUMBER_BYTES = new Map([
  ['Short', 2],
  ['Integer', 4],
  ['Float', 4],
  ['Long', 8],
  ['Double', 8],
])

export interface ConverterChoice {
  readonly label: string
  readonly settings: ConnectorConfig
}

/** Returns the format of most payloads, or null if there are none. `findSchemaType` returns null for an unknown id. */
export async function suggestConverter(
  setting: string,
  payloads: readonly (Buffer | null)[],
  findSchemaType: (id: number) => Promise<keyof typeof SCHEMA_LABELS | null>,
): Promise<ConverterChoice | null> {
  const classify = async (bytes: Buffer): Promise<ConverterChoice> => {
    const type =
      bytes[0] === 0 && bytes.length >= FRAME_BYTES ? await findSchemaType(bytes.readInt32BE(1)) : null
    if (type !== null) return { label: SCHEMA_LABELS[type], settings: { [setting]: CONVERTERS[type] } }
    if (isBinary(bytes)) return { label: 'binary', settings: { [setting]: CONVERTERS.bytes } }
    const keys = readJsonKeys(bytes.toString())
    if (keys === null) return { label: 'text', settings: { [setting]: CONVERTERS.text } }
    const hasEnvelope = keys.sort().join() === 'payload,schema'
    return {
      label: hasEnvelope ? 'JSON with a schema' : 'plain JSON',
      settings: { [setting]: CONVERTERS.json, [`${setting}.schemas.enable`]: String(hasEnvelope) },
    }
  }
  const choices = await Promise.all(payloads.filter((bytes) => bytes !== null).map(classify))
  const countOf = (label: string) => choices.filter((choice) => choice.label === label).length
  return choices.toSorted((a, b) => countOf(b.label) - countOf(a.label))[0] ?? null
}

/** True if the converter reads a number, and the payloads can be such numbers. Their bytes alone do not tell the type. */
export function fitsNumberConverter(converter: string, payloads: readonly (Buffer | null)[]): boolean {
  const sizeBytes = NUMBER_BYTES.get(converter.slice(converter.lastIndexOf('.') + 1).replace('Converter', ''))
  const present = payloads.filter((bytes) => bytes !== null)
  return present.every(({ length }) => length === sizeBytes) && present.some(isBinary)
}

function isBinary(bytes: Buffer): boolean {
  return bytes.includes(0) || !isUtf8(bytes)
}

/** Returns null unless the text is a JSON object or array. */
function readJsonKeys(text: string): string[] | null {
  try {
    return /^\s*[[{]/.test(text) ? Object.keys(JSON.parse(text)) : null
  } catch {
    return null // it is other text
  }
}

import { BoundedCache } from '../../../base/index.ts'
import {
  createAvroReader,
  createEnvelopeReader,
  createProtobufReader,
  type Data,
  jsonSchemaFormat,
  parseJsonBytes,
  readJsonValue,
  readSchemalessJson,
  type SchemaText,
} from '../../../data/serde/index.ts'
import { readSchemaFrame, type SchemaIdOrGuid } from '../../../protocol/index.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { ReaderOptions } from './format.ts'

const MAX_CACHED_READERS = 1_000
const ENVELOPE_START = Buffer.from('{"schema":')
const READERS = {
  AVRO: createAvroReader,
  PROTOBUF: createProtobufReader,
  JSON: (text: SchemaText) => jsonSchemaFormat.createReader(text),
}

/** Returns a function that decodes what any of Connect's converters with a schema has written, and JSON without a schema. */
export function createConnectDecoder(findSchema?: ReaderOptions['findSchema']): (bytes: Buffer) => Data {
  const readEnvelope = createEnvelopeReader((schema, node) => readJsonValue(schema, node, false))
  const readers = new BoundedCache<SchemaIdOrGuid, (payload: Buffer) => Data>(MAX_CACHED_READERS)
  const compileReader = (key: SchemaIdOrGuid) => {
    const text = findSchema?.(key)
    if (text === undefined) throw new KsqlError(`The registry has no schema with the id ${key}.`)
    return READERS[text.type](text)
  }
  return (bytes) => {
    const frame = findSchema === undefined ? null : readSchemaFrame(bytes)
    if (frame !== null) return readers.getOrCreate(frame.key, compileReader)(bytes.subarray(frame.sizeBytes))
    return ENVELOPE_START.equals(bytes.subarray(0, ENVELOPE_START.length))
      ? readEnvelope(bytes, '')
      : { schema: null, value: readSchemalessJson(parseJsonBytes(bytes)) }
  }
}

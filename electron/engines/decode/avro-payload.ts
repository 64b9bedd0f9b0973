/** Decodes and encodes Avro without a schema id: with the schema that the user has chosen, or in an object container. */

import { BoundedCache } from '#broker/base'
import { type DeclaredNames, PayloadError } from '#broker/data'
import {
  type AvroReader,
  type AvroType,
  avroTextSchema,
  canBeList,
  chooseAvroType,
  compileReader,
  decodeContainer,
  encodeContainer,
  type InnerParts,
  InvalidSchemaError,
  keepHeaderEntries,
  listDeclaredNames,
  lookInsideBytes,
  observeParts,
  openPlainAvroCodec,
  parseAvroSchema,
  type SchemaCodec,
  toAvroJson,
  unpackContainer,
} from '#broker/data/serde'
import type { AvroSchema } from '#contract/types/avro-schema'
import { MAX_SCHEMA_FILE_CHARACTERS } from '#contract/types/proto-schema'

/** Each record repeats its schema, and a topic has few different ones. */
const MAX_CACHED_SCHEMAS = 32

const containerSchemas = new BoundedCache<
  string,
  { schema: AvroSchema; type: AvroType; readValue: AvroReader }
>(MAX_CACHED_SCHEMAS)

/** @throws InvalidSchemaError. */
export function openAvroSchema({ avroFiles, message, container }: AvroSchema): SchemaCodec {
  const chosen = chooseAvroType(avroFiles, message)
  const codec = openPlainAvroCodec(chosen)
  if (container === undefined) return codec
  const { type, names } = chosen
  const [file] = avroFiles
  if (file === undefined || avroFiles.length > 1 || (message ?? names[0]) !== names[0])
    throw new InvalidSchemaError(
      'An Avro container includes its full schema in its header, so it requires a single file that contains only that schema.',
    )
  return {
    ...codec,
    decode: (bytes) => readContainer(bytes).text,
    encode: (text) => encodeContainer(text, { type, schemaText: toAvroJson(file.text), codec: container }),
    keepUnknownFields: keepHeaderEntries,
    describeText: () =>
      avroTextSchema(canBeList(type) ? { kind: 'array', items: type, properties: {} } : type),
    possibleNames: () => null, // each payload has its own schema
    messageNames: names.slice(0, 1),
  }
}

/** Returns the text of a container, and the schema that encodes it again. @throws PayloadError. */
export function readContainer(bytes: Buffer): {
  readonly text: string
  readonly avroSchema: AvroSchema
  readonly declaredNames: DeclaredNames
  readonly innerParts: InnerParts | undefined
} {
  const container = unpackContainer(bytes)
  const { schemaText, codec } = container
  if (schemaText.length > MAX_SCHEMA_FILE_CHARACTERS)
    throw new PayloadError(
      `The schema of the Avro container has more than ${MAX_SCHEMA_FILE_CHARACTERS} characters.`,
    )
  // Of the codecs that compress, Avro requires only deflate of every reader.
  const writtenCodec = codec === 'null' ? 'null' : 'deflate'
  const cacheKey = writtenCodec + schemaText
  let known = containerSchemas.get(cacheKey)
  if (known === undefined) {
    const avroFiles = [{ name: 'The schema of the container', text: schemaText }]
    const type = lookInsideBytes(parseContainerSchema(schemaText))
    const schema = { avroVersion: 1, avroFiles, message: null, container: writtenCodec } as const
    known = { schema, type, readValue: compileReader(type) }
    containerSchemas.set(cacheKey, known)
  }
  const { type, readValue } = known
  return {
    ...observeParts(() => decodeContainer(container, type, readValue)),
    avroSchema: known.schema,
    declaredNames: listDeclaredNames(known.type),
  }
}

/** The parser's message can quote the record, and masking does not apply to the reason of a failure. */
function parseContainerSchema(text: string): AvroType {
  try {
    return parseAvroSchema({ text, references: [] })
  } catch (error) {
    if (!(error instanceof InvalidSchemaError)) throw error
    throw new PayloadError('The header of the Avro container has no valid schema.')
  }
}

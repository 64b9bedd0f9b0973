/** Encodes the payloads from the UI as bytes. */

import { jsonPathAtRange, parseJsonNode } from '#broker/serde/json-node'
import { openSchemaCodec } from '#broker/serde/open-schema-codec'
import { PayloadError } from '#broker/serde/payload-error'
import { openPlainProtobufCodec } from '#broker/serde/protobuf/protobuf-codec'
import type { SchemaCodec } from '#broker/serde/schema-codec'
import { withSchemaFrame } from '#broker/serde/schema-frame'
import { InvalidSchemaError } from '#broker/serde/schema-source'
import { AppError } from '#contract/errors'
import type { EncodingSchema, PayloadInput } from '#contract/producing'
import type { SchemaDecoders } from '../schema-decoders.ts'

/**
 * Returns the bytes to produce. Returns null for a null payload, such as a tombstone. @throws AppError with code
 * `invalid-input`. `AppError.detail` contains the position of the error in the text.
 */
export type PayloadEncoder = (input: PayloadInput) => Buffer | null

/**
 * Loads the schemas that `inputs` use, and returns an encoder for any payload with one of these schemas.
 * @throws AppError with code `unsupported` if there is no schema registry; any error of `RegistryClient.schema`.
 */
export async function createPayloadEncoder(
  inputs: readonly PayloadInput[],
  schemas: SchemaDecoders | null,
): Promise<PayloadEncoder> {
  const codecs = new Map<string, SchemaCodec>()
  for (const input of inputs) {
    const schema = input.type === 'text' ? input.schema : undefined
    if (schema !== undefined) codecs.set(JSON.stringify(schema), await openCodec(schema, schemas))
  }
  return (input) => {
    switch (input.type) {
      case 'null':
        return null
      case 'empty':
        return Buffer.alloc(0)
      case 'base64':
        return Buffer.from(input.base64, 'base64')
      case 'text': {
        const codec = input.schema && codecs.get(JSON.stringify(input.schema))
        if (input.schema === undefined || codec === undefined) return Buffer.from(input.text, 'utf8')
        const payload = encodeText(codec, input.text)
        return 'id' in input.schema ? withSchemaFrame(input.schema.id, payload) : payload
      }
    }
  }
}

/** @throws AppError with code `unsupported`, `not-found` or `invalid-input`; any error of `RegistryClient.schema`. */
export async function openCodec(
  encodingSchema: EncodingSchema,
  schemas: SchemaDecoders | null,
): Promise<SchemaCodec> {
  const { message } = encodingSchema
  try {
    if ('files' in encodingSchema) return openPlainProtobufCodec(encodingSchema.files, message)
    if (schemas === null) throw new AppError('unsupported', 'The connection has no schema registry.')
    const schema = await schemas.registry.schema(encodingSchema.id)
    return openSchemaCodec(schema, message === null ? {} : { message })
  } catch (error) {
    if (!(error instanceof InvalidSchemaError || error instanceof PayloadError)) throw error
    const name = 'id' in encodingSchema ? `Schema ${encodingSchema.id}` : 'The .proto files'
    throw new AppError('invalid-input', `${name} cannot be used. ${error.message}`, { cause: error })
  }
}

/** Returns the encoded payload. If encoding fails, returns the error message and the text range of the error. */
export function tryEncode(
  codec: SchemaCodec,
  text: string,
): Buffer | { readonly message: string; readonly start: number; readonly end: number } {
  try {
    return codec.encode(text)
  } catch (error) {
    if (!(error instanceof InvalidSchemaError || error instanceof PayloadError)) throw error
    const range = error instanceof PayloadError ? error.range : null
    return { message: error.message, start: range?.start ?? 0, end: range?.end ?? text.length }
  }
}

function encodeText(codec: SchemaCodec, text: string): Buffer {
  const result = tryEncode(codec, text)
  if (Buffer.isBuffer(result)) return result
  const { message, start, end } = result
  const fieldPath = fieldPathAt(text, { start, end })
  throw new AppError(
    'invalid-input',
    `The text does not match the schema${fieldPath === '' ? '' : ` at ${fieldPath}`}. ${message}`,
    { detail: { start, end } },
  )
}

/**
 * Returns the path of the field at `range`, such as `items[2].price`. Returns an empty string if the text is not JSON.
 */
function fieldPathAt(text: string, range: { readonly start: number; readonly end: number }): string {
  try {
    return jsonPathAtRange(parseJsonNode(text), range).replace(/^\./, '')
  } catch (error) {
    if (error instanceof PayloadError) return ''
    throw error
  }
}

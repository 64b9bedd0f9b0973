import type { DecodeResult } from '#broker/serde/decoder'
import { PayloadError } from '#broker/serde/payload-error'
import { openPlainProtobufCodec } from '#broker/serde/protobuf/protobuf-codec'
import type { SchemaCodec } from '#broker/serde/schema-codec'
import { InvalidSchemaError } from '#broker/serde/schema-source'
import type { ProtoSchema } from '#contract/proto-schema'

/**
 * Caches codecs by `ProtoSchema` instance, so that a scan parses its `.proto` files once. If parsing fails, the error
 * message is cached instead of a codec.
 */
const codecs = new WeakMap<ProtoSchema, SchemaCodec | string>()

/**
 * Decodes a payload with `.proto` files that the user has provided. If the files or the bytes are invalid, the result
 * contains the reason.
 */
export function decodeProtobuf(bytes: Buffer, schema: ProtoSchema): DecodeResult {
  const codecOrError =
    codecs.get(schema) ?? resultOrErrorMessage(() => openPlainProtobufCodec(schema.files, schema.message))
  codecs.set(schema, codecOrError)
  const resultOrError =
    typeof codecOrError === 'string'
      ? codecOrError
      : resultOrErrorMessage(() => ({ text: codecOrError.decode(bytes) }))
  return typeof resultOrError === 'string'
    ? { isDecoded: false, reason: resultOrError }
    : { isDecoded: true, kind: 'json', ...resultOrError }
}

function resultOrErrorMessage<Result extends object>(run: () => Result): Result | string {
  try {
    return run()
  } catch (error) {
    if (error instanceof PayloadError || error instanceof InvalidSchemaError) return error.message
    throw error
  }
}

/** Opens the codec with which a writer encodes text. */
import { withConditions } from '#broker/client'
import { PayloadError } from '#broker/data'
import { InvalidSchemaError, type SchemaCodec } from '#broker/data/serde'
import { AppError } from '#contract/errors'
import type { EncodingSchema } from '#contract/kafka/producing'
import { openOwnCodec, type SchemaDecoders } from '../decode/index.ts'

/**
 * The codec evaluates the conditions of the schema. `id` is null if the payload needs no frame of Confluent.
 * @throws AppError with code `unsupported`, `not-found` or `invalid-input`; any error of `RegistryClient.schema`.
 */
export async function openEncoding(
  choice: EncodingSchema,
  schemas: SchemaDecoders | null,
): Promise<{ readonly codec: SchemaCodec; readonly id: number | null }> {
  try {
    if ('files' in choice || 'avroFiles' in choice || 'source' in choice)
      return { codec: openOwnCodec(choice), id: null }
    if (schemas === null) throw new AppError('unsupported', 'The connection has no schema registry.')
    const { openCodecOfKey } = await import('#broker/data/serde/vendor-codec') // plain text needs no codecs
    const message = choice.message ?? undefined
    if ('id' in choice) {
      const schema = await schemas.fetch(choice.id, choice.context)
      const codec = openCodecOfKey(choice.id, schema, {
        message,
        anySchemas: await schemas.loadAnySchemas(schema),
      })
      return {
        id: choice.id,
        codec: await withConditions(codec, schema, choice.ignoreRules),
      }
    }
    const decoder = await schemas.load(choice.vendorKey)
    if ('reason' in decoder)
      throw new AppError(decoder.cause === 'outage' ? 'not-connected' : 'invalid-input', decoder.reason)
    return {
      codec: openCodecOfKey(choice.vendorKey, decoder.schema, { message, anySchemas: decoder.anySchemas }),
      id: null,
    }
  } catch (error) {
    if (!(error instanceof InvalidSchemaError || error instanceof PayloadError)) throw error
    const name =
      'id' in choice ? `Schema ${choice.id}` : 'files' in choice ? 'The .proto files' : 'The schema'
    throw new AppError('invalid-input', `${name} cannot be used. ${error.message}`, { cause: error })
  }
}

/** The ways to encode a payload that are neither a named format nor a version of a subject. */
import { z } from 'zod'
import { AvroSchema } from './avro-schema.ts'
import { ProtoSchema } from './proto-schema.ts'

/** Maximum length of the code of a decoder. */
export const MAX_DECODER_CHARACTERS = 400_000

/** A copy of a JavaScript file with the function `decode`, and optionally `encode`. */
export const DecoderPlugin = z.object({
  decoderVersion: z.literal(1),
  name: z.string().max(255),
  source: z.string().max(MAX_DECODER_CHARACTERS),
  /** If true, a failure has the whole message of its error, which can quote the payload. Only for the preview. */
  showsErrors: z.boolean().optional(),
})
export type DecoderPlugin = z.infer<typeof DecoderPlugin>

/** A schema of AWS Glue or Apicurio. `broker/data/serde/vendor-frame.ts` describes the key. */
const VendorSchema = z.object({ vendorKey: z.string().max(4_096), message: z.string().max(4_096).nullable() })

/** `.proto` files, an Avro schema without an id, a decoder, or a schema of AWS Glue or Apicurio. */
export const DirectSchema = z.union([ProtoSchema, AvroSchema, DecoderPlugin, VendorSchema])
export type DirectSchema = z.infer<typeof DirectSchema>

/** Why text alone cannot be produced to a topic whose schema ids are in Apicurio's headers. */
export const HEADER_ID_REFUSAL =
  'The records of this topic store their schema id in an Apicurio header. In the app, edit one of them as a new record, which keeps its headers.'

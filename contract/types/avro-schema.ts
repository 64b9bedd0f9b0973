import { z } from 'zod'
import { SchemaFiles } from './proto-schema.ts'

/** An Avro schema for payloads without a schema id: a copy of `.avsc` files, of a subject, or of a container's header. */
export const AvroSchema = z.object({
  avroVersion: z.literal(1),
  /** In any order. A file can use the types of the others. */
  avroFiles: SchemaFiles,
  /** The full name of the payload's type, or the name of its file. Null selects the first type that no other file uses. */
  message: z.string().max(4_096).nullable(),
  /** If set, Loupe writes each payload as an object container with this codec, and reads it with its own schema. */
  container: z.enum(['null', 'deflate']).optional(),
})
export type AvroSchema = z.infer<typeof AvroSchema>

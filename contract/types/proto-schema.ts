import { z } from 'zod'

/** Maximum number of files of a schema. */
export const MAX_SCHEMA_FILES = 1_000

/** Maximum total length of the files of a schema. */
export const MAX_SCHEMA_FILE_CHARACTERS = 500_000

/** Maximum size of a descriptor set. Its comments and source positions can be much larger than its types. */
export const MAX_DESCRIPTOR_SET_BYTES = 8 * 1024 * 1024

/** Copies of the files that define a schema. */
export const SchemaFiles = z
  .array(z.object({ name: z.string().max(255), text: z.string() }))
  .min(1)
  .max(MAX_SCHEMA_FILES)
  .refine(
    (files) => files.reduce((sum, { text }) => sum + text.length, 0) <= MAX_SCHEMA_FILE_CHARACTERS,
    'The files are too large.',
  )
export type SchemaFiles = z.infer<typeof SchemaFiles>

/** A Protobuf schema that the user provides as `.proto` files, for payloads that do not use a schema registry. */
export const ProtoSchema = z.object({
  files: SchemaFiles,
  /** The fully qualified name of the message type. Null selects the first message type. */
  message: z.string().max(4_096).nullable(),
})
export type ProtoSchema = z.infer<typeof ProtoSchema>

import { z } from 'zod'

/** Maximum number of files in a `ProtoSchema`. */
export const MAX_PROTO_FILES = 100

/** Maximum total length of the files in a `ProtoSchema`. */
export const MAX_PROTO_CHARACTERS = 500_000

/** A Protobuf schema that the user provides as `.proto` files, for payloads that do not use a schema registry. */
export const ProtoSchema = z.object({
  files: z
    .array(z.object({ name: z.string().max(255), text: z.string() }))
    .min(1)
    .max(MAX_PROTO_FILES)
    .refine(
      (files) => files.reduce((sum, { text }) => sum + text.length, 0) <= MAX_PROTO_CHARACTERS,
      'The files are too large.',
    ),
  /** The fully qualified name of the message type. Null selects the first message type. */
  message: z.string().max(4_096).nullable(),
})
export type ProtoSchema = z.infer<typeof ProtoSchema>

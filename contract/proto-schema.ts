import { z } from 'zod'

/** Maximum number of files in a `ProtoSchema`. */
export const MAX_PROTO_FILES = 100

/** Maximum total length of the files in a `ProtoSchema`. */
export const MAX_PROTO_CHARACTERS = 500_000

/** The schema of Protobuf payloads that do not use a registry: `.proto` files of the user. */
export const ProtoSchema = z.object({
  files: z
    .array(z.object({ name: z.string().max(255), text: z.string() }))
    .min(1)
    .max(MAX_PROTO_FILES)
    .refine(
      (files) => files.reduce((sum, { text }) => sum + text.length, 0) <= MAX_PROTO_CHARACTERS,
      'The files are too large.',
    ),
  /** The full name of the message; null for the first message. */
  message: z.string().max(4_096).nullable(),
})
export type ProtoSchema = z.infer<typeof ProtoSchema>

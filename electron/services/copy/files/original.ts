/**
 * The `original` field of an export. The key, value and headers in a file are readable text, which does not always give
 * the same bytes again: a payload can have a schema, or JSON can have line breaks. `original` holds these bytes.
 */
import { crc32 } from 'node:zlib'
import { z } from 'zod'
import { PortableSchema } from '../portable-schema.ts'

const OriginalPart = z.object({
  /** The checksum of the text in the file. If it differs, somebody has edited the text, and the text wins. */
  crc: z.number(),
  base64: z.string(),
  schemaId: z.union([z.number(), z.string()]).optional(),
})
export type OriginalPart = z.infer<typeof OriginalPart>

export const Original = z.object({
  v: z.literal(1),
  key: OriginalPart.optional(),
  value: OriginalPart.optional(),
  /** By the index of the header. */
  headers: z.record(z.string(), OriginalPart).optional(),
  /** The first record with a schema carries it. */
  schemas: z.array(z.object({ id: z.union([z.number(), z.string()]), schema: PortableSchema })).optional(),
})
export type Original = z.infer<typeof Original>

/** Ignores white space, so that formatting a file does not count as an edit. */
export function checksumOf(text: string | null): number {
  return text === null ? 0 : crc32(text.replace(/\s+/g, ''))
}

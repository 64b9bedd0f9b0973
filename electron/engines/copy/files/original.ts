/**
 * The `original` field of an export. The key, value and headers in a file are readable text, which does not always give
 * the same bytes again: a payload can have a schema, or JSON can have line breaks. `original` holds these bytes.
 */
import { crc32 } from 'node:zlib'
import { z } from 'zod'
import { restoreCsvText } from '#broker/data'
import type { SchemaIdOrGuid } from '#broker/protocol'
import type { FileTarget } from '#contract/kafka/copy'
import type { TextPayload, TextRecord } from '#logic/records/record-text'
import { PortableSchema } from '../schemas/portable-schema.ts'
import { removeJsonLayout } from './file-rows.ts'

const OriginalPart = z.object({
  /** The checksum of the text in the file. If it differs, somebody has edited the text, and the text wins. */
  crc: z.number(),
  /** The same with the spaces that are content. Files of version 0.3.0 lack it. */
  spacedCrc: z.number().optional(),
  base64: z.string(),
  schemaId: z.union([z.number(), z.string()]).optional(),
  /** The name of the format that has shown the text. `consume` does not write it, nor did versions up to 0.8.0. */
  format: z.string().optional(),
})
export type OriginalPart = z.infer<typeof OriginalPart>

export const Original = z.object({
  v: z.literal(1),
  key: OriginalPart.optional(),
  value: OriginalPart.optional(),
  /** By the index of the header. */
  headers: z.record(z.string(), OriginalPart).optional(),
  /** Scripts select some lines of `loupe consume`. If the schema is not among them, an import uses the text. */
  by: z.literal('consume').optional(),
  /** The first record with a schema carries it. */
  schemas: z.array(z.object({ id: z.union([z.number(), z.string()]), schema: PortableSchema })).optional(),
  /** The schemas of the messages in Protobuf's `Any`, by their full names. The first record with a message carries it. */
  anyTypes: z
    .array(
      z.object({
        name: z.string(),
        text: z.string(),
        references: z.array(z.object({ name: z.string(), text: z.string() })),
      }),
    )
    .optional(),
})
export type Original = z.infer<typeof Original>

/** True if the text in the file is not the exported one. Formatting the file does not count as an edit. */
export function isEdited({ crc, spacedCrc }: OriginalPart, text: string | null): boolean {
  return crc !== checksumOf(text) || (spacedCrc !== undefined && spacedCrc !== spacedChecksumOf(text))
}

function checksumOf(text: string | null): number {
  return text === null ? 0 : crc32(text.replace(/\s+/g, ''))
}

/** Ignores only the layout of JSON and the kind of line ends. */
function spacedChecksumOf(text: string | null): number {
  if (text === null) return 0
  return crc32(/^\s*[[{]/.test(text) ? removeJsonLayout(text) : text.replace(/\r\n?/g, '\n'))
}

interface PartSource {
  readonly bytes: Buffer | null
  readonly schemaId: SchemaIdOrGuid | undefined
  readonly format?: string | undefined
}

/** Returns null if an import gets the same bytes from the texts. The caller adds the schemas. */
export function findOriginal(
  texts: TextRecord,
  source: Readonly<Record<'key' | 'value', PartSource>> & { readonly headers: readonly (Buffer | null)[] },
  target: Pick<FileTarget, 'format' | 'csvForm'>,
): Original | null {
  const original: Original = { v: 1 }
  for (const part of ['key', 'value'] as const) {
    const { bytes, schemaId, format } = source[part]
    // An ASCII text equals its bytes in most character sets, but an edited one needs the right one.
    const differing = findDifference(texts[part], bytes, { ...target, isNeeded: format !== undefined })
    // A payload with a JSON schema in a header equals its text, but still needs the schema.
    if (schemaId !== undefined)
      original[part] = { ...(differing ?? describeBytes(texts[part].text, bytes)), schemaId }
    else if (differing !== null) original[part] = { ...differing, ...(format && { format }) }
  }
  for (const [index, { value }] of texts.headers.entries()) {
    const differing = findDifference(value, source.headers[index] ?? null, { ...target, format: 'json' })
    if (differing !== null) original.headers = Object.assign(original.headers ?? {}, { [index]: differing })
  }
  return Object.keys(original).length > 1 ? original : null
}

export function listSchemaIds({ key, value }: Original): SchemaIdOrGuid[] {
  return [...new Set([key?.schemaId ?? [], value?.schemaId ?? []].flat())]
}

/** Returns the original bytes, unless an import gets the same bytes from the text. */
function findDifference(
  { kind, text }: TextPayload,
  bytes: Buffer | null,
  { format, csvForm, isNeeded }: Pick<FileTarget, 'format' | 'csvForm'> & { readonly isNeeded?: boolean },
): OriginalPart | null {
  if (bytes === null || kind === 'binary') return null
  let importedText: string | null = text
  if (format === 'csv' && csvForm === 'raw') importedText = restoreCsvText(text)
  if (kind === 'json' && (format === 'json' || format === 'ndjson')) {
    importedText = text.replace(/[\r\n]+/g, ' ').trim()
    if (importedText === 'null' || importedText.startsWith('"'))
      importedText = JSON.parse(importedText) as string | null // the cast is safe for these two forms
  }
  return !isNeeded && importedText !== null && bytes.equals(Buffer.from(importedText))
    ? null
    : describeBytes(importedText, bytes)
}

function describeBytes(importedText: string | null, bytes: Buffer | null): OriginalPart {
  return {
    crc: checksumOf(importedText),
    spacedCrc: spacedChecksumOf(importedText),
    base64: bytes?.toString('base64') ?? '',
  }
}

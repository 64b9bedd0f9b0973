/**
 * Gives a key, a value or a header of a file its bytes. If an exported text was edited, it is encoded in the format of the original.
 * That format is the one in which the original bytes show the exported text, as its checksum proves.
 */

import { restoreCsvText } from '#broker/data'
import { ConnectEnvelopeCodec, isInternalFormat, isJson } from '#broker/data/serde'
import { describeFormat, FormatName, type PayloadFormat } from '#contract/payload-formats'
import { decodeAs, isUtf8, openOwnCodec, type PayloadPart } from '../../decode/index.ts'
import { type TextEncoding, tryEncodeText } from '../../write/index.ts'
import type { FileSchemas } from '../schemas/source-schemas.ts'
import { BadRecordError } from '../source-record.ts'
import { isBase64 } from './columns/column-types.ts'
import { encodeWithEscapes } from './escaped-bytes.ts'
import { type Cell, INVALID_TEXT_PROBLEM } from './file-rows.ts'
import type { ImportFormat } from './import-format.ts'
import { isEdited, type OriginalPart } from './original.ts'

type Part = PayloadPart | 'header'
type Candidate = PayloadFormat | 'connect'

/** A format in which the original shows the exported text. */
interface Match {
  readonly format: Candidate
  readonly encoding: TextEncoding
  /** True if the text was a JSON string, which the file has without its quotation marks. */
  readonly isUnquoted: boolean
}

export class PartBytes {
  /** What the user must know about the rows so far. */
  readonly notes = new Set<string>()
  readonly #schemas: FileSchemas
  readonly #formats: Readonly<Partial<Record<Part, ImportFormat | null>>>
  readonly #envelopes = new ConnectEnvelopeCodec()
  /** The formats of the last original that did not name its own. They spare the next one a test of all formats. */
  readonly #lastFormats: Partial<Record<Part, readonly Candidate[]>> = {}

  constructor(
    schemas: FileSchemas,
    formats: Readonly<Partial<Record<PayloadPart, ImportFormat | null>>> = {},
  ) {
    this.#schemas = schemas
    this.#formats = formats
  }

  /** @throws BadRecordError. */
  read(part: Part, cell: Cell, original: OriginalPart | undefined): Buffer | null {
    const originalBytes = original && Buffer.from(original.base64, 'base64')
    if (original !== undefined && part !== 'header') this.#noteOtherFormat(part, original)
    if (original && originalBytes && !isEdited(original, cell?.text ?? null)) return originalBytes
    if (cell === null) return null
    if (cell.isBase64 === true) {
      if (isBase64(cell.text)) return Buffer.from(cell.text, 'base64')
      throw new BadRecordError('A payload is marked as base64, but is not valid base64.')
    }
    const bytes = encodeWithEscapes(cell.text)
    if (bytes === null) throw new BadRecordError(INVALID_TEXT_PROBLEM)
    if (original === undefined || originalBytes === undefined || part === 'header') return bytes
    if (original.schemaId !== undefined)
      return this.#schemas.encodeEdited(cell.text, { id: original.schemaId, originalBytes })
    const matches = this.#findMatches(part, original, originalBytes)
    const results = matches.map(({ encoding, isUnquoted }) =>
      tryEncodeText(isUnquoted && cell.json === undefined ? JSON.stringify(cell.text) : cell.text, encoding),
    )
    const [[match], [result]] = [matches, results]
    if (match === undefined || result === undefined) return this.#encodeWithoutMatch(part, bytes)
    const isSame = (other: typeof result) =>
      Buffer.isBuffer(result) ? Buffer.isBuffer(other) && other.equals(result) : !Buffer.isBuffer(other)
    if (!results.every(isSame))
      throw new BadRecordError(
        `The ${part} was edited, and its original can be ${matches.map(describeMatch).join(' or ')}. Name the format with --${part}-format, or select it for the topic.`,
      )
    if (!Buffer.isBuffer(result))
      throw new BadRecordError(
        `The edited ${part} cannot be written as ${describeMatch(match)}, like its original. ${result.message}${match.format === 'xml' ? ` For such a change, write the whole document as the ${part}.` : ''}`,
      )
    return result
  }

  #encodeWithoutMatch(part: PayloadPart, textBytes: Buffer): Buffer {
    const chosen = this.#formats[part]
    if (chosen?.format === 'text' && !chosen.isOfTopic) return textBytes
    throw new BadRecordError(
      `The ${part} was edited, but Loupe does not have the schema or decoder that it was exported with. Pass the same --${part}-schema or --${part}-decoder, or select it for the topic.`,
    )
  }

  #findMatches(part: PayloadPart, original: OriginalPart, bytes: Buffer): Match[] {
    const chosen = this.#formats[part]?.format
    const test = (formats: readonly Candidate[]) =>
      formats.flatMap((format) => this.#match(format, original, bytes) ?? [])
    const named = FormatName.safeParse(original.format).data
    for (const formats of [
      [named ?? []].flat(),
      ['text', 'connect'] as const,
      [chosen ?? []].flat(),
      this.#lastFormats[part] ?? [],
    ]) {
      const matches = test(formats)
      if (matches.length > 0) return matches
    }
    const matches = test(FormatName.options)
    this.#lastFormats[part] = matches.map(({ format }) => format)
    return matches
  }

  #match(format: Candidate, original: OriginalPart, bytes: Buffer): Match | null {
    const decoded = this.#decode(format, bytes)
    if (decoded === null) return null
    const { text, encoding } = decoded
    if ([text, restoreCsvText(text)].some((each) => !isEdited(original, each)))
      return { format, encoding, isUnquoted: false }
    const value: unknown = /^\s*["n]/.test(text) && isJson(text) ? JSON.parse(text) : undefined
    const isScalar = value === null || typeof value === 'string'
    return isScalar && !isEdited(original, value) ? { format, encoding, isUnquoted: true } : null
  }

  #decode(
    format: Candidate,
    original: Buffer,
  ): { readonly text: string; readonly encoding: TextEncoding } | null {
    if (format === 'connect') {
      const envelope = original[0] === 0x7b ? this.#envelopes.decode(original) : null
      return envelope && { text: envelope.text, encoding: { format, original } }
    }
    if (format === 'text') return { text: original.toString(), encoding: {} }
    if (isUtf8(format) || format === 'hex' || isInternalFormat(format)) return null
    const decoded = decodeAs(original, format)
    if ('reason' in decoded) return null
    const ownFormat = decoded.avroSchema ?? format
    const encoding =
      typeof ownFormat === 'string'
        ? { format: ownFormat, original }
        : { schema: { codec: openOwnCodec(ownFormat), id: null }, original }
    return { text: decoded.text, encoding }
  }

  #noteOtherFormat(part: PayloadPart, original: OriginalPart): void {
    const chosen = this.#formats[part]?.format
    const own = FormatName.safeParse(original.format).data
    if (own === undefined || chosen === undefined || chosen === own || typeof chosen === 'object') return
    if (chosen !== 'text' && chosen !== 'hex')
      this.notes.add(
        `The exported ${part}s keep their format, ${describeFormat(own)}. Only other text is written as ${describeFormat(chosen)}.`,
      )
  }
}

function describeMatch({ format }: Match): string {
  return format === 'connect' ? "Connect's envelope" : describeFormat(format)
}

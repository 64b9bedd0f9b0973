/**
 * Turns text into the bytes of a key or value. Every write of text ends here: Produce, Edit as new, Send back, imports, the rules of
 * a copy, and the rows of a query.
 */

import { keepLayout, PayloadError } from '#broker/data'
import {
  type Envelope,
  InvalidSchemaError,
  isWindowFormat,
  keepByteKinds,
  rewriteEnvelope,
  type SchemaCodec,
  writeEnvelope,
} from '#broker/data/serde'
import { readSchemaFrame, withSchemaFrame } from '#broker/protocol'
import { TimeLimitError, TimeLimiter } from '#broker/system'
import type { DecodedFormat } from '#contract/payload-formats'
import { encodeAs } from '../decode/index.ts'

/** Time limit for the validation of one payload. */
const VALIDATION_TIMEOUT_MS = 2_000

/** Without a schema and a format, the text is encoded as UTF-8. */
export interface TextEncoding {
  /** `connect` needs `original`, and takes the text of a whole envelope with readable decimals and times. */
  readonly format?: DecodedFormat | undefined
  /** `id` is null for a schema that the user provides. */
  readonly schema?: { readonly codec: SchemaCodec; readonly id: number | null } | undefined
  /** The text becomes the payload of this envelope of Connect. */
  readonly envelope?: Envelope | undefined
  /** The payload from which the text was decoded before its change. What the text does not show stays as it is there. */
  readonly original?: Buffer | undefined
  /** True if a program has made the bytes in the text, so that hex digits in a bytes field of Protobuf are Base64.
   * The fields of `original` that its schema lacks are then dropped, because no rule has seen them. */
  readonly isGenerated?: boolean
}

/** Why a text cannot be encoded, and the range of the error in the text. */
export interface EncodingProblem {
  readonly message: string
  readonly start: number
  readonly end: number
}

export function tryEncodeText(
  text: string,
  { format = 'text', schema, envelope, original, isGenerated = false }: TextEncoding,
): Buffer | EncodingProblem {
  try {
    if (envelope !== undefined) return Buffer.from(writeEnvelope(envelope, text))
    if (format === 'connect') {
      const stored = original?.toString() ?? ''
      const written = rewriteEnvelope(stored, text)
      return Buffer.from(keepLayout(stored, written)?.text ?? written)
    }
    const encodeWithSchema =
      schema === undefined
        ? null
        : (json: string) =>
            encodeLikeOriginal(json, schema, {
              original: isWindowFormat(format) ? undefined : original,
              isGenerated,
            })
    return encodeAs(text, format, { encodeWithSchema, original })
  } catch (error) {
    if (!(error instanceof InvalidSchemaError || error instanceof PayloadError)) throw error
    const range = error instanceof PayloadError ? error.range : null
    return { message: error.message, start: range?.start ?? 0, end: range?.end ?? text.length }
  }
}

/** An original with another schema id is of another type, so its fields mean nothing here. */
function encodeLikeOriginal(
  text: string,
  { codec, id }: NonNullable<TextEncoding['schema']>,
  { original, isGenerated }: Pick<TextEncoding, 'original' | 'isGenerated'>,
): Buffer {
  const frame = original && id !== null ? readSchemaFrame(original) : null
  const payload = id === null || frame?.key === id ? original?.subarray(frame?.sizeBytes) : undefined
  const encode = (source: string) => {
    const json = isGenerated
      ? source
      : (codec.readHexBytes?.(source, () => (payload ? codec.decode(payload) : '')) ?? source)
    return encodeValueOrText(json, { codec, id: null })
  }
  const marked = payload === undefined ? text : markLikeOriginal(text, codec, payload)
  let edited: Buffer
  try {
    edited = encode(marked)
  } catch (error) {
    if (marked === text || !(error instanceof PayloadError)) throw error
    encode(text) // fails with the position in the user's text
    throw new PayloadError(error.message)
  }
  const bytes = (payload && !isGenerated && codec.keepUnknownFields?.(edited, payload)) || edited
  return id === null ? bytes : withSchemaFrame(id, bytes)
}

function markLikeOriginal(text: string, codec: SchemaCodec, original: Buffer): string {
  if (codec.bytesNotation === undefined) return text
  try {
    return keepByteKinds(text, () => codec.decode(original), codec.bytesNotation)
  } catch (error) {
    if (error instanceof PayloadError) return text // the encoder reports a text that is not JSON
    throw error
  }
}

/** For a schema such as Avro's "string", the text needs no quotation marks. */
function encodeValueOrText(text: string, schema: NonNullable<TextEncoding['schema']>): Buffer {
  try {
    return encodeWithSchema(text, schema)
  } catch (error) {
    if (!(error instanceof PayloadError) || !/^[\p{L}\d]/u.test(text) || /^(?:null|true|false)$/.test(text))
      throw error
    try {
      return encodeWithSchema(JSON.stringify(text), schema)
    } catch {
      throw error // it says more about the user's text
    }
  }
}

function encodeWithSchema(json: string, { codec, id }: NonNullable<TextEncoding['schema']>): Buffer {
  const payload = codec.needsTimeLimit === true ? encodeInTime(json, codec) : codec.encode(json)
  return id === null ? payload : withSchemaFrame(id, payload)
}

let timeLimiter: TimeLimiter | null = null

function encodeInTime(json: string, codec: SchemaCodec): Buffer {
  let payload: Buffer = Buffer.alloc(0)
  timeLimiter ??= new TimeLimiter()
  try {
    timeLimiter.run(VALIDATION_TIMEOUT_MS, () => {
      payload = codec.encode(json)
    })
    return payload
  } catch (error) {
    if (!(error instanceof TimeLimitError)) throw error
    throw new PayloadError(
      `The validation did not finish within ${VALIDATION_TIMEOUT_MS / 1_000} s. A pattern or a recursive reference in the schema is too slow for this value.`,
    )
  }
}

/** Encodes the text of a result cell or row as a key or value of the target topic. */
import { isInternalFormat } from '#broker/serde/formats/internal-records'
import { AppError } from '#contract/errors'
import { checkWriteRules } from '../shared/payloads/check-write-rules.ts'
import { type TextEncoding, tryEncodeText } from '../shared/payloads/encode-text.ts'
import { openEncoding } from '../shared/payloads/open-encoding.ts'
import { decodeAs, isUtf8 } from '../shared/payloads/payload-format.ts'
import type { PartEncoding } from '../shared/payloads/produce-target.ts'
import type { SchemaDecoders } from '../shared/payloads/schema-decoders.ts'

/** Maximum number of NULL fields that are left out of one payload, one at a time. */
const MAX_OMITTED_FIELDS = 200
const MAX_QUOTED_CHARACTERS = 60

const JSON_STRING = String.raw`"(?:[^"\\]|\\.)*"`
const KEY_BEFORE_VALUE = new RegExp(String.raw`[{,](${JSON_STRING}):$`)

export class PartEncoder {
  readonly #part: string
  readonly #description: string
  readonly #encoding: TextEncoding

  private constructor(part: string, description: string, encoding: TextEncoding) {
    this.#part = part
    this.#description = description
    this.#encoding = encoding
  }

  static async open(
    part: 'key' | 'value',
    { format, schema, description }: PartEncoding,
    schemas: SchemaDecoders | null,
  ): Promise<PartEncoder> {
    const create = (codec?: TextEncoding['schema']) =>
      new PartEncoder(part, description, { format, schema: codec })
    if (schema === null) return create()
    if ('id' in schema && schemas !== null)
      checkWriteRules(await schemas.registry.schema(schema.id), schema.ignoreRules)
    return create(await openEncoding(schema, schemas))
  }

  /** True if the topic takes any bytes, because it has neither a schema nor a binary format. */
  get takesAnyBytes(): boolean {
    const { schema, format = 'auto' } = this.#encoding
    return schema === undefined && (isUtf8(format) || format === 'hex')
  }

  /** True if bytes that SQL did not decode can be written as they are, without breaking the consumers of the topic. */
  acceptsBytes(bytes: Buffer): boolean {
    const { schema, format = 'auto' } = this.#encoding
    if (schema !== undefined || isInternalFormat(format)) return false
    return isUtf8(format) || format === 'hex' || 'text' in decodeAs(bytes, format)
  }

  /**
   * Encodes the text of `_key` or `_value`. SQL shows a JSON string without its quotes, so they are added if needed.
   * @throws AppError with code `invalid-input`.
   */
  encodeCell(text: string): Buffer {
    const result = tryEncodeText(text, this.#encoding)
    if (Buffer.isBuffer(result)) return result
    const quotedResult = /^[[{]/.test(text) ? null : tryEncodeText(JSON.stringify(text), this.#encoding)
    return Buffer.isBuffer(quotedResult) ? quotedResult : this.encodeObject(text).bytes
  }

  /**
   * SQL has NULL for a field that a record lacks, so a NULL that the schema rejects is left out.
   * @throws AppError with code `invalid-input`.
   */
  encodeObject(json: string): { readonly bytes: Buffer; readonly omitsFields: boolean } {
    let text = json
    for (let omittedCount = 0; ; omittedCount += 1) {
      const result = tryEncodeText(text, this.#encoding)
      if (Buffer.isBuffer(result)) return { bytes: result, omitsFields: omittedCount > 0 }
      const { start, end, message } = result
      const excerpt = text.slice(start, end)
      const key = KEY_BEFORE_VALUE.exec(text.slice(0, start))?.[1]
      if (excerpt !== 'null' || key === undefined || omittedCount === MAX_OMITTED_FIELDS)
        throw new AppError(
          'invalid-input',
          `The ${this.#part} does not fit (${this.#description}) at ${key === undefined ? '' : `${key}: `}${excerpt.slice(0, MAX_QUOTED_CHARACTERS)}. ${message}`,
        )
      const before = text.slice(0, start - key.length - 1)
      text = before.endsWith(',')
        ? before.slice(0, -1) + text.slice(end)
        : before + text.slice(end).replace(/^,/, '')
    }
  }
}

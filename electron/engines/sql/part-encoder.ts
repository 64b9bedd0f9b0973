/** Encodes the text of a result cell or row as a key or value of the target topic. */
import { unreachable } from '#broker/base'
import { isInternalFormat } from '#broker/data/serde'
import { AppError } from '#contract/errors'
import type { PartEncoding } from '#contract/kafka/producing'
import { decodeAs, isUtf8, type PayloadPart, type SchemaDecoders } from '../decode/index.ts'
import {
  checkWriteRules,
  type EncodingProblem,
  openTypes,
  type TextEncoding,
  type TopicFitter,
  tryEncodeText,
} from '../write/index.ts'

/** Maximum number of NULL fields that are left out of one payload, one at a time. */
const MAX_OMITTED_FIELDS = 200
const MAX_QUOTED_CHARACTERS = 60

const FIELD_NAME = String.raw`"(?:[^"\\]|\\.){0,1000}"`
const KEY_BEFORE_VALUE = new RegExp(String.raw`[{,](${FIELD_NAME}):$`)

type Encode = (text: string) => Buffer | EncodingProblem

export class PartEncoder {
  readonly description: string
  /** True if the topic has neither a schema nor a chosen format, so its newest records show how text is written. */
  readonly isAutomatic: boolean
  readonly #part: PayloadPart
  /** Set if the encoding is only a guess, so that the user can allow a text that does not fit. */
  readonly #onMisfit: ((reason: string) => void) | null
  readonly #encoding: Pick<TextEncoding, 'schema'> & Pick<PartEncoding, 'format'>
  /** One for each type of the topic. The first that fits is used. */
  readonly #encoders: readonly Encode[]

  private constructor(
    part: PayloadPart,
    { format, schema, description }: PartEncoding,
    {
      types,
      fitter,
    }: {
      readonly types: readonly (Pick<TextEncoding, 'schema'> & { readonly name?: string | undefined })[]
      readonly fitter: TopicFitter
    },
  ) {
    this.isAutomatic = format === 'auto' && schema === null
    this.description = description
    const isGuess = schema === null && (this.isAutomatic || fitter.plan[part].guess !== null)
    this.#onMisfit = isGuess ? (reason) => fitter.findings.refuseMisfit(part, reason) : null
    this.#part = part
    this.#encoding = { format, schema: types[0]?.schema }
    const encodeAs = (text: string, type: Pick<TextEncoding, 'schema'>) =>
      this.isAutomatic
        ? fitter.payloads.encodeText(text, part)
        : tryEncodeText(text, { format, schema: type.schema, isGenerated: true })
    this.#encoders = types.map(
      (type, index): Encode =>
        (text) => {
          const result = encodeAs(text, type)
          const others = Buffer.isBuffer(result)
            ? types.slice(index + 1).filter((other) => Buffer.isBuffer(encodeAs(text, other)))
            : []
          if (others.length > 0)
            fitter.findings.refuseSeveralTypes(
              part,
              [type, ...others].map(({ name = '' }) => name),
            )
          return result
        },
    )
  }

  static async open(
    part: PayloadPart,
    encoding: PartEncoding,
    { schemas, fitter }: { readonly schemas: SchemaDecoders | null; readonly fitter: TopicFitter },
  ): Promise<PartEncoder> {
    const { schema } = encoding
    if (schema !== null && 'id' in schema && schemas !== null)
      for (const { id } of schema.types ?? [schema])
        checkWriteRules(await schemas.fetch(id), schema.ignoreRules)
    const types = schema === null ? [{ schema: undefined }] : await openTypes(schema, schemas)
    return new PartEncoder(part, encoding, { types, fitter })
  }

  /** True if the topic takes any bytes, because it has neither a schema nor a binary format. */
  get takesAnyBytes(): boolean {
    const { schema, format } = this.#encoding
    return schema === undefined && (isUtf8(format) || format === 'hex')
  }

  /** True if bytes that SQL did not decode can be written as they are, without breaking the consumers of the topic. */
  acceptsBytes(bytes: Buffer): boolean {
    const { schema, format } = this.#encoding
    if (schema !== undefined || isInternalFormat(format)) return false
    return isUtf8(format) || format === 'hex' || 'text' in decodeAs(bytes, format)
  }

  /**
   * Encodes the text of `_key` or `_value`. SQL shows a JSON string without its quotes, so they are added if needed.
   * @throws AppError with code `invalid-input`.
   */
  encodeCell(text: string): Buffer {
    for (const each of /^[[{]/.test(text) || (/^-?\d+$/.test(text) && this.isAutomatic)
      ? [text]
      : [text, JSON.stringify(text)])
      for (const encode of this.#encoders) {
        const result = encode(each)
        if (Buffer.isBuffer(result)) return result
      }
    return this.encodeObject(text).bytes
  }

  /**
   * SQL has NULL for a field that a record lacks, so a NULL that the schema rejects is left out.
   * @throws AppError with code `invalid-input`.
   */
  encodeObject(json: string): { readonly bytes: Buffer; readonly omitsFields: boolean } {
    let firstMisfit: { readonly place: string; readonly message: string } | undefined
    for (const encode of this.#encoders) {
      const result = this.#encodeWith(encode, json)
      if ('bytes' in result) return result
      firstMisfit ??= result
    }
    const { place, message } = firstMisfit ?? unreachable('a part has an encoder')
    if (this.#onMisfit === null)
      throw new AppError(
        'invalid-input',
        `The ${this.#part} does not fit (${this.description}) at ${place}. ${message}`,
      )
    this.#onMisfit(message)
    return { bytes: Buffer.from(json), omitsFields: false }
  }

  #encodeWith(
    encode: Encode,
    json: string,
  ): { bytes: Buffer; omitsFields: boolean } | { place: string; message: string } {
    let text = json
    for (let omittedCount = 0; ; omittedCount += 1) {
      const result = encode(text)
      if (Buffer.isBuffer(result)) return { bytes: result, omitsFields: omittedCount > 0 }
      const { start, end, message } = result
      const excerpt = text.slice(start, end)
      const key = KEY_BEFORE_VALUE.exec(text.slice(0, start))?.[1]
      if (excerpt !== 'null' || key === undefined || omittedCount === MAX_OMITTED_FIELDS)
        return {
          place: `${key === undefined ? '' : `${key}: `}${excerpt.slice(0, MAX_QUOTED_CHARACTERS)}`,
          message,
        }
      const before = text.slice(0, start - key.length - 1)
      text = before.endsWith(',')
        ? before.slice(0, -1) + text.slice(end)
        : before + text.slice(end).replace(/^,/, '')
    }
  }
}

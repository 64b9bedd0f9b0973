/** Encodes the payloads from the UI as bytes. */

import { jsonPathAtRange, keepLayout, PayloadError, parseJsonNode } from '#broker/data'
import { hasNumericDecimals } from '#broker/data/serde'
import { AppError } from '#contract/errors'
import type { EncodingSchema, PayloadInput } from '#contract/kafka/producing'
import type { SchemaDecoders } from '../decode/index.ts'
import { checkWriteRules } from './check-write-rules.ts'
import { type EncodingProblem, type TextEncoding, tryEncodeText } from './encode-text.ts'
import { openEncoding } from './open-encoding.ts'

/**
 * Returns the bytes to produce. Returns null for a null payload, such as a tombstone. @throws AppError with code
 * `invalid-input`. `AppError.detail` contains the position of the error in the text.
 */
export type PayloadEncoder = (
  input: PayloadInput,
  onSeveralTypes?: (names: string[]) => void,
) => Buffer | null

type TextInput = Extract<PayloadInput, { type: 'text' }>

/** A schema that can encode a text. It has a name if it is one of several. */
interface OpenedType {
  readonly schema: TextEncoding['schema']
  readonly name?: string | undefined
}

/**
 * Loads the schemas that `inputs` use, and returns an encoder for any payload with one of these schemas.
 * @throws AppError with code `unsupported` if there is no schema registry; any error of `RegistryClient.schema`.
 */
export async function createPayloadEncoder(
  inputs: readonly PayloadInput[],
  schemas: SchemaDecoders | null,
): Promise<PayloadEncoder> {
  const encodings = new Map<string, readonly OpenedType[]>()
  for (const input of inputs) {
    const schema = input.type === 'text' ? input.schema : undefined
    if (schema === undefined || encodings.has(JSON.stringify(schema))) continue
    encodings.set(JSON.stringify(schema), await openTypes(schema, schemas))
    if ('id' in schema && schemas !== null)
      for (const { id } of schema.types ?? [schema])
        checkWriteRules(await schemas.fetch(id, schema.context), schema.ignoreRules)
  }
  return (input, onSeveralTypes) => {
    switch (input.type) {
      case 'null':
        return null
      case 'empty':
        return Buffer.alloc(0)
      case 'base64':
        return Buffer.from(input.base64, 'base64')
      case 'text': {
        if (input.sourceBase64 !== undefined) return Buffer.from(input.sourceBase64, 'base64')
        const types = input.schema && encodings.get(JSON.stringify(input.schema))
        const result = encodeText(input, types, onSeveralTypes)
        if (Buffer.isBuffer(result)) return result
        throw toInvalidTextError(input, result)
      }
    }
  }
}

/** @throws the errors of `openEncoding`. */
export function openTypes(schema: EncodingSchema, schemas: SchemaDecoders | null): Promise<OpenedType[]> {
  const types = ('id' in schema && schema.types) || [{ name: undefined }]
  return Promise.all(
    types.map(async ({ name, ...type }) => ({
      name,
      schema: await openEncoding({ ...schema, ...type }, schemas),
    })),
  )
}

/** Encodes with the first type that fits. */
export function encodeText(
  {
    text,
    format,
    envelope,
    originalBase64,
  }: Pick<TextInput, 'text' | 'format' | 'envelope' | 'originalBase64'>,
  types: readonly OpenedType[] = [{ schema: undefined }],
  onSeveralTypes?: (names: string[]) => void,
): Buffer | EncodingProblem {
  if (envelope !== undefined && types[0]?.schema === undefined) {
    const result = tryEncodeText(text, {
      envelope: { model: envelope, hasNumericDecimals: hasNumericDecimals(envelope) },
    })
    if (Buffer.isBuffer(result))
      return Buffer.from(keepLayout(envelope, result.toString())?.text ?? result.toString())
    return {
      ...result,
      message: `${result.message} The record has Connect's envelope; the format Text sends a text as it is.`,
    }
  }
  const original = originalBase64 === undefined ? undefined : Buffer.from(originalBase64, 'base64')
  if (types.length === 1) return tryEncodeText(text, { format, schema: types[0]?.schema, original })
  const results = types.map(({ name, schema }) => ({
    name,
    result: tryEncodeText(text, { format, schema, original }),
  }))
  const fitting = results.filter(({ result }) => Buffer.isBuffer(result))
  const [first] = fitting
  if (fitting.length > 1) onSeveralTypes?.(fitting.map(({ name = '' }) => name))
  const reasons = results.flatMap(({ name, result }) =>
    Buffer.isBuffer(result) ? [] : `${name}: ${result.message}`,
  )
  return first?.result ?? { message: reasons.join(' '), start: 0, end: text.length }
}

/** Maximum length of a text that an error message quotes, so that the user sees whether the key or the value failed. */
const MAX_QUOTED_CHARACTERS = 40

function toInvalidTextError(
  { text, schema, envelope }: TextInput,
  { message, start, end }: EncodingProblem,
): AppError {
  const fieldPath = fieldPathAt(text, { start, end })
  const subject =
    schema === undefined && text.length <= MAX_QUOTED_CHARACTERS ? `The text “${text}”` : 'The text'
  return new AppError(
    'invalid-input',
    `${subject} does not match the ${(schema ?? envelope) === undefined ? 'format' : 'schema'}${fieldPath === '' ? '' : ` at ${fieldPath}`}. ${message}`,
    { detail: { start, end } },
  )
}

/**
 * Returns the path of the field at `range`, such as `items[2].price`. Returns an empty string if the text is not JSON.
 */
function fieldPathAt(text: string, range: { readonly start: number; readonly end: number }): string {
  try {
    return jsonPathAtRange(parseJsonNode(text), range).replace(/^\./, '')
  } catch (error) {
    if (error instanceof PayloadError) return ''
    throw error
  }
}

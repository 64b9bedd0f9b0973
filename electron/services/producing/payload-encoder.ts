/** Encodes the payloads from the UI as bytes. */

import { jsonPathAtRange, parseJsonNode } from '#broker/serde/json-text/json-node'
import { PayloadError } from '#broker/serde/payload-error'
import { AppError } from '#contract/errors'
import type { PayloadInput } from '#contract/producing'
import { checkWriteRules } from '../shared/payloads/check-write-rules.ts'
import { type EncodingProblem, type TextEncoding, tryEncodeText } from '../shared/payloads/encode-text.ts'
import { openEncoding } from '../shared/payloads/open-encoding.ts'
import type { SchemaDecoders } from '../shared/payloads/schema-decoders.ts'

/**
 * Returns the bytes to produce. Returns null for a null payload, such as a tombstone. @throws AppError with code
 * `invalid-input`. `AppError.detail` contains the position of the error in the text.
 */
export type PayloadEncoder = (input: PayloadInput) => Buffer | null

/**
 * Loads the schemas that `inputs` use, and returns an encoder for any payload with one of these schemas.
 * @throws AppError with code `unsupported` if there is no schema registry; any error of `RegistryClient.schema`.
 */
export async function createPayloadEncoder(
  inputs: readonly PayloadInput[],
  schemas: SchemaDecoders | null,
): Promise<PayloadEncoder> {
  const encodings = new Map<string, TextEncoding['schema']>()
  for (const input of inputs) {
    const schema = input.type === 'text' ? input.schema : undefined
    if (schema === undefined || encodings.has(JSON.stringify(schema))) continue
    encodings.set(JSON.stringify(schema), await openEncoding(schema, schemas))
    if ('id' in schema && schemas !== null)
      checkWriteRules(await schemas.registry.schema(schema.id), schema.ignoreRules)
  }
  return (input) => {
    switch (input.type) {
      case 'null':
        return null
      case 'empty':
        return Buffer.alloc(0)
      case 'base64':
        return Buffer.from(input.base64, 'base64')
      case 'text': {
        const schema = input.schema && encodings.get(JSON.stringify(input.schema))
        const result = tryEncodeText(input.text, { format: input.format, schema })
        if (Buffer.isBuffer(result)) return result
        throw toInvalidTextError(input, result)
      }
    }
  }
}

/** Maximum length of a text that an error message quotes, so that the user sees whether the key or the value failed. */
const MAX_QUOTED_CHARACTERS = 40

function toInvalidTextError(
  { text, schema }: Extract<PayloadInput, { type: 'text' }>,
  { message, start, end }: EncodingProblem,
): AppError {
  const fieldPath = fieldPathAt(text, { start, end })
  const subject =
    schema === undefined && text.length <= MAX_QUOTED_CHARACTERS ? `The text “${text}”` : 'The text'
  return new AppError(
    'invalid-input',
    `${subject} does not match the ${schema === undefined ? 'format' : 'schema'}${fieldPath === '' ? '' : ` at ${fieldPath}`}. ${message}`,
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

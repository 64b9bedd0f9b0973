/**
 * The codec for JSON Schema. Payloads are plain JSON text. The encoder validates the text against the schema, and
 * writes the text unchanged.
 */
import { nodeAt, parseJsonNode } from '../json-node.ts'
import { PayloadError } from '../payload-error.ts'
import type { SchemaCodec, SchemaText } from '../schema-codec.ts'
import { InvalidSchemaError } from '../schema-source.ts'
import { isJson, readText } from '../text-decoder.ts'
import type { TextSchema } from '../text-schema.ts'
import { createPayloadAjv, describeValidationError, detectDraft } from './schema-draft.ts'

/** Returns the validation error and its location, or null for a valid value. */
type Validator = (value: unknown) => { readonly reason: string; readonly path: readonly string[] } | null

/** Creates the codec for a JSON Schema. The schema is compiled when it is first needed. */
export function openJsonCodec(schema: SchemaText): SchemaCodec {
  let validate: Validator | null = null // compiled lazily, because compiling takes several milliseconds
  return {
    decode: (bytes) => {
      const text = readText(bytes)
      if (typeof text !== 'string') throw new PayloadError(text.reason)
      if (!isJson(text)) throw new PayloadError('The payload is not valid JSON.')
      return text
    },
    encode: (text) => {
      const node = parseJsonNode(text)
      validate ??= compileValidator(schema)
      const problem = validate(JSON.parse(text))
      if (problem !== null) throw new PayloadError(problem.reason, nodeAt(node, problem.path))
      return Buffer.from(text)
    },
    describeText: () => JSON.parse(schema.text) as TextSchema, // the schema already is a JSON Schema
    possibleNames: () => null, // JSON can escape any character, so a string may not appear literally in the payload
    messageNames: [],
  }
}

/** Compiles a schema to a validation function. @throws InvalidSchemaError, for example for an unresolved reference. */
function compileValidator({ text, references }: SchemaText): Validator {
  const schema: unknown = JSON.parse(text)
  if (typeof schema === 'boolean')
    return () => (schema ? null : { reason: 'The schema rejects every value.', path: [] })
  const validator = createPayloadAjv(detectDraft(JSON.parse(text)))
  // A `$ref` is resolved against the schema's `$id`.
  const id: unknown = Reflect.get(Object(schema), '$id')
  const baseUrl = typeof id === 'string' ? id : undefined
  try {
    for (const { name, text: referencedText } of references)
      validator.addSchema(
        JSON.parse(referencedText),
        URL.canParse(name, baseUrl) ? new URL(name, baseUrl).href : name,
      )
    const isValid = validator.compile(JSON.parse(text))
    return (value) => {
      if (isValid(value)) return null
      const error = isValid.errors?.[0]
      if (error === undefined) return { reason: 'The value does not match the schema.', path: [] }
      const unknownProperty: unknown = error.params['additionalProperty']
      return {
        reason:
          typeof unknownProperty === 'string'
            ? `The schema has no property ${unknownProperty}.`
            : `The value ${describeValidationError(error)}.`,
        path: [
          ...splitJsonPointer(error.instancePath),
          ...(typeof unknownProperty === 'string' ? [unknownProperty] : []),
        ],
      }
    }
  } catch (error) {
    throw new InvalidSchemaError(error instanceof Error ? error.message : String(error), { cause: error })
  }
}

function splitJsonPointer(pointer: string): readonly string[] {
  return pointer
    .split('/')
    .slice(1)
    .map((step) => step.replaceAll('~1', '/').replaceAll('~0', '~'))
}

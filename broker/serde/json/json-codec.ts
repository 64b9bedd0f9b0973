/** Payloads with a JSON schema are JSON text. The encoder checks the text against the schema and does not change it. */
import { nodeAt, parseJsonNode } from '../json-node.ts'
import { PayloadError } from '../payload-error.ts'
import type { SchemaCodec, SchemaText } from '../schema-codec.ts'
import { InvalidSchemaError } from '../schema-source.ts'
import { isJson, readText } from '../text-decoder.ts'
import type { TextSchema } from '../text-schema.ts'
import { createValidator, draftOf, problemOf } from './schema-draft.ts'

/** Returns the validation error and its location, or null for a valid value. */
type Validate = (value: unknown) => { readonly reason: string; readonly path: readonly string[] } | null

export function openJsonCodec(schema: SchemaText): SchemaCodec {
  let validate: Validate | null = null // compiled lazily, because compiling takes several milliseconds
  return {
    decode: (bytes) => {
      const text = readText(bytes)
      if (typeof text !== 'string') throw new PayloadError(text.reason)
      if (!isJson(text)) throw new PayloadError('The payload is not valid JSON.')
      return text
    },
    encode: (text) => {
      const node = parseJsonNode(text)
      validate ??= compile(schema)
      const problem = validate(JSON.parse(text))
      if (problem !== null) throw new PayloadError(problem.reason, nodeAt(node, problem.path))
      return Buffer.from(text)
    },
    describeText: () => JSON.parse(schema.text) as TextSchema, // a JSON schema
    names: () => null, // a string can have escapes for any character
    messages: [],
  }
}

/** @throws InvalidSchemaError for an unresolved reference. */
function compile({ text, references }: SchemaText): Validate {
  const schema: unknown = JSON.parse(text)
  if (typeof schema === 'boolean')
    return () => (schema ? null : { reason: 'The schema allows no value.', path: [] })
  const validator = createValidator(draftOf(JSON.parse(text)))
  // A `$ref` is relative to the identifier of the schema.
  const id: unknown = Reflect.get(Object(schema), '$id')
  const base = typeof id === 'string' ? id : undefined
  try {
    for (const { name, text: used } of references)
      validator.addSchema(JSON.parse(used), URL.canParse(name, base) ? new URL(name, base).href : name)
    const isValid = validator.compile(JSON.parse(text))
    return (value) => {
      if (isValid(value)) return null
      const error = isValid.errors?.[0]
      if (error === undefined) return { reason: 'The value does not match the schema.', path: [] }
      const extra: unknown = error.params['additionalProperty']
      return {
        reason:
          typeof extra === 'string'
            ? `The schema has no property ${extra}.`
            : `The value ${problemOf(error)}.`,
        path: [...stepsOf(error.instancePath), ...(typeof extra === 'string' ? [extra] : [])],
      }
    }
  } catch (error) {
    throw new InvalidSchemaError(error instanceof Error ? error.message : String(error), { cause: error })
  }
}

function stepsOf(pointer: string): readonly string[] {
  return pointer
    .split('/')
    .slice(1)
    .map((step) => step.replaceAll('~1', '/').replaceAll('~0', '~'))
}

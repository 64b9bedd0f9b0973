/**
 * A text schema is a JSON Schema (draft 7) that describes the JSON text of a payload. Editors use the text schema for
 * completion, and `sampleText` creates a sample value from it.
 */
import type { JsonValue } from './json-text/exact-json.ts'
import { followPointer, isJsonObject } from './json-text/exact-json.ts'

/** The subset of JSON Schema that describes the JSON text of a payload. */
export interface TextSchema {
  readonly $ref?: string
  readonly type?: string | readonly string[]
  readonly description?: string
  /** For example `date-time` or `uuid`. Forms use the format to suggest a value. */
  readonly format?: string
  readonly enum?: readonly JsonValue[]
  readonly const?: JsonValue
  readonly default?: JsonValue
  readonly examples?: readonly JsonValue[]
  readonly properties?: Readonly<Record<string, TextSchema>>
  readonly required?: readonly string[]
  readonly additionalProperties?: TextSchema | boolean
  readonly items?: TextSchema | boolean | readonly TextSchema[]
  readonly anyOf?: readonly TextSchema[]
  readonly oneOf?: readonly TextSchema[]
  readonly allOf?: readonly TextSchema[]
  readonly definitions?: Readonly<Record<string, TextSchema>>
  /** Connect's converter for JSON Schema writes the name of a logical type here. */
  readonly title?: string
  /** The logical type, the exact type and the parameters in Connect's model, if the schema names them. */
  readonly 'connect.name'?: string
  readonly 'connect.type'?: string
  readonly 'connect.parameters'?: unknown
  /** Set to `false` to omit the field from generated sample values. This is not a standard JSON Schema keyword. */
  readonly isInSample?: false
}

/** Returns the `$ref` value that points to the definition with this name. */
export function definitionRef(name: string): string {
  return `#/definitions/${name.replaceAll('~', '~0').replaceAll('/', '~1')}`
}

/** Maximum nesting depth of references in a sample. */
const MAX_SAMPLE_DEPTH = 8

/** Returns a sample value for the schema, as JSON that is indented with two spaces. */
export function sampleText(schema: TextSchema): string {
  return JSON.stringify(createSample(schema, { root: schema, activeReferences: [] }) ?? null, null, 2)
}

interface SampleScope {
  readonly root: TextSchema
  /** The references that are being expanded. Used to detect recursion. */
  readonly activeReferences: readonly string[]
}

/** Creates a sample value. Returns undefined for a reference that is already being expanded or is nested too deeply. */
function createSample(schema: TextSchema | boolean, scope: SampleScope): JsonValue | undefined {
  if (typeof schema === 'boolean') return null
  const { $ref: reference } = schema
  if (reference !== undefined) {
    if (scope.activeReferences.includes(reference) || scope.activeReferences.length >= MAX_SAMPLE_DEPTH)
      return undefined
    const referencedSchema = resolveReference(reference, scope.root)
    return referencedSchema === undefined
      ? null
      : createSample(referencedSchema, { ...scope, activeReferences: [...scope.activeReferences, reference] })
  }
  const declaredExample = schema.examples?.[0] ?? schema.const ?? schema.default ?? schema.enum?.[0]
  if (declaredExample !== undefined && declaredExample !== null) return declaredExample
  const branches = schema.anyOf ?? schema.oneOf
  if (branches !== undefined) {
    const values = branches
      .map((branch) => createSample(branch, scope))
      .filter((value) => value !== undefined)
    return values.find((value) => value !== null) ?? values[0]
  }
  if (schema.allOf !== undefined) return sampleAllOf(schema, scope)
  const type =
    typeof schema.type === 'string' ? schema.type : schema.type?.find((typeName) => typeName !== 'null')
  if (schema.properties !== undefined || type === 'object') return sampleObject(schema, scope)
  if (type === 'array') {
    const item = Array.isArray(schema.items)
      ? undefined
      : createSample((schema.items ?? true) as TextSchema, scope)
    return item === undefined || item === null ? [] : [item]
  }
  return SCALAR_SAMPLES[type ?? ''] ?? null
}

const SCALAR_SAMPLES: Readonly<Record<string, JsonValue>> = {
  string: '',
  integer: 0,
  number: 0,
  boolean: false,
}

function sampleObject(
  { properties = {}, required = [] }: TextSchema,
  scope: SampleScope,
): JsonValue | undefined {
  const values: Record<string, JsonValue> = {}
  for (const [name, property] of Object.entries(properties)) {
    if (property.isInSample === false) continue
    const value = createSample(property, scope)
    if (value !== undefined) values[name] = value
    else if (required.includes(name)) return undefined
  }
  return values
}

function sampleAllOf({ allOf = [], ...schema }: TextSchema, scope: SampleScope): JsonValue | undefined {
  const partialSamples = [sampleObject(schema, scope), ...allOf.map((part) => createSample(part, scope))]
  return partialSamples.reduce<JsonValue>(
    (mergedSample, part) =>
      isJsonObject(mergedSample) && isJsonObject(part)
        ? { ...mergedSample, ...part }
        : (part ?? mergedSample),
    {},
  )
}

/** Follows a JSON pointer such as `#/definitions/Address`. */
export function resolveReference(reference: string, root: TextSchema): TextSchema | undefined {
  if (!reference.startsWith('#')) return undefined
  const referencedSchema = followPointer(root, reference)
  return typeof referencedSchema === 'object' && referencedSchema !== null
    ? (referencedSchema as TextSchema)
    : undefined // the pointer is assumed to lead to a subschema
}

/**
 * Describes the JSON text of a payload as a JSON schema (draft 7). Editors use it for completion, and `sampleText`
 * creates a sample value from it.
 */
import type { JsonValue } from './exact-json.ts'

export interface TextSchema {
  readonly $ref?: string
  readonly type?: string | readonly string[]
  readonly description?: string
  /** For example `date-time` or `uuid`. Forms use it to suggest a value. */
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
  /** False if samples do not contain the field. Not a keyword of JSON Schema. */
  readonly isInSample?: false
}

/** The path of a definition inside a schema. */
export function definitionRef(name: string): string {
  return `#/definitions/${name.replaceAll('~', '~0').replaceAll('/', '~1')}`
}

/** Maximum nesting depth of references in a sample. */
const MAX_SAMPLE_DEPTH = 8

/** Returns an example of a value, indented with two spaces. */
export function sampleText(schema: TextSchema): string {
  return JSON.stringify(sample(schema, { root: schema, open: [] }) ?? null, null, 2)
}

interface SampleScope {
  readonly root: TextSchema
  /** The references that are being expanded. Used to detect recursion. */
  readonly open: readonly string[]
}

/** Returns undefined if a recursive type would contain itself. */
function sample(schema: TextSchema | boolean, scope: SampleScope): JsonValue | undefined {
  if (typeof schema === 'boolean') return null
  const { $ref: reference } = schema
  if (reference !== undefined) {
    if (scope.open.includes(reference) || scope.open.length >= MAX_SAMPLE_DEPTH) return undefined
    const target = resolve(reference, scope.root)
    return target === undefined ? null : sample(target, { ...scope, open: [...scope.open, reference] })
  }
  const declaredExample = schema.examples?.[0] ?? schema.const ?? schema.default ?? schema.enum?.[0]
  if (declaredExample !== undefined && declaredExample !== null) return declaredExample
  const branches = schema.anyOf ?? schema.oneOf
  if (branches !== undefined) {
    const values = branches.map((branch) => sample(branch, scope)).filter((value) => value !== undefined)
    return values.find((value) => value !== null) ?? values[0]
  }
  if (schema.allOf !== undefined) return sampleOfAll(schema, scope)
  const type = typeof schema.type === 'string' ? schema.type : schema.type?.find((one) => one !== 'null')
  if (schema.properties !== undefined || type === 'object') return sampleObject(schema, scope)
  if (type === 'array') {
    const item = Array.isArray(schema.items) ? undefined : sample((schema.items ?? true) as TextSchema, scope)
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
    const value = sample(property, scope)
    if (value !== undefined) values[name] = value
    else if (required.includes(name)) return undefined
  }
  return values
}

function sampleOfAll({ allOf = [], ...schema }: TextSchema, scope: SampleScope): JsonValue | undefined {
  const parts = [sampleObject(schema, scope), ...allOf.map((part) => sample(part, scope))]
  return parts.reduce<JsonValue>(
    (all, part) => (isObject(all) && isObject(part) ? { ...all, ...part } : (part ?? all)),
    {},
  )
}

function isObject(value: JsonValue | undefined): value is { readonly [key: string]: JsonValue } {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** Follows a JSON pointer such as `#/definitions/Address`. */
function resolve(reference: string, root: TextSchema): TextSchema | undefined {
  if (!reference.startsWith('#')) return undefined
  const steps = reference.slice(1).split('/').slice(1)
  const target = steps.reduce<unknown>(
    (value, step) => Reflect.get(Object(value), step.replaceAll('~1', '/').replaceAll('~0', '~')),
    root,
  )
  return typeof target === 'object' && target !== null ? (target as TextSchema) : undefined // a part of a JSON schema
}

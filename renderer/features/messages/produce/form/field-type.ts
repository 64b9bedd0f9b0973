/** Derives the types of form fields from the JSON Schema that `producing.describeSchema` returns. */

import { z } from 'zod'
import { fieldsOf } from '#broker/base'
import { BYTE_MARKS } from '#broker/data'
import { formatJson, type JsonNode } from '../../../../lib/json-lossless.ts'

/**
 * Maximum depth for expanding references, unions and required objects. The limit prevents infinite recursion in
 * recursive types.
 */
const MAX_DEPTH = 6

/** The JSON Schema keywords that the form uses. A nested schema is validated only when the form renders it. */
const Keywords = z
  .object({
    $ref: z.string(),
    type: z.string().or(z.array(z.string())),
    title: z.string(),
    description: z.string(),
    format: z.string(),
    enum: z.array(z.unknown()),
    const: z.unknown(),
    examples: z.array(z.unknown()),
    properties: z.record(z.string(), z.unknown()),
    required: z.array(z.string()),
    additionalProperties: z.unknown(),
    items: z.unknown(),
    anyOf: z.array(z.unknown()),
    oneOf: z.array(z.unknown()),
  })
  .partial()

/** The type of a field, or one branch of its union type. */
export interface FieldType extends z.infer<typeof Keywords> {
  /** A JSON Schema type or `enum`. The value `any` means that the form has no control for the type. */
  readonly kind: string
}

/** Returns the possible types of a field: a single type, or one type per union branch. */
export function resolveFieldTypes(schema: unknown, rootSchema: unknown, depth = 0): readonly FieldType[] {
  const keywords = Keywords.safeParse(schema).data
  if (keywords === undefined || depth > MAX_DEPTH) return [{ kind: 'any' }]
  const { $ref: reference, type, properties, examples } = keywords
  if (reference !== undefined) {
    const pointerSegments = reference
      .split('/')
      .map((segment) => segment.replaceAll('~1', '/').replaceAll('~0', '~'))
    const referencedSchema = pointerSegments.reduce<unknown>(
      (value, segment) => (Array.isArray(value) ? value[Number(segment)] : fieldsOf(value)[segment]),
      {
        '#': rootSchema,
      },
    )
    const types = resolveFieldTypes(referencedSchema, rootSchema, depth + 1)
    return types.length === 1
      ? types.map((fieldType) => ({ title: pointerSegments.at(-1)?.split('.').at(-1), ...fieldType }))
      : types
  }
  const branches = properties === undefined ? (keywords.anyOf ?? keywords.oneOf) : undefined
  if (branches !== undefined)
    return branches.flatMap((branch) => resolveFieldTypes(branch, rootSchema, depth + 1))
  const symbols = keywords.const === undefined ? keywords.enum : [keywords.const]
  if (symbols !== undefined) return [{ ...keywords, kind: 'enum', enum: symbols }]
  // Times and 64-bit integers can be strings or integers. If the schema's example is a string, the form writes strings
  // too.
  if (String(type) === 'string,integer' && typeof examples?.[0] === 'string')
    return [{ ...keywords, kind: 'string' }]
  return [type ?? (properties === undefined ? 'any' : 'object')].flat().map((kind) => ({ ...keywords, kind }))
}

/** Describes a value by its content. The schema of a payload does not describe the fields inside Protobuf's `Any`. */
export function inferSchema(node: JsonNode): unknown {
  if (node.kind === 'array') return { type: 'array', items: node.items[0] && inferSchema(node.items[0]) }
  if (node.kind === 'number') return { type: 'string' } // ProtoJSON takes every number as a string too
  if (node.kind !== 'object') return { type: node.kind }
  const [first] = node.entries
  if (BYTE_MARKS.some((mark) => mark === first?.key)) return { type: 'string' }
  const properties = Object.fromEntries(node.entries.map(({ key, value }) => [key, inferSchema(value)]))
  return { type: 'object', properties }
}

/** Returns the display name of a union branch. */
export function branchLabel({ kind, title, format, properties = {} }: FieldType): string {
  if (kind === 'null') return kind
  const [firstFieldName, ...otherFieldNames] = Object.keys(properties)
  return title ?? format ?? (otherFieldNames.length === 0 ? firstFieldName : undefined) ?? kind
}

export function isNumeric({ kind }: FieldType): boolean {
  return kind === 'integer' || kind === 'number'
}

/** Returns true if the value has this type. For objects, checks only the names of the required fields. */
export function hasType(node: JsonNode, type: FieldType): boolean {
  if (type.enum !== undefined)
    return type.enum.some((symbol) => JSON.stringify(symbol) === formatJson(node, 0))
  if (node.kind === 'object' && type.kind === 'object')
    return (type.required ?? []).every((name) => node.entries.some(({ key }) => key === name))
  return node.kind === (isNumeric(type) ? 'number' : type.kind)
}

const EMPTY_VALUES: Readonly<Record<string, string>> = {
  string: '""',
  integer: '0',
  number: '0',
  boolean: 'false',
  array: '[]',
}

/** Returns the JSON text of a minimal value of a type. Objects have only their required fields. */
export function initialValueJson(type: FieldType | undefined, rootSchema: unknown, depth = 0): string {
  if (type === undefined || type.kind === 'null' || depth > MAX_DEPTH) return 'null'
  const example = type.examples?.[0] ?? type.enum?.[0]
  if (example !== undefined) return JSON.stringify(example)
  if (type.kind !== 'object') return EMPTY_VALUES[type.kind] ?? 'null'
  const fields = (type.required ?? []).map((name) => {
    const types = resolveFieldTypes(type.properties?.[name], rootSchema)
    return `${JSON.stringify(name)}:${initialValueJson(types.find(({ kind }) => kind === 'null') ?? types[0], rootSchema, depth + 1)}`
  })
  return `{${fields.join(',')}}`
}

/** Derives the types of form fields from the JSON Schema that `producing.describeSchema` returns. */
import { z } from 'zod'
import { formatJson, type JsonNode } from '../../../../lib/json-lossless.ts'

/** Maximum nesting depth of references, unions and required objects, so that recursive types terminate. */
const MAX_DEPTH = 6

/** The keywords that the form uses. Nested schemas are checked when the form shows them. */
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
  /** A JSON Schema type, `enum`, or `any` if the form has no control for the type. */
  readonly kind: string
}

/** Returns the types that a field can have: one, or the branches of a union. */
export function typesOf(schema: unknown, root: unknown, depth = 0): readonly FieldType[] {
  const keywords = Keywords.safeParse(schema).data
  if (keywords === undefined || depth > MAX_DEPTH) return [{ kind: 'any' }]
  const { $ref: reference, type, properties, examples } = keywords
  if (reference !== undefined) {
    const steps = reference.split('/').map((step) => step.replaceAll('~1', '/').replaceAll('~0', '~'))
    const target = steps.reduce<unknown>((value, step) => Reflect.get(Object(value), step), { '#': root })
    const types = typesOf(target, root, depth + 1)
    return types.length === 1
      ? types.map((one) => ({ title: steps.at(-1)?.split('.').at(-1), ...one }))
      : types
  }
  const branches = properties === undefined ? (keywords.anyOf ?? keywords.oneOf) : undefined
  if (branches !== undefined) return branches.flatMap((branch) => typesOf(branch, root, depth + 1))
  const symbols = keywords.const === undefined ? keywords.enum : [keywords.const]
  if (symbols !== undefined) return [{ ...keywords, kind: 'enum', enum: symbols }]
  // Times and 64-bit integers can be strings or integers. If the schema's example is a string, the form writes strings
  // too.
  if (String(type) === 'string,integer' && typeof examples?.[0] === 'string')
    return [{ ...keywords, kind: 'string' }]
  return [type ?? (properties === undefined ? 'any' : 'object')].flat().map((kind) => ({ ...keywords, kind }))
}

/** The name of a branch of a union. */
export function labelOf({ kind, title, format, properties = {} }: FieldType): string {
  if (kind === 'null') return kind
  const [wrapper, ...others] = Object.keys(properties)
  return title ?? format ?? (others.length === 0 ? wrapper : undefined) ?? kind
}

export function isNumeric({ kind }: FieldType): boolean {
  return kind === 'integer' || kind === 'number'
}

/** Returns true if the value has this type. For objects, checks only the names of the required fields. */
export function hasType(node: JsonNode, type: FieldType): boolean {
  if (type.enum !== undefined)
    return type.enum.some((symbol) => JSON.stringify(symbol) === formatJson(node, 0))
  if (node.type === 'object' && type.kind === 'object')
    return (type.required ?? []).every((name) => node.entries.some(({ key }) => key === name))
  return node.type === (isNumeric(type) ? 'number' : type.kind)
}

const EMPTY_VALUES: Readonly<Record<string, string>> = {
  string: '""',
  integer: '0',
  number: '0',
  boolean: 'false',
  array: '[]',
}

/** Returns the JSON text of a minimal value of a type. Objects have only their required fields. */
export function initialText(type: FieldType | undefined, root: unknown, depth = 0): string {
  if (type === undefined || type.kind === 'null' || depth > MAX_DEPTH) return 'null'
  const example = type.examples?.[0] ?? type.enum?.[0]
  if (example !== undefined) return JSON.stringify(example)
  if (type.kind !== 'object') return EMPTY_VALUES[type.kind] ?? 'null'
  const fields = (type.required ?? []).map((name) => {
    const types = typesOf(type.properties?.[name], root)
    return `${JSON.stringify(name)}:${initialText(types.find(({ kind }) => kind === 'null') ?? types[0], root, depth + 1)}`
  })
  return `{${fields.join(',')}}`
}

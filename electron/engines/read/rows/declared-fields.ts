/** Lists the fields of a schema with their types, for the columns of the records table. */

import { followPointer, type SchemaCodec, type SchemaText, type TextSchema } from '#broker/data/serde'
import { TYPE_PHRASES } from '#broker/model'
import { MAX_FIELD_COLUMNS } from '#contract/app/views'
import type { DeclaredField } from '#contract/types/declared-field'

const MAX_PATH_LENGTH = 4
/** Limits a chain of references and unions, which can be a cycle. */
const MAX_STEPS = 8
const MAX_BRANCHES = 32

/** Avro and Protobuf end the description of a number with its type. */
const NUMBER_TYPE = /(?:^| )(int|long|float|double|decimal|[su]?int\d\d|s?fixed\d\d)(?:\(\d+, \d+\))?$/

/** Each message that is tried parses the schema again. */
const MAX_TRIED_MESSAGES = 32

/** Returns the fields of the first Protobuf message that has all `names`, or else those of the schema's first type. */
export async function listFieldsOfMessage(
  { schema, codec }: { readonly schema: SchemaText; readonly codec: SchemaCodec },
  names: readonly string[],
): Promise<DeclaredField[]> {
  const firstFields = listDeclaredFields(codec.describeText())
  const hasNames = (fields: readonly DeclaredField[]) =>
    names.every((name) => fields.some(({ path }) => path[0] === name))
  for (const message of hasNames(firstFields) ? [] : codec.messageNames.slice(1, MAX_TRIED_MESSAGES)) {
    const { openSchemaCodec } = await import('#broker/data/serde/open-schema-codec') // plain text needs no codecs
    const fields = listDeclaredFields(openSchemaCodec(schema, { message }).describeText())
    if (hasNames(fields)) return fields
  }
  return firstFields
}

/** Top-level fields come first, so that nested fields never use up the limit before them. */
export function listDeclaredFields(root: TextSchema): DeclaredField[] {
  const fields: DeclaredField[] = []
  const queue = [{ path: [] as string[], branches: listBranches(root, root) }]
  for (const { path, branches } of queue) {
    const properties = new Map(branches.flatMap((branch) => Object.entries(branch.properties ?? {})))
    for (const [name, schema] of properties) {
      if (fields.length >= MAX_FIELD_COLUMNS) return fields
      const child = { path: [...path, name], branches: listBranches(schema, root) }
      fields.push({ path: child.path, ...describeBranches(child.branches) })
      if (child.path.length < MAX_PATH_LENGTH) queue.push(child)
    }
  }
  return fields
}

/** Follows references, and returns the alternatives of unions. */
function listBranches(schema: TextSchema, root: TextSchema): TextSchema[] {
  let branches = [schema]
  for (let step = 0; step < MAX_STEPS; step += 1)
    branches = branches
      // In a JSON Schema, `true` and `false` are schemas too.
      .map((branch): TextSchema => (typeof branch === 'object' && branch !== null ? branch : {}))
      .flatMap((branch) => {
        // The cast is safe, because the next step replaces anything that is no object.
        if (branch.$ref?.startsWith('#')) return [followPointer(root, branch.$ref) as TextSchema]
        return branch.properties === undefined
          ? (branch.anyOf ?? branch.oneOf ?? branch.allOf ?? [branch])
          : [branch]
      })
      .slice(0, MAX_BRANCHES)
  return branches.map((branch) => branch ?? {})
}

function describeBranches(branches: readonly TextSchema[]): Omit<DeclaredField, 'path'> {
  const isNullable = branches.some(({ type }) => [type].flat().includes('null'))
  const types = branches.filter(({ type }) => type !== 'null').map(describeType)
  const [first = { kind: 'mixed', type: 'null' }] = types
  const { kind, type } = types.every((other) => other.type === first.type)
    ? first
    : ({ kind: 'mixed', type: 'union' } as const)
  return { kind, type: isNullable && types.length > 0 ? `${type} or null` : type }
}

function describeType(schema: TextSchema): Omit<DeclaredField, 'path'> {
  const names = [schema.type ?? []].flat().filter((name) => name !== 'null')
  const { format = '', description = '' } = schema
  if (schema.enum !== undefined) return { kind: 'enum', type: 'enum' }
  if (description.endsWith(TYPE_PHRASES.duration)) return { kind: 'text', type: 'duration' }
  if (format === 'date-time') return { kind: 'time', type: 'time' }
  if (/^(date|time|uuid)/.test(format))
    return {
      kind: 'text',
      type: format.replace('date-time-local', 'local time').replace('time-local', 'time of day'),
    }
  if (names.includes('integer') || names.includes('number')) {
    const type = NUMBER_TYPE.exec(description)?.[1] ?? (names.length === 1 ? names[0] : undefined)
    return type === undefined ? { kind: 'mixed', type: names.join(' or ') } : { kind: 'number', type }
  }
  const [name = schema.properties === undefined ? 'any' : 'object'] = names
  if (names.length > 1) return { kind: 'mixed', type: 'union' }
  if (name === 'object')
    return {
      kind: 'object',
      type:
        typeof schema.additionalProperties === 'object' && schema.properties === undefined ? 'map' : 'record',
    }
  if (name === 'array' || name === 'boolean') return { kind: name, type: name }
  return {
    kind: name === 'string' ? 'text' : 'mixed',
    type: ['base64', TYPE_PHRASES.avroBytes].some((end) => description.endsWith(end)) ? 'bytes' : name,
  }
}

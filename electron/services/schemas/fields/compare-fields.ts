/** Lists the fields of schemas, and finds the differences between two versions. */
import type { FieldChange } from '#contract/schemas'
import type { ResolvedSchema } from '../parse-schema.ts'
import { avroFields } from './avro-fields.ts'
import type { ListedField } from './field-list.ts'
import { jsonSchemaFields } from './json-fields.ts'
import { protobufFields } from './protobuf-fields.ts'

const LIST_FIELDS = { AVRO: avroFields, JSON: jsonSchemaFields, PROTOBUF: protobufFields } as const

export function listFields({
  type,
  text,
  references,
}: Pick<ResolvedSchema, 'type' | 'text' | 'references'>): readonly ListedField[] {
  return LIST_FIELDS[type](text, references)
}

/** Returns the changes in the order of the fields. Removed fields come last. */
export function compareFields(
  from: readonly ListedField[],
  to: readonly ListedField[],
): readonly FieldChange[] {
  const before = new Map(from.map((field) => [field.path, field]))
  const newPaths = new Set(to.map(({ path }) => path))
  const byAlias = new Map(from.flatMap((field) => field.aliases.map((alias) => [alias, field] as const)))
  const matchedPaths = new Set<string>()
  const changes = to.flatMap((field): readonly FieldChange[] => {
    const previousField = before.get(field.path)
    const renamed =
      previousField === undefined ? findRenamed(field, { before, byAlias, newPaths }) : undefined
    const old = previousField ?? renamed
    const { path, type } = field
    if (old === undefined) return [{ path, change: 'added', before: null, after: type }]
    matchedPaths.add(old.path)
    return [
      ...(renamed === undefined
        ? []
        : [{ path, change: 'renamed' as const, before: renamed.path, after: path }]),
      ...comparePair(old, field),
    ]
  })
  const removed = from
    .filter(({ path }) => !matchedPaths.has(path))
    .map(({ path, type }): FieldChange => ({ path, change: 'removed', before: type, after: null }))
  return [...changes, ...removed]
}

/** Finds a renamed field by its alias or, in Protobuf, by its field number. */
function findRenamed(
  { aliases }: ListedField,
  known: {
    readonly before: ReadonlyMap<string, ListedField>
    readonly byAlias: ReadonlyMap<string, ListedField>
    readonly newPaths: ReadonlySet<string>
  },
): ListedField | undefined {
  return aliases
    .map((alias) => known.before.get(alias) ?? known.byAlias.get(alias))
    .find((field) => field !== undefined && !known.newPaths.has(field.path))
}

function comparePair(old: ListedField, field: ListedField): readonly FieldChange[] {
  const { path } = field
  const changes: FieldChange[] = []
  if (old.signature !== field.signature) {
    const hasDifferentTypeName = old.type !== field.type
    changes.push({
      path,
      change: 'type',
      before: hasDifferentTypeName ? old.type : old.signature,
      after: hasDifferentTypeName ? field.type : field.signature,
    })
  }
  if (old.defaultValue !== field.defaultValue)
    changes.push({ path, change: 'default', before: old.defaultValue, after: field.defaultValue })
  if (old.doc !== field.doc) changes.push({ path, change: 'doc', before: old.doc, after: field.doc })
  return changes
}

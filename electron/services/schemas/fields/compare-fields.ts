/** Lists the fields of schemas, and finds the differences between two versions. */
import type { FieldChange } from '#contract/schemas'
import type { ResolvedSchema } from '../parse-schema.ts'
import { listAvroFields } from './avro-fields.ts'
import type { ListedField } from './field-list.ts'
import { listJsonSchemaFields } from './json-fields.ts'
import { listProtobufFields } from './protobuf-fields.ts'

const FIELD_LISTER_BY_TYPE = {
  AVRO: listAvroFields,
  JSON: listJsonSchemaFields,
  PROTOBUF: listProtobufFields,
} as const

export function listFields({
  type,
  text,
  references,
}: Pick<ResolvedSchema, 'type' | 'text' | 'references'>): readonly ListedField[] {
  return FIELD_LISTER_BY_TYPE[type](text, references)
}

/** Returns the changes in the order of the fields. Removed fields come last. */
export function compareFields(
  oldFields: readonly ListedField[],
  newFields: readonly ListedField[],
): readonly FieldChange[] {
  const before = new Map(oldFields.map((field) => [field.path, field]))
  const newPaths = new Set(newFields.map(({ path }) => path))
  const oldFieldByAlias = new Map(
    oldFields.flatMap((field) => field.aliases.map((alias) => [alias, field] as const)),
  )
  const matchedPaths = new Set<string>()
  const changes = newFields.flatMap((field): readonly FieldChange[] => {
    const fieldWithSamePath = before.get(field.path)
    const renamedField =
      fieldWithSamePath === undefined
        ? findRenamedField(field, { before, oldFieldByAlias, newPaths })
        : undefined
    const oldField = fieldWithSamePath ?? renamedField
    const { path, type } = field
    if (oldField === undefined) return [{ path, change: 'added', before: null, after: type }]
    matchedPaths.add(oldField.path)
    return [
      ...(renamedField === undefined
        ? []
        : [{ path, change: 'renamed' as const, before: renamedField.path, after: path }]),
      ...compareFieldPair(oldField, field),
    ]
  })
  const removals = oldFields
    .filter(({ path }) => !matchedPaths.has(path))
    .map(({ path, type }): FieldChange => ({ path, change: 'removed', before: type, after: null }))
  return [...changes, ...removals]
}

/** Finds a renamed field by its alias or, in Protobuf, by its field number. */
function findRenamedField(
  { aliases }: ListedField,
  fieldIndex: {
    readonly before: ReadonlyMap<string, ListedField>
    readonly oldFieldByAlias: ReadonlyMap<string, ListedField>
    readonly newPaths: ReadonlySet<string>
  },
): ListedField | undefined {
  return aliases
    .map((alias) => fieldIndex.before.get(alias) ?? fieldIndex.oldFieldByAlias.get(alias))
    .find((field) => field !== undefined && !fieldIndex.newPaths.has(field.path))
}

function compareFieldPair(oldField: ListedField, newField: ListedField): readonly FieldChange[] {
  const { path } = newField
  const changes: FieldChange[] = []
  if (oldField.signature !== newField.signature) {
    const hasDifferentTypeName = oldField.type !== newField.type
    changes.push({
      path,
      change: 'type',
      before: hasDifferentTypeName ? oldField.type : oldField.signature,
      after: hasDifferentTypeName ? newField.type : newField.signature,
    })
  }
  if (oldField.defaultValue !== newField.defaultValue)
    changes.push({ path, change: 'default', before: oldField.defaultValue, after: newField.defaultValue })
  if (oldField.doc !== newField.doc)
    changes.push({ path, change: 'doc', before: oldField.doc, after: newField.doc })
  return changes
}

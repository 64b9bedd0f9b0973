/** Lists the fields of schemas, and finds the differences between two versions. */
import type { FieldChange } from '#contract/kafka/schemas'
import type { ResolvedSchema } from '../parse-schema.ts'
import { listAvroFields } from './avro-fields.ts'
import { type FieldLimit, type ListedField, listWholeLevels } from './field-list.ts'
import { listJsonSchemaFields } from './json-fields.ts'
import { listProtobufMessage, listProtobufVersions } from './protobuf-fields.ts'

type Schema = Pick<ResolvedSchema, 'type' | 'text' | 'references'>

export function listFields(schema: Schema): readonly ListedField[] {
  return listWholeLevels((limit) => listWithin(schema, limit)).value
}

/** Lists the fields of some schemas to the same depth. For Protobuf, `messageName` selects one message. */
export function listComparableFields(schemas: readonly Schema[], messageName?: string) {
  return listWholeLevels((limit) => schemas.map((schema) => listWithin(schema, limit, messageName)))
}

function listWithin(schema: Schema, limit: FieldLimit, messageName?: string): readonly ListedField[] {
  if (schema.type === 'AVRO') return listAvroFields(schema.text, schema.references, limit)
  if (schema.type === 'JSON') return listJsonSchemaFields(schema.text, schema.references, limit)
  return messageName === undefined
    ? listProtobufVersions([schema], limit).flat()
    : listProtobufMessage(schema, messageName, limit)
}

/** Returns the fields of `next`, and their changes since `previous`. */
export function compareVersions(previous: Schema | undefined, next: Schema) {
  const isProtobuf = previous?.type === 'PROTOBUF' && next.type === 'PROTOBUF'
  const { value: lists, caveats } = isProtobuf
    ? listWholeLevels((limit) => listProtobufVersions([previous, next], limit).toReversed())
    : listComparableFields(previous === undefined ? [next] : [next, previous])
  const [fields = [], oldFields = []] = lists
  // A Protobuf serializer registers a descriptor, which has lost the comments of its file.
  const ignoresDocs = isProtobuf && [oldFields, fields].some((list) => list.every(({ doc }) => doc === null))
  const changes = compareFields(oldFields, fields).filter(({ change }) => change !== 'doc' || !ignoresDocs)
  const [oldPaths, newPaths] = [oldFields, fields].map(
    (list) => new Set(list.flatMap(({ path }) => listPrefixes(path))),
  )
  // A renamed parent has its path in only one version, but its fields continue.
  for (const { path, change, before } of changes)
    if (change === 'renamed') for (const paths of [oldPaths, newPaths]) paths?.add(path).add(before ?? path)
  const withWhole = (change: FieldChange): FieldChange => {
    const otherPaths =
      change.change === 'added' ? oldPaths : change.change === 'removed' ? newPaths : undefined
    const partOf =
      otherPaths &&
      listPrefixes(change.path)
        .slice(0, -1)
        .find((prefix) => !otherPaths.has(prefix))
    return partOf === undefined ? change : { ...change, partOf }
  }
  return { fields, changes: changes.map(withWhole), caveats }
}

/** Returns `a`, `a.b` and `a.b.c` for `a.b.c`. */
function listPrefixes(path: string): string[] {
  return path.split('.').map((_, index, names) => names.slice(0, index + 1).join('.'))
}

/** Returns the changes in the order of the fields. Removed fields come last. */
export function compareFields(
  oldFields: readonly ListedField[],
  newFields: readonly ListedField[],
): readonly FieldChange[] {
  const pairs = pairFields(oldFields, newFields)
  const changes = newFields.flatMap((field): readonly FieldChange[] => {
    const oldField = pairs.get(field)
    const { path, type } = field
    return oldField === undefined
      ? [{ path, change: 'added', before: null, after: type }]
      : compareFieldPair(oldField, field)
  })
  const continuedFields = new Set(pairs.values())
  const removals = oldFields
    .filter((field) => !continuedFields.has(field))
    .map(({ path, type }): FieldChange => ({ path, change: 'removed', before: type, after: null }))
  return [...changes, ...removals]
}

/**
 * Returns the old field that each new one continues: that with its name, or else one whose name is gone, by an Avro alias
 * or by its Protobuf number. A field follows its renamed parent.
 */
export function pairFields(
  oldFields: readonly ListedField[],
  newFields: readonly ListedField[],
): ReadonlyMap<ListedField, ListedField> {
  // The branches of a union can share a path, so the unchanged fields are paired first, and the others in their order.
  const oldByPath = Map.groupBy(oldFields, ({ path }) => path)
  const pairs = new Map<ListedField, ListedField>()
  for (const field of newFields) {
    const namesakes = oldByPath.get(field.path) ?? []
    const index = namesakes.findIndex((each) => compareFieldPair(each, field).length === 0)
    for (const oldField of index < 0 ? [] : namesakes.splice(index, 1)) pairs.set(field, oldField)
  }
  const oldByNumbers = new Map(oldFields.map((field) => [field.wire?.path, field]))
  const newPaths = new Set(newFields.map(({ path }) => path))
  const oldPaths = new Map<string, string>()
  const findOld = (path: string) => {
    const end = path.lastIndexOf('.')
    const parent = end < 0 ? undefined : oldPaths.get(path.slice(0, end))
    return oldByPath.get(parent === undefined ? path : parent + path.slice(end))
  }
  for (const field of newFields) {
    const candidates = [
      ...field.aliases.map((alias) => findOld(alias)?.[0]),
      field.wire && oldByNumbers.get(field.wire.path),
    ]
    const oldField =
      pairs.get(field) ??
      findOld(field.path)?.shift() ??
      candidates.find((each) => each !== undefined && !newPaths.has(each.path))
    if (oldField === undefined) continue
    pairs.set(field, oldField)
    oldPaths.set(field.path, oldField.path)
  }
  return pairs
}

function compareFieldPair(oldField: ListedField, newField: ListedField): readonly FieldChange[] {
  const { path } = newField
  const changes: FieldChange[] = []
  if (oldField.path !== path) changes.push({ path, change: 'renamed', before: oldField.path, after: path })
  const [oldNumber, number] = [oldField.wire?.number, newField.wire?.number]
  if (oldNumber !== undefined && number !== undefined && oldNumber !== number)
    changes.push({ path, change: 'number', before: String(oldNumber), after: String(number) })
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

/**
 * Finds changes to a `.proto` file that make readers lose or misread old data. The rules, incompatibility types and
 * paths match Confluent's registry, which follows "Updating a Message Type" in the Protocol Buffers documentation.
 * It also compares the imported messages that fields use. Other harmful changes get the type `RISK`.
 */
import protobuf from 'protobufjs'
import type { ProtoFile } from '../../../../data/serde/index.ts'
import { describeDifference, type Incompatibility, RISK } from '../schema-format.ts'

/** The wire encoding of each scalar type. A field can change to another type that has the same encoding. */
const ENCODING_BY_TYPE: Readonly<Record<string, string>> = {
  int32: 'varint',
  int64: 'varint',
  uint32: 'varint',
  uint64: 'varint',
  bool: 'varint',
  enum: 'varint',
  sint32: 'zigzag varint',
  sint64: 'zigzag varint',
  string: 'bytes',
  bytes: 'bytes',
  fixed32: '32 bits',
  sfixed32: '32 bits',
  fixed64: '64 bits',
  sfixed64: '64 bits',
  float: 'float',
  double: 'double',
}

/** For each type, the types with the same encoding that hold all of its values. */
const WIDER_TYPES: Readonly<Record<string, readonly string[]>> = {
  bool: ['enum', 'int32', 'int64', 'uint32', 'uint64'],
  enum: ['int32', 'int64'],
  int32: ['enum', 'int64'],
  uint32: ['int64', 'uint64'],
  sint32: ['sint64'],
  string: ['bytes'],
}

type Label = 'optional' | 'required' | 'repeated' | null

/** Returns the incompatible and the risky changes from `previous` to `next`. The list is empty if there are none. */
export function findBreakingChanges(previous: ProtoFile, next: ProtoFile): readonly Incompatibility[] {
  const packageChange =
    previous.packageName === next.packageName
      ? []
      : [
          incompatibility(
            'PACKAGE_CHANGED',
            '/',
            describeDifference('The package', previous.packageName || '(none)', next.packageName || '(none)'),
          ),
        ]
  const comparison = new Comparison(previous, next)
  return [
    ...packageChange,
    ...comparison.compareTypes(previous.types, next.types, '#'),
    ...comparison.compareImportedMessages(),
    ...comparison.compareUnusedEnums(),
  ]
}

class Comparison {
  readonly #previousFile: ProtoFile
  readonly #nextFile: ProtoFile
  readonly #comparedTypes = new Set<protobuf.Type | protobuf.Enum>()
  /** For each old enum of the file: its successor, and its path. */
  readonly #enums = new Map<protobuf.Enum, { readonly next: protobuf.Enum; readonly path: string }>()
  /** For each old message that a field uses: its successor, and the path of the first such field. */
  readonly #usedMessages = new Map<protobuf.Type, { readonly next: protobuf.Type; readonly path: string }>()

  constructor(previous: ProtoFile, next: ProtoFile) {
    this.#previousFile = previous
    this.#nextFile = next
  }

  compareTypes(
    previous: readonly protobuf.ReflectionObject[],
    next: readonly protobuf.ReflectionObject[],
    path: string,
  ): readonly Incompatibility[] {
    const nextTypes = new Map(next.map((type) => [type.name, type]))
    return previous.flatMap((type) => {
      const childPath = `${path}/${type.name}`
      const nextType = nextTypes.get(type.name)
      // The registry accepts any change of an enum, because readers preserve unknown values.
      if (type instanceof protobuf.Enum && nextType instanceof protobuf.Enum)
        this.#enums.set(type, { next: nextType, path: childPath })
      if (!(type instanceof protobuf.Type)) return []
      return nextType instanceof protobuf.Type
        ? [
            ...this.#compareMessage(type, nextType, childPath),
            ...this.compareTypes(type.nestedArray, nextType.nestedArray, childPath),
          ]
        : [
            incompatibility(
              'MESSAGE_REMOVED',
              childPath,
              `The message ${type.name} is only in the writer schema.`,
            ),
          ]
    })
  }

  /** Call it last. Other files can import an enum that no field of this file uses. */
  compareUnusedEnums(): readonly Incompatibility[] {
    return [...this.#enums]
      .filter(([previous]) => !this.#comparedTypes.has(previous))
      .flatMap(([previous, { next, path }]) =>
        [...describeMovedValues(previous, next)].map((text) =>
          incompatibility(RISK, path, `A value of the enum ${next.name} ${text}.`),
        ),
      )
  }

  /** Call it after `compareTypes`. A problem gets the path of the field that leads to the imported message. */
  compareImportedMessages(): readonly Incompatibility[] {
    const problems: Incompatibility[] = []
    // The loop also visits the messages that it adds.
    for (const [previous, { next, path }] of this.#usedMessages) {
      if (this.#comparedTypes.has(previous)) continue
      for (const { type, message } of this.#compareMessage(previous, next, path))
        problems.push(incompatibility(type, path, `In the imported message ${next.name}: ${message}`))
    }
    return problems
  }

  #compareMessage(previous: protobuf.Type, next: protobuf.Type, path: string): readonly Incompatibility[] {
    this.#comparedTypes.add(previous)
    const nextFields = new Map(next.fieldsArray.map((field) => [field.id, field]))
    const existingFieldProblems = previous.fieldsArray.flatMap((field) => {
      const nextField = nextFields.get(field.id)
      const childPath = `${path}/${field.id}`
      if (nextField === undefined) return checkRemovedField(field, nextFields, childPath)
      const problems = this.#compareField(field, nextField, childPath)
      return problems.length > 0
        ? problems
        : [...describeRisks(field, nextField)].map((text) =>
            incompatibility(RISK, childPath, `The field ${nextField.name} ${text}.`),
          )
    })
    const previousFieldIds = new Set(previous.fieldsArray.map(({ id }) => id))
    const addedFieldProblems = next.fieldsArray
      .filter(({ id, required }) => required && !previousFieldIds.has(id))
      .map(({ id, name }) =>
        incompatibility(
          'REQUIRED_FIELD_ADDED',
          `${path}/${id}`,
          `The required field ${name} is only in the reader schema.`,
        ),
      )
    return [
      ...compareOneofs(previous, next, path),
      ...existingFieldProblems,
      ...addedFieldProblems,
      ...findMovedFields(previous, next, path),
    ]
  }

  #compareField(previous: protobuf.Field, next: protobuf.Field, path: string): readonly Incompatibility[] {
    const [previousKind, nextKind] = [kindOf(previous), kindOf(next)]
    if (previousKind !== nextKind)
      return [
        incompatibility(
          'FIELD_KIND_CHANGED',
          path,
          describeDifference(`The field ${next.name}`, `a ${previousKind}`, `a ${nextKind}`),
        ),
      ]
    const [previousType, nextType] = [previous.resolvedType, next.resolvedType]
    if (previousType instanceof protobuf.Enum && previousType.fullName === nextType?.fullName)
      this.#comparedTypes.add(previousType)
    if (
      previousType instanceof protobuf.Type &&
      nextType instanceof protobuf.Type &&
      previousType.fullName === nextType.fullName &&
      !this.#usedMessages.has(previousType)
    )
      this.#usedMessages.set(previousType, { next: nextType, path })
    if (previousKind === 'message') return this.#compareMessageNames(previous, next, path)
    const typeChange = compareEncodings(previous, next, path)
    if (typeChange.length > 0 || previousKind === 'map') return typeChange
    return this.#compareLabels(previous, next, path)
  }

  #compareMessageNames(
    previous: protobuf.Field,
    next: protobuf.Field,
    path: string,
  ): readonly Incompatibility[] {
    const [previousName, nextName] = [
      this.#localName(previous, this.#previousFile),
      this.#localName(next, this.#nextFile),
    ]
    if (previousName === nextName) return []
    return [
      incompatibility(
        'FIELD_NAMED_TYPE_CHANGED',
        path,
        describeDifference(`The type of ${next.name}`, previousName, nextName),
      ),
    ]
  }

  /** Returns the name of the field's message type, without the package of the file. */
  #localName({ resolvedType, type }: protobuf.Field, { packageName }: ProtoFile): string {
    const fullName = (resolvedType?.fullName ?? type).replace(/^\./, '')
    return fullName.startsWith(`${packageName}.`) ? fullName.slice(packageName.length + 1) : fullName
  }

  /**
   * Compares the labels (`optional`, `required`, `repeated`) of numeric fields, because a packed list of numbers is
   * encoded differently from a single number. Ignores fields without a label.
   */
  #compareLabels(previous: protobuf.Field, next: protobuf.Field, path: string): readonly Incompatibility[] {
    const previousLabel = labelOf(previous, this.#previousFile)
    const nextLabel = labelOf(next, this.#nextFile)
    if (
      previousLabel === null ||
      nextLabel === null ||
      previousLabel === nextLabel ||
      encodingOf(next) === 'bytes'
    )
      return []
    return [
      incompatibility(
        'FIELD_NUMERIC_LABEL_CHANGED',
        path,
        describeDifference(`The numeric field ${next.name}`, previousLabel, nextLabel),
      ),
    ]
  }
}

/** Records contain numbers, not names. So a field with another number gets the data of that number. */
function findMovedFields(previous: protobuf.Type, next: protobuf.Type, path: string): Incompatibility[] {
  return next.fieldsArray.flatMap(({ name, id }) => {
    const previousId = Object.hasOwn(previous.fields, name) ? previous.fields[name]?.id : undefined
    if (previousId === undefined || previousId === id) return []
    const source = previous.fieldsById[id]
    const effect = source === undefined ? 'its value is lost' : `it gets the value of ${source.name}`
    return incompatibility(
      RISK,
      `${path}/${id}`,
      `The field ${name} is written as number ${previousId} and read as number ${id}, so ${effect}.`,
    )
  })
}

function* describeMovedValues(previous: protobuf.Enum, next: protobuf.Enum): Iterable<string> {
  for (const [name, id] of Object.entries(previous.values)) {
    const readName = next.valuesById[id]
    // A number whose name is merely replaced keeps its meaning.
    const isMoved = Object.hasOwn(next.values, name) || Object.hasOwn(previous.values, readName ?? '')
    if (isMoved && next.values[name] !== id && previous.values[readName ?? ''] !== id)
      yield `is written as ${name} and read as ${readName ?? `the unknown number ${id}`}`
  }
}

function* describeRisks(previous: protobuf.Field, next: protobuf.Field): Iterable<string> {
  if (previous.resolvedType instanceof protobuf.Enum && next.resolvedType instanceof protobuf.Enum)
    yield* describeMovedValues(previous.resolvedType, next.resolvedType)
  if (previous.repeated && !next.repeated)
    yield 'is written as a list and read as one value, so readers lose values'
  if (next.required && !previous.required) yield 'is required by readers, but data can lack it'
  const typePairs = [[scalarTypeOf(previous), scalarTypeOf(next)] as const]
  if (previous instanceof protobuf.MapField && next instanceof protobuf.MapField)
    typePairs.push([previous.keyType, next.keyType])
  for (const [from, to] of typePairs)
    if (from !== to && !WIDER_TYPES[from]?.includes(to))
      yield `is written as ${from} and read as ${to}, which cannot hold every value`
}

function scalarTypeOf({ resolvedType, type }: protobuf.Field): string {
  if (resolvedType instanceof protobuf.Type) return 'message'
  return resolvedType instanceof protobuf.Enum ? 'enum' : type
}

function checkRemovedField(
  field: protobuf.Field,
  nextFields: ReadonlyMap<number, protobuf.Field>,
  path: string,
): readonly Incompatibility[] {
  if (field.required)
    return [
      incompatibility(
        'REQUIRED_FIELD_REMOVED',
        path,
        `The required field ${field.name} is only in the writer schema.`,
      ),
    ]
  const oneof = declaredOneofOf(field)
  // Removing a whole oneof is compatible, like removing an optional field.
  const hasRemainingFields = oneof !== null && oneof.fieldsArray.some(({ id }) => nextFields.has(id))
  const oneofStillExists =
    oneof !== null &&
    [...nextFields.values()].some((nextField) => declaredOneofOf(nextField)?.name === oneof.name)
  if (!hasRemainingFields && !oneofStillExists) return []
  return [
    incompatibility(
      'ONEOF_FIELD_REMOVED',
      path,
      `The field ${field.name} of the oneof ${oneof?.name} is only in the writer schema.`,
    ),
  ]
}

/** Reports fields that share a oneof in the new schema, although old data can set several of them at once. */
function compareOneofs(
  previous: protobuf.Type,
  next: protobuf.Type,
  path: string,
): readonly Incompatibility[] {
  const previousFieldsById = new Map(previous.fieldsArray.map((field) => [field.id, field]))
  return next.oneofsArray.flatMap((oneof) => {
    const previousFields = oneof.fieldsArray.flatMap(({ id }) => previousFieldsById.get(id) ?? [])
    const movedFields = previousFields.filter((field) => declaredOneofOf(field) === null)
    const previousOneofsAndFields = new Set(
      previousFields.map((field) => declaredOneofOf(field)?.name ?? field.id),
    )
    if (previousOneofsAndFields.size <= 1) return []
    const type = movedFields.length > 1 ? 'MULTIPLE_FIELDS_MOVED_TO_ONEOF' : 'FIELD_MOVED_TO_EXISTING_ONEOF'
    const names = previousFields.map(({ name }) => name).join(', ')
    return [
      incompatibility(
        type,
        `${path}/${oneof.name}`,
        `The writer schema can set several of the fields ${names}, but the oneof of the reader schema keeps only one.`,
      ),
    ]
  })
}

/**
 * Returns the declared oneof of a field, or null. Ignores the synthetic oneof that the parser adds for each `optional`
 * field in proto3.
 */
function declaredOneofOf({ partOf }: protobuf.Field): protobuf.OneOf | null {
  return partOf === null || partOf === undefined || partOf.isProto3Optional ? null : partOf
}

function kindOf(field: protobuf.Field): 'map' | 'message' | 'scalar' {
  if (field.map) return 'map'
  return field.resolvedType instanceof protobuf.Type ? 'message' : 'scalar'
}

function encodingOf({ resolvedType, type }: protobuf.Field): string {
  // The schema can use the qualified or the short message name.
  if (resolvedType instanceof protobuf.Type) return resolvedType.name
  return ENCODING_BY_TYPE[resolvedType instanceof protobuf.Enum ? 'enum' : type] ?? type
}

function compareEncodings(
  previous: protobuf.Field,
  next: protobuf.Field,
  path: string,
): readonly Incompatibility[] {
  const hasSameKeyEncoding =
    !(previous instanceof protobuf.MapField && next instanceof protobuf.MapField) ||
    ENCODING_BY_TYPE[previous.keyType] === ENCODING_BY_TYPE[next.keyType]
  if (hasSameKeyEncoding && encodingOf(previous) === encodingOf(next)) return []
  const message = `${describeDifference(`The type of ${next.name}`, previous.type, next.type)} Their encodings differ.`
  return [incompatibility('FIELD_SCALAR_KIND_CHANGED', path, message)]
}

function labelOf(field: protobuf.Field, { isProto2 }: ProtoFile): Label {
  if (field.repeated) return 'repeated'
  if (field.required) return 'required'
  return isProto2 || field.options?.['proto3_optional'] === true ? 'optional' : null
}

function incompatibility(type: string, path: string, message: string): Incompatibility {
  return { type, path, message }
}

/**
 * Finds changes to a `.proto` file that make readers lose or misread old data. The rules, incompatibility types and
 * paths match Confluent's registry, which follows "Updating a Message Type" in the Protocol Buffers documentation.
 * Unlike Confluent's registry, Loupe does not compare messages of the same package in imported files again.
 */
import protobuf from 'protobufjs'
import type { ProtoFile } from '../../../serde/protobuf/parse-protobuf.ts'
import type { Incompatibility } from '../schema-format.ts'

/** Scalar types with the same encoding. A field can change its type within one group. */
const ENCODING: Readonly<Record<string, string>> = {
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

type Label = 'optional' | 'required' | 'repeated' | null

export function findChangesThatLoseData(previous: ProtoFile, next: ProtoFile): readonly Incompatibility[] {
  const packageChange =
    previous.packageName === next.packageName
      ? []
      : [
          difference(
            'PACKAGE_CHANGED',
            '/',
            `The package ${previous.packageName || '(none)'} was changed to ${next.packageName || '(none)'}.`,
          ),
        ]
  const comparison = new Comparison(previous, next)
  return [...packageChange, ...comparison.compareTypes(previous.types, next.types, '#')]
}

class Comparison {
  readonly #previous: ProtoFile
  readonly #next: ProtoFile

  constructor(previous: ProtoFile, next: ProtoFile) {
    this.#previous = previous
    this.#next = next
  }

  compareTypes(
    previous: readonly protobuf.ReflectionObject[],
    next: readonly protobuf.ReflectionObject[],
    path: string,
  ): readonly Incompatibility[] {
    const messages = new Map(
      next.flatMap((type) => (type instanceof protobuf.Type ? [[type.name, type]] : [])),
    )
    return previous.flatMap((type) => {
      if (!(type instanceof protobuf.Type)) return [] // enums can change: unknown numbers are kept
      const childPath = `${path}/${type.name}`
      const after = messages.get(type.name)
      return after === undefined
        ? [difference('MESSAGE_REMOVED', childPath, `The message ${type.name} was removed.`)]
        : this.#compareMessage(type, after, childPath)
    })
  }

  #compareMessage(previous: protobuf.Type, next: protobuf.Type, path: string): readonly Incompatibility[] {
    const fields = new Map(next.fieldsArray.map((field) => [field.id, field]))
    const removed = previous.fieldsArray.flatMap((field) => {
      const after = fields.get(field.id)
      const childPath = `${path}/${field.id}`
      return after === undefined
        ? findRemoval(field, fields, childPath)
        : this.#compareField(field, after, childPath)
    })
    const previousFieldIds = new Set(previous.fieldsArray.map(({ id }) => id))
    const added = next.fieldsArray
      .filter(({ id, required }) => required && !previousFieldIds.has(id))
      .map(({ id, name }) =>
        difference(
          'REQUIRED_FIELD_ADDED',
          `${path}/${id}`,
          `Old data does not have the required field ${name}.`,
        ),
      )
    return [
      ...compareOneofs(previous, next, path),
      ...removed,
      ...added,
      ...this.compareTypes(previous.nestedArray, next.nestedArray, path),
    ]
  }

  #compareField(previous: protobuf.Field, next: protobuf.Field, path: string): readonly Incompatibility[] {
    const [kind, nextKind] = [kindOf(previous), kindOf(next)]
    if (kind !== nextKind)
      return [
        difference(
          'FIELD_KIND_CHANGED',
          path,
          `The field ${next.name} was changed from a ${kind} to a ${nextKind}.`,
        ),
      ]
    if (kind === 'message') return this.#compareMessageNames(previous, next, path)
    const typeChange = compareEncodings(previous, next, path)
    if (typeChange.length > 0 || kind === 'map') return typeChange
    return this.#compareLabels(previous, next, path)
  }

  #compareMessageNames(
    previous: protobuf.Field,
    next: protobuf.Field,
    path: string,
  ): readonly Incompatibility[] {
    const [before, after] = [this.#localName(previous, this.#previous), this.#localName(next, this.#next)]
    if (before === after) return []
    return [
      difference(
        'FIELD_NAMED_TYPE_CHANGED',
        path,
        `The type of ${next.name} was changed from ${before} to ${after}.`,
      ),
    ]
  }

  /** The name of the message without the package of the file. */
  #localName({ resolvedType, type }: protobuf.Field, { packageName }: ProtoFile): string {
    const fullName = (resolvedType?.fullName ?? type).replace(/^\./, '')
    return fullName.startsWith(`${packageName}.`) ? fullName.slice(packageName.length + 1) : fullName
  }

  /**
   * Compares the labels of numeric fields, because a packed list of numbers is encoded differently from a single
   * number. Ignores fields without a label.
   */
  #compareLabels(previous: protobuf.Field, next: protobuf.Field, path: string): readonly Incompatibility[] {
    const before = labelOf(previous, this.#previous)
    const after = labelOf(next, this.#next)
    if (before === null || after === null || before === after || encodingOf(next) === 'bytes') return []
    return [
      difference(
        'FIELD_NUMERIC_LABEL_CHANGED',
        path,
        `The numeric field ${next.name} was changed from ${before} to ${after}.`,
      ),
    ]
  }
}

function findRemoval(
  field: protobuf.Field,
  fields: ReadonlyMap<number, protobuf.Field>,
  path: string,
): readonly Incompatibility[] {
  if (field.required)
    return [difference('REQUIRED_FIELD_REMOVED', path, `The required field ${field.name} was removed.`)]
  const oneof = oneofOf(field)
  // Removing a whole oneof is like removing an optional field.
  const hasRemainingFields = oneof !== null && oneof.fieldsArray.some(({ id }) => fields.has(id))
  const isOneofKept =
    oneof !== null && [...fields.values()].some((other) => oneofOf(other)?.name === oneof.name)
  if (!hasRemainingFields && !isOneofKept) return []
  return [
    difference(
      'ONEOF_FIELD_REMOVED',
      path,
      `The field ${field.name} was removed from the oneof ${oneof?.name}.`,
    ),
  ]
}

/** Fields that could be set together before must not become mutually exclusive. */
function compareOneofs(
  previous: protobuf.Type,
  next: protobuf.Type,
  path: string,
): readonly Incompatibility[] {
  const before = new Map(previous.fieldsArray.map((field) => [field.id, field]))
  return next.oneofsArray.flatMap((oneof) => {
    const previousFields = oneof.fieldsArray.flatMap(({ id }) => before.get(id) ?? [])
    const moved = previousFields.filter((field) => oneofOf(field) === null)
    const origins = new Set(previousFields.map((field) => oneofOf(field)?.name ?? field.id))
    if (origins.size <= 1) return []
    const type = moved.length > 1 ? 'MULTIPLE_FIELDS_MOVED_TO_ONEOF' : 'FIELD_MOVED_TO_EXISTING_ONEOF'
    const names = previousFields.map(({ name }) => name).join(', ')
    return [
      difference(
        type,
        `${path}/${oneof.name}`,
        `Old data can set several of the fields ${names}, but the oneof keeps only one.`,
      ),
    ]
  })
}

/** Null for a field outside a oneof. The parser adds a oneof for each `optional` field in proto3. */
function oneofOf({ partOf }: protobuf.Field): protobuf.OneOf | null {
  return partOf === null || partOf === undefined || partOf.isProto3Optional ? null : partOf
}

function kindOf(field: protobuf.Field): 'map' | 'message' | 'scalar' {
  if (field.map) return 'map'
  return field.resolvedType instanceof protobuf.Type ? 'message' : 'scalar'
}

function encodingOf({ resolvedType, type }: protobuf.Field): string {
  // The schema can use the qualified or the short message name.
  if (resolvedType instanceof protobuf.Type) return resolvedType.name
  return ENCODING[resolvedType instanceof protobuf.Enum ? 'enum' : type] ?? type
}

function compareEncodings(
  previous: protobuf.Field,
  next: protobuf.Field,
  path: string,
): readonly Incompatibility[] {
  const hasSameKeys =
    !(previous instanceof protobuf.MapField && next instanceof protobuf.MapField) ||
    ENCODING[previous.keyType] === ENCODING[next.keyType]
  if (hasSameKeys && encodingOf(previous) === encodingOf(next)) return []
  const message = `The type of ${next.name} was changed from ${previous.type} to ${next.type}, which has a different encoding.`
  return [difference('FIELD_SCALAR_KIND_CHANGED', path, message)]
}

function labelOf(field: protobuf.Field, { isProto2 }: ProtoFile): Label {
  if (field.repeated) return 'repeated'
  if (field.required) return 'required'
  return isProto2 || field.options?.['proto3_optional'] === true ? 'optional' : null
}

function difference(type: string, path: string, message: string): Incompatibility {
  return { type, path, message }
}

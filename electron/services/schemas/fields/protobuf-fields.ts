/** Lists the fields of a `.proto` file. Assumes that the file is valid. */

import protobuf from 'protobufjs'
import { allMessages, type ProtoFile, parseProtoFile, type SchemaText } from '#broker/data/serde'
import { describeRoot, type FieldLimit, type ListedField } from './field-list.ts'

/** Lists the fields of one message. */
export function listProtobufMessage(
  { text, references }: Pick<SchemaText, 'text' | 'references'>,
  messageName: string,
  limit: FieldLimit,
): readonly ListedField[] {
  const messages = allMessages(parseProtoFile(text, references).types)
  return listMessageFields(
    messages.filter(({ fullName }) => fullName === `.${messageName}`),
    limit,
  )
}

/**
 * Lists the fields of each version. All start from the same message, if the first message of one is in all. An enum that
 * only other files use is listed like a field. The paths of the first message have no prefix, because it is usually the type of
 * the records. Any other top-level message has its name as the prefix, unless an earlier message references it.
 */
export function listProtobufVersions(
  versions: readonly Pick<SchemaText, 'text' | 'references'>[],
  limit: FieldLimit,
) {
  const files = versions.map(({ text, references }) => parseProtoFile(text, references).types)
  const messageLists = files.map((types) => types.filter((type) => type instanceof protobuf.Type))
  const rootName = messageLists
    .map(([first]) => first?.name)
    .findLast((name) => messageLists.every((messages) => messages.some((message) => message.name === name)))
  const isRoot = ({ name }: protobuf.Type) => Number(name === rootName)
  // An enum that gets its first field, or loses its last, must not look removed or added.
  const unusedNames = new Set(files.flatMap(findUnusedEnums).map(({ fullName }) => fullName))
  return messageLists.map((messages, index) => [
    ...listMessageFields(
      messages.toSorted((a, b) => isRoot(b) - isRoot(a)),
      limit,
    ),
    ...allEnums(files[index] ?? [])
      .filter(({ fullName }) => unusedNames.has(fullName))
      .map((type) => ({
        ...describeRoot({ ...describeEnum(type), doc: type.comment ?? null }),
        path: pathOf(type),
      })),
  ])
}

function allEnums(types: ProtoFile['types']): readonly protobuf.Enum[] {
  const nestedTypes = allMessages(types).flatMap(({ nestedArray }) => nestedArray)
  return [...types, ...nestedTypes].filter((type) => type instanceof protobuf.Enum)
}

function findUnusedEnums(types: ProtoFile['types']): readonly protobuf.Enum[] {
  const fields = allMessages(types).flatMap(({ fieldsArray }) => fieldsArray)
  const usedTypes = new Set(fields.map(({ resolvedType }) => resolvedType))
  return allEnums(types).filter((type) => !usedTypes.has(type))
}

function pathOf({ parent, name }: protobuf.ReflectionObject): string {
  return parent instanceof protobuf.Type ? `${pathOf(parent)}.${name}` : name
}

interface FieldContext {
  readonly prefix: string
  /** The same path as `prefix`, but with field numbers instead of field names. */
  readonly numberPrefix: string
  readonly jsonPrefix: string
  readonly ancestors: readonly protobuf.Type[]
}

function listMessageFields(messages: readonly protobuf.Type[], limit: FieldLimit): readonly ListedField[] {
  const fields: ListedField[] = []
  const visitedMessages = new Set<protobuf.Type>()
  const addFields = (
    message: protobuf.Type,
    { prefix, numberPrefix, jsonPrefix, ancestors }: FieldContext,
  ): void => {
    if (ancestors.includes(message)) return
    for (const field of message.fieldsArray) {
      if (!limit.admits({ depth: ancestors.length, fieldCount: fields.length })) return
      const defaultValue: unknown = field.options?.['default']
      fields.push({
        path: prefix + field.name,
        ...describeType(field),
        doc: field.comment ?? null,
        defaultValue: defaultValue === undefined ? null : JSON.stringify(defaultValue),
        aliases: [],
        wire: { number: field.id, path: `${numberPrefix}${field.id}`, jsonPath: jsonPrefix + field.jsonName },
        isRequired: field.required,
      })
      // A well-known type is one value: records show a Timestamp as a text, not as seconds and nanos.
      if (
        field.resolvedType instanceof protobuf.Type &&
        field.resolvedType.parent?.fullName !== '.google.protobuf'
      )
        addFields(field.resolvedType, {
          prefix: `${prefix}${field.name}.`,
          numberPrefix: `${numberPrefix}${field.id}.`,
          jsonPrefix: `${jsonPrefix}${field.jsonName}.`,
          ancestors: [...ancestors, message],
        })
    }
  }
  for (const [index, message] of messages.entries()) {
    if (visitedMessages.has(message)) continue
    // This includes the messages below the limit, so that the limit does not decide which ones get a prefix.
    const reachedMessages = new Set([message])
    for (const reached of reachedMessages) {
      visitedMessages.add(reached)
      for (const { resolvedType } of reached.fieldsArray)
        if (resolvedType instanceof protobuf.Type && !visitedMessages.has(resolvedType))
          reachedMessages.add(resolvedType)
    }
    const prefix = index === 0 ? '' : `${message.name}.`
    addFields(message, { prefix, numberPrefix: prefix, jsonPrefix: '', ancestors: [] })
  }
  return fields
}

function describeEnum({ values }: protobuf.Enum): Pick<ListedField, 'type' | 'signature'> {
  const symbols = Object.entries(values).map(([symbol, id], index) =>
    id === index ? symbol : `${symbol} = ${id}`,
  )
  return { type: `enum of ${symbols.length}`, signature: `enum ${symbols.join(', ')}` }
}

function describeType(field: protobuf.Field): Pick<ListedField, 'type' | 'signature'> {
  const { resolvedType } = field
  const name = resolvedType?.name ?? field.type
  const described =
    resolvedType instanceof protobuf.Enum ? describeEnum(resolvedType) : { type: name, signature: name }
  const withCardinality = (type: string) => {
    if (field instanceof protobuf.MapField) return `map of ${type}`
    if (field.repeated) return `array of ${type}`
    return field.required ? `${type}, required` : type
  }
  return { type: withCardinality(described.type), signature: withCardinality(described.signature) }
}

import protobuf from 'protobufjs'

/**
 * Returns the field names and enum value names that can appear when the given message types are decoded to ProtoJSON.
 * Returns null if the ProtoJSON can contain other strings that do not appear literally in the payload: base64 text,
 * field mask paths or extension names.
 */
export function protobufNames(messages: readonly protobuf.Type[]): readonly string[] | null {
  const names = new Set<string>()
  for (const message of messagesUsedBy(messages)) {
    if (message.fullName === '.google.protobuf.FieldMask') return null
    for (const field of message.fieldsArray) {
      const { resolvedType } = field
      if (field.type === 'bytes' || isExtension(field)) return null
      names.add(field.jsonName)
      if (!(resolvedType instanceof protobuf.Enum)) continue
      for (const name of Object.keys(resolvedType.values)) names.add(name)
      names.add(JSON.stringify(resolvedType.valuesOptions ?? {})) // an option can change the name in JSON
    }
  }
  return [...names]
}

/** Returns the declared names of the fields by their names in ProtoJSON, which camel case and `json_name` change. */
export function protobufFieldNames(messages: readonly protobuf.Type[]): Map<string, string[]> {
  const names = new Map<string, string[]>([['@type', []]])
  for (const { fieldsArray } of messagesUsedBy(messages))
    for (const { jsonName, name, protoName } of fieldsArray)
      names.set(jsonName, [...new Set([...(names.get(jsonName) ?? []), name, protoName])])
  return names
}

/** Returns the given message types and all message types that their fields use, directly or indirectly. */
export function messagesUsedBy(messages: readonly protobuf.Type[]): ReadonlySet<protobuf.Type> {
  const usedMessages = new Set(messages)
  for (const message of usedMessages)
    for (const { resolvedType } of message.fieldsArray)
      if (resolvedType instanceof protobuf.Type) usedMessages.add(resolvedType) // the outer loop will visit the added type
  return usedMessages
}

/** Returns true if the field is declared in an `extend` block. */
export function isExtension({ name, declaringField }: protobuf.Field): boolean {
  return Boolean(declaringField) || name.startsWith('.')
}

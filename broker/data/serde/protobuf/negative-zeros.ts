import type protobuf from 'protobufjs'
import { messagesUsedBy } from './protobuf-names.ts'

const markedFields = new WeakSet<protobuf.Field>()

/**
 * The ProtoJSON functions take -0 for the default of a field without presence, and drop it. The binary functions do not.
 * So these are generated first, and the floating-point fields then claim to have presence.
 */
export function keepNegativeZeros(types: readonly protobuf.Type[]): void {
  for (const type of messagesUsedBy(types)) {
    const fields = type.fieldsArray.filter(
      (field) => /^(float|double)$/.test(field.type) && !(field.hasPresence || field.repeated || field.map),
    )
    if (fields.length > 0) type.setup()
    for (const field of fields) markedFields.add(Object.defineProperty(field, 'hasPresence', { value: true }))
  }
}

/** True if the schema gives the field presence. */
export function hasPresence(field: protobuf.Field): boolean {
  return field.hasPresence && !markedFields.has(field)
}

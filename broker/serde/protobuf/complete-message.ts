import protobuf from 'protobufjs'
import { shortestFloat } from '../shortest-float.ts'

/**
 * Adds the default-valued fields that Protobuf omits, so that users and filters see all fields. Rounds 32-bit floats to
 * their shortest decimal form.
 */
export function completeMessage(type: protobuf.Type, json: unknown): unknown {
  const fields = fieldsOf(type)
  if (fields === null || !isObject(json)) return json
  const completedMessage: Record<string, unknown> = {}
  for (const { name, field, isAlwaysShown } of fields) {
    if (Object.hasOwn(json, name)) completedMessage[name] = completeField(field, json[name])
    else if (isAlwaysShown) completedMessage[name] = defaultOf(field)
  }
  // Copy the remaining keys too: extension fields have different names in JSON, so the loop above misses them.
  for (const name of Object.keys(json))
    if (!Object.hasOwn(completedMessage, name)) completedMessage[name] = json[name]
  return completedMessage
}

interface FieldInfo {
  readonly name: string
  readonly field: protobuf.Field
  readonly isAlwaysShown: boolean
}

/**
 * Caches the field properties of each message type. protobufjs recalculates them on each access, so without the cache
 * they would take most of the decoding time.
 */
const fieldsByType = new WeakMap<protobuf.Type, readonly FieldInfo[] | null>()

/** Returns the fields of a message type, or null for a well-known type, which has a special JSON format. */
function fieldsOf(type: protobuf.Type): readonly FieldInfo[] | null {
  const cachedFields = fieldsByType.get(type)
  if (cachedFields !== undefined) return cachedFields
  const fields = isWellKnown(type)
    ? null
    : type.fieldsArray.map((field) => ({
        name: field.jsonName,
        field,
        isAlwaysShown: showsDefaultIfMissing(field),
      }))
  fieldsByType.set(type, fields)
  return fields
}

function completeField(field: protobuf.Field, value: unknown): unknown {
  const { resolvedType } = field
  const isFloat = field.type === 'float'
  if (!isFloat && !(resolvedType instanceof protobuf.Type)) return value
  const completeValue = (item: unknown) => {
    if (resolvedType instanceof protobuf.Type) return completeMessage(resolvedType, item)
    return typeof item === 'number' ? Number(shortestFloat(item)) : item
  }
  if (Array.isArray(value) && field.repeated) return value.map(completeValue)
  if (field instanceof protobuf.MapField && isObject(value))
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, completeValue(item)]))
  return completeValue(value)
}

function showsDefaultIfMissing(field: protobuf.Field): boolean {
  if (field.repeated || field instanceof protobuf.MapField) return true
  return !(field.hasPresence || field.resolvedType instanceof protobuf.Type)
}

function defaultOf(field: protobuf.Field): unknown {
  const { type, resolvedType } = field
  if (field instanceof protobuf.MapField) return {}
  if (field.repeated) return []
  if (resolvedType instanceof protobuf.Enum) return resolvedType.valuesById[0] ?? 0
  if (type === 'bool') return false
  if (type === 'string' || type === 'bytes') return ''
  return type.endsWith('64') ? '0' : 0
}

/** True for Protobuf's well-known types. They have special JSON formats: for example, a Timestamp is a string. */
export function isWellKnown({ fullName }: protobuf.Type): boolean {
  return fullName.startsWith('.google.protobuf.')
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

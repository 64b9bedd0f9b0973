import protobuf from 'protobufjs'
import protojson from 'protobufjs/ext/protojson.js'
import { fieldsOf, isObject } from '../../../base/index.ts'
import { shortestFloat } from '../shortest-float.ts'
import { hasPresence } from './negative-zeros.ts'
import { isExtension } from './protobuf-names.ts'

/**
 * Adds the default-valued fields that Protobuf omits, so that users and filters see all fields. Rounds 32-bit floats to
 * their shortest decimal form. With `hasDeclaredDefaults`, also adds the optional fields that have `[default = …]`.
 */
export function fillMessageDefaults(
  type: protobuf.Type,
  json: unknown,
  hasDeclaredDefaults = false,
): unknown {
  const fields = getCachedFields(type)
  if (fields === null || !isObject(json)) return json
  const filledMessage: Record<string, unknown> = {}
  for (const { name, field, isAlwaysShown, declaredDefault } of fields) {
    if (Object.hasOwn(json, name))
      filledMessage[name] = fillFieldDefaults(field, json[name], hasDeclaredDefaults)
    else if (isAlwaysShown) filledMessage[name] = fieldDefaultValue(field)
    else if (hasDeclaredDefaults && declaredDefault !== undefined) filledMessage[name] = declaredDefault
  }
  // Copy the remaining keys too: extension fields have different names in JSON, so the loop above misses them.
  for (const name of Object.keys(json))
    if (!Object.hasOwn(filledMessage, name)) filledMessage[name] = json[name]
  return filledMessage
}

interface FieldInfo {
  readonly name: string
  readonly field: protobuf.Field
  readonly isAlwaysShown: boolean
  readonly declaredDefault: unknown
}

/**
 * Caches the field properties of each message type. protobufjs recalculates them on each access. Without the cache,
 * that would take most of the decoding time.
 */
const fieldsByType = new WeakMap<protobuf.Type, readonly FieldInfo[] | null>()

/** Returns the fields of a message type, or null for a well-known type, which has a special JSON format. */
function getCachedFields(type: protobuf.Type): readonly FieldInfo[] | null {
  const cachedFields = fieldsByType.get(type)
  if (cachedFields !== undefined) return cachedFields
  const fields = isWellKnown(type)
    ? null
    : type.fieldsArray.map((field) => ({
        name: field.jsonName,
        field,
        isAlwaysShown: showsDefaultIfMissing(field),
        declaredDefault: readDeclaredDefault(type, field),
      }))
  fieldsByType.set(type, fields)
  return fields
}

/** Returns the JSON value of `[default = …]`, or undefined. A member of a `oneof` that is not set does not exist. */
export function readDeclaredDefault(type: protobuf.Type, field: protobuf.Field): unknown {
  if (field.options?.['default'] === undefined || field.partOf || isExtension(field)) return undefined
  const json = protojson.toJson(type, { [field.name]: field.resolve().typeDefault })
  return fillFieldDefaults(field, fieldsOf(json)[field.jsonName], false)
}

function fillFieldDefaults(field: protobuf.Field, value: unknown, hasDeclaredDefaults: boolean): unknown {
  const { resolvedType } = field
  const isFloat = field.type === 'float'
  if (!isFloat && !(resolvedType instanceof protobuf.Type)) return value
  const fillValueDefaults = (item: unknown) => {
    if (resolvedType instanceof protobuf.Type)
      return fillMessageDefaults(resolvedType, item, hasDeclaredDefaults)
    return typeof item === 'number' && item !== 0 ? Number(shortestFloat(item)) : item
  }
  if (Array.isArray(value) && field.repeated) return value.map(fillValueDefaults)
  if (field instanceof protobuf.MapField && isObject(value))
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, fillValueDefaults(item)]))
  return fillValueDefaults(value)
}

function showsDefaultIfMissing(field: protobuf.Field): boolean {
  if (field.repeated || field instanceof protobuf.MapField) return true
  return !(hasPresence(field) || field.resolvedType instanceof protobuf.Type)
}

function fieldDefaultValue(field: protobuf.Field): unknown {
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

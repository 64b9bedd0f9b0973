/** Compares two versions of a `.proto` file. Protobuf identifies a field by its number, so a new name is no new field. */
import protobuf from 'protobufjs'
import { fieldsOf } from '../../base/objects.ts'
import type { JsonValue } from '../json-text/exact-json.ts'
import type { SchemaText } from '../schema-codec.ts'
import { fillMessageDefaults } from './fill-message-defaults.ts'
import { parseProtoFile } from './parse-protobuf.ts'

/** Limits the walk, because messages can be shared and recursive. */
const MAX_COMPARED_MESSAGES = 10_000
const MAX_DEPTH = 12

interface AddedField {
  /** The JSON names. It passes lists, and ends at maps. */
  readonly path: readonly string[]
  readonly value: JsonValue
}

/** Returns the fields that only `reader` has, and for which it reads a default in the records of `writer`. */
export function listAddedFields(writer: SchemaText, reader: SchemaText): AddedField[] {
  const latestMessages = listMessageTypes(reader)
  const queue = listRootMessages(writer).flatMap((old) => {
    const latest = latestMessages.find(({ fullName }) => fullName === old.fullName)
    return latest === undefined ? [] : { old, latest, path: [] as readonly string[] }
  })
  const added: AddedField[] = []
  for (const { old, latest, path } of queue) {
    const defaults = fieldsOf(fillMessageDefaults(latest, {}, true))
    for (const { id, jsonName, map, resolvedType } of latest.fieldsArray) {
      const oldField = old.fieldsById[id]
      const oldType = oldField?.resolvedType
      const canDescend = !map && queue.length < MAX_COMPARED_MESSAGES && path.length < MAX_DEPTH
      if (oldField === undefined && Object.hasOwn(defaults, jsonName))
        added.push({ path: [...path, jsonName], value: defaults[jsonName] as JsonValue }) // safe: Protobuf's JSON form
      else if (canDescend && oldType instanceof protobuf.Type && resolvedType instanceof protobuf.Type)
        queue.push({ old: oldType, latest: resolvedType, path: [...path, jsonName] })
    }
  }
  return added
}

function listMessageTypes({ text, references }: SchemaText): protobuf.Type[] {
  return parseProtoFile(text, references).types.filter((type) => type instanceof protobuf.Type)
}

/** The id of a schema does not say which message a record has. One that another message contains is taken for a part. */
function listRootMessages(schema: SchemaText): protobuf.Type[] {
  const messages = listMessageTypes(schema)
  const parts = new Set(
    messages.flatMap((message) =>
      message.fieldsArray.map(({ resolvedType }) => resolvedType).filter((type) => type !== message),
    ),
  )
  return messages.filter((message) => !parts.has(message))
}

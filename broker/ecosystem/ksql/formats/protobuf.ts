/** Writes rows as Protobuf. Without a nullable representation, null is written as the default. */
import protobuf from 'protobufjs'
import { fieldsOf } from '../../../base/index.ts'
import {
  allMessages,
  compileMessage,
  parseProtoFile,
  type Schema,
  type SchemaText,
  toObject,
} from '../../../data/serde/index.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { type Row, type SqlField, structOf } from '../types/sql-type.ts'
import { createValueWriter } from './connect-data.ts'

/** Returns the message with the name, or else the first one. @throws KsqlError. */
export function findMessage({ text, references }: SchemaText, name: string | undefined) {
  const file = parseProtoFile(text, references)
  const messages = allMessages(file.types)
  const message =
    messages.find((type) => type.fullName.slice(1) === name || type.name === name) ?? messages[0]
  if (message === undefined) throw new KsqlError('The Protobuf schema has no message.')
  return { file, message, ...compileMessage(message, new Map()) }
}

/** Returns the encoder of a message, without message indexes. */
export function createMessageWriter(
  columns: readonly SqlField[],
  message: protobuf.Type,
  schema: Schema,
): (row: Row) => Uint8Array {
  const lenient = withOptionalFields(schema)
  const convert = createValueWriter(structOf(columns), lenient)
  return (row) =>
    message.encode(message.fromObject(wrapValues(message, toObject(lenient, convert(row))))).finish()
}

function withOptionalFields(schema: Schema): Schema {
  if (schema.type === 'array') return { ...schema, items: withOptionalFields(schema.items) }
  if (schema.type === 'map') return { ...schema, values: withOptionalFields(schema.values) }
  if (schema.type !== 'struct') return schema
  return {
    ...schema,
    fields: schema.fields.map((field) => ({
      name: field.name,
      schema: { ...withOptionalFields(field.schema), optional: true },
    })),
  }
}

/** Puts each value of a wrapper type into its message. */
function wrapValues(type: protobuf.Type, value: unknown): Record<string, unknown> {
  if (/^\.google\.protobuf\.\w+Value$/.test(type.fullName)) return { value }
  const object: Record<string, unknown> = fieldsOf(value)
  for (const { name, resolvedType, repeated, map } of type.fieldsArray) {
    if (!(resolvedType instanceof protobuf.Type) || !Object.hasOwn(object, name)) continue
    const wrap = (item: unknown) => wrapValues(resolvedType, item)
    if (map)
      object[name] = Object.fromEntries(
        Object.entries(fieldsOf(object[name])).map(([key, item]) => [key, wrap(item)]),
      )
    else object[name] = repeated ? [object[name]].flat().map(wrap) : wrap(object[name])
  }
  return object
}

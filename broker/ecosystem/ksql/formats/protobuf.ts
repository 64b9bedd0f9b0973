/** Protobuf schemas for columns, and the writer. Without a nullable representation, null is written as the default. */
import protobuf from 'protobufjs'
import { toObject } from '../../../serde/model/protobuf-format.ts'
import { compileMessage } from '../../../serde/model/protobuf-reader.ts'
import type { Schema } from '../../../serde/model/schema.ts'
import { checkFieldName, toTypeName } from '../../../serde/model/schema-format.ts'
import { allMessages } from '../../../serde/protobuf/message-indexes.ts'
import { parseProtoFile } from '../../../serde/protobuf/parse-protobuf.ts'
import type { SchemaText } from '../../../serde/schema-codec.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { formatType, type Row, type SqlField, type SqlType, structOf } from '../types/sql-type.ts'
import { createValueWriter } from './connect-data.ts'
import type { FormatSpec } from './format.ts'

/** The scalar and its wrapper, or a message and its import. */
const SCALARS: Partial<Record<SqlType['kind'], readonly [string, string]>> = {
  BOOLEAN: ['bool', 'Bool'],
  INTEGER: ['int32', 'Int32'],
  BIGINT: ['int64', 'Int64'],
  DOUBLE: ['double', 'Double'],
  STRING: ['string', 'String'],
  BYTES: ['bytes', 'Bytes'],
}
const MESSAGES: Partial<Record<SqlType['kind'], readonly [string, string]>> = {
  DECIMAL: ['confluent.type.Decimal', 'confluent/type/decimal.proto'],
  DATE: ['google.type.Date', 'google/type/date.proto'],
  TIME: ['google.type.TimeOfDay', 'google/type/timeofday.proto'],
  TIMESTAMP: ['google.protobuf.Timestamp', 'google/protobuf/timestamp.proto'],
}

interface File {
  readonly imports: Set<string>
  readonly nullable: FormatSpec['nullableRepresentation']
  messageCount: number
}

/** Returns the `.proto` file for the columns. @throws KsqlError. */
export function createProtoText({ columns, schemaFullName, nullableRepresentation }: FormatSpec): string {
  const parts = toTypeName(schemaFullName ?? 'ConnectDefault1').split('.')
  const file: File = { imports: new Set(), nullable: nullableRepresentation, messageCount: 1 }
  const message = toMessage(parts.pop() ?? '', columns, file)
  const imports = [...file.imports].sort().map((path) => `import "${path}";`)
  return [
    'syntax = "proto3";',
    ...(parts.length > 0 ? [`package ${parts.join('.')};`] : []),
    '',
    ...(imports.length > 0 ? [...imports, ''] : []),
    ...message,
    '',
  ].join('\n')
}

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
  const object: Record<string, unknown> = Object(value)
  for (const { name, resolvedType, repeated, map } of type.fieldsArray) {
    if (!(resolvedType instanceof protobuf.Type) || !Object.hasOwn(object, name)) continue
    const wrap = (item: unknown) => wrapValues(resolvedType, item)
    if (map)
      object[name] = Object.fromEntries(
        Object.entries(Object(object[name])).map(([key, item]) => [key, wrap(item)]),
      )
    else object[name] = repeated ? Array.from(Object(object[name]), wrap) : wrap(object[name])
  }
  return object
}

function toMessage(name: string, fields: readonly SqlField[], file: File): string[] {
  const nested: string[] = []
  const lines = fields.map(({ name: fieldName, type }, index) => {
    const item = type.kind === 'ARRAY' ? type.item : type.kind === 'MAP' ? type.value : type
    if (item.kind === 'ARRAY' || item.kind === 'MAP')
      throw new KsqlError(`Protobuf cannot hold ${formatType(type)}. Put the inner collection into a STRUCT.`)
    const [scalar, wrapper] = SCALARS[item.kind] ?? []
    let [typeName, path] = MESSAGES[item.kind] ?? [scalar ?? '', undefined]
    if (item.kind === 'STRUCT') {
      file.messageCount += 1
      typeName = `ConnectDefault${file.messageCount}`
      nested.push(...toMessage(typeName, item.fields, file))
    } else if (scalar !== undefined && item === type && file.nullable !== undefined)
      [typeName, path] =
        file.nullable === 'OPTIONAL'
          ? [`optional ${scalar}`, undefined]
          : [`google.protobuf.${wrapper}Value`, 'google/protobuf/wrappers.proto']
    if (path !== undefined) file.imports.add(path)
    if (item.kind === 'DECIMAL') file.imports.add('confluent/meta.proto')
    const option =
      item.kind === 'DECIMAL'
        ? ` [(confluent.field_meta) = { params: [{ key: "precision", value: "${item.precision}" }, { key: "scale", value: "${item.scale}" }] }]`
        : ''
    const label =
      type.kind === 'ARRAY'
        ? `repeated ${typeName}`
        : type.kind === 'MAP'
          ? `map<string, ${typeName}>`
          : typeName
    return `${label} ${checkFieldName(fieldName)} = ${index + 1}${option};`
  })
  return [`message ${name} {`, ...[...lines, ...nested].map((line) => `  ${line}`), '}']
}

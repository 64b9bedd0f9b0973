/** Writes the `.proto` file for a struct. Fields are numbered in their order. */
import { DataError } from './data-error.ts'
import { type Field, isUint64, LOGICAL_NAMES, type Schema, type StructSchema } from './schema.ts'
import { checkFieldName, toTypeName } from './schema-format.ts'

const SCALARS = {
  int8: 'int32',
  int16: 'int32',
  int32: 'int32',
  int64: 'int64',
  float32: 'float',
  float64: 'double',
  boolean: 'bool',
  string: 'string',
  bytes: 'bytes',
}

/** The message and its import for each logical type. */
const LOGICAL_TYPES: Readonly<Record<string, readonly [string, string]>> = {
  [LOGICAL_NAMES.decimal]: ['confluent.type.Decimal', 'confluent/type/decimal.proto'],
  [LOGICAL_NAMES.date]: ['google.type.Date', 'google/type/date.proto'],
  [LOGICAL_NAMES.time]: ['google.type.TimeOfDay', 'google/type/timeofday.proto'],
  [LOGICAL_NAMES.timestamp]: ['google.protobuf.Timestamp', 'google/protobuf/timestamp.proto'],
}

/** Without the name of such a type, a sink could not tell a date from a number. */
const KEPT_NAME = /^io\.debezium\.(time\.\w+|data\.(Bits|VariableScaleDecimal))$/

interface ProtoOptions {
  /** Streaming SQL numbers nested messages, and Connect names them after their field. A renamed message would be incompatible with registered versions. */
  readonly dialect: 'connect' | 'sql'
  /** How an optional scalar holds null. Without it, null is written as the default. */
  readonly nullable: 'OPTIONAL' | 'WRAPPER' | undefined
}

interface File extends ProtoOptions {
  readonly imports: Set<string>
  messageCount: number
}

/** @throws DataError. */
export function createProtoText(
  { name, fields }: Pick<StructSchema, 'name' | 'fields'>,
  options: ProtoOptions,
): string {
  const parts = toTypeName(name ?? 'ConnectDefault1').split('.')
  const file: File = { ...options, imports: new Set(), messageCount: 1 }
  const message = toMessage(parts.pop() ?? '', fields, file)
  const imports = [...file.imports].sort().map((path) => `import "${path}";`)
  return [
    'syntax = "proto3";',
    ...(parts.length > 0 ? [`package ${parts.join('.')};`] : []),
    ...(imports.length > 0 && options.dialect === 'sql' ? [''] : []),
    ...imports,
    '',
    ...message,
    '',
  ].join('\n')
}

function toMessage(name: string, fields: readonly Field[], file: File): string[] {
  const nested: string[] = []
  const lines = fields.map(({ name: fieldName, schema }, index) => {
    const item = schema.type === 'array' ? schema.items : schema.type === 'map' ? schema.values : schema
    if (item.type === 'array' || item.type === 'map')
      throw new DataError(
        `Protobuf cannot hold the field ${fieldName}: it nests arrays or maps. Put the inner collection into a struct.`,
      )
    if (schema.type === 'map' && schema.keys.type !== 'string')
      throw new DataError(`Protobuf cannot hold the field ${fieldName}: it has keys that are no strings.`)
    const [logicalType, path] = LOGICAL_TYPES[item.name ?? ''] ?? []
    if (path !== undefined) file.imports.add(path)
    const scalar = item.type === 'struct' ? '' : isUint64(item) ? 'uint64' : SCALARS[item.type]
    let type: string
    if (item.type === 'struct') {
      file.messageCount += 1
      type = file.dialect === 'sql' ? `ConnectDefault${file.messageCount}` : `${fieldName}_Message`
      nested.push(...toMessage(type, item.fields, file))
    } else
      type = logicalType ?? (item === schema && item.optional === true ? toNullable(scalar, file) : scalar)
    const label =
      schema.type === 'array' ? `repeated ${type}` : schema.type === 'map' ? `map<string, ${type}>` : type
    return `${label} ${checkFieldName(fieldName)} = ${index + 1}${toOption(item, file)};`
  })
  return [`message ${name} {`, ...[...lines, ...nested].map((line) => `  ${line}`), '}']
}

function toNullable(scalar: string, { nullable, imports }: File): string {
  if (nullable !== 'WRAPPER') return nullable === undefined ? scalar : `optional ${scalar}`
  imports.add('google/protobuf/wrappers.proto')
  return `google.protobuf.${scalar.charAt(0).toUpperCase()}${scalar.slice(1)}Value`
}

function toOption({ name, parameters = {} }: Schema, { dialect, imports }: File): string {
  const keepsName = dialect === 'connect' && KEPT_NAME.test(name ?? '')
  if (name !== LOGICAL_NAMES.decimal && !keepsName) return ''
  imports.add('confluent/meta.proto')
  if (keepsName) return ` [(confluent.field_meta) = { params: [{ key: "connect.name", value: "${name}" }] }]`
  const precision =
    dialect === 'sql' ? `{ key: "precision", value: "${parameters['connect.decimal.precision']}" }, ` : ''
  return ` [(confluent.field_meta) = { params: [${precision}{ key: "scale", value: "${Number(parameters['scale'])}" }] }]`
}

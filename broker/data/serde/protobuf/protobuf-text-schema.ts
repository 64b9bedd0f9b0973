import protobuf from 'protobufjs'
import { TYPE_PHRASES } from '../../../model/index.ts'
import { DECIMAL_NAME, VARIABLE_DECIMAL_NAME } from '../model/connect-types.ts'
import { definitionRef, type TextSchema } from '../text-schema.ts'
import { readFieldParameters } from './field-parameters.ts'

/** Returns a JSON Schema that describes the ProtoJSON form of a message type. */
export function protobufTextSchema(type: protobuf.Type): TextSchema {
  const definitions: Record<string, TextSchema> = {}
  return { ...describeMessage(type, definitions), definitions }
}

/** Connect's converter writes a decimal as this message of `value`, `precision` and `scale`. */
const CONFLUENT_DECIMAL = '.confluent.type.Decimal'
const UNSCALED_PARAMETERS: Readonly<Record<string, string>> = { 'connect.name': DECIMAL_NAME, scale: '0' }

const INT64_SCHEMA: TextSchema = { type: ['string', 'integer'], examples: ['0'] }

/** The well-known types, which have special JSON formats. */
const WELL_KNOWN_TYPE_SCHEMAS: Readonly<Record<string, TextSchema>> = {
  Timestamp: {
    type: 'string',
    format: 'date-time',
    description: 'timestamp',
    examples: ['2026-01-01T00:00:00Z'],
  },
  Duration: { type: 'string', description: TYPE_PHRASES.duration, examples: ['1.5s'] },
  FieldMask: { type: 'string', description: 'names of fields, separated by commas' },
  Empty: { type: 'object', properties: {} },
  Struct: { type: 'object', description: 'any JSON object' },
  ListValue: { type: 'array', description: 'any JSON list' },
  Value: { description: 'any JSON value' },
  Any: { type: 'object', properties: { '@type': { type: 'string' } }, required: ['@type'] },
  BoolValue: { type: ['boolean', 'null'] },
  StringValue: { type: ['string', 'null'] },
  BytesValue: { type: ['string', 'null'], description: 'text, UUID or base64' },
  Int32Value: { type: ['integer', 'null'] },
  UInt32Value: { type: ['integer', 'null'] },
  Int64Value: INT64_SCHEMA,
  UInt64Value: INT64_SCHEMA,
  FloatValue: { type: ['number', 'null'] },
  DoubleValue: { type: ['number', 'null'] },
}

function describeMessage(type: protobuf.Type, definitions: Record<string, TextSchema>): TextSchema {
  const { fullName } = type
  if (fullName.startsWith('.google.protobuf.'))
    return WELL_KNOWN_TYPE_SCHEMAS[type.name] ?? { type: 'object' }
  if (!Object.hasOwn(definitions, fullName)) {
    definitions[fullName] = {} // a placeholder that stops the recursion if the message contains itself
    definitions[fullName] = {
      type: 'object',
      properties: Object.fromEntries(
        type.fieldsArray.map((field) => [field.jsonName, describeField(field, definitions)]),
      ),
      additionalProperties: false,
      // Their fields, such as a month, have limits that the schema does not state.
      ...(fullName.startsWith('.google.type.') && { 'connect.name': fullName.slice(1) }),
      ...(fullName === CONFLUENT_DECIMAL && { 'connect.name': VARIABLE_DECIMAL_NAME }),
    }
  }
  return { $ref: definitionRef(fullName) }
}

function describeField(field: protobuf.Field, definitions: Record<string, TextSchema>): TextSchema {
  const { comment, partOf } = field
  const isUnscaled = field.fullName === `${CONFLUENT_DECIMAL}.value`
  const {
    'connect.name': name,
    'connect.type': smallType,
    ...parameters
  } = isUnscaled ? UNSCALED_PARAMETERS : readFieldParameters(field)
  const connectType = smallType ?? (field.type === 'bytes' || field.type === 'int32' ? field.type : undefined)
  const valueSchema: TextSchema = {
    ...describeType(field, definitions),
    ...(name !== undefined && { 'connect.name': name, 'connect.parameters': parameters }),
    ...((name ?? smallType) !== undefined && connectType !== undefined && { 'connect.type': connectType }),
  }
  const oneofDescription =
    partOf === null || partOf.name.startsWith('_') ? null : `Part of the oneof ${partOf.name}.`
  const description = [comment, oneofDescription, valueSchema.description].filter((text) => text).join(' ')
  // Only one field of a `oneof` can have a value, so a generated sample message includes only the first field.
  const isOmittedFromSample = oneofDescription !== null && partOf?.fieldsArray[0] !== field
  const schema =
    field instanceof protobuf.MapField
      ? { type: 'object', additionalProperties: valueSchema }
      : field.repeated
        ? { type: 'array', items: valueSchema }
        : valueSchema
  return {
    ...schema,
    ...(description === '' ? {} : { description }),
    ...(isOmittedFromSample ? { isInSample: false } : {}),
  }
}

function describeType(
  { type, resolvedType }: protobuf.Field,
  definitions: Record<string, TextSchema>,
): TextSchema {
  if (resolvedType instanceof protobuf.Type) return describeMessage(resolvedType, definitions)
  if (resolvedType instanceof protobuf.Enum) return { enum: Object.keys(resolvedType.values) }
  if (type === 'bool') return { type: 'boolean' }
  if (type === 'string') return { type: 'string' }
  if (type === 'bytes') return { type: 'string', description: 'text, UUID or base64' }
  if (type.endsWith('64')) return { ...INT64_SCHEMA, description: type }
  return { type: type === 'float' || type === 'double' ? 'number' : 'integer', description: type }
}

import { TYPE_PHRASES } from '../../../model/index.ts'
import type { JsonValue } from '../json-text/exact-json.ts'
import { definitionRef, type TextSchema } from '../text-schema.ts'
import {
  type AvroType,
  type FixedType,
  nameOfType,
  type PrimitiveType,
  type RecordField,
  type RecordType,
} from './avro-type.ts'
import { defaultText } from './compile-reader.ts'
import { formatTime, type TimeType } from './logical-time.ts'
import { hasWrappers } from './union-text.ts'

/** Converts an Avro type to a JSON schema that describes its decoded values. */
export function avroTextSchema(type: AvroType): TextSchema {
  const definitions: Record<string, TextSchema> = {}
  const schema = describeType(type, definitions)
  return { ...schema, definitions }
}

/** A logical type that the text shows in its own form, such as a time, needs no name: the codec checks its values. */
function describeType(type: AvroType, definitions: Record<string, TextSchema>): TextSchema {
  const schema = describeKind(type, definitions)
  if (type.kind === 'union' || ('logical' in type && type.logical !== undefined)) return schema
  if (type.kind === 'record' && type.isVariableDecimal) return schema
  const {
    'connect.name': connectName,
    logicalType,
    'connect.type': smallType,
    'connect.parameters': parameters,
  } = type.properties ?? {}
  const name = connectName ?? logicalType
  if (typeof name !== 'string' && typeof smallType !== 'string') return schema
  return {
    ...schema,
    ...(typeof name === 'string' && { 'connect.name': name }),
    'connect.type': typeof smallType === 'string' ? smallType : (CONNECT_TYPES[type.kind] ?? 'other'),
    'connect.parameters': parameters,
  }
}

const CONNECT_TYPES: Partial<Record<AvroType['kind'], string>> = {
  int: 'int32',
  long: 'int64',
  string: 'string',
  record: 'struct',
}

function describeKind(type: AvroType, definitions: Record<string, TextSchema>): TextSchema {
  switch (type.kind) {
    case 'null':
    case 'boolean':
      return { type: type.kind }
    case 'int':
    case 'long':
      return type.logical?.name === 'time'
        ? describeTime(type.logical)
        : { type: 'integer', description: type.kind }
    case 'float':
    case 'double':
      return { type: 'number', description: type.kind }
    case 'string':
      return type.logical?.name === 'uuid'
        ? { type: 'string', format: 'uuid', description: 'UUID', examples: [EXAMPLE_UUID] }
        : { type: 'string' }
    case 'bytes':
    case 'fixed':
      return describeBytes(type)
    case 'enum':
      return { enum: type.symbols, description: `enum ${type.fullName}` }
    case 'array':
      return { type: 'array', items: describeType(type.items, definitions) }
    case 'map':
      return { type: 'object', additionalProperties: describeType(type.values, definitions) }
    case 'union':
      return {
        anyOf: type.branches.map((branch) => {
          const schema = describeType(branch, definitions)
          if (branch.kind === 'null' || !hasWrappers(type)) return schema
          const name = nameOfType(branch)
          return { type: 'object', properties: { [name]: schema }, required: [name] }
        }),
      }
    case 'record':
      if (type.isVariableDecimal) return { type: 'number', description: 'decimal' }
      if (!Object.hasOwn(definitions, type.fullName)) {
        definitions[type.fullName] = {} // a placeholder that stops the recursion if the record contains itself
        definitions[type.fullName] = describeRecord(type, definitions)
      }
      return { $ref: definitionRef(type.fullName) }
  }
}

function describeRecord({ fields }: RecordType, definitions: Record<string, TextSchema>): TextSchema {
  return {
    type: 'object',
    properties: Object.fromEntries(
      fields.map((field) => {
        const schema = describeType(field.type, definitions)
        const description = [field.doc, schema.description].filter((text) => text !== undefined).join(' ')
        return [
          field.name,
          { ...schema, ...(description === '' ? {} : { description }), ...describeDefault(field) },
        ]
      }),
    ),
    required: fields.filter(({ defaultValue }) => defaultValue === undefined).map(({ name }) => name),
    additionalProperties: false,
  }
}

function describeDefault(field: RecordField): Pick<TextSchema, 'default'> {
  if (field.defaultValue === undefined) return {}
  return { default: JSON.parse(defaultText(field)) as JsonValue } // `defaultText` always returns valid JSON
}

const EXAMPLE_UUID = '00000000-0000-4000-8000-000000000000'
const EXAMPLE_EPOCH_SECONDS = 1_767_225_600

const TIME_DESCRIPTIONS = {
  date: 'date',
  time: 'time of day',
  timestamp: 'timestamp',
  local: 'timestamp without a time zone',
} as const

const TIME_FORMATS = {
  date: 'date',
  time: 'time-local',
  timestamp: 'date-time',
  local: 'date-time-local',
} as const

function describeTime(time: TimeType): TextSchema {
  const value =
    time.kind === 'date' ? EXAMPLE_EPOCH_SECONDS / 86_400 : time.kind === 'time' ? 0 : EXAMPLE_EPOCH_SECONDS
  const example = formatTime(value * (time.kind === 'date' ? 1 : 10 ** time.fractionDigits), time)
  return {
    type: ['string', 'integer'],
    format: TIME_FORMATS[time.kind],
    description: TIME_DESCRIPTIONS[time.kind],
    examples: [example],
  }
}

function describeBytes(type: PrimitiveType | FixedType): TextSchema {
  const { logical } = type
  const sizeBytes = type.kind === 'fixed' ? type.sizeBytes : 0
  if (logical?.name === 'decimal')
    return { type: 'number', description: `decimal(${logical.precision}, ${logical.scale})` }
  if (logical?.name === 'uuid')
    return { type: 'string', format: 'uuid', description: 'UUID', examples: [EXAMPLE_UUID] }
  if (logical?.name === 'duration') return { type: 'string', description: 'duration', examples: ['P0M1DT0S'] }
  return {
    type: 'string',
    description: sizeBytes === 0 ? TYPE_PHRASES.avroBytes : `${sizeBytes} ${TYPE_PHRASES.avroBytes}`,
    examples: ['\u0000'.repeat(sizeBytes)],
  }
}

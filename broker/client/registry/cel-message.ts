/** Reads a payload as the variable `message` of a CEL rule, with the types that Confluent's Python serializers give it. */
import { type CelInput, celMap, celUint } from '@bufbuild/cel'
import { create } from '@bufbuild/protobuf'
import { DurationSchema, TimestampSchema } from '@bufbuild/protobuf/wkt'
import protobuf from 'protobufjs'
import { fieldsOf } from '../../base/index.ts'
import { type JsonNode, parseJsonNode } from '../../data/index.ts'
import {
  type AvroType,
  Decimal,
  nameOfType,
  openAvroCodec,
  parseAvroSchema,
  parseProtoFile,
  readMessageType,
  type SchemaText,
  shiftDecimal,
} from '../../data/serde/index.ts'
import { toCelDecimal } from './cel-decimals.ts'

/** Returns the reader for payloads without a frame. */
export function createMessageReader(schema: SchemaText): (payload: Buffer) => CelInput {
  if (schema.type === 'JSON') return (payload) => fromJson(parseJsonNode(payload.toString()), undefined)
  if (schema.type === 'AVRO') {
    const [type, codec] = [parseAvroSchema(schema), openAvroCodec(schema, schema, true)]
    return (payload) => fromJson(parseJsonNode(codec.decode(payload)), type)
  }
  const file = parseProtoFile(schema.text, schema.references)
  return (payload) => {
    const { type, end } = readMessageType(file, payload)
    return fromMessage(type, type.decode(payload.subarray(end)))
  }
}

/** With a type, the node is in Avro's JSON encoding. */
function fromJson(node: JsonNode, type: AvroType | undefined): CelInput {
  const isFloat = type?.kind === 'float' || type?.kind === 'double'
  switch (node.kind) {
    case 'null':
      return null
    case 'boolean':
      return node.value
    case 'string':
      if (isFloat) return Number(node.value)
      if (type?.kind !== 'bytes' && type?.kind !== 'fixed') return node.value
      return type.logical?.name === 'decimal'
        ? toCelDecimal(Decimal.fromBytes(Buffer.from(node.value, 'latin1'), type.logical.scale))
        : Buffer.from(node.value, 'latin1')
    case 'number': {
      if (isFloat || /[.e]/i.test(node.text)) return Number(node.text)
      const logical = type?.kind === 'long' ? type.logical : undefined
      if (
        logical?.name !== 'time' ||
        logical.kind === 'time' ||
        type?.kind !== 'long' ||
        !type.properties?.['logicalType']
      )
        return BigInt(node.text)
      const nanos = shiftDecimal(BigInt(node.text), 9 - logical.fractionDigits, 'floor')
      const seconds = shiftDecimal(nanos, -9, 'floor')
      return create(TimestampSchema, { seconds, nanos: Number(nanos - seconds * 1_000_000_000n) })
    }
    case 'array':
      return node.items.map((item) => fromJson(item, type?.kind === 'array' ? type.items : undefined))
    case 'object': {
      const entries = node.entries.map(
        ({ key, value }) => [key, fromJson(value, findChildType(type, key))] as const,
      )
      return type?.kind === 'union' ? (entries[0]?.[1] ?? null) : toMap(entries)
    }
  }
}

function findChildType(type: AvroType | undefined, key: string): AvroType | undefined {
  if (type?.kind === 'union') return type.branches.find((branch) => nameOfType(branch) === key)
  if (type?.kind === 'record') return type.fields.find(({ name }) => name === key)?.type
  return type?.kind === 'map' ? type.values : undefined
}

/** The library would take a field that is null as absent. */
function toMap(entries: readonly (readonly [string, CelInput])[]): CelInput {
  const map = new Map(entries)
  return Object.assign(celMap(map), { has: (key: unknown) => typeof key === 'string' && map.has(key) })
}

/** As in CEL, a field that is not set has its default, and `has` is false for it. */
class MessageFields extends Map<string, CelInput> {
  findDefault: (name: string) => CelInput | undefined = () => undefined

  override get(name: string): CelInput | undefined {
    return this.has(name) ? super.get(name) : this.findDefault(name)
  }
}

function fromMessage(type: protobuf.Type, message: unknown): CelInput {
  const values = fieldsOf(message ?? type.create())
  const read = (field: protobuf.Field | undefined) => field && fromField(field, values[field.name])
  const [, knownName = ''] = /^\.google\.protobuf\.(\w+)$/.exec(type.fullName) ?? []
  if (knownName === 'Timestamp' || knownName === 'Duration')
    return create(knownName === 'Duration' ? DurationSchema : TimestampSchema, {
      seconds: BigInt(String(values['seconds'])),
      nanos: Number(values['nanos']),
    })
  if (type.fullName === '.confluent.type.Decimal') {
    const bytes = values['value'] instanceof Uint8Array ? values['value'] : []
    return toCelDecimal(Decimal.fromBytes(Buffer.from(bytes), Number(values['scale'])))
  }
  if (knownName.endsWith('Value') && 'value' in type.fields)
    return message ? (read(type.fields['value']) ?? null) : null
  const isSet = ({ name, repeated, map, hasPresence, resolvedType, typeDefault }: protobuf.Field) =>
    repeated || map
      ? Object.keys(values[name] ?? {}).length > 0
      : Object.hasOwn(values, name) &&
        (hasPresence || resolvedType instanceof protobuf.Type || String(values[name]) !== String(typeDefault))
  const fields = new MessageFields(
    type.fieldsArray.filter(isSet).map((field) => [field.name, read(field) ?? null]),
  )
  fields.findDefault = (name) => read(type.fieldsArray.find((field) => field.name === name))
  return Object.assign(celMap(fields), { has: (name: unknown) => fields.has(String(name)) })
}

function fromField(field: protobuf.Field, value: unknown): CelInput {
  const { resolvedType, type, typeDefault } = field
  const read = (item: unknown): CelInput => {
    if (resolvedType instanceof protobuf.Type) return fromMessage(resolvedType, item)
    if (type === 'bytes') return item instanceof Uint8Array ? item : new Uint8Array()
    return type === 'float' || type === 'double'
      ? Number(item ?? typeDefault)
      : fromScalar(type, String(item ?? typeDefault ?? ''))
  }
  if (!(field instanceof protobuf.MapField))
    return field.repeated && Array.isArray(value) ? value.map(read) : read(value)
  // protobufjs keeps a key of 64 bits as eight characters.
  const toKey = (key: string) =>
    field.keyType.endsWith('64')
      ? Buffer.from(key, 'latin1')[isUnsigned(field.keyType) ? 'readBigUInt64LE' : 'readBigInt64LE']()
      : fromScalar(field.keyType, key)
  return new Map(Object.entries(fieldsOf(value)).map(([key, item]) => [toKey(key), read(item)]))
}

function fromScalar(type: string, text: string) {
  if (type === 'string') return text
  if (type === 'bool') return text === 'true'
  return isUnsigned(type) ? celUint(BigInt(text)) : BigInt(text)
}

function isUnsigned(type: string): boolean {
  return /^(uint|fixed)(32|64)$/.test(type)
}

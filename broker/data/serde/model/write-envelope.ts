/**
 * The reverse of `connect-envelope.ts`: writes a readable payload as Connect's JsonConverter would. That converter checks
 * little when it reads: 3000000000 in an `int32` becomes -1294967296, and 1.5 becomes 1. So everything is checked here.
 */
import { fieldsOf } from '../../../base/index.ts'
import { getJsonProperty, type JsonNode, parseJsonNode } from '../../json/json-node.ts'
import { PayloadError } from '../../payload-error.ts'
import { parseLogicalTime } from '../avro/logical-time.ts'
import { isJson } from '../text-decoder.ts'
import { Decimal } from '../values/decimal.ts'
import { toConnectType } from './connect-envelope.ts'
import { DataError } from './data-error.ts'

/** The JSON type of each type of Connect. The others are numbers, except for a map, which has two forms. */
const JSON_KINDS: Readonly<Record<string, JsonNode['kind']>> = {
  string: 'string',
  bytes: 'string',
  boolean: 'boolean',
  struct: 'object',
  array: 'array',
}
const INTEGER_BITS: Readonly<Record<string, number>> = { int8: 8, int16: 16, int32: 32, int64: 64 }
const TIME_NAME = 'org.apache.kafka.connect.data.Time'
const DAY_MS = 86_400_000n
const DECIMAL_TEXT = /^-?\d+(?:\.\d+)?$/

/** How the producers of a topic write their envelopes. */
export interface Envelope {
  /** An envelope with the schema. Its payload is replaced. */
  readonly model: string
  /** With `decimal.format=NUMERIC`, the converter writes decimals as numbers, and otherwise as Base64. */
  readonly hasNumericDecimals: boolean
}

interface Writer extends Pick<Envelope, 'hasNumericDecimals'> {
  /** The text that the nodes refer to. */
  readonly text: string
  /** What the model has in the place of the node. */
  readonly stored: JsonNode | undefined
}

/**
 * Returns the envelope with another payload. Its fields get the order of the schema, because a key must have the same bytes
 * every time. @throws PayloadError if the converter would refuse the payload, or read another one.
 */
export function writeEnvelope({ model, hasNumericDecimals }: Envelope, payloadText: string): string {
  const { schema, payload } = parseEnvelope(model)
  // The table shows a string without its quotation marks.
  const isBareString =
    fieldsOf(schema)['type'] === 'string' && !(payloadText.startsWith('"') && isJson(payloadText))
  const text = isBareString ? JSON.stringify(payloadText) : payloadText
  const written = write(parseJsonNode(text), schema, { text, hasNumericDecimals, stored: payload })
  return model.slice(0, payload.start) + written + model.slice(payload.end)
}

/**
 * Returns the envelope for `text`, which is the readable form of the envelope `stored` after a change. The change can include the
 * schema. @throws like `writeEnvelope`.
 */
export function rewriteEnvelope(stored: string, text: string): string {
  const [from, to] = [parseEnvelope(stored).payload, parseEnvelope(text).payload]
  const model = text.slice(0, to.start) + stored.slice(from.start, from.end) + text.slice(to.end)
  return writeEnvelope(
    { model, hasNumericDecimals: hasNumericDecimals(stored) },
    text.slice(to.start, to.end),
  )
}

/** Returns true if the payload of an envelope has a decimal that is written as a number. */
export function hasNumericDecimals(envelope: string): boolean {
  const visit = (node: JsonNode | undefined, schema: unknown): boolean => {
    if (node?.kind === 'number') return toConnectType(schema)?.kind === 'decimal'
    const { fields, items, values } = fieldsOf(schema)
    if (node?.kind === 'array') return node.items.some((item) => visit(item, items))
    if (node?.kind !== 'object') return false
    return Array.isArray(fields)
      ? fields.some((field: unknown) => visit(getJsonProperty(node, String(fieldsOf(field)['field'])), field))
      : node.entries.some(({ value }) => visit(value, values))
  }
  try {
    const { schema, payload } = parseEnvelope(envelope)
    return visit(payload, schema)
  } catch (error) {
    if (error instanceof PayloadError) return false // a record that only starts like an envelope
    throw error
  }
}

function parseEnvelope(text: string): { readonly schema: unknown; readonly payload: JsonNode } {
  const root = parseJsonNode(text)
  const [schema, payload] = ['schema', 'payload'].map((name) => getJsonProperty(root, name))
  if (!schema || !payload) throw new PayloadError('The envelope lacks its schema or its payload.')
  return { schema: JSON.parse(text.slice(schema.start, schema.end)), payload }
}

function write(node: JsonNode, schema: unknown, writer: Writer): string {
  const { type, items, optional } = fieldsOf(schema)
  const source = writer.text.slice(node.start, node.end)
  if (typeof type !== 'string')
    return node.kind === 'object' || node.kind === 'array' ? compact(node, writer) : source
  if (node.kind === 'null' && optional === true) return 'null'
  // The converter writes such a number as a string. It would read a new one as 0, so only an unchanged one passes.
  const isStored = writer.stored?.kind === 'string' && writer.stored.text === source
  if (isStored && /^(?:float|double)/.test(type) && /^"(?:NaN|-?Infinity)"$/.test(source)) return source
  try {
    const logicalText = writeLogical(node, schema, writer)
    if (logicalText !== null) return logicalText
    if (type === 'map') return writeMap(node, schema, writer)
    if (node.kind !== (JSON_KINDS[type] ?? 'number'))
      throw new PayloadError(`The schema asks for the type ${type}.`, node)
    if (node.kind === 'array')
      return `[${node.items.map((item, index) => write(item, items, enter(writer, index))).join()}]`
    if (node.kind === 'object') return writeStruct(node, schema, writer)
    if (node.kind === 'number') return writeNumber(source, schema)
    if (type === 'bytes' && node.kind === 'string' && !isBase64(node.value))
      throw new PayloadError('The schema asks for bytes in Base64.', node)
    return source
  } catch (error) {
    throw error instanceof DataError ? new PayloadError(error.message, node) : error
  }
}

function enter({ stored, ...writer }: Writer, step: string | number): Writer {
  if (stored?.kind === 'array') return { ...writer, stored: stored.items[Number(step)] }
  return { ...writer, stored: stored && getJsonProperty(stored, String(step)) }
}

/** Without a schema, any JSON fits. */
function compact(node: JsonNode & { kind: 'object' | 'array' }, writer: Writer): string {
  return node.kind === 'array'
    ? `[${node.items.map((item) => write(item, null, writer)).join()}]`
    : `{${node.entries.map(({ key, value }) => `${JSON.stringify(key)}:${write(value, null, writer)}`).join()}}`
}

function writeStruct(node: JsonNode & { kind: 'object' }, schema: unknown, writer: Writer): string {
  const { fields } = fieldsOf(schema)
  const schemas = new Map(
    (Array.isArray(fields) ? fields : []).map((field: unknown) => [String(fieldsOf(field)['field']), field]),
  )
  const unknownEntry = node.entries.find(({ key }) => !schemas.has(key))
  if (unknownEntry) throw new PayloadError(`The schema has no field ${unknownEntry.key}.`, unknownEntry.value)
  const members = [...schemas].map(([name, fieldSchema]) => {
    const child = getJsonProperty(node, name)
    const { optional, default: fallback } = fieldsOf(fieldSchema)
    if (child === undefined && optional !== true && fallback === undefined)
      throw new PayloadError(`The field ${name} is missing.`, node)
    // The converter reads null as the field's default.
    return `${JSON.stringify(name)}:${child ? write(child, fieldSchema, enter(writer, name)) : 'null'}`
  })
  return `{${members.join()}}`
}

/** A map with texts as keys is an object, and any other a list of pairs. An object is accepted for both. */
function writeMap(node: JsonNode, schema: unknown, writer: Writer): string {
  const { keys, values } = fieldsOf(schema)
  const hasTextKeys = (fieldsOf(keys)['type'] ?? 'string') === 'string'
  if (node.kind === 'object' && hasTextKeys)
    return `{${node.entries.map(({ key, value }) => `${JSON.stringify(key)}:${write(value, values, enter(writer, key))}`).join()}}`
  const writeName = (name: string, value: JsonNode) => {
    const text = isJson(name) && fieldsOf(keys)['type'] !== 'bytes' ? name : JSON.stringify(name)
    try {
      return write(parseJsonNode(text), keys, { ...writer, text })
    } catch (error) {
      throw error instanceof PayloadError
        ? new PayloadError(`The key ${name}: ${error.message}`, value)
        : error
    }
  }
  if (node.kind === 'object')
    return `[${node.entries.map(({ key, value }) => `[${writeName(key, value)},${write(value, values, writer)}]`).join()}]`
  if (node.kind !== 'array' || hasTextKeys) throw new PayloadError('The schema asks for the type map.', node)
  const pairs = node.items.map((pair, index) => {
    const [key, value, more] = pair.kind === 'array' ? pair.items : []
    if (!key || !value || more)
      throw new PayloadError('An entry of this map is a pair of a key and a value.', pair)
    return `[${write(key, keys, writer)},${write(value, values, enter(enter(writer, index), 1))}]`
  })
  return `[${pairs.join()}]`
}

/** @throws DataError if the type cannot hold the number. */
function writeNumber(text: string, schema: unknown): string {
  const { type, name } = fieldsOf(schema)
  const bitCount = INTEGER_BITS[String(type)]
  const outOfRange = () => new DataError(`${text} is outside the range of the type ${String(name ?? type)}.`)
  if (bitCount === undefined) {
    const number = type === 'float' ? Math.fround(Number(text)) : Number(text)
    if (!Number.isFinite(number) || (number === 0 && /^[^e]*[1-9]/i.test(text))) throw outOfRange()
    return text
  }
  const integer = Decimal.parse(text).withScale(0).unscaled
  if (BigInt.asIntN(bitCount, integer) !== integer) throw outOfRange()
  if (name === TIME_NAME && (integer < 0n || integer > DAY_MS)) throw outOfRange()
  return String(integer)
}

/** Returns null unless the node is a time or a decimal in its readable form. @throws DataError. */
function writeLogical(node: JsonNode, schema: unknown, { hasNumericDecimals }: Writer): string | null {
  const type = node.kind === 'string' || node.kind === 'number' ? toConnectType(schema) : null
  if (type?.kind === 'time' && node.kind === 'string') {
    const time = parseLogicalTime(node.value, type.time)
    if (time === null) throw new DataError(`${node.text} is no valid ${type.time.kind}.`)
    return writeNumber(String(time), schema)
  }
  // Many APIs put an amount in quotation marks. Any other text must be the stored form, which is Base64.
  const text =
    node.kind === 'number' ? node.text : node.kind === 'string' && DECIMAL_TEXT.test(node.value) && node.value
  if (text === false || (type?.kind !== 'decimal' && type?.kind !== 'variableDecimal')) {
    if (type?.kind === 'decimal' && node.kind === 'string' && node.value === '')
      throw new DataError('An empty text is no decimal.')
    return null
  }
  const decimal = Decimal.parse(text)
  if (type.kind === 'variableDecimal')
    return `{"scale":${decimal.scale},"value":"${decimal.toBytes().toString('base64')}"}`
  const scaled = decimal.withScale(type.scale)
  return hasNumericDecimals ? scaled.toJsonText() : `"${scaled.toBytes().toString('base64')}"`
}

/** Jackson needs the padding, and refuses the alphabet for URLs. */
function isBase64(text: string): boolean {
  return text.length % 4 === 0 && /^[A-Za-z\d+/]*={0,2}$/.test(text)
}

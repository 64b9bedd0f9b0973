/**
 * Connect's JsonConverter writes `{"schema": …, "payload": …}`, with decimals as base64 and times as integers. This
 * module makes those values readable, and leaves all other text as it is.
 */

import { isUtf8 } from 'node:buffer'
import { fieldsOf } from '../../../base/index.ts'
import { int64FromJson } from '../../../protocol/index.ts'
import { getJsonProperty, type JsonNode, listJsonProperties, parseJsonNode } from '../../json/json-node.ts'
import { isEnvelope } from '../../paths/is-envelope.ts'
import { PayloadError } from '../../payload-error.ts'
import { formatTime, type TimeType } from '../avro/logical-time.ts'
import { FieldSelection } from '../field-selection.ts'
import { CODES } from '../json-text/json-bytes.ts'
import { JsonSelector } from '../json-text/select-json.ts'
import { readText } from '../text-decoder.ts'
import { Decimal } from '../values/decimal.ts'
import {
  CONNECT_TIME_TYPES,
  DECIMAL_NAME,
  readDecimalParameters,
  VARIABLE_DECIMAL_NAME,
} from './connect-types.ts'

/** The parts of a Connect schema that lead to logical types. */
export type ConnectType =
  | { readonly kind: 'decimal'; readonly scale: number; readonly precision: number | null }
  | { readonly kind: 'variableDecimal' }
  | { readonly kind: 'time'; readonly time: TimeType }
  | { readonly kind: 'struct'; readonly fields: ReadonlyMap<string, ConnectType> }
  | { readonly kind: 'array'; readonly items: ConnectType }
  | { readonly kind: 'map'; readonly keys: ConnectType | null; readonly values: ConnectType | null }

/** Maximum number of schemas that a reader remembers. The oldest is removed first. */
const MAX_SCHEMAS = 32

/** The start of the envelopes that have one schema, up to their payload. */
interface KnownSchema {
  readonly prefix: Buffer
  readonly prefixText: string
  /** The same without the content of the schema, which is still recognised as one. */
  readonly shortPrefixText: string
  readonly type: ConnectType | null
}

/**
 * The codec of the envelopes of one topic. Every record repeats its schema, which is often ten times as long as the payload. So
 * the codec parses a schema once, and from then on knows it by its bytes.
 */
export class ConnectEnvelopeCodec {
  readonly #schemas: KnownSchema[] = []

  /** Returns the readable text and the type of the payload. Null if the bytes are no envelope with logical types. */
  decode(bytes: Buffer): { readonly text: string; readonly type: ConnectType } | null {
    const schema = this.#findSchema(bytes)
    if (schema?.type === null) return null
    const text = readText(schema === undefined ? bytes : bytes.subarray(schema.prefix.length, -1))
    if (typeof text !== 'string') return null
    try {
      if (schema === undefined) return this.#decodeWithSchema(text)
      return {
        text: `${schema.prefixText}${convertText(text, parseJsonNode(text), schema.type)}}`,
        type: schema.type,
      }
    } catch (error) {
      if (error instanceof PayloadError) return null // the text is not valid JSON
      throw error
    }
  }

  /**
   * Returns a function like `decode` that leaves out the fields that are not selected, and the content of the schema. It returns
   * null if it cannot, as for a schema that `decode` has not seen yet.
   */
  compileSelection({ names }: FieldSelection): (bytes: Buffer) => string | null {
    const { wholeNames, outerNames, needsSchema } = names
    const isNamed = (pattern: RegExp) => [...wholeNames, ...outerNames].some((name) => pattern.test(name))
    // A decimal with a variable scale is converted only if it has both of its fields.
    const decimalNames = isNamed(/^(scale|value)$/i) ? ['scale', 'value'] : []
    const selector = new JsonSelector(
      new FieldSelection({ ...names, wholeNames: [...wholeNames, ...decimalNames] }),
    )
    if (needsSchema || wholeNames.some((name) => /^payload$/i.test(name))) return () => null
    return (bytes) => {
      const schema = this.#findSchema(bytes)
      const text =
        schema &&
        isUtf8(bytes.subarray(schema.prefix.length)) &&
        selector.select(bytes, schema.prefix.length, bytes.length - 1)
      if (!text) return null
      try {
        return `${schema.shortPrefixText}${schema.type === null ? text : convertText(text, parseJsonNode(text), schema.type)}}`
      } catch (error) {
        if (error instanceof PayloadError) return null // a name is repeated
        throw error
      }
    }
  }

  #findSchema(bytes: Buffer): KnownSchema | undefined {
    if (bytes[bytes.length - 1] !== CODES.closeObject) return undefined
    return this.#schemas.find(
      ({ prefix }) => prefix.length < bytes.length && prefix.compare(bytes, 0, prefix.length) === 0,
    )
  }

  #decodeWithSchema(text: string): ReturnType<ConnectEnvelopeCodec['decode']> {
    const mayHaveTypes = text.includes('org.apache.kafka.connect.data.') || text.includes('io.debezium.')
    // Other JSON that starts with `schema` can differ in each record, and parsing all of it would gain nothing.
    if (!mayHaveTypes && (this.#schemas.length >= MAX_SCHEMAS || !text.startsWith('{"schema":{"type"')))
      return null
    const root = parseJsonNode(text)
    const schema = getJsonProperty(root, 'schema')
    const payload = getJsonProperty(root, 'payload')
    if (root.kind !== 'object' || root.entries.length !== 2 || !schema || !payload) return null
    const schemaText = text.slice(schema.start, schema.end)
    const type = toConnectType(JSON.parse(schemaText))
    if (schema.start < payload.start && text.endsWith('}')) {
      const prefixText = text.slice(0, payload.start)
      const isSchema = schema.kind === 'object' && isEnvelope(text, listJsonProperties(root))
      const shortPrefixText = isSchema ? '{"schema":{"type":0},"payload":' : prefixText
      this.#schemas.unshift({ prefix: Buffer.from(prefixText), prefixText, shortPrefixText, type })
      this.#schemas.length = Math.min(this.#schemas.length, MAX_SCHEMAS)
    }
    return type === null ? null : { text: convertText(text, payload, type), type }
  }
}

/** Returns null if the schema contains no logical type. */
export function toConnectType(schema: unknown): ConnectType | null {
  if (typeof schema !== 'object' || schema === null) return null
  const { name, type, parameters, fields, items, keys, values }: Record<string, unknown> = { ...schema }
  const time = CONNECT_TIME_TYPES.get(name)
  if (time !== undefined) return { kind: 'time', time }
  if (name === VARIABLE_DECIMAL_NAME) return { kind: 'variableDecimal' }
  if (name === DECIMAL_NAME) {
    const decimal = readDecimalParameters(parameters)
    return decimal && { kind: 'decimal', ...decimal }
  }
  if (type === 'array') {
    const itemType = toConnectType(items)
    return itemType && { kind: 'array', items: itemType }
  }
  if (type === 'map') {
    const types = { keys: toConnectType(keys), values: toConnectType(values) }
    return (types.keys ?? types.values) && { kind: 'map', ...types }
  }
  const fieldTypes = (Array.isArray(fields) ? fields : []).flatMap((field: unknown) => {
    const fieldType = toConnectType(field)
    return fieldType === null ? [] : [[String(fieldsOf(field)['field']), fieldType] as const]
  })
  return fieldTypes.length === 0 ? null : { kind: 'struct', fields: new Map(fieldTypes) }
}

function convertText(text: string, root: JsonNode, rootType: ConnectType): string {
  let convertedText = ''
  let position = 0
  const visit = (node: JsonNode | undefined, type: ConnectType | null | undefined): void => {
    if (!node || !type) return
    const scalarText = convertScalar(node, type)
    if (scalarText !== null) {
      convertedText += text.slice(position, node.start) + scalarText
      position = node.end
    } else if (node.kind === 'object' && (type.kind === 'struct' || type.kind === 'map')) {
      for (const { key, value } of node.entries)
        visit(value, type.kind === 'map' ? type.values : type.fields.get(key))
    } else if (node.kind === 'array' && type.kind === 'array') {
      for (const item of node.items) visit(item, type.items)
    } else if (node.kind === 'array' && type.kind === 'map') {
      // A map whose keys are not strings is a list of pairs.
      for (const pair of node.items.filter((item) => item.kind === 'array')) {
        visit(pair.items[0], type.keys)
        visit(pair.items[1], type.values)
      }
    }
  }
  visit(root, rootType)
  return convertedText + text.slice(position)
}

/** Returns null if the value stays as it is. */
function convertScalar(node: JsonNode, type: ConnectType): string | null {
  if (type.kind === 'decimal') return convertDecimal(node, type.scale)
  if (type.kind === 'variableDecimal') {
    const scale = getJsonProperty(node, 'scale')
    const isValid = scale?.kind === 'number' && /^-?\d{1,9}$/.test(scale.text)
    return isValid ? convertDecimal(getJsonProperty(node, 'value'), Number(scale.text)) : null
  }
  if (type.kind !== 'time' || node.kind !== 'number' || !/^-?\d{1,19}$/.test(node.text)) return null
  const value = int64FromJson(node.text)
  const time = String(value) === node.text ? formatTime(value, type.time) : null
  return time === null ? null : `"${time}"`
}

function convertDecimal(node: JsonNode | undefined, scale: number): string | null {
  if (node?.kind !== 'string') return null
  const bytes = Buffer.from(node.value, 'base64')
  return bytes.length > 0 && bytes.toString('base64') === node.value
    ? Decimal.fromBytes(bytes, scale).toJsonText()
    : null
}

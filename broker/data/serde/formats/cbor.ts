/** Converts CBOR (RFC 8949) to JSON text and back. Decoding works on tokens, so that it accepts any tag and any key. */
import { encode, Token, Tokenizer, Type } from 'cborg'
import { describeError } from '../../../base/index.ts'
import { type JsonNode, parseJsonNode } from '../../json/json-node.ts'
import { PayloadError } from '../../payload-error.ts'
import { parseLogicalTime } from '../avro/logical-time.ts'
import { Decimal, parseBigInteger } from '../values/decimal.ts'
import { FIXED_SIZE_CODECS } from './fixed-size.ts'
import type { FormatCodec } from './format-codec.ts'
import { formatFloat, isFloat, MAX_VALUE_DEPTH, parseNumber, toJsonText } from './json-values.ts'
import { type BinaryFormat, readBase64, rewriteValue } from './rewrite-value.ts'

const Tag = { epochTime: 1, bigInteger: 2, negativeBigInteger: 3, decimal: 4, uuid: 37 } as const

/** The codec of CBOR. */
export const cborCodec: FormatCodec = {
  decode: (bytes) => {
    try {
      const tokens = tokenize(bytes)
      const text = readValue(tokens, tokens.next(), 0)
      if (tokens.done()) return text
    } catch (error) {
      const reason = describeError(error).replace(/^CBOR decode error: |\.$/g, '')
      throw new PayloadError(`The bytes cannot be read as CBOR: ${reason}.`)
    }
    throw new PayloadError('There are extra bytes after the CBOR value.')
  },
  encode: (text) => encodeValue(toValue(parseJsonNode(text))),
  rewrite: (bytes, text) => rewriteValue(bytes, text, FORMAT),
}

/** The first three bits of a value. */
const Major = { list: 4, map: 5, tag: 6 } as const
const UUID_TEXT = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i

const FORMAT: BinaryFormat = {
  read(bytes) {
    const tokens = tokenize(bytes)
    return { text: readValue(tokens, tokens.next(), 0), sizeBytes: tokens.pos() }
  },
  countTagBytes(bytes) {
    const tokens = tokenize(bytes)
    for (let start = 0; ; start = tokens.pos()) {
      const token = tokens.next()
      if (token.type !== Type.tag || Object.values(Tag).some((tag) => tag === token.value)) return start
    }
  },
  open(bytes) {
    const { type, encodedLength = 1 } = tokenize(bytes).next()
    return type === Type.map || type === Type.array
      ? { isMap: type === Type.map, headBytes: encodedLength }
      : null
  },
  encodeHead: (isMap, count) => encodeHead(isMap ? Major.map : Major.list, count),
  encode: (text) => cborCodec.encode(text),
  encodeLike(bytes, node) {
    const { type, value } = tokenize(bytes).next()
    if (type === Type.bytes) return readBase64(node) && encodeValue(readBase64(node))
    if (type === Type.float && node.kind === 'number' && Number.isSafeInteger(Number(node.text)))
      return encodeValue(new Token(Type.float, Number(node.text)))
    const content = type === Type.tag ? toTagContent(Number(value), node) : null
    return content === null
      ? null
      : Buffer.concat([encodeHead(Major.tag, Number(value)), encodeValue(content)])
  },
}

/** The reverse of `readTagged`. Returns null if the tag cannot hold the value. */
function toTagContent(tag: number, node: JsonNode): unknown {
  if (tag === Tag.decimal && node.kind === 'number') {
    const { scale, unscaled } = Decimal.parse(node.text)
    return BigInt.asIntN(64, unscaled) === unscaled ? [0 - scale, unscaled] : null
  }
  if (tag === Tag.epochTime && node.kind === 'number') return toValue(node)
  if (node.kind !== 'string') return null
  if (tag === Tag.uuid) return UUID_TEXT.test(node.value) ? FIXED_SIZE_CODECS.uuid.encode(node.value) : null
  const timeMs =
    tag === Tag.epochTime ? parseLogicalTime(node.value, { kind: 'timestamp', fractionDigits: 3 }) : null
  return timeMs === null ? null : Number(timeMs) / 1_000
}

function tokenize(bytes: Buffer): Tokenizer {
  return new Tokenizer(bytes, { allowIndefinite: true, allowUndefined: true, allowBigInt: true })
}

function encodeValue(value: unknown): Buffer {
  return Buffer.from(
    encode(value, {
      mapSorter: () => 0, // the keys keep their order
      typeEncoders: { Object: (item: unknown) => (item instanceof Token ? item : null) },
    }),
  )
}

/** A length or a tag is written like an unsigned integer, with another major type. */
function encodeHead(major: number, count: number): Buffer {
  const bytes = encodeValue(count)
  bytes.writeUInt8(bytes.readUInt8(0) | (major << 5))
  return bytes
}

/** A float becomes a token, because the library would write the number 1.0 as an integer. */
function toValue(node: JsonNode): unknown {
  switch (node.kind) {
    case 'array':
      return node.items.map(toValue)
    case 'object':
      return new Map(node.entries.map(({ key, value }) => [key, toValue(value)]))
    case 'number':
      return isFloat(node) ? new Token(Type.float, parseNumber(node)) : parseNumber(node)
    default:
      return node.kind === 'null' ? null : node.value
  }
}

function readValue(tokens: Tokenizer, token: Token, depth: number): string {
  if (depth > MAX_VALUE_DEPTH) throw new PayloadError(`it is nested more than ${MAX_VALUE_DEPTH} levels deep`)
  if (token.type === Type.break) throw new PayloadError('a break is not expected here')
  if (token.type === Type.tag) return readTagged(tokens, Number(token.value), depth + 1)
  if (token.type === Type.float) return formatFloat(Number(token.value))
  const isMap = token.type === Type.map
  if (!isMap && token.type !== Type.array) return toJsonText(token.value)
  const count = Number(token.value) // Infinity if a break ends the list
  const items: string[] = []
  while (items.length < count) {
    const next = tokens.next()
    if (next.type === Type.break && count === Number.POSITIVE_INFINITY) break
    const item = readValue(tokens, next, depth + 1)
    if (isMap) {
      const key = item.startsWith('"') ? item : JSON.stringify(item)
      items.push(`${key}:${readValue(tokens, tokens.next(), depth + 1)}`)
    } else items.push(item)
  }
  return isMap ? `{${items.join(',')}}` : `[${items.join(',')}]`
}

/** Shows numbers, times and UUIDs as such. For any other tag, shows the content. */
function readTagged(tokens: Tokenizer, tag: number, depth: number): string {
  const token = tokens.next()
  const content: unknown = token.value
  if (content instanceof Uint8Array) {
    const bytes = Buffer.from(content)
    if (tag === Tag.uuid && bytes.length === 16) return `"${FIXED_SIZE_CODECS.uuid.decode(bytes)}"`
    if (tag === Tag.bigInteger || tag === Tag.negativeBigInteger) {
      const magnitude = parseBigInteger(`0x0${bytes.toString('hex')}`)
      return String(tag === Tag.bigInteger ? magnitude : -1n - magnitude)
    }
  }
  const text = readValue(tokens, token, depth)
  // A time with more than three fraction digits stays a number, because a `Date` would round it.
  if (tag === Tag.epochTime && /^-?\d{1,11}(?:\.\d{1,3})?$/.test(text))
    return `"${new Date(Math.round(Number(text) * 1_000)).toISOString()}"`
  const [, exponent, mantissa] = (tag === Tag.decimal && /^\[(-?\d{1,9}),(-?\d+)\]$/.exec(text)) || []
  return mantissa === undefined
    ? text
    : new Decimal(parseBigInteger(mantissa), -Number(exponent)).toJsonText()
}

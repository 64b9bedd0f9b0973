/**
 * The keys of windowed aggregations in Kafka Streams: the serialized key, followed by the times of the window. Their
 * text is a JSON object such as `{"key":"user-7","windowStart":"2023-11-14T22:13:20.000Z"}`.
 */
import { readInt64, writeInt64 } from '../../../protocol/index.ts'
import { getJsonProperty, type JsonNode, parseJsonNode } from '../../json/json-node.ts'
import { PayloadError } from '../../payload-error.ts'
import { formatTime, parseLogicalTime } from '../avro/logical-time.ts'
import { isJson, readText } from '../text-decoder.ts'
import { FIXED_SIZE_CODECS } from './fixed-size.ts'

/**
 * The fields after the key, in the order of their bytes. They follow TimeWindowedSerializer, SessionWindowedSerializer,
 * and WindowKeySchema, which the changelog topic of a window store uses.
 */
const LAYOUTS = {
  'time-window': { times: ['windowStart'], sizeBytes: 8 },
  'session-window': { times: ['windowEnd', 'windowStart'], sizeBytes: 16 },
  'window-store': { times: ['windowStart'], sizeBytes: 12 },
} as const

/** The kind of a windowed key. */
export type WindowFormat = keyof typeof LAYOUTS

const TIME_BYTES = 8
const SEQUENCE_BYTES = 4
const TIMESTAMP = { kind: 'timestamp', fractionDigits: 3 } as const

/** Returns true if the name is that of a windowed key format. */
export function isWindowFormat(name: unknown): name is WindowFormat {
  return typeof name === 'string' && Object.hasOwn(LAYOUTS, name)
}

/** Returns the number of bytes after the key. */
export function windowSizeBytes(format: WindowFormat): number {
  return LAYOUTS[format].sizeBytes
}

/** Returns the format if the bytes from `start` to `end` end with times between the years 2004 and 2109, or null. */
export function detectWindowFormat(bytes: Buffer, start: number, end: number): WindowFormat | null {
  if (!isTimeAt(bytes, end - 8, start)) return isTimeAt(bytes, end - 12, start) ? 'window-store' : null
  return isTimeAt(bytes, end - 16, start) ? 'session-window' : 'time-window'
}

function isTimeAt(bytes: Buffer, position: number, keyStart: number): boolean {
  if (position <= keyStart || bytes[position] !== 0 || bytes[position + 1] !== 0) return false
  const highByte = bytes[position + 2] ?? 0
  return highByte >= 1 && highByte <= 3
}

/**
 * Returns the text of a windowed key. `keyJson` is the inner key if a schema has decoded it. Otherwise the inner key is
 * shown as text, as a Long if it has eight other bytes, or as `keyHex`. @throws PayloadError.
 */
export function decodeWindowedKey(bytes: Buffer, format: WindowFormat, keyJson: string | null): string {
  const { times, sizeBytes } = LAYOUTS[format]
  const keyEnd = bytes.length - sizeBytes
  if (keyEnd < 0)
    throw new PayloadError(`The window needs ${sizeBytes} bytes, but the payload has ${bytes.length}.`)
  const timeMembers = times.map((name, index) => {
    const timeMs = readInt64(bytes, keyEnd + index * TIME_BYTES)
    const text = timeMs < 0 ? null : formatTime(timeMs, TIMESTAMP)
    if (text === null) throw new PayloadError('The payload does not end with the time of a window.')
    return `"${name}":"${text}"`
  })
  const sequence = format === 'window-store' ? [`"sequence":${bytes.readInt32BE(keyEnd + TIME_BYTES)}`] : []
  const keyMember = keyJson === null ? describeKey(bytes.subarray(0, keyEnd)) : `"key":${keyJson}`
  return `{${[keyMember, ...timeMembers.toReversed(), ...sequence].join(',')}}`
}

function describeKey(bytes: Buffer): string {
  const text = readText(bytes)
  if (typeof text === 'string')
    return `"key":${/^\{.*\}$/s.test(text) && isJson(text) ? text : JSON.stringify(text)}`
  return bytes.length === 8 ? `"key":${readInt64(bytes, 0)}` : `"keyHex":"${bytes.toString('hex')}"`
}

/** Encodes the text of a windowed key. `encodeKey` encodes the JSON of the inner key with a schema. @throws PayloadError. */
export function encodeWindowedKey(
  text: string,
  format: WindowFormat,
  encodeKey: ((json: string) => Buffer) | null,
): Buffer {
  const { times, sizeBytes } = LAYOUTS[format]
  const example = `{"key": "a", ${times.map((name) => `"${name}": "2026-12-24T18:30:00Z"`).join(', ')}}`
  const expected = new PayloadError(`A windowed key is JSON such as ${example}.`)
  if (!isJson(text)) throw expected
  const root = parseJsonNode(text)
  const window = Buffer.alloc(sizeBytes)
  for (const [index, name] of times.entries()) {
    const node = getJsonProperty(root, name)
    if (node?.kind === 'number') window.set(FIXED_SIZE_CODECS.int64.encode(node.text), index * TIME_BYTES)
    else {
      const timeMs = node?.kind === 'string' ? parseLogicalTime(node.value, TIMESTAMP) : null
      if (timeMs === null) throw expected
      writeInt64(window, index * TIME_BYTES, timeMs)
    }
  }
  const sequence = getJsonProperty(root, 'sequence')
  if (format === 'window-store' && sequence !== undefined)
    window.set(FIXED_SIZE_CODECS.int32.encode(sourceOf(text, sequence)), sizeBytes - SEQUENCE_BYTES)
  const key = getJsonProperty(root, 'key')
  const hex = getJsonProperty(root, 'keyHex')
  if (key !== undefined)
    return Buffer.concat([encodeKey?.(sourceOf(text, key)) ?? plainKey(text, key), window])
  if (hex?.kind !== 'string' || !/^(?:[\da-f]{2})*$/i.test(hex.value)) throw expected
  return Buffer.concat([Buffer.from(hex.value, 'hex'), window])
}

function plainKey(text: string, key: JsonNode): Buffer {
  if (key.kind === 'number') return FIXED_SIZE_CODECS.int64.encode(key.text)
  return Buffer.from(key.kind === 'string' ? key.value : sourceOf(text, key))
}

function sourceOf(text: string, { start, end }: JsonNode): string {
  return text.slice(start, end)
}

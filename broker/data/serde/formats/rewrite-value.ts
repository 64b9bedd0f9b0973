/**
 * Carries the changes of a JSON text into the MessagePack or CBOR that it was decoded from. JSON shows bytes, times and the numeric
 * keys of a map as strings, so encoding the whole text again would change the types of fields that nobody has edited.
 */

import { type JsonNode, parseJsonNode } from '../../json/json-node.ts'
import { jsonStringsOr } from '../../paths/json-tokens.ts'
import { PayloadError } from '../../payload-error.ts'
import { MAX_VALUE_DEPTH } from './json-values.ts'

/** What `rewriteValue` must know of a binary format. Each function takes bytes that start with a valid value. */
export interface BinaryFormat {
  /** Returns the JSON and the size of the value. */
  read(bytes: Buffer): { readonly text: string; readonly sizeBytes: number }
  /** Returns the size of the tags before the value that the text does not show. */
  countTagBytes(bytes: Buffer): number
  /** Returns null unless the value is a list or a map. */
  open(bytes: Buffer): { readonly isMap: boolean; readonly headBytes: number } | null
  encodeHead(isMap: boolean, count: number): Uint8Array
  encode(text: string): Buffer
  /** Encodes a changed string or number with the type of the value. Returns null if it does not fit, or needs no such type. */
  encodeLike(bytes: Buffer, node: JsonNode): Uint8Array | null
}

interface StoredValue {
  readonly bytes: Buffer
  readonly text: string
}

/** @throws PayloadError. */
export function rewriteValue(bytes: Buffer, text: string, format: BinaryFormat): Buffer {
  const rewrite = (stored: StoredValue | undefined, node: JsonNode, depth: number): Uint8Array => {
    const source = text.slice(node.start, node.end)
    if (stored === undefined) return format.encode(source)
    if (depth > MAX_VALUE_DEPTH) throw new PayloadError('The value is nested too deeply.', node)
    if (normalize(stored.text) === normalize(source)) return stored.bytes
    const tags = stored.bytes.subarray(0, format.countTagBytes(stored.bytes))
    const content = stored.bytes.subarray(tags.length)
    const list = format.open(content)
    if (list === null && node.kind !== 'array' && node.kind !== 'object') {
      const isSameKind = stored.text.startsWith('"') === (node.kind === 'string') && node.kind !== 'null'
      const encoded = format.encodeLike(content, node) ?? format.encode(source)
      return isSameKind ? Buffer.concat([tags, encoded]) : encoded
    }
    if (list === null || node.kind !== (list.isMap ? 'object' : 'array')) return format.encode(source)
    const values = listValues(content.subarray(list.headBytes), { format, json: stored.text })
    const children: Uint8Array[] = []
    if (node.kind === 'object') {
      const nameOf = ({ text: key }: StoredValue) => (key.startsWith('"') ? String(JSON.parse(key)) : key)
      const indexes = new Map(values.flatMap((value, index) => (index % 2 ? [] : [[nameOf(value), index]])))
      for (const { key, keyText, value } of node.entries) {
        const index = indexes.get(key) ?? values.length
        children.push(
          values[index]?.bytes ?? format.encode(keyText),
          rewrite(values[index + 1], value, depth + 1),
        )
      }
    } else if (node.kind === 'array') {
      // After an insertion or a removal, the position of an item does not tell which one it was.
      const byText =
        values.length === node.items.length
          ? null
          : new Map(values.map((value) => [normalize(value.text), value]))
      for (const [index, item] of node.items.entries()) {
        const partner = byText?.get(normalize(text.slice(item.start, item.end)))
        const mayUsePosition = byText === null || item.kind === 'object'
        children.push(
          rewrite(
            partner ?? (mayUsePosition ? (values[index] ?? values.at(-1)) : undefined),
            item,
            depth + 1,
          ),
        )
      }
    }
    return Buffer.concat([
      tags,
      format.encodeHead(list.isMap, children.length / (list.isMap ? 2 : 1)),
      ...children,
    ])
  }
  return Buffer.from(rewrite({ bytes, text: format.read(bytes).text }, parseJsonNode(text), 0))
}

/** Returns the items of a list, or the keys and values of a map in turn. `json` is the text of the list or map. */
function listValues(
  bytes: Buffer,
  { format, json }: { readonly format: BinaryFormat; readonly json: string },
) {
  const node = parseJsonNode(json, { allowsDuplicateKeys: true })
  const count =
    node.kind === 'object' ? 2 * node.entries.length : node.kind === 'array' ? node.items.length : 0
  const values: StoredValue[] = []
  for (let position = 0; values.length < count;) {
    const { text, sizeBytes } = format.read(bytes.subarray(position))
    values.push({ text, bytes: bytes.subarray(position, (position += sizeBytes)) })
  }
  return values
}

const STRINGS_AND_SPACES = jsonStringsOr(/\s+/)

/** Removes the layout of valid JSON, and gives each string one spelling. */
function normalize(json: string): string {
  return json.replaceAll(STRINGS_AND_SPACES, (part) =>
    part.startsWith('"') ? (part.includes('\\') ? JSON.stringify(JSON.parse(part)) : part) : '',
  )
}

/** Returns the bytes that a string has as Base64, or null. */
export function readBase64(node: JsonNode): Buffer | null {
  const bytes = node.kind === 'string' ? Buffer.from(node.value, 'base64') : null
  return node.kind === 'string' && bytes?.toString('base64') === node.value ? bytes : null
}

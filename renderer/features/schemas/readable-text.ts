/**
 * Formats the text of a schema for reading. Registries store Avro and JSON schemas on one line. Short objects stay on
 * one line, so that each field of a record usually has its own line.
 */
import type { SchemaType } from '#contract/schemas'
import { type JsonNode, parseJson } from '../../lib/json-lossless.ts'

const MAX_LINE_LENGTH = 88

/** Returns the text unchanged if it is a Protobuf schema or invalid JSON. */
export function readableText(type: SchemaType, text: string): string {
  if (type === 'PROTOBUF') return text
  const parsed = parseJson(text)
  return parsed.isOk ? write(measure(parsed.root), '', 0) : text
}

/** A JSON value with its text on one line. Null if the value needs several lines. */
interface MeasuredNode {
  readonly line: string | null
  readonly parts: readonly { readonly key: string; readonly value: MeasuredNode }[]
  readonly brackets: readonly [open: string, close: string]
}

function measure(node: JsonNode): MeasuredNode {
  switch (node.type) {
    case 'object': {
      const parts = node.entries.map(({ keySource, value }) => ({
        key: `${keySource}: `,
        value: measure(value),
      }))
      return { line: lineOf(parts, ['{ ', ' }']), parts, brackets: ['{', '}'] }
    }
    case 'array': {
      const parts = node.items.map((item) => ({ key: '', value: measure(item) }))
      // A list of objects, such as the fields of a record, always has one object per line.
      const isList = node.items.length > 0 && node.items.every(({ type }) => type === 'object')
      return { line: isList ? null : lineOf(parts, ['[', ']']), parts, brackets: ['[', ']'] }
    }
    case 'string':
    case 'number':
      return { line: node.source, parts: [], brackets: ['', ''] }
    case 'boolean':
      return { line: String(node.value), parts: [], brackets: ['', ''] }
    case 'null':
      return { line: 'null', parts: [], brackets: ['', ''] }
  }
}

function lineOf(parts: MeasuredNode['parts'], [open, close]: readonly [string, string]): string | null {
  if (parts.length === 0) return open.trim() + close.trim()
  let line = open
  for (const [index, { key, value }] of parts.entries()) {
    if (value.line === null || line.length > MAX_LINE_LENGTH) return null
    line += `${index === 0 ? '' : ', '}${key}${value.line}`
  }
  return line + close
}

function write({ line, parts, brackets }: MeasuredNode, indent: string, usedLength: number): string {
  if (line !== null && (parts.length === 0 || indent.length + usedLength + line.length <= MAX_LINE_LENGTH))
    return line
  const inner = `${indent}  `
  const lines = parts.map(({ key, value }) => `${inner}${key}${write(value, inner, key.length)}`)
  return `${brackets[0]}\n${lines.join(',\n')}\n${indent}${brackets[1]}`
}

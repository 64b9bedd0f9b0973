/**
 * Pretty-prints schemas, because registries store Avro and JSON schemas on one line. Short objects are not split, so
 * that each field of an Avro record usually has its own line.
 */
import type { SchemaType } from '#contract/kafka/schemas'
import { type JsonNode, parseJson } from '../../lib/json-lossless.ts'

const MAX_LINE_LENGTH = 88

/** Returns the text unchanged if it is a Protobuf schema or invalid JSON. */
export function prettyPrintSchema(type: SchemaType, text: string): string {
  if (type === 'PROTOBUF') return text
  const parsed = parseJson(text)
  return parsed.isOk ? printNode(toLayoutNode(parsed.root), '', 0) : text
}

/**
 * A JSON value that is prepared for printing. `line` is its single-line text, or null if the value needs several lines.
 */
interface LayoutNode {
  readonly line: string | null
  readonly children: readonly { readonly key: string; readonly value: LayoutNode }[]
  readonly brackets: readonly [open: string, close: string]
}

function toLayoutNode(node: JsonNode): LayoutNode {
  switch (node.kind) {
    case 'object': {
      const children = node.entries.map(({ keyText, value }) => ({
        key: `${keyText}: `,
        value: toLayoutNode(value),
      }))
      return { line: toSingleLine(children, ['{ ', ' }']), children, brackets: ['{', '}'] }
    }
    case 'array': {
      const children = node.items.map((item) => ({ key: '', value: toLayoutNode(item) }))
      // A list of objects, such as the fields of an Avro record, always has one object per line.
      const isArrayOfObjects = node.items.length > 0 && node.items.every(({ kind }) => kind === 'object')
      return {
        line: isArrayOfObjects ? null : toSingleLine(children, ['[', ']']),
        children,
        brackets: ['[', ']'],
      }
    }
    case 'string':
    case 'number':
      return { line: node.text, children: [], brackets: ['', ''] }
    case 'boolean':
      return { line: String(node.value), children: [], brackets: ['', ''] }
    case 'null':
      return { line: 'null', children: [], brackets: ['', ''] }
  }
}

function toSingleLine(
  children: LayoutNode['children'],
  [open, close]: readonly [string, string],
): string | null {
  if (children.length === 0) return open.trim() + close.trim()
  let line = open
  for (const [index, { key, value }] of children.entries()) {
    if (value.line === null || line.length > MAX_LINE_LENGTH) return null
    line += `${index === 0 ? '' : ', '}${key}${value.line}`
  }
  return line + close
}

function printNode({ line, children, brackets }: LayoutNode, indent: string, usedLength: number): string {
  if (line !== null && (children.length === 0 || indent.length + usedLength + line.length <= MAX_LINE_LENGTH))
    return line
  const childIndent = `${indent}  `
  const lines = children.map(
    ({ key, value }) => `${childIndent}${key}${printNode(value, childIndent, key.length)}`,
  )
  return `${brackets[0]}\n${lines.join(',\n')}\n${indent}${brackets[1]}`
}

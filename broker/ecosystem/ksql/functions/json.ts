/** The functions for JSON text. Numbers keep their digits. */

import { getJsonProperty, type JsonNode, parseJsonNode, quoteValue } from '../../../data/index.ts'
import { compactJson } from '../../../data/serde/index.ts'
import { JsonCursor } from '../formats/json-cursor.ts'
import { createJsonWriter } from '../formats/json-writer.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { NULL_TYPE, type SqlValue } from '../types/sql-type.ts'
import { defineScalars, nullable, strict } from './define.ts'

const parse = (text: string) => parseJsonNode(text, { allowsDuplicateKeys: true })
const source = (text: string, node: JsonNode) => compactJson(text.slice(node.start, node.end))
const content = (text: string, node: JsonNode) => (node.kind === 'string' ? node.value : source(text, node))
const reader = (returns: string, read: (node: JsonNode, text: string) => SqlValue) =>
  strict('json STRING', returns, (text: string) => (text.trim() === '' ? null : read(parse(text), text)))

/** The functions. */
export const JSON_FUNCTIONS = defineScalars('JSON', {
  EXTRACTJSONFIELD: [
    'The value at a path such as `$.items[0].name`, as text.',
    strict('json STRING, path STRING', 'STRING', extractField),
  ],
  IS_JSON_STRING: [
    'Whether the text is valid JSON.',
    nullable('text STRING', 'BOOLEAN', (text: string | null) => tryParse(text) !== undefined),
  ],
  JSON_ARRAY_CONTAINS: [
    'Whether a JSON array contains the value.',
    {
      parameters: 'json STRING, value ANY',
      returns: 'BOOLEAN',
      acceptsNull: true,
      create: ({ types: [, type = NULL_TYPE] }) => {
        const write = createJsonWriter(type)
        return (text: string | null, value: SqlValue) => {
          const node = tryParse(text)
          const isEqual = (item: JsonNode) => {
            if (item.kind === 'string') return item.value === value
            return item.kind === 'number' && /[.e]/i.test(item.text)
              ? type.kind !== 'INTEGER' &&
                  type.kind !== 'BIGINT' &&
                  Number(item.text) === Number(write(value))
              : source(text ?? '', item) === write(value)
          }
          return node?.kind === 'array' && node.items.some(isEqual)
        }
      },
    },
  ],
  JSON_ARRAY_LENGTH: [
    'The number of items of a JSON array.',
    reader('INTEGER', (node) => (node.kind === 'array' ? node.items.length : null)),
  ],
  JSON_CONCAT: [
    'Merges JSON objects. If any value is not an object, the values are concatenated as arrays.',
    strict('first STRING, others STRING...', 'STRING', concat),
  ],
  JSON_ITEMS: [
    'The items of a JSON array, as JSON.',
    reader('ARRAY<STRING>', (node, text) =>
      node.kind === 'array' ? node.items.map((item) => source(text, item)) : null,
    ),
  ],
  JSON_KEYS: [
    'The keys of a JSON object.',
    reader('ARRAY<STRING>', (node) =>
      node.kind === 'object' ? [...new Set(node.entries.map(({ key }) => key))] : null,
    ),
  ],
  JSON_RECORDS: [
    'A JSON object as a map of texts.',
    reader('MAP<STRING, STRING>', (node, text) =>
      node.kind === 'object'
        ? new Map(node.entries.map(({ key, value }) => [key, content(text, value)]))
        : null,
    ),
  ],
  TO_JSON_STRING: [
    'Any value as JSON.',
    {
      parameters: 'value ANY',
      returns: 'STRING',
      acceptsNull: true,
      create: ({ types }) => createJsonWriter(types[0] ?? NULL_TYPE, 'text'),
    },
  ],
})

function tryParse(text: string | null): JsonNode | undefined {
  try {
    return parse(text ?? '')
  } catch {
    return undefined // invalid JSON is an answer here
  }
}

function extractField(json: string, path: string): string | null {
  if (!path.startsWith('$')) throw new KsqlError(`A JSON path starts with $, unlike ${quoteValue(path)}.`)
  // As in ksqlDB, text after the first value is ignored.
  const text = /^\s*[[{]/.test(json) ? new JsonCursor(Buffer.from(json)).readText() : json
  let node: JsonNode | undefined = parse(text)
  for (const [, plain, quoted, bracketed] of path
    .slice(1)
    .matchAll(/\.([^.["]+)|\[?"([^"]*)"\]?|\[([^\]]*)\]?/g)) {
    const step = plain ?? quoted ?? bracketed ?? ''
    node = node?.kind === 'array' ? node.items[Number(step)] : node && getJsonProperty(node, step)
  }
  return node === undefined || node.kind === 'null' ? null : content(text, node)
}

function concat(...texts: string[]): string | null {
  if (texts.some((text) => text.trim() === '')) return null
  const documents = texts.map((text) => ({ text, node: parse(text) }))
  if (documents.some(({ node }) => node.kind !== 'object'))
    return `[${documents.flatMap(({ text, node }) => (node.kind === 'array' ? node.items : [node]).map((item) => source(text, item))).join(',')}]`
  const entries = documents.flatMap(({ text, node }) =>
    (node.kind === 'object' ? node.entries : []).map(
      ({ key, keyText, value }) => [key, `${keyText}:${source(text, value)}`] as const,
    ),
  )
  return `{${[...new Map(entries).values()].join(',')}}`
}

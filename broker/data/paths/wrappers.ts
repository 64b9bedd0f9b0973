/**
 * Recognises what serializers and connectors put around the data that people think of. Paths pass through these wrappers,
 * and the table opens them. The text of a record stays as it is.
 */
import { BYTE_MARKS } from './byte-marks.ts'
import { hasEnvelopeNames, isEnvelope } from './is-envelope.ts'
import { findJsonRoot, type JsonChild, type JsonSpan, listJsonChildren } from './json-outline.ts'

/** The `op` of Debezium's change events. */
export const OPERATIONS: ReadonlyMap<string, string> = new Map([
  ['c', 'Insert'],
  ['u', 'Update'],
  ['d', 'Delete'],
  ['r', 'Snapshot'],
  ['t', 'Truncate'],
])

/** The lists that lead to the items of OpenTelemetry's messages. */
export const TELEMETRY_LISTS: readonly (readonly string[])[] = [
  ['resourceSpans', 'scopeSpans', 'spans'],
  ['resourceLogs', 'scopeLogs', 'logRecords'],
  ['resourceMetrics', 'scopeMetrics', 'metrics'],
]

/** The fields of a change event itself. A path with such a name at its start does not mean a column. */
export const EVENT_FIELD =
  /^(?:before|after|source|op|ts_[mun]s|transaction|updateDescription|patch|filter)$/i

/** The types of Avro that have no name, and the marks of bytes. */
const UNNAMED_TYPES = [
  ...BYTE_MARKS,
  'boolean',
  'int',
  'long',
  'float',
  'double',
  'bytes',
  'string',
  'array',
  'map',
]

/** The name in the wrapper of a union: a type of Avro that has no name, or the full name of a type. */
// Pattern cost: the types are constants, and a dot ends each repeated part.
export const BRANCH_NAME = new RegExp(String.raw`^(?:${UNNAMED_TYPES.join('|')}|(?:[a-z_]\w*\.)+[A-Z]\w*)$`)

/** All names by which this file recognises a wrapper, except the full names of types. */
export const WRAPPER_NAMES: readonly string[] = [
  'schema',
  'payload',
  'op',
  'source',
  'before',
  'after',
  ...TELEMETRY_LISTS.flat(),
  ...UNNAMED_TYPES,
]

/** Returns all children of an object or array, and none of a scalar. */
export function listChildren(text: string, span: JsonSpan): readonly JsonChild[] {
  return span.type === 'object' || span.type === 'array'
    ? listJsonChildren(text, span, Number.POSITIVE_INFINITY).children
    : []
}

/** Returns the path from an object with these children to the data that it wraps, or null. */
export function findWrappedPath(text: string, children: readonly JsonChild[]): readonly string[] | null {
  if (children.length === 1) return TELEMETRY_LISTS.find(([name]) => name === children[0]?.name) ?? null
  if (isEnvelope(text, children)) return ['payload']
  const [row] = readOperation(text, children) === undefined ? [] : listRows(children)
  return row ? [row.name] : null
}

/** A field of a value, or the type of that field in a topic. */
export interface TypedField {
  readonly name: string
  readonly type: JsonSpan['type']
}

/** Returns the new and the old row among the fields of a change event, and nothing for other fields. */
export function listRows<Field extends TypedField>(fields: readonly Field[]): Field[] {
  if (!findChild(fields, 'source', 'object') || !fields.some(({ name }) => name === 'op')) return []
  return ['after', 'before'].flatMap((side) => findChild(fields, side, 'object') ?? [])
}

/** Returns the payload among the fields of Connect's envelope. */
export function findPayload<Field extends TypedField>(fields: readonly Field[]): Field | undefined {
  return hasEnvelopeNames(fields) ? findChild(fields, 'payload', 'object') : undefined
}

/** Returns the fields if all of them are branches of a union. */
export function listBranches<Field extends TypedField>(fields: readonly Field[]): readonly Field[] {
  return fields.every(({ name }) => BRANCH_NAME.test(name)) ? fields : []
}

/** Returns the name of the operation if an object with these children is a change event of Debezium. */
export function readOperation(text: string, children: readonly JsonChild[]): string | undefined {
  const op = findChild(children, 'op', 'string')
  return op && findChild(children, 'source', 'object') && OPERATIONS.get(text.slice(op.start + 1, op.end - 1))
}

/** Returns the parts of Connect's `{"schema": …, "payload": …}`, or null for any other text. */
export function findEnvelope(text: string): Readonly<Record<'schema' | 'payload', JsonSpan>> | null {
  if (!/^\s*\{\s*"(?:schema|payload)"/.test(text)) return null
  const children = listChildren(text, findJsonRoot(text))
  const [schema, payload] = ['schema', 'payload'].map((name) => children.find((child) => child.name === name))
  return schema && payload && isEnvelope(text, children) ? { schema, payload } : null
}

/** Returns the JSON of the payload if the text is an envelope of Connect, and otherwise the text. */
export function openEnvelope(text: string): string {
  const payload = findEnvelope(text)?.payload
  return payload === undefined ? text : text.slice(payload.start, payload.end)
}

/** Returns the value inside the wrapper of a union, such as `{"long": 5}`. */
export function findUnionValue<Child extends JsonChild>(children: readonly Child[]): Child | undefined {
  return children.length === 1 ? listBranches(children)[0] : undefined
}

/** Returns the content of a string that holds a JSON object or array, also after white space or in a further string, or null. */
export function readEmbeddedJson(text: string, { type, start, end }: JsonSpan): string | null {
  if (type !== 'string' || !'{[ \\\ufeff'.includes(text.charAt(start + 1))) return null
  try {
    const content = String(JSON.parse(text.slice(start, end)))
    if (!/^\s*(?:[\\"]*"\s*)?[{[]/.test(content)) return null
    JSON.parse(content.replace(/^\ufeff/, ''))
    return content
  } catch {
    return null // an ordinary text, such as `[INFO] started`
  }
}

function findChild<Field extends TypedField>(
  children: readonly Field[],
  name: string,
  type: JsonSpan['type'],
): Field | undefined {
  return children.find((child) => child.name === name && child.type === type)
}

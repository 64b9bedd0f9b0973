/** Recognises what Debezium writes, with or without its transforms. That chooses the default of Send back, and never turns its check off. */
import { findUnionValue, openEnvelope, readOperation, ValueView } from '#broker/data'

/** Debezium names the schema of a key like this, also if a transform has flattened the event. */
const CHANGE_KEY_NAME = /^[^.]+\.[^.]+(?:\.[^.]+)+\.Key$/
const CONTEXT_PREFIX = '__debezium.context.'
/** The outbox router keeps the context headers and adds this one. Its events are facts, and not the state of their key. */
const OUTBOX_HEADER = 'id'

const UNAVAILABLE = Buffer.from('__debezium_unavailable_value')
/** Debezium's placeholder as a text, as bytes in JSON, as numbers of an array in JSON and in Avro, and as a UUID. */
const PLACEHOLDERS = [
  UNAVAILABLE,
  ...[
    UNAVAILABLE.toString('base64').slice(0, -4),
    UNAVAILABLE.toString('hex'),
    UNAVAILABLE.join(),
    [...UNAVAILABLE].flatMap((byte) => [(2 * byte) | 0x80, byte >> 6]),
    'b68a35a7-17ad-35b3-af2a-ae46edb4545a',
  ].map((form) => Buffer.from(form)),
]

interface DecodedRecord {
  /** JSON, or an empty text. */
  readonly key: { readonly text: string; readonly typeName: string } | null
  readonly valueText: string
  readonly headers: readonly { readonly key: string; readonly value: Buffer | null }[]
}

/** Returns null for any other record. */
export function readChange({ key, valueText, headers }: DecodedRecord): 'write' | 'deletion' | null {
  const event = ValueView.open(openEnvelope(valueText))
  const operation = readOperation(event.document, event.children)
  if (operation !== undefined) return operation === 'Delete' ? 'deletion' : 'write'
  const readMark = (name: string) => {
    const field = event.children.find((child) => child.name === name)
    if (field === undefined) return headers.findLast((header) => header.key === name)?.value?.toString()
    return (findUnionValue(field.children) ?? field).text
  }
  const [op, deleted] = [readMark('__op'), readMark('__deleted')]
  if (op === 'd' || deleted === 'true') return 'deletion'
  if ((op ?? deleted) !== undefined) return 'write'
  const names = headers.map((header) => header.key)
  if (names.some((name) => name.startsWith(CONTEXT_PREFIX)) && !names.includes(OUTBOX_HEADER)) return 'write'
  const [schemaName] = ValueView.open(key?.text ?? '').find(['schema', 'name'], { isCaseSensitive: true })
  return CHANGE_KEY_NAME.test(schemaName?.text ?? key?.typeName ?? '') ? 'write' : null
}

/** True if an event has a placeholder for a large value that did not change, so that it needs an earlier event of its row. */
export function hasPlaceholder(value: Buffer): boolean {
  return PLACEHOLDERS.some((form) => value.includes(form))
}

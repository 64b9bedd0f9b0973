/**
 * Says which keys mean the same to a consumer, although Kafka compacts by their bytes. These change with the id of a schema,
 * with the schema in Connect's envelope, and with the white space and the order of fields in JSON.
 */
import { fieldsOf } from '#broker/base/objects'
import { openEnvelope } from '#broker/base/paths/wrappers'
import { type JsonNode, parseJsonNode } from '#broker/serde/json-text/json-node'
import { PayloadError } from '#broker/serde/payload-error'
import type { SchemaCodec } from '#broker/serde/schema-codec'
import { readSchemaFrame, type SchemaIdOrGuid } from '#broker/serde/schema-frame'
import type { SchemaDecoders } from './schema-decoders.ts'

/** Binary keys can start like any number of ids. */
const MAX_SCHEMAS = 32
const OPENING_BRACE = 0x7b

interface KeySchema {
  readonly codec: SchemaCodec
  /** The name of an Avro record, or the title of a JSON Schema. One topic can have keys of several types. */
  readonly name: string
}

export class KeyIdentities {
  /** Why a schema could not be loaded, although it may exist. Its keys then count by their bytes. */
  problem: string | null = null
  readonly #decoders: SchemaDecoders | null
  readonly #schemas = new Map<SchemaIdOrGuid, KeySchema | null>()

  constructor(decoders: SchemaDecoders | null) {
    this.#decoders = decoders
  }

  /** Loads the schema of a key or value. */
  async load(bytes: Buffer): Promise<void> {
    const id = readSchemaFrame(bytes)?.key
    if (id === undefined || !this.needsLoad(bytes) || this.#decoders === null) return
    const decoder = this.#decoders.find(id) ?? (await this.#decoders.load(id))
    if ('reason' in decoder && decoder.cause === 'outage') this.problem ??= decoder.reason
    this.#schemas.set(
      id,
      'codec' in decoder ? { codec: decoder.codec, name: readName(decoder.schema.text) } : null,
    )
  }

  needsLoad(bytes: Buffer): boolean {
    const id = readSchemaFrame(bytes)?.key
    return id !== undefined && !this.#schemas.has(id) && this.#schemas.size < MAX_SCHEMAS
  }

  /** Returns the JSON of a loaded key or value, and the name of its type. Null for bytes and for text that is no object. */
  decode(bytes: Buffer): { readonly text: string; readonly typeName: string } | null {
    if (bytes[0] === OPENING_BRACE) return { text: bytes.toString(), typeName: '' }
    const frame = readSchemaFrame(bytes)
    const schema = frame && this.#schemas.get(frame.key)
    if (!frame || !schema) return null
    const payload = bytes.subarray(frame.sizeBytes)
    return tryPayload(() => ({
      text: schema.codec.decode(payload),
      typeName: schema.codec.messageNameOf?.(payload) ?? schema.name,
    }))
  }

  /** Returns the id of the key's schema, if it is loaded. `identify` gives the same results for all keys with one id. */
  schemaIdOf(bytes: Buffer): SchemaIdOrGuid | null {
    const id = readSchemaFrame(bytes)?.key
    return id !== undefined && this.#schemas.get(id) ? id : null
  }

  /** Returns a text that is equal for equal keys. A field that only the schema `readerId` has gets its default. */
  identify(bytes: Buffer, readerId: SchemaIdOrGuid | null): string {
    const decoded = this.decode(bytes)
    const ownId = this.schemaIdOf(bytes)
    const reader =
      ownId === null || readerId === null || ownId === readerId ? null : this.#schemas.get(readerId)
    const identity =
      decoded &&
      tryPayload(() => {
        const { text, typeName } = decoded
        const completed = reader && tryPayload(() => reader.codec.decode(reader.codec.encode(text)))
        // A reader can also drop a field or round a number. Then the keys are not known to be the same.
        const own = parseJsonNode(openEnvelope(text))
        const full = completed ? parseJsonNode(completed) : own
        return `json ${typeName} ${toCanonical(contains(full, own) ? full : own)}`
      })
    return identity ?? `bytes ${bytes.toString('latin1')}`
  }
}

function contains(full: JsonNode, part: JsonNode): boolean {
  if (full.kind !== 'object' || part.kind !== 'object') return toCanonical(full) === toCanonical(part)
  return part.entries.every(({ key, value }) =>
    full.entries.some((entry) => entry.key === key && contains(entry.value, value)),
  )
}

/** A field that is null counts as missing, as in a later version of a schema that has added an optional field. */
function toCanonical(node: JsonNode): string {
  if (node.kind === 'array') return `[${node.items.map(toCanonical).join()}]`
  if (node.kind === 'null') return 'null'
  if (node.kind !== 'object') return node.kind === 'number' ? node.text : JSON.stringify(node.value)
  const entries = node.entries.filter(({ value }) => value.kind !== 'null')
  return `{${entries
    .map(({ key, value }) => `${JSON.stringify(key)}:${toCanonical(value)}`)
    .sort()
    .join()}}`
}

function readName(schemaText: string): string {
  try {
    const { namespace, name, title = '' } = fieldsOf(JSON.parse(schemaText))
    if (typeof name !== 'string') return typeof title === 'string' ? title : ''
    return typeof namespace === 'string' && !name.includes('.') ? `${namespace}.${name}` : name
  } catch {
    return '' // Protobuf, whose payloads name their message
  }
}

function tryPayload<Result>(read: () => Result): Result | null {
  try {
    return read()
  } catch (error) {
    if (error instanceof PayloadError) return null
    throw error
  }
}

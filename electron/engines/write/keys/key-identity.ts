/**
 * Says which keys mean the same to a consumer, although Kafka compacts by their bytes. These change with the id of a schema,
 * with the schema in Connect's envelope, and with the white space and the order of fields in JSON.
 */

import { fieldsOf } from '#broker/base'
import { type JsonNode, openEnvelope, PayloadError, parseJsonNode } from '#broker/data'
import type { SchemaCodec } from '#broker/data/serde'
import { readSchemaFrame, type SchemaIdOrGuid } from '#broker/protocol'
import { incomplete, type WithCaveats } from '#contract/caveat'
import type { SchemaDecoders } from '../../decode/index.ts'

/** Binary keys can start like any number of ids, which the registry does not know. */
const MAX_UNKNOWN_IDS = 32
const OPENING_BRACE = 0x7b

interface KeySchema {
  readonly codec: SchemaCodec
  /** The name of an Avro record, or the title of a JSON Schema. One topic can have keys of several types. */
  readonly name: string
}

type Decoders = Pick<SchemaDecoders, 'find' | 'load'> & Partial<Pick<SchemaDecoders, 'forTopic'>>

interface Decoded {
  readonly text: string
  readonly typeName: string
}

export class KeyIdentities {
  readonly #decoders: Decoders | null
  readonly #maxSchemas: number
  readonly #schemas = new Map<SchemaIdOrGuid, KeySchema>()
  /** Why each of these ids has no schema. Null if the registry does not know it, so that it is no id. */
  readonly #failures = new Map<SchemaIdOrGuid, string | null>()

  constructor(decoders: Decoders | null, maxSchemas: number, topic?: string) {
    this.#decoders = decoders?.forTopic?.(topic) ?? decoders
    this.#maxSchemas = maxSchemas
  }

  /** Loads the schema of a key or value. */
  async load(bytes: Buffer): Promise<void> {
    const id = readSchemaFrame(bytes)?.key
    if (id === undefined || !this.needsLoad(bytes) || this.#decoders === null) return
    const decoder = this.#decoders.find(id) ?? (await this.#decoders.load(id))
    if ('ofKeys' in decoder)
      this.#failures.set(id, `The keys and the values have different schemas with the id ${id}.`)
    else if ('codec' in decoder)
      this.#schemas.set(id, { codec: decoder.codec, name: readName(decoder.schema.text) })
    else this.#failures.set(id, decoder.cause === 'missing' ? null : decoder.reason)
  }

  needsLoad(bytes: Buffer): boolean {
    const id = readSchemaFrame(bytes)?.key
    if (id === undefined || this.#decoders === null || this.#schemas.has(id) || this.#failures.has(id))
      return false
    return this.#schemas.size < this.#maxSchemas && this.#failures.size < MAX_UNKNOWN_IDS
  }

  /**
   * Returns the JSON of a key or value after `load`, and the name of its type. Null for bytes and for text that is no object.
   * It is incomplete if a schema may exist that was not loaded.
   */
  decode(bytes: Buffer): WithCaveats<Decoded | null> {
    const gap = this.findGap(bytes)
    return { value: this.#decode(bytes), caveats: gap === null ? [] : [incomplete('undecoded', gap)] }
  }

  /** After `load`, says why the schema of these bytes is missing, although the registry may have it. */
  findGap(bytes: Buffer): string | null {
    const id = readSchemaFrame(bytes)?.key
    if (id === undefined || this.#decoders === null || this.#schemas.has(id)) return null
    const failure = this.#failures.get(id)
    if (failure !== undefined) return failure
    // If the registry knows none of so many ids, the bytes are numbers or hashes.
    if (this.#schemas.size === 0)
      return [...this.#failures.values()].find((reason) => reason !== null) ?? null
    return 'The records name more schemas than Loupe loads for one check.'
  }

  #decode(bytes: Buffer): Decoded | null {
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
    return id !== undefined && this.#schemas.has(id) ? id : null
  }

  /**
   * Returns a text that is equal for equal keys, or null if only its bytes identify a key. A field that only the schema
   * `readerId` has gets its default.
   */
  identify(bytes: Buffer, readerId: SchemaIdOrGuid | null): string | null {
    const decoded = this.#decode(bytes)
    const ownId = this.schemaIdOf(bytes)
    const reader =
      ownId === null || readerId === null || ownId === readerId ? null : this.#schemas.get(readerId)
    return (
      decoded &&
      tryPayload(() => {
        const { text, typeName } = decoded
        const completed = reader && tryPayload(() => reader.codec.decode(reader.codec.encode(text)))
        // A reader can also drop a field or round a number. Then the keys are not known to be the same.
        const own = parseJsonNode(openEnvelope(text))
        const full = completed ? parseJsonNode(completed) : own
        return `${typeName} ${toCanonical(contains(full, own) ? full : own)}`
      })
    )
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

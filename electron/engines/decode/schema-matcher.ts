/**
 * Decides whether bytes that start like a schema id are one. Other payloads start with a zero byte too: every Long from
 * 16,777,216 up to 2^56 reads as a schema id and three bytes. The size of the payload and the subjects of the schema
 * tell them apart.
 */

import { BoundedCache, LONG_BYTES } from '#broker/base'
import { containsTopicName } from '#broker/client'
import { isJson, isVendorKey } from '#broker/data/serde'
import type { RecordView, SchemaIdOrGuid } from '#broker/protocol'
import type { SchemaDecoder, SchemaDecoders } from './schema-decoders.ts'
import {
  findSchemaPayload,
  findVendorPayload,
  type PayloadPart,
  type SchemaPayload,
} from './schema-payload.ts'

/** Without `findSubjects`, the subjects of all schemas are unknown. */
export type Schemas = Pick<SchemaDecoders, 'find'> & Partial<Pick<SchemaDecoders, 'findSubjects' | 'serves'>>

/** A payload with a schema, and the decoder of this schema. */
export interface PayloadWithDecoder {
  readonly payload: SchemaPayload
  readonly decoder: SchemaDecoder
  /** If false, a payload that the schema cannot decode is other bytes, and not a damaged payload. */
  readonly isCertain: boolean
}

/**
 * `own`: a subject is named after the topic, or the subjects are unknown. `possible`: the schema is a record whose
 * subject names no topic, as with RecordNameStrategy. `foreign`: any other schema.
 */
type Relation = 'own' | 'possible' | 'foreign'

const CONTENT_ID_FRAME_BYTES = 5
const GLOBAL_ID_FRAME_BYTES = 9
const OPENING_BRACE = 0x7b

/** Registries count ids up from 1, or from 100,001 in Confluent Cloud. */
const MAX_PLAUSIBLE_ID = 2 ** 24

/** After this many doubtful ids that the registry does not know, no further ones are requested. */
const MAX_DOUBTFUL_MISSES = 10

/** Maximum number of schemas whose relation is remembered. */
const MAX_RELATIONS = 10_000

export interface MatcherOptions {
  /** If true, an id that is not loaded and may be other bytes counts as other bytes. */
  readonly skipsDoubtfulIds?: boolean
}

/** Finds the schemas of the keys, or of the values, of one topic. */
export class SchemaMatcher {
  readonly #schemas: Schemas
  readonly #part: PayloadPart
  readonly #topic: string | null
  readonly #relations = new BoundedCache<SchemaIdOrGuid, Relation>(MAX_RELATIONS)
  readonly #doubtfulMisses = new Set<SchemaIdOrGuid>()
  readonly #maxDoubtfulMisses: number

  /** If `topic` is null, every payload that starts like a schema id is taken for one. */
  constructor(
    schemas: Schemas,
    part: PayloadPart,
    { topic, skipsDoubtfulIds }: MatcherOptions & { readonly topic: string | null },
  ) {
    this.#maxDoubtfulMisses = skipsDoubtfulIds ? 0 : MAX_DOUBTFUL_MISSES
    this.#schemas = schemas
    this.#part = part
    this.#topic = topic
  }

  /** Returns the payload if it starts like an id that the connection can look up, or has one in a header. */
  findPayload(record: RecordView, isWindowed: boolean): SchemaPayload | null {
    const payload = findSchemaPayload(record, this.#part)
    const vendorPayload = payload?.isInHeader ? null : findVendorPayload(record, this.#part)
    // A small Long with a window starts like an id of eight bytes.
    const mayBeLong = isWindowed && vendorPayload?.isInHeader === false && vendorPayload.bytes[0] === 0
    if (vendorPayload !== null && !mayBeLong && this.#schemas.serves?.(vendorPayload.key))
      return this.#detectAvroJson(vendorPayload)
    return payload === null || this.#schemas.serves?.(payload.key) === false
      ? null
      : this.#detectAvroJson(payload)
  }

  /** Without headers, Apicurio does not say that it has written Avro as JSON. Only the loaded schema shows it. */
  #detectAvroJson(payload: SchemaPayload): SchemaPayload {
    const { key, rawBytes, isInHeader } = payload
    const start = typeof key === 'number' ? CONTENT_ID_FRAME_BYTES : GLOBAL_ID_FRAME_BYTES
    if (isInHeader || rawBytes[0] !== 0 || rawBytes[start] !== OPENING_BRACE) return payload
    const jsonKey = `${typeof key === 'number' ? `apicurio:contentId:${key}` : key}:json`
    const decoder = this.#schemas.serves?.(jsonKey) ? this.#schemas.find(key) : undefined
    const isAvro = decoder !== undefined && 'schema' in decoder && decoder.schema.type === 'AVRO'
    return isAvro && isJson(rawBytes.toString('utf8', start))
      ? { ...payload, key: jsonKey, bytes: rawBytes }
      : payload
  }

  /**
   * Returns null if the payload has no schema, or undefined if the schema must be loaded first. `sizeBytes` is the size
   * of the payload without the window of a windowed key.
   */
  match(payload: SchemaPayload, sizeBytes: number): PayloadWithDecoder | null | undefined {
    const { key } = payload
    const decoder = this.#schemas.find(key)
    if (this.#part === 'key' && decoder !== undefined && 'ofKeys' in decoder)
      return { payload, decoder: decoder.ofKeys, isCertain: true }
    if (this.#topic === null || payload.isInHeader || isVendorKey(key))
      return decoder && { payload, decoder, isCertain: true }
    const mayBeLong = sizeBytes === LONG_BYTES
    const isDoubtful = mayBeLong || typeof key === 'string' || key > MAX_PLAUSIBLE_ID
    if (decoder === undefined)
      return isDoubtful && this.#doubtfulMisses.size >= this.#maxDoubtfulMisses ? null : undefined
    if ('reason' in decoder) {
      if (mayBeLong && decoder.cause === 'ambiguous') return null
      if (!isDoubtful || decoder.cause !== 'missing') return { payload, decoder, isCertain: true }
      if (this.#doubtfulMisses.size < MAX_DOUBTFUL_MISSES) this.#doubtfulMisses.add(key)
      return null
    }
    const relation = this.#relations.get(key) ?? this.#findRelation(key, decoder, this.#topic)
    if (relation === undefined) return undefined
    if (relation === 'foreign' && mayBeLong) return null
    return { payload, decoder, isCertain: relation === 'own' || (relation === 'possible' && !mayBeLong) }
  }

  #findRelation(
    key: SchemaIdOrGuid,
    { schema }: Exclude<SchemaDecoder, { readonly reason: string }>,
    topic: string,
  ): Relation | undefined {
    const subjects = this.#schemas.findSubjects?.(key)
    if (subjects === undefined && this.#schemas.findSubjects !== undefined) return undefined
    const names = subjects?.names?.map((name) => name.replace(/^:[^:]*:/, '')) ?? [] // without the context
    const isOwn = names.length === 0 || names.some((name) => isSubjectOf(name, topic, this.#part))
    // Topics share a schema such as "string", so a subject for this topic may have been added in the meantime.
    if (!isOwn && subjects?.isStale === true) return undefined
    const isRecord =
      schema.type !== 'AVRO' || schema.text.includes('"fields"') || schema.references.length > 0
    const isPossible = isRecord && names.some((name) => !/-(?:key|value)$/.test(name))
    const relation = isOwn ? 'own' : isPossible ? 'possible' : 'foreign'
    this.#relations.set(key, relation)
    return relation
  }
}

/** `orders-key` is also the subject of the keys of topics that copy `orders`, such as `east.orders` or `orders-dlq`. */
function isSubjectOf(subject: string, topic: string, part: PayloadPart): boolean {
  const [, subjectTopic, subjectPart] = /^(.*)-(key|value)$/.exec(subject) ?? []
  if (subjectTopic === undefined) return subject === topic
  return subjectPart === part && containsTopicName(topic, subjectTopic)
}

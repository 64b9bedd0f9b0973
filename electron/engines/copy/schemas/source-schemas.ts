/** The schemas of a source: those of its registry, or those that a file carries. */

import { describeError } from '#broker/base'
import { compileConditions, listConditions, parseSubject } from '#broker/client'
import {
  type AnySchemas,
  isVendorKey,
  openCodecOfKey,
  type SchemaCodec,
  type SchemaText,
} from '#broker/data/serde'
import { readSchemaFrame, type SchemaIdOrGuid } from '#broker/protocol'
import { nullIfStatus, systemRuntime } from '#broker/system'
import { AppError } from '#contract/errors'
import {
  forOneRead,
  LatestSchemas,
  type PayloadPart,
  type PayloadWithDecoder,
  type Registries,
  type SchemaDecoder,
  SchemaDecoders,
  type SchemaLoader,
  type Schemas,
} from '../../decode/index.ts'
import { checkWriteRules, tryEncodeText } from '../../write/index.ts'
import { BadRecordError, LoadNeeded, PARTS } from '../source-record.ts'
import type { PortableSchema } from './portable-schema.ts'

/** Maximum number of schemas in one source. */
const MAX_SCHEMAS = 10_000

/** Binary data can start like ever new schema ids. The limit is below that at which `SchemaDecoders` reports an outage. */
const MAX_MISSING_SCHEMAS = 40

export interface SourceSchemas extends Schemas {
  /** The topic that the subjects are named after. */
  readonly topic: string
  /** Loads a schema that `find` does not know yet. */
  load(id: SchemaIdOrGuid): Promise<unknown>
  /** @throws LoadNeeded. */
  portable(id: SchemaIdOrGuid): PortableSchema
  /** If false, bytes that start like an unknown schema id are other binary data. @throws LoadNeeded. */
  expectsSchema(id: SchemaIdOrGuid, part: PayloadPart): boolean
  /** Returns the schemas of the records that were read so far, if they are known without a request. */
  listUsed?(part: PayloadPart): ReadonlyMap<SchemaIdOrGuid, PortableSchema>
}

type RegistryOptions = Partial<Readonly<Record<'skipsDeniedSubjects' | 'hasDefaults', boolean>>>

/** With `skipsDeniedSubjects`, a subject that the login may not read counts as missing. With `hasDefaults`, conditions see those of the latest schema. */
export function openRegistrySchemas(
  registries: Registries | null | undefined,
  topic: string,
  options: RegistryOptions = {},
): RegistrySchemas | null {
  return registries?.schemaRegistry || registries?.glue
    ? new RegistrySchemas(
        SchemaDecoders.open(registries, systemRuntime.clock).forTopic(topic),
        topic,
        options,
      )
    : null
}

export class RegistrySchemas implements SourceSchemas {
  readonly topic: string
  readonly #decoders: SchemaDecoders
  readonly #loader: SchemaLoader
  readonly #portableSchemas = new Map<SchemaIdOrGuid, PortableSchema>()
  readonly #missingSchemas = new Map<SchemaIdOrGuid, SchemaDecoder>()
  readonly #hasSubject = new Map<PayloadPart, boolean>()
  readonly #skippedStatuses: readonly number[]

  constructor(
    decoders: SchemaDecoders,
    topic: string,
    { skipsDeniedSubjects, hasDefaults }: RegistryOptions,
  ) {
    this.#loader = hasDefaults ? new LatestSchemas(forOneRead(decoders), topic) : forOneRead(decoders)
    this.#skippedStatuses = skipsDeniedSubjects ? [403] : []
    this.#decoders = decoders
    this.topic = topic
  }

  find(id: SchemaIdOrGuid): SchemaDecoder | undefined {
    const decoder = this.#missingSchemas.get(id) ?? this.#loader.find(id)
    if (this.#missingSchemas.size < MAX_MISSING_SCHEMAS) return decoder
    // Parallel loads can exceed the limit, and also that of `SchemaDecoders`.
    if (decoder !== undefined && !('reason' in decoder && decoder.cause === 'outage')) return decoder
    return {
      reason: `Schema ${id} was not requested, because the registry lacks ${MAX_MISSING_SCHEMAS} other ids of this topic.`,
      cause: 'missing',
    }
  }

  serves = (id: SchemaIdOrGuid) => this.#decoders.serves(id)

  findSubjects = (id: SchemaIdOrGuid) => this.#loader.findSubjects(id)

  async load(id: SchemaIdOrGuid): Promise<void> {
    const decoder = await this.#loader.load(id)
    if ('reason' in decoder && decoder.cause === 'missing') this.#missingSchemas.set(id, decoder)
  }

  portable(id: SchemaIdOrGuid): PortableSchema {
    const schema = this.#portableSchemas.get(id)
    if (schema !== undefined) return schema
    checkSchemaCount(this.#portableSchemas.size)
    throw new LoadNeeded(async () => this.#portableSchemas.set(id, await this.loadPortable(id)))
  }

  /** Call `load` first. */
  loadPortable(id: SchemaIdOrGuid): Promise<PortableSchema> {
    const names = this.findSubjects(id)?.names ?? []
    const subject =
      names.find((name) => parseSubject(name).name.startsWith(`${this.topic}-`)) ?? names[0] ?? null
    return this.#decoders.fetch(id).then((schema) => ({ ...schema, subject }))
  }

  expectsSchema(_id: SchemaIdOrGuid, part: PayloadPart): boolean {
    const hasSubject = this.#hasSubject.get(part)
    if (hasSubject !== undefined) return hasSubject
    throw new LoadNeeded(async () => {
      const id = await nullIfStatus(
        this.#skippedStatuses,
        this.#decoders.findLatestId(`${this.topic}-${part}`),
      )
      this.#hasSubject.set(part, id !== null)
    })
  }
}

export class FileSchemas implements SourceSchemas {
  readonly topic = 'file'
  /** True if the text of a record was used, because the file lacks its schema. */
  hasUsedText = false
  ignoreRules: readonly string[] = []
  readonly #schemas = new Map<
    SchemaIdOrGuid,
    { readonly schema: PortableSchema; readonly decoder: SchemaDecoder }
  >()
  readonly #usedIds = { key: new Set<SchemaIdOrGuid>(), value: new Set<SchemaIdOrGuid>() }
  readonly #anyTypes = new Map<string, SchemaText>()
  readonly #anySchemas: AnySchemas = {
    find: (name) => this.#anyTypes.get(name) ?? null,
    listTexts: () => [...this.#anyTypes.values()].map(({ text }) => text),
  }

  /** Adds the schema of a message that Protobuf's `Any` names. */
  addAnyType(name: string, schema: SchemaText): void {
    checkSchemaCount(this.#anyTypes.size)
    try {
      openCodecOfKey(0, schema)
    } catch (error) {
      throw new BadRecordError(`The schema of ${name} in the file is not valid: ${describeError(error)}`)
    }
    this.#anyTypes.set(name, schema)
  }

  add(id: SchemaIdOrGuid, schema: PortableSchema): void {
    const knownSchema = this.#schemas.get(id)?.schema
    if (knownSchema?.text === schema.text) return
    if (knownSchema !== undefined)
      throw new AppError(
        'invalid-input',
        `The file has two different schemas with the id ${id}. Import the exports of different registries separately.`,
      )
    checkSchemaCount(this.#schemas.size)
    try {
      const anySchemas = this.#anySchemas
      this.#schemas.set(id, {
        schema,
        decoder: { schema, codec: openCodecOfKey(id, schema, { anySchemas }), anySchemas },
      })
    } catch (error) {
      throw new BadRecordError(`Schema ${id} in the file is not valid: ${describeError(error)}`)
    }
  }

  markUsed(id: SchemaIdOrGuid, part: PayloadPart): void {
    checkSchemaCount(this.#usedIds[part].size)
    this.#usedIds[part].add(id)
  }

  listUsed(part: PayloadPart): ReadonlyMap<SchemaIdOrGuid, PortableSchema> {
    return new Map(
      [...this.#schemas].flatMap(([id, { schema }]) => (this.#usedIds[part].has(id) ? [[id, schema]] : [])),
    )
  }

  find(id: SchemaIdOrGuid): SchemaDecoder {
    const reason = `The file lacks schema ${id}. The first exported record with this schema carries it.`
    return this.#schemas.get(id)?.decoder ?? { reason, cause: 'missing' }
  }

  /** Names the part that uses a schema, so that a key such as a Long is not mistaken for the id of a value's schema. */
  findSubjects(id: SchemaIdOrGuid) {
    const names = PARTS.filter((part) => this.expectsSchema(id, part)).map((part) => `${this.topic}-${part}`)
    return { names, isStale: false }
  }

  load = async () => {}

  serves = (id: SchemaIdOrGuid) => !isVendorKey(id) || this.#schemas.has(id)

  portable(id: SchemaIdOrGuid): PortableSchema {
    const schema = this.#schemas.get(id)?.schema
    if (schema === undefined) throw new BadRecordError(`The file lacks schema ${id}.`)
    return schema
  }

  expectsSchema(id: SchemaIdOrGuid, part: PayloadPart): boolean {
    return this.#usedIds[part].has(id)
  }

  /** Encodes a text that somebody has edited in the file. @throws BadRecordError. */
  encodeEdited(
    text: string,
    { id, originalBytes }: { readonly id: SchemaIdOrGuid; readonly originalBytes: Buffer },
  ): Buffer {
    const frame = isVendorKey(id) ? { key: id, sizeBytes: 0 } : readSchemaFrame(originalBytes)
    if (frame?.key !== id)
      throw new BadRecordError('The text was edited, but its schema id is in a header. Use a rule instead.')
    const payload = {
      key: id,
      rawBytes: originalBytes,
      bytes: originalBytes.subarray(frame.sizeBytes),
      isInHeader: false,
    }
    return encodeLike({ payload, decoder: this.find(id) }, text, {
      ignoreRules: this.ignoreRules,
      keepsUnknownFields: true,
    })
  }
}

/** The codecs that encode other Protobuf messages than the first of their schema. */
const messageCodecs = new WeakMap<SchemaCodec, Map<string, SchemaCodec>>()

/** Encodes a text with the schema, the message type and the frame of a payload. @throws BadRecordError. */
export function encodeLike(
  { payload, decoder }: Pick<PayloadWithDecoder, 'payload' | 'decoder'>,
  text: string,
  {
    ignoreRules = [],
    keepsUnknownFields = false,
  }: {
    readonly ignoreRules?: readonly string[]
    readonly keepsUnknownFields?: boolean
  } = {},
): Buffer {
  if ('reason' in decoder) throw new BadRecordError(decoder.reason)
  checkWriteRules(decoder.schema, ignoreRules)
  let { codec } = decoder
  const message = codec.messageNameOf?.(payload.bytes)
  if (message !== undefined) {
    const codecs = messageCodecs.getOrInsert(codec, new Map<string, SchemaCodec>())
    codec =
      codecs.get(message) ??
      openCodecOfKey(payload.key, decoder.schema, { message, anySchemas: decoder.anySchemas })
    codecs.set(message, codec)
  }
  const rules = listConditions(decoder.schema)
  const check = rules.length === 0 ? null : compileConditions(decoder.schema, rules)
  const bytes = tryEncodeText(text, {
    schema: {
      codec: check === null ? codec : { ...codec, encode: (json) => check(codec.encode(json), ignoreRules) },
      id: null,
    },
    original: payload.bytes,
    isGenerated: !keepsUnknownFields,
  })
  if (!Buffer.isBuffer(bytes))
    throw new BadRecordError(`The changed text does not match schema ${payload.key}. ${bytes.message}`)
  // With the id in a header, the header has the message indexes of Protobuf, so the difference is negative.
  const frameBytes = payload.rawBytes.length - payload.bytes.length
  return frameBytes < 0
    ? bytes.subarray(-frameBytes)
    : Buffer.concat([payload.rawBytes.subarray(0, frameBytes), bytes])
}

function checkSchemaCount(count: number): void {
  if (count > MAX_SCHEMAS)
    throw new AppError('unsupported', `The source uses more than ${MAX_SCHEMAS} schemas.`)
}

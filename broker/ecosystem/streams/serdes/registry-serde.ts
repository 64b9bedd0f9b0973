/** Avro, Protobuf and JSON Schema in Confluent's wire format. Values have the shape of the JSON that the app shows for them. */
import { z } from 'zod'
import type { HttpClient } from '../../../http/http-client.ts'
import { parseExactly, stringifyExactly } from '../../../serde/json-text/exact-json.ts'
import { PayloadError } from '../../../serde/payload-error.ts'
import type { SchemaCodec } from '../../../serde/schema-codec.ts'
import { readSchemaFrame, type SchemaIdOrGuid, withSchemaFrame } from '../../../serde/schema-frame.ts'
import type { ReferencedSchema } from '../../../serde/schema-source.ts'
import { messageOf, StreamsError } from '../streams-error.ts'
import type { RegistrySchemaOptions, Serde, SerdeUse } from './serde.ts'

const REQUEST_TIMEOUT_MS = 30_000
const EXCERPT_MARGIN = 40
const MAX_REFERENCES = 200
/** With more entries, the cache forgets the ids that failed, because records can contain any number of those. */
const MAX_CACHED_SCHEMAS = 1_000

const storedSchema = z.object({
  id: z.number().optional(),
  schema: z.string(),
  schemaType: z.enum(['AVRO', 'JSON', 'PROTOBUF']).default('AVRO'),
  references: z.array(z.object({ name: z.string(), subject: z.string(), version: z.number() })).default([]),
})
type StoredSchema = z.infer<typeof storedSchema>

/** Reads records with any registered schema, and writes them with one. */
export class RegistrySerde<T> implements Serde<T> {
  readonly #http: HttpClient
  readonly #options: RegistrySchemaOptions
  /** An error stands for a schema that is missing or invalid. It fails the records that use it. */
  readonly #codecs = new Map<SchemaIdOrGuid, SchemaCodec | StreamsError>()
  #writer: { readonly id: number; readonly codec: SchemaCodec } | null = null
  #sourceSubject: string | null = null

  constructor(http: HttpClient, options: RegistrySchemaOptions) {
    this.#http = http
    this.#options = options
  }

  async open({ topic, isKey, isWritten }: SerdeUse): Promise<void> {
    const { schema, type = 'AVRO', references = [] } = this.#options
    const subject = this.#options.subject ?? `${topic}-${isKey ? 'key' : 'value'}`
    if (!isWritten) this.#sourceSubject ??= subject
    else if (schema !== undefined) {
      const stored = { schema, schemaType: type, references: [...references] }
      const answer = await this.#request(`subjects/${encodeURIComponent(subject)}/versions`, stored)
      await this.#setWriter({ ...stored, id: z.object({ id: z.number() }).parse(answer).id })
    } else if (this.#writer === null) {
      const findLatest = (name: string) =>
        this.#request(`subjects/${encodeURIComponent(name)}/versions/latest`)
      const latest =
        (await findLatest(subject)) ??
        (this.#sourceSubject === null ? null : await findLatest(this.#sourceSubject))
      if (latest === null)
        throw invalid(
          `The registry has no subject ${subject}. Register a schema, or pass the option "schema"`,
        )
      await this.#setWriter(storedSchema.parse(latest))
    }
  }

  prepare(batch: readonly Buffer[]): Promise<void> | undefined {
    const keys = new Set(batch.flatMap((bytes) => readSchemaFrame(bytes)?.key ?? []))
    if (this.#codecs.size > MAX_CACHED_SCHEMAS)
      for (const [key, codec] of this.#codecs) if (codec instanceof StreamsError) this.#codecs.delete(key)
    const unknownKeys = [...keys].filter((key) => !this.#codecs.has(key))
    return unknownKeys.length === 0 ? undefined : this.#fetchCodecs(unknownKeys)
  }

  serialize(value: T): Buffer {
    if (this.#writer === null)
      throw invalid('The serde has no schema for writing, because "open" was not called')
    const text = stringifyExactly(value)
    try {
      return withSchemaFrame(this.#writer.id, this.#writer.codec.encode(text))
    } catch (error) {
      if (!(error instanceof PayloadError) || error.range === null) throw error
      const { start, end } = error.range
      const excerpt = text.slice(Math.max(0, start - EXCERPT_MARGIN), Math.min(end, start + EXCERPT_MARGIN))
      throw invalid(`The value does not fit the schema at the end of ${excerpt}: ${error.message}`)
    }
  }

  deserialize(bytes: Buffer): T {
    const frame = readSchemaFrame(bytes)
    if (frame === null)
      throw invalid('The bytes do not start with a schema id, so they were written without a registry')
    const codec = this.#codecs.get(frame.key) ?? invalid(`The schema ${frame.key} was not fetched`)
    if (codec instanceof StreamsError) throw codec
    // The caller names the type of the schema's values.
    return parseExactly(codec.decode(bytes.subarray(frame.sizeBytes)), true) as T
  }

  async #setWriter(stored: StoredSchema): Promise<void> {
    const id = stored.id ?? 0
    if (this.#writer?.id === id) return
    this.#writer = { id, codec: await this.#openCodec(stored, await this.#fetchReferences(stored)) }
    this.#codecs.set(id, this.#writer.codec)
  }

  async #fetchCodecs(keys: readonly SchemaIdOrGuid[]): Promise<void> {
    for (const key of keys) {
      const answer = await this.#request(`schemas/${typeof key === 'number' ? 'ids' : 'guids'}/${key}`)
      if (answer === null) {
        this.#codecs.set(key, invalid(`The registry has no schema ${key}`))
        continue
      }
      const stored = storedSchema.parse(answer)
      const opening = this.#openCodec(stored, await this.#fetchReferences(stored))
      this.#codecs.set(
        key,
        await opening.catch((error: unknown) =>
          invalid(`The schema ${key} cannot be used: ${messageOf(error)}`),
        ),
      )
    }
  }

  async #openCodec(
    { schemaType, schema }: StoredSchema,
    references: readonly ReferencedSchema[],
  ): Promise<SchemaCodec> {
    // The parsers are large, so they are loaded at first use.
    const { openSchemaCodec } = await import('../../../serde/open-schema-codec.ts')
    return openSchemaCodec({ type: schemaType, text: schema, references }, { message: this.#options.message })
  }

  /** Returns each schema after those that it refers to. */
  async #fetchReferences(
    { references }: StoredSchema,
    seenNames = new Set<string>(),
  ): Promise<ReferencedSchema[]> {
    const found: ReferencedSchema[] = []
    for (const { name, subject, version } of references) {
      if (seenNames.has(name)) continue
      if (seenNames.add(name).size > MAX_REFERENCES)
        throw invalid(`The schema has more than ${MAX_REFERENCES} references`)
      const answer = await this.#request(
        `subjects/${encodeURIComponent(subject)}/versions/${version}?deleted=true`,
      )
      if (answer === null)
        throw invalid(`The registry has no version ${version} of the referenced subject ${subject}`)
      const stored = storedSchema.parse(answer)
      found.push(...(await this.#fetchReferences(stored, seenNames)), { name, text: stored.schema })
    }
    return found
  }

  /** Returns null if a lookup finds nothing. */
  async #request(path: string, body?: StoredSchema): Promise<unknown> {
    const request = {
      method: body === undefined ? 'GET' : 'POST',
      path,
      headers: { 'content-type': 'application/vnd.schemaregistry.v1+json' },
      body: body && JSON.stringify(body),
      signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS),
    }
    const { isOk, status, text } = await this.#http.send(request).catch((cause: unknown) => {
      throw new StreamsError('cluster-failed', `The schema registry cannot be reached: ${messageOf(cause)}`, {
        cause,
      })
    })
    if (status === 404 && body === undefined) return null
    if (!isOk)
      throw new StreamsError(
        'cluster-failed',
        `The schema registry answered ${status}: ${text.slice(0, 500)}`,
      )
    return JSON.parse(text)
  }
}

function invalid(message: string): StreamsError {
  return new StreamsError('invalid-value', message)
}

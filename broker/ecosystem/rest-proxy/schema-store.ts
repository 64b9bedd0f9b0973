/** Finds and registers schemas in the registry, and encodes and decodes with them. */
import type { Clock } from '../../base/clock.ts'
import { describeError } from '../../base/logger.ts'
import { SECOND_MS } from '../../base/units.ts'
import type { HttpClient } from '../../http/http-client.ts'
import { HttpError } from '../../http/http-error.ts'
import { openSchemaCodec } from '../../serde/open-schema-codec.ts'
import { PayloadError } from '../../serde/payload-error.ts'
import { readRegisteredSchema, schemaPath } from '../../serde/read-registered-schema.ts'
import type { SchemaCodec, SchemaText } from '../../serde/schema-codec.ts'
import { readSchemaFrame, type SchemaIdOrGuid, withSchemaFrame } from '../../serde/schema-frame.ts'
import { InvalidSchemaError, type SchemaType } from '../../serde/schema-source.ts'
import { TimeLimitError, TimeLimiter } from '../time-limit.ts'
import { ProxyError } from './proxy-error.ts'

const REGISTRY_TIMEOUT_MS = 15 * SECOND_MS
const MAX_CACHED_SCHEMAS = 200
/** A subject can get a new version, and a schema can be deleted. */
const CACHE_MS = 10 * SECOND_MS
/** A pattern in a JSON Schema can take for ever on one value. */
const ENCODE_LIMIT_MS = SECOND_MS

/** A schema that the registry has. */
export interface FoundSchema {
  readonly id: number
  readonly type: SchemaType
  /** Undefined if the schema was not found by its version. */
  readonly version: number | undefined
  readonly codec: SchemaCodec
}

/** The schemas that one caller uses. Each method rejects with an HttpError. */
export class SchemaStore {
  readonly #http: HttpClient | null
  readonly #clock: Clock
  readonly #cache = new Map<string, Promise<FoundSchema>>()
  #cachedUntilMs = 0
  #limiter: TimeLimiter | null = null

  constructor(http: HttpClient | null, clock: Clock) {
    this.#http = http
    this.#clock = clock
  }

  byId(id: SchemaIdOrGuid): Promise<FoundSchema> {
    return this.#cached(`id ${id}`, async () => ({
      ...(await this.#read(schemaPath(id), `the id ${id}`)),
      id: typeof id === 'number' ? id : 0,
    }))
  }

  byVersion(subject: string, version: number | 'latest'): Promise<FoundSchema> {
    return this.#cached(`version ${version} ${subject}`, () =>
      this.#read(
        `subjects/${encodeURIComponent(subject)}/versions/${version}`,
        `the subject ${subject} and the version ${version}`,
      ),
    )
  }

  register(subject: string, type: SchemaType, text: string): Promise<FoundSchema> {
    return this.#cached(JSON.stringify([subject, type, text]), async () => {
      const codec = openCodec({ type, text, references: [] })
      const path = `subjects/${encodeURIComponent(subject)}/versions`
      const { id, version } = Object(await this.#call(path, { schemaType: type, schema: text }))
      if (typeof id !== 'number')
        throw new ProxyError('registry', `The schema registry did not store the schema for ${subject}.`)
      return { id, type, version, codec }
    })
  }

  /** Returns JSON text as a payload with its frame. `place` names the text in an error. */
  encode({ id, codec }: FoundSchema, text: string, place: string): Buffer {
    let payload: Buffer = Buffer.alloc(0)
    const encode = () => {
      payload = codec.encode(text)
    }
    try {
      if (codec.needsTimeLimit === true) {
        this.#limiter ??= new TimeLimiter()
        this.#limiter.run(ENCODE_LIMIT_MS, encode)
      } else encode()
    } catch (error) {
      if (!(error instanceof PayloadError || error instanceof TimeLimitError)) throw error
      throw new ProxyError('notConvertible', `${place} does not fit the schema ${id}: ${error.message}`)
    }
    return withSchemaFrame(id, payload)
  }

  /** Returns a payload as JSON text. @throws PayloadError if it has no schema or does not fit it. */
  async decode(bytes: Buffer): Promise<string> {
    const frame = readSchemaFrame(bytes)
    if (frame === null) throw new PayloadError('It does not start with the id of a schema.')
    return (await this.byId(frame.key)).codec.decode(bytes.subarray(frame.sizeBytes))
  }

  #cached(key: string, find: () => Promise<FoundSchema>): Promise<FoundSchema> {
    const nowMs = this.#clock.monotonicMs()
    if (nowMs > this.#cachedUntilMs || this.#cache.size >= MAX_CACHED_SCHEMAS) {
      this.#cache.clear()
      this.#cachedUntilMs = nowMs + CACHE_MS
    }
    const schema =
      this.#cache.get(key) ??
      find().catch((error: unknown) => {
        this.#cache.delete(key)
        throw error instanceof InvalidSchemaError
          ? new ProxyError('badSchema', `The schema is not valid: ${error.message}`)
          : error
      })
    this.#cache.set(key, schema)
    return schema
  }

  async #read(path: string, description: string): Promise<FoundSchema> {
    const answer = await this.#call(path)
    if (answer === null) throw new ProxyError('badSchema', `The registry has no schema with ${description}.`)
    const { id, schema } = await readRegisteredSchema(answer, (other) => this.#call(other))
    return { id, type: schema.type, version: Object(answer).version, codec: openCodec(schema) }
  }

  /** Returns null for the status 404. */
  async #call(path: string, body?: object): Promise<unknown> {
    if (this.#http === null)
      throw new ProxyError('badSchema', 'This format needs a schema registry, and the proxy has none.')
    try {
      const { status, isOk, text } = await this.#http.send({
        method: body === undefined ? 'GET' : 'POST',
        path,
        headers: { 'content-type': 'application/json' },
        body: body && JSON.stringify(body),
        signal: AbortSignal.timeout(REGISTRY_TIMEOUT_MS),
      })
      if (status === 404) return null
      if (isOk) return JSON.parse(text)
      const name = status === 401 || status === 403 ? 'forbidden' : status < 500 ? 'badSchema' : 'registry'
      throw new ProxyError(
        name,
        `The schema registry answers with ${status}: ${text.startsWith('{') ? JSON.parse(text).message : text.slice(0, 200)}`,
      )
    } catch (error) {
      throw error instanceof HttpError
        ? error
        : new ProxyError('registry', `The schema registry cannot be reached: ${describeError(error)}`)
    }
  }
}

function openCodec(schema: SchemaText): SchemaCodec {
  return openSchemaCodec(schema, { decodesToAvroJson: true })
}

/** Finds and registers schemas in the registry, and encodes and decodes with them. */

import { BoundedCache, type Clock, SECOND_MS } from '../../base/index.ts'
import {
  type ConditionCheck,
  findRuleRefusal,
  findSubject,
  loadConditions,
  type RegistryClient,
  type SubjectSchema,
} from '../../client/index.ts'
import { PayloadError } from '../../data/index.ts'
import {
  InvalidSchemaError,
  openSchemaCodec,
  type SchemaCodec,
  type SchemaText,
  type SchemaType,
} from '../../data/serde/index.ts'
import { readSchemaFrame, type SchemaIdOrGuid, withSchemaFrame } from '../../protocol/index.ts'
import { ServiceError, TimeLimitError, TimeLimiter } from '../../system/index.ts'
import { encodeStringField } from './encode-string-field.ts'
import { ProxyError } from './proxy-error.ts'

const MAX_CACHED_SCHEMAS = 200
/** A subject can get a new version, and a schema can be deleted. */
const CACHE_MS = 10 * SECOND_MS
/** A pattern in a JSON Schema can take for ever on one value. */
const ENCODE_LIMIT_MS = SECOND_MS
const JSON_STRINGS = /(?<!\\)"[^"\\]*(?:\\.[^"\\]*)*"/g

/** A schema that the registry has. */
export interface FoundSchema {
  readonly id: number
  readonly type: SchemaType
  /** Undefined if the schema was not found by its version. */
  readonly version: number | undefined
  readonly codec: SchemaCodec
  readonly ruleSet: unknown
  readonly check: ConditionCheck | null
}

/** The schemas that one caller uses. Each method rejects with an HttpError. */
export class SchemaStore {
  readonly #registry: RegistryClient | null
  readonly #clock: Clock
  readonly #cache = new BoundedCache<string, Promise<FoundSchema>>(MAX_CACHED_SCHEMAS)
  readonly #subjects = new BoundedCache<string, Promise<string>>(MAX_CACHED_SCHEMAS)
  #cachedUntilMs = 0
  #limiter: TimeLimiter | null = null

  constructor(registry: RegistryClient | null, clock: Clock) {
    this.#registry = registry
    this.#clock = clock
  }

  async subjectOf(topic: string, part: 'key' | 'value'): Promise<string> {
    const registry = this.#registry
    const name = `${topic}-${part}`
    if (registry === null) return name
    this.#expire()
    return this.#subjects
      .getOrCreate(name, () => findSubject(registry, { topic, part }))
      .catch((error: unknown) => {
        throw toProxyError(error, `the topic ${topic}`)
      })
  }

  byId(id: SchemaIdOrGuid, subject: string): Promise<FoundSchema> {
    return this.#find(`id ${id} ${subject}`, `the id ${id}`, async (registry) => ({
      id: typeof id === 'number' ? id : 0,
      version: undefined,
      schema: await registry.fetchSchema(id, subject),
    }))
  }

  byVersion(subject: string, version: number | 'latest'): Promise<FoundSchema> {
    return this.#find(
      `version ${version} ${subject}`,
      `the subject ${subject} and the version ${version}`,
      (registry) => registry.version(subject, version),
    )
  }

  register(subject: string, type: SchemaType, text: string): Promise<FoundSchema> {
    return this.#find(JSON.stringify([subject, type, text]), `the subject ${subject}`, (registry) => {
      openCodec({ type, text, references: [] }) // a schema that cannot encode must not be registered
      return registry.register(subject, { type, text })
    })
  }

  /** Returns JSON text as a payload with its frame. `place` names the text in an error. */
  encode({ id, type, codec }: FoundSchema, text: string, place: string): Buffer {
    // JSON can keep half a character as an escape, but the strings of Avro and Protobuf are UTF-8.
    if (type !== 'JSON' && /\\ud[89a-f]/i.test(text))
      for (const [token] of text.matchAll(JSON_STRINGS)) encodeStringField(JSON.parse(token), place)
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
  async decode(bytes: Buffer, subject: string): Promise<string> {
    const frame = readSchemaFrame(bytes)
    if (frame === null) throw new PayloadError('It does not start with the id of a schema.')
    return (await this.byId(frame.key, subject)).codec.decode(bytes.subarray(frame.sizeBytes))
  }

  #expire(): void {
    const nowMs = this.#clock.monotonicMs()
    if (nowMs <= this.#cachedUntilMs) return
    this.#cache.clear()
    this.#subjects.clear()
    this.#cachedUntilMs = nowMs + CACHE_MS
  }

  #find(
    key: string,
    description: string,
    read: (registry: RegistryClient) => Promise<SubjectSchema>,
  ): Promise<FoundSchema> {
    this.#expire()
    return this.#cache.getOrCreate(key, async () => {
      if (this.#registry === null)
        throw new ProxyError('badSchema', 'This format needs a schema registry, and the proxy has none.')
      try {
        const { id, version, schema } = await read(this.#registry)
        return {
          id,
          version,
          type: schema.type,
          ruleSet: schema.ruleSet,
          codec: openCodec(schema),
          check: await loadConditions(schema),
        }
      } catch (error) {
        throw toProxyError(error, description)
      }
    })
  }
}

/** Refuses a schema with a write rule, or adds its conditions to the codec, unless the query parameter `ignore_rule` names them. */
export function applyWriteRules(schema: FoundSchema, query: URLSearchParams): FoundSchema {
  if (schema.ruleSet === undefined) return schema
  const { codec, check } = schema
  const ignoredNames = query.getAll('ignore_rule')
  const refusal = findRuleRefusal(schema, {
    ignoredNames,
    advise: (names) =>
      `add ?${names.map((name) => `ignore_rule=${encodeURIComponent(name)}`).join('&')} to the URL`,
  })
  if (refusal !== null) throw new ProxyError('badSchema', refusal)
  return check === null
    ? schema
    : { ...schema, codec: { ...codec, encode: (text) => check(codec.encode(text), ignoredNames) } }
}

function toProxyError(error: unknown, description: string): unknown {
  if (error instanceof InvalidSchemaError)
    return new ProxyError('badSchema', `The schema is not valid: ${error.message}`)
  if (!(error instanceof ServiceError)) return error
  const { status, failure, isTemporary, message } = error
  if (status === 404) return new ProxyError('badSchema', `The registry has no schema with ${description}.`)
  if (status === 401 || status === 403) return new ProxyError('forbidden', message)
  return new ProxyError(isTemporary || failure === 'unexpected' ? 'registry' : 'badSchema', message)
}

function openCodec(schema: SchemaText): SchemaCodec {
  return openSchemaCodec(schema, { decodesToAvroJson: true })
}

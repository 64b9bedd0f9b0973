/** Avro, Protobuf and JSON Schema in Confluent's wire format. Values have the shape of the JSON that the app shows for them. */

import { describeError } from '../../../base/index.ts'
import {
  findRuleRefusal,
  findSchemasOfId,
  findSubject,
  type RegistryClient,
  type SubjectSchema,
  withConditions,
} from '../../../client/index.ts'
import { PayloadError } from '../../../data/index.ts'
import {
  parseExactly,
  type SchemaCodec,
  type SchemaText,
  stringifyExactly,
} from '../../../data/serde/index.ts'
import { readSchemaFrame, type SchemaIdOrGuid, withSchemaFrame } from '../../../protocol/index.ts'
import { nullIfNotFound } from '../../../system/index.ts'
import { StreamsError } from '../streams-error.ts'
import type { RegistrySchemaOptions, Serde, SerdeUse } from './serde.ts'

const EXCERPT_MARGIN = 40
/** With more entries, the cache forgets the ids that failed, because records can contain any number of those. */
const MAX_CACHED_SCHEMAS = 1_000

/** Reads records with any registered schema, and writes them with one. */
export class RegistrySerde<T> implements Serde<T> {
  readonly #registry: RegistryClient
  readonly #options: RegistrySchemaOptions
  /** An error stands for a schema that is missing or invalid. It fails the records that use it. */
  readonly #codecs = new Map<SchemaIdOrGuid, SchemaCodec | StreamsError>()
  #writer: { readonly id: number; readonly codec: SchemaCodec } | null = null
  #sourceSubject: string | null = null
  /** The subjects of all uses. They select the context of an id. */
  readonly #subjects = new Set<string>()

  constructor(registry: RegistryClient, options: RegistrySchemaOptions) {
    this.#registry = registry
    this.#options = options
  }

  async open({ topic, isKey, isWritten }: SerdeUse): Promise<void> {
    const { schema, type = 'AVRO', references = [] } = this.#options
    const part = isKey ? 'key' : 'value'
    const subject =
      this.#options.subject ??
      (isWritten ? await findSubject(this.#registry, { topic, part }) : `${topic}-${part}`)
    this.#subjects.add(subject)
    if (!isWritten) this.#sourceSubject ??= subject
    else if (schema !== undefined) {
      await this.#setWriter(await this.#registry.register(subject, { type, text: schema, references }))
    } else if (this.#writer === null) {
      const findLatest = (name: string) => nullIfNotFound(this.#registry.version(name, 'latest'))
      const latest =
        (await findLatest(subject)) ??
        (this.#sourceSubject === null ? null : await findLatest(this.#sourceSubject))
      if (latest === null)
        throw invalid(
          `The registry has no subject ${subject}. Register a schema, or pass the option "schema"`,
        )
      await this.#setWriter(latest)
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
      throw invalid(
        'The serde has no schema for writing, because "open" was not called. In a test, use pipeAsync',
      )
    const text = stringifyExactly(value, true)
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
    const codec =
      this.#codecs.get(frame.key) ??
      (this.#writer?.id === frame.key ? this.#writer.codec : undefined) ??
      invalid(`The schema ${frame.key} was not fetched. In a test, use pipeAsync and readAsync`)
    if (codec instanceof StreamsError) throw codec
    // The caller names the type of the schema's values.
    return parseExactly(codec.decode(bytes.subarray(frame.sizeBytes)), true) as T
  }

  async #setWriter({ id, schema }: SubjectSchema): Promise<void> {
    if (this.#writer?.id === id) return
    const refusal = findRuleRefusal(schema, {
      ignoredNames: this.#options.ignoreRules ?? [],
      advise: (names) => `pass the option ignoreRules: ${JSON.stringify(names)}`,
    })
    if (refusal !== null) throw invalid(refusal)
    this.#writer = {
      id,
      codec: await withConditions(await this.#openCodec(schema), schema, this.#options.ignoreRules),
    }
  }

  async #fetchCodecs(keys: readonly SchemaIdOrGuid[]): Promise<void> {
    for (const key of keys) {
      const [found, other] =
        (await nullIfNotFound(findSchemasOfId(this.#registry, key, [...this.#subjects]))) ?? []
      const codec = other
        ? invalid(
            `The id ${key} means different schemas in ${found?.subject} and ${other.subject}. Create a serde for each topic`,
          )
        : found &&
          (await this.#openCodec(found.schema).catch((error: unknown) =>
            invalid(`The schema ${key} cannot be used: ${describeError(error)}`),
          ))
      this.#codecs.set(key, codec ?? invalid(`The registry has no schema ${key}`))
    }
  }

  async #openCodec(schema: SchemaText): Promise<SchemaCodec> {
    // The parsers are large, so they are loaded at first use.
    const { openSchemaCodec } = await import('../../../data/serde/open-schema-codec.ts')
    return openSchemaCodec(schema, { message: this.#options.message })
  }
}

function invalid(message: string): StreamsError {
  return new StreamsError('invalid-value', message)
}

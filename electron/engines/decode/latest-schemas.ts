/**
 * An application that reads with the latest Avro or Protobuf schema gets a default for each field that an older record lacks.
 * Conditions, columns and SQL read in the same way. Each read has its own `LatestSchemas`, so that all its records have one reader.
 */
import { isVendorKey, type SchemaText } from '#broker/data/serde'
import type { SchemaIdOrGuid } from '#broker/protocol'
import { approximate, type Caveat } from '#contract/caveat'
import type { ScanInput } from '#contract/kafka/messages'
import { mayMeanValueField } from '#logic/filter/field-path'
import type { SchemaDecoder, SchemaVersions } from './schema-decoders.ts'
import type { SchemaLoader } from './waiting-schemas.ts'

type LoadedDecoder = Extract<SchemaDecoder, { readonly codec: unknown }>

/** Limits the search for a record type in a subject that has several. */
const MAX_SEARCHED_VERSIONS = 50

/** Opening a codec takes longer than reading a page. By the decoder of the writer. */
const lastExtensions = new WeakMap<
  LoadedDecoder,
  { readonly latest: unknown; readonly decoder: LoadedDecoder }
>()

export class LatestSchemas implements SchemaLoader {
  readonly #schemas: SchemaLoader
  readonly #topic: string
  readonly #maxAgeMs: number
  readonly #decoders = new Map<SchemaIdOrGuid, LoadedDecoder>()
  readonly #loads = new Map<SchemaIdOrGuid, Promise<LoadedDecoder>>()
  readonly #versions = new Map<string, Promise<SchemaVersions>>()
  readonly #unreadSubjects = new Set<string>()

  /** With `maxAgeMs`, an earlier answer of the registry about its latest version is good enough. */
  constructor(schemas: SchemaLoader, topic: string, maxAgeMs = 0) {
    this.#schemas = schemas
    this.#topic = topic
    this.#maxAgeMs = maxAgeMs
  }

  get caveats(): Caveat[] {
    return [...this.#unreadSubjects].map((subject) =>
      approximate(
        'default',
        `Loupe could not read the latest version of the subject ${subject}. If that version adds a field with a default, older records have no value there.`,
      ),
    )
  }

  serves = (key: SchemaIdOrGuid) => this.#schemas.serves?.(key) !== false
  findSubjects: SchemaLoader['findSubjects'] = (key) => this.#schemas.findSubjects(key)
  findLatestId: SchemaLoader['findLatestId'] = (subject) => this.#schemas.findLatestId(subject)
  readVersions: SchemaLoader['readVersions'] = (...call) => this.#schemas.readVersions(...call)

  find(key: SchemaIdOrGuid): SchemaDecoder | undefined {
    const decoder = this.#decoders.get(key)
    if (decoder !== undefined) return decoder
    const writer = this.#schemas.find(key)
    return writer !== undefined && mayHaveDefaults(writer) ? undefined : writer
  }

  async load(key: SchemaIdOrGuid): Promise<SchemaDecoder> {
    const known =
      this.#decoders.has(key) || !this.#schemas.findSubjects(key) ? undefined : this.#schemas.find(key)
    const isFresh = known && mayHaveDefaults(known) && known.anySchemas?.isStale !== true
    const writer = isFresh ? known : await this.#schemas.load(key)
    if (!mayHaveDefaults(writer)) return writer
    const load = this.#loads.get(key) ?? this.#extend(key, writer)
    this.#loads.set(key, load)
    const decoder = await load
    this.#decoders.set(key, decoder)
    return decoder
  }

  async #extend(key: SchemaIdOrGuid, writer: LoadedDecoder): Promise<LoadedDecoder> {
    const subject = this.#chooseSubject(key, writer)
    const found = subject === null ? null : await this.#findReader(subject, { key, schema: writer.schema })
    if (found === null) return writer
    const last = lastExtensions.get(writer)
    if (last?.latest === found.schema) return last.decoder
    const { withLatestFields } = await import('#broker/data/serde/latest-fields')
    const schema = { ...writer.schema, latest: { ...found.schema, id: found.id } }
    let codec = withLatestFields(writer.codec, schema)
    // Such a codec also reads the frame.
    if (codec !== null && isVendorKey(key))
      codec = (await import('#broker/data/serde/vendor-codec')).openCodecOfKey(key, schema, {
        anySchemas: writer.anySchemas,
      })
    const decoder = codec === null ? writer : { ...writer, schema, codec }
    lastExtensions.set(writer, { latest: found.schema, decoder })
    return decoder
  }

  /** Follows the three strategies of Confluent's serializers. A copy of a topic, such as its dead letters, has the subject of the original. */
  #chooseSubject(key: SchemaIdOrGuid, { schema }: LoadedDecoder): string | null {
    const topic = this.#topic
    const subjects = this.#schemas.findSubjects(key)?.names ?? []
    if (schema.type === 'AVRO' && !schema.text.includes('"fields"') && schema.references.length === 0)
      return null
    if (isVendorKey(key) && key.startsWith('glue:')) return key
    const nameOf = (subject: string) => subject.replace(/^:[^:]*:/, '') // without the context
    const typeSubjects = subjects.filter((subject) => !/-(?:key|value)$/.test(subject))
    return (
      subjects.find((subject) => nameOf(subject) === `${topic}-value`) ??
      typeSubjects.find((subject) => nameOf(subject).startsWith(`${topic}-`)) ??
      subjects.find((subject) => nameOf(subject) === `${topic}-key`) ??
      typeSubjects.find((subject) => !nameOf(subject).includes('-')) ??
      (subjects.length === 1 ? subjects[0] : undefined) ??
      `${topic}-value`
    )
  }

  /** Returns the latest version of the writer's record type, or null if that is the writer's own. */
  async #findReader(subject: string, writer: { readonly key: SchemaIdOrGuid; readonly schema: SchemaText }) {
    const request = this.#versions.get(subject) ?? this.#schemas.readVersions(subject, this.#maxAgeMs)
    this.#versions.set(subject, request)
    const { latestId, isUnread, findEarlierId } = await request
    if (isUnread) this.#unreadSubjects.add(subject)
    try {
      let id = latestId
      for (let index = 0; id !== null && id !== writer.key && index < MAX_SEARCHED_VERSIONS; index += 1) {
        const reader = this.#schemas.find(id) ?? (await this.#schemas.load(id))
        if ('reason' in reader) {
          this.#unreadSubjects.add(subject)
          return null
        }
        const { isVersionOf } = await import('#broker/data/serde/latest-fields') // plain text needs no codecs
        if (isVersionOf(writer.schema, reader.schema)) return { id, schema: reader.schema }
        id = await findEarlierId(index)
      }
    } catch {
      this.#unreadSubjects.add(subject) // the caveat reports it
    }
    return null
  }
}

/** True if a default can change which records match. */
export function readsValueFields({ filters, predicate }: Pick<ScanInput, 'filters' | 'predicate'>): boolean {
  const comparisons = filters.flatMap((filter) => [filter, ...(filter.or ?? [])])
  return (
    predicate.trim() !== '' ||
    comparisons.some((each) => each.target.type === 'field' || mayMeanValueField(each))
  )
}

function mayHaveDefaults(decoder: SchemaDecoder): decoder is LoadedDecoder {
  return 'codec' in decoder && decoder.schema.type !== 'JSON'
}

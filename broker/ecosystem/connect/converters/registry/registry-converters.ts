/** The converters for Avro, Protobuf and JSON Schema, which keep their schemas in a registry. */
import { describeError } from '../../../../base/logger.ts'
import type { HttpEndpoint } from '../../../../http/http-client.ts'
import { ConnectError, DataError } from '../../../../serde/model/data-error.ts'
import { type Data, NULL_DATA, type Schema, type Value } from '../../../../serde/model/schema.ts'
import type { SchemaFormat } from '../../../../serde/model/schema-format.ts'
import type { SchemaText } from '../../../../serde/schema-codec.ts'
import { readSchemaFrame, type SchemaIdOrGuid, withSchemaFrame } from '../../../../serde/schema-frame.ts'
import type { ReferencedSchema, SchemaType } from '../../../../serde/schema-source.ts'
import { ConfigError } from '../../errors.ts'
import type { Converter, ConverterPlugin, PluginContext } from '../../plugin.ts'
import { refused, type SettingDefinition, type Settings, withoutEffect } from '../../settings.ts'
import { HttpService, toEndpoint } from '../../system/http-service.ts'

/** Each cache is emptied when it has this many entries. */
const MAX_CACHED_SCHEMAS = 1_000
const MAX_REFERENCES = 200
const URL_SETTING = 'schema.registry.url'
const STRATEGY_PACKAGE = 'io.confluent.kafka.serializers.subject'

const SETTINGS: readonly SettingDefinition[] = [
  {
    name: URL_SETTING,
    importance: 'HIGH',
    doc: 'The schema registry. Default: that of the built-in cluster.',
  },
  { name: 'basic.auth.user.info', type: 'PASSWORD', doc: 'USER:PASSWORD for the registry.' },
  { name: 'bearer.auth.token', type: 'PASSWORD', doc: 'A token for the registry.' },
  {
    name: 'auto.register.schemas',
    type: 'BOOLEAN',
    default: 'true',
    doc: 'Without it, each schema must be registered already.',
  },
  ...['key', 'value'].map((part) => ({
    name: `${part}.subject.name.strategy`,
    default: `${STRATEGY_PACKAGE}.TopicNameStrategy`,
    choices: ['Topic', 'Record', 'TopicRecord'].map((name) => `${STRATEGY_PACKAGE}.${name}NameStrategy`),
    doc: 'How the subject is named.',
  })),
  {
    name: 'replace.null.with.default',
    type: 'BOOLEAN',
    default: 'false',
    choices: ['false'],
    doc: 'Null stays null.',
  },
  ...withoutEffect(`schemas.enable schemas.cache.config schemas.cache.size basic.auth.credentials.source
    bearer.auth.credentials.source enhanced.avro.schema.support enhanced.protobuf.schema.support normalize.schemas
    ignore.default.for.nullables latest.compatibility.strict`),
  ...refused(`use.latest.version=false use.schema.id=-1 connect.meta.data=true scrub.invalid.names=false
    generalized.sum.type.support=false wrapper.for.nullables=false`),
]

/** The formats are loaded at first use, because their libraries are large. */
const FORMATS: readonly (readonly [string, SchemaType, () => Promise<SchemaFormat>])[] = [
  [
    'avro.AvroConverter',
    'AVRO',
    async () => (await import('../../../../serde/model/avro-format.ts')).avroFormat,
  ],
  [
    'protobuf.ProtobufConverter',
    'PROTOBUF',
    async () => (await import('../../../../serde/model/protobuf-format.ts')).protobufFormat,
  ],
  [
    'json.JsonSchemaConverter',
    'JSON',
    async () => (await import('../../../../serde/model/json-schema-format.ts')).jsonSchemaFormat,
  ],
]

/** The plugins. */
export const REGISTRY_CONVERTERS: readonly ConverterPlugin[] = FORMATS.map(([name, type, load]) => ({
  type: 'converter',
  name: `io.confluent.connect.${name}`,
  config: SETTINGS,
  create: (settings, context) => new RegistryConverter({ type, load }, settings, context),
}))

interface StoredSchema {
  readonly schema: string
  readonly schemaType?: SchemaType
  readonly references?: readonly {
    readonly name: string
    readonly subject: string
    readonly version: number
  }[]
}

class RegistryConverter implements Converter {
  readonly #format: { readonly type: SchemaType; readonly load: () => Promise<SchemaFormat> }
  readonly #settings: Settings
  readonly #part: string
  readonly #registry: HttpService
  readonly #readers = new Map<SchemaIdOrGuid, (payload: Buffer) => Data>()
  /** By schema, and then by topic. */
  readonly #writers = new WeakMap<Schema, Map<string, (value: Value) => Buffer>>()
  /** By subject and text, because a source can create an equal schema for each record. */
  readonly #ids = new Map<string, number>()

  constructor(
    format: { readonly type: SchemaType; readonly load: () => Promise<SchemaFormat> },
    settings: Settings,
    context: PluginContext & { readonly isKey: boolean },
  ) {
    this.#format = format
    this.#settings = settings
    this.#part = context.isKey ? 'key' : 'value'
    this.#registry = new HttpService('The schema registry', findRegistry(settings, context), context)
  }

  toBytes({ schema, value }: Data, topic: string): Buffer | null | Promise<Buffer> {
    if (value === null) return null
    if (schema === null)
      throw new DataError('The data has no schema. Use JsonConverter with schemas.enable=false.')
    const write = this.#writers.get(schema)?.get(topic)
    return write === undefined
      ? this.#register(schema, topic).then((created) => created(value))
      : write(value)
  }

  toData(bytes: Buffer | null): Data | Promise<Data> {
    if (bytes === null) return NULL_DATA
    const frame = readSchemaFrame(bytes)
    if (frame === null)
      throw new DataError(
        `Unknown magic byte: the bytes do not start with a schema id. ${/^\s*[{[]/.test(bytes.toString('utf8', 0, 20)) ? 'They look like JSON, so use JsonConverter.' : 'They were written without a registry.'}`,
      )
    const payload = bytes.subarray(frame.sizeBytes)
    const read = this.#readers.get(frame.key)
    return read === undefined ? this.#fetch(frame.key).then((created) => created(payload)) : read(payload)
  }

  async #register(schema: Schema, topic: string): Promise<(value: Value) => Buffer> {
    const { text, write } = (await this.#format.load()).createWriter(schema)
    const strategy = this.#settings.text(`${this.#part}.subject.name.strategy`).slice(STRATEGY_PACKAGE.length)
    if (strategy.includes('Record') && schema.name === undefined)
      throw new DataError('The subject is named after the record, but its schema has no name.')
    const subject = [
      strategy.includes('Topic') ? topic : [],
      strategy.includes('Record') ? schema.name : this.#part,
    ]
      .flat()
      .join('-')
    const id = this.#ids.get(`${subject} ${text}`) ?? (await this.#requestId(subject, text))
    remember(this.#ids, `${subject} ${text}`, id)
    const writers = this.#writers.get(schema) ?? new Map()
    this.#writers.set(schema, writers)
    return remember(writers, topic, (value: Value) => withSchemaFrame(id, write(value)))
  }

  async #requestId(subject: string, text: string): Promise<number> {
    const response = await this.#registry.send(
      {
        method: 'POST',
        path: `subjects/${encodeURIComponent(subject)}${this.#settings.flag('auto.register.schemas') ? '/versions' : ''}`,
        headers: { 'content-type': 'application/vnd.schemaregistry.v1+json' },
        body: JSON.stringify({ schemaType: this.#format.type, schema: text }),
      },
      [404, 409, 422],
    )
    // No DataError: errors.tolerance would skip every record that has the new schema.
    if (!response.isOk)
      throw new ConnectError(`The schema for ${subject} is refused. ${this.#registry.describe(response)}`)
    return JSON.parse(response.text).id
  }

  async #fetch(key: SchemaIdOrGuid): Promise<(payload: Buffer) => Data> {
    const stored = await this.#get(typeof key === 'number' ? `schemas/ids/${key}` : `schemas/guids/${key}`)
    const { schemaType: type = 'AVRO' } = stored
    if (type !== this.#format.type) {
      const [name = ''] = FORMATS.find((format) => format[1] === type) ?? []
      throw new DataError(`The schema ${key} is of the type ${type}. Use io.confluent.connect.${name}.`)
    }
    const references = new Map<string, ReferencedSchema | null>()
    await this.#addReferences(stored, references)
    const text: SchemaText = {
      type,
      text: stored.schema,
      references: [...references.values()].flatMap((each) => each ?? []),
    }
    const format = await this.#format.load()
    const read = asDataErrors(() => format.createReader(text))
    return remember(this.#readers, key, (payload) => asDataErrors(() => read(payload)))
  }

  /** Puts each schema after its own references. An entry is null while those are read. */
  async #addReferences(
    { references = [] }: StoredSchema,
    found: Map<string, ReferencedSchema | null>,
  ): Promise<void> {
    for (const { name, subject, version } of references) {
      if (found.has(name)) continue
      if (found.size >= MAX_REFERENCES)
        throw new DataError(`The schema has more than ${MAX_REFERENCES} references.`)
      found.set(name, null)
      const stored = await this.#get(
        `subjects/${encodeURIComponent(subject)}/versions/${version}?deleted=true`,
      )
      await this.#addReferences(stored, found)
      found.delete(name)
      found.set(name, { name, text: stored.schema })
    }
  }

  async #get(path: string): Promise<StoredSchema> {
    const response = await this.#registry.send({ method: 'GET', path }, [404])
    if (!response.isOk) throw new DataError(this.#registry.describe(response))
    return JSON.parse(response.text)
  }
}

function findRegistry(settings: Settings, { schemaRegistry }: PluginContext): HttpEndpoint {
  const [url] = settings.list(URL_SETTING)
  if (url === undefined) {
    if (schemaRegistry !== null) return schemaRegistry
    throw new ConfigError(URL_SETTING, `The converter needs the setting ${URL_SETTING}.`)
  }
  const [, user, password] = /^([^:]*):(.*)$/s.exec(settings.text('basic.auth.user.info')) ?? []
  const endpoint = toEndpoint(URL_SETTING, url, user, password)
  const token = settings.text('bearer.auth.token')
  if (token !== '') return { ...endpoint, authorization: `Bearer ${token}` }
  const toOrigin = (text: string) => new URL(text).origin.replace('//localhost:', '//127.0.0.1:')
  const isBuiltIn = schemaRegistry !== null && toOrigin(schemaRegistry.url) === toOrigin(url)
  return isBuiltIn
    ? { ...schemaRegistry, authorization: endpoint.authorization ?? schemaRegistry.authorization }
    : endpoint
}

function remember<Key, Item>(cache: Map<Key, Item>, key: Key, item: Item): Item {
  if (cache.size >= MAX_CACHED_SCHEMAS) cache.clear()
  cache.set(key, item)
  return item
}

/** The parsers and decoders have errors of their own. */
function asDataErrors<Result>(work: () => Result): Result {
  try {
    return work()
  } catch (cause) {
    if (cause instanceof DataError) throw cause
    throw new DataError(`The bytes cannot be read with their schema: ${describeError(cause)}`, { cause })
  }
}

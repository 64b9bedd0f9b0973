/** The converters for Avro, Protobuf and JSON Schema, which keep their schemas in a registry. */

import { BoundedCache, describeError } from '../../../../base/index.ts'
import {
  askVerdict,
  findRuleRefusal,
  findSubject,
  loadConditions,
  RegistryClient,
  type SubjectSchema,
} from '../../../../client/index.ts'
import {
  ConnectError,
  type Data,
  DataError,
  NULL_DATA,
  type Schema,
  type SchemaFormat,
  type SchemaType,
  type Value,
} from '../../../../data/serde/index.ts'
import { TRACE_PHRASES } from '../../../../model/index.ts'
import { readSchemaFrame, type SchemaIdOrGuid, withSchemaFrame } from '../../../../protocol/index.ts'
import {
  findServiceError,
  type HttpEndpoint,
  nullIfNotFound,
  nullIfStatus,
} from '../../../../system/index.ts'
import { ConfigError, describeCause, RetriableError } from '../../errors.ts'
import type { Converter, ConverterPlugin, NoteChange, PluginContext } from '../../plugin.ts'
import { refused, type SettingDefinition, type Settings, withoutEffect } from '../../settings.ts'
import { toConnectError, toEndpoint } from '../../system/http-service.ts'
import { guardLosses, LOSSES_SETTING } from '../guard-losses.ts'
import { listNullCollections } from '../replaced-nulls.ts'

const MAX_CACHED_SCHEMAS = 1_000
/** In a preview, it stands for the id of a schema that is not registered. */
const DRAFT_ID = 0

class IncompatibleError extends ConnectError {}
const IGNORE_RULES_SETTING = 'loupe.ignore.rules'
const URL_SETTING = 'schema.registry.url'
const STRATEGY_PACKAGE = 'io.confluent.kafka.serializers.subject'

const SETTINGS: readonly SettingDefinition[] = [
  {
    name: URL_SETTING,
    importance: 'HIGH',
    doc: 'The schema registry. Default: that of the built-in cluster.',
  },
  { name: 'basic.auth.user.info', type: 'PASSWORD', doc: 'USER:PASSWORD for the registry.' },
  {
    name: 'basic.auth.credentials.source',
    choices: ['URL', 'USER_INFO'],
    doc: 'Loupe takes the login from either place.',
  },
  { name: 'bearer.auth.token', type: 'PASSWORD', doc: 'A token for the registry.' },
  {
    name: 'auto.register.schemas',
    type: 'BOOLEAN',
    default: 'true',
    doc: 'Without it, each schema must be registered already.',
  },
  {
    name: IGNORE_RULES_SETTING,
    type: 'LIST',
    doc: 'The names of write rules, such as an ENCRYPT rule, without which records may be written.',
  },
  LOSSES_SETTING,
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
  ...withoutEffect(`schemas.enable schemas.cache.config schemas.cache.size
    enhanced.avro.schema.support enhanced.protobuf.schema.support normalize.schemas
    latest.compatibility.strict`),
  ...refused(`use.latest.version=false use.schema.id=-1 connect.meta.data=true scrub.invalid.names=false
    generalized.sum.type.support=false wrapper.for.nullables=false ignore.default.for.nullables=true
    bearer.auth.credentials.source=STATIC_TOKEN`),
]

/** The formats are loaded at first use, because their libraries are large. */
const FORMATS: readonly (readonly [string, SchemaType, () => Promise<SchemaFormat>])[] = [
  [
    'avro.AvroConverter',
    'AVRO',
    async () => (await import('../../../../data/serde/model/avro-format.ts')).avroFormat,
  ],
  [
    'protobuf.ProtobufConverter',
    'PROTOBUF',
    async () => (await import('../../../../data/serde/model/protobuf-format.ts')).protobufFormat,
  ],
  [
    'json.JsonSchemaConverter',
    'JSON',
    async () => (await import('../../../../data/serde/model/json-schema-format.ts')).jsonSchemaFormat,
  ],
]

/** The plugins. */
export const REGISTRY_CONVERTERS: readonly ConverterPlugin[] = FORMATS.map(([name, type, load]) => ({
  type: 'converter',
  name: `io.confluent.connect.${name}`,
  config: SETTINGS,
  create: (settings, context) => new RegistryConverter({ type, load }, settings, context),
}))

class RegistryConverter implements Converter {
  readonly #format: { readonly type: SchemaType; readonly load: () => Promise<SchemaFormat> }
  readonly #settings: Settings
  readonly #part: 'key' | 'value'
  readonly #context: PluginContext & { readonly noteChange?: NoteChange }
  readonly #subjects = new BoundedCache<string, Promise<string>>(MAX_CACHED_SCHEMAS)
  readonly #registry: RegistryClient
  readonly #guard: ReturnType<typeof guardLosses>
  /** By topic, whose subject decides the context of an id. */
  readonly #readers = new BoundedCache<string, BoundedCache<SchemaIdOrGuid, (payload: Buffer) => Data>>(
    MAX_CACHED_SCHEMAS,
  )
  /** By schema, and then by topic. */
  readonly #writers = new WeakMap<Schema, Map<string, (value: Value) => Buffer>>()
  /** By subject and text, because a source can create an equal schema for each record. */
  readonly #framers = new BoundedCache<string, Promise<(payload: Uint8Array) => Buffer>>(MAX_CACHED_SCHEMAS)

  constructor(
    format: { readonly type: SchemaType; readonly load: () => Promise<SchemaFormat> },
    settings: Settings,
    context: PluginContext & { readonly isKey: boolean; readonly noteChange?: NoteChange },
  ) {
    this.#format = format
    this.#settings = settings
    this.#context = context
    this.#part = context.isKey ? 'key' : 'value'
    this.#guard = guardLosses(settings, context)
    this.#registry = new RegistryClient(context, findRegistry(settings, context), {
      followsRedirects: false,
      toError: toConnectError,
    })
  }

  toBytes({ schema, value }: Data, topic: string): Buffer | null | Promise<Buffer> {
    if (value === null) return null
    if (schema === null)
      throw new DataError('The data has no schema. Use JsonConverter with schemas.enable=false.')
    if (this.#format.type === 'PROTOBUF')
      for (const field of listNullCollections({ schema, value }))
        this.#context.noteChange?.({
          field,
          cause: 'loss',
          effect: 'null became an empty array or map, because Protobuf cannot tell them apart',
          advice: `To keep null, set ${this.#part}.converter to AvroConverter or JsonSchemaConverter.`,
        })
    const write = this.#writers.get(schema)?.get(topic)
    return write === undefined
      ? this.#register(schema, topic).then((created) => created(value))
      : write(value)
  }

  toData(bytes: Buffer | null, topic: string): Data | Promise<Data> {
    if (bytes === null) return NULL_DATA
    const frame = readSchemaFrame(bytes)
    if (frame === null)
      throw new DataError(
        `Unknown magic byte: the bytes do not start with a schema id. ${/^\s*[{[]/.test(bytes.toString('utf8', 0, 20)) ? 'They look like JSON, so use JsonConverter.' : 'They were written without a registry.'}`,
      )
    const payload = bytes.subarray(frame.sizeBytes)
    const read = this.#readers.get(topic)?.get(frame.key)
    return read === undefined
      ? this.#fetch(frame.key, topic).then((created) => created(payload))
      : read(payload)
  }

  async #register(schema: Schema, topic: string): Promise<(value: Value) => Buffer> {
    const { text, write } = (await this.#format.load()).createWriter(schema)
    const strategy = this.#settings.text(`${this.#part}.subject.name.strategy`).slice(STRATEGY_PACKAGE.length)
    if (strategy.includes('Record') && schema.name === undefined)
      throw new DataError('The subject is named after the record, but its schema has no name.')
    const subject = strategy.includes('Record')
      ? `${strategy.includes('Topic') ? `${topic}-` : ''}${schema.name}`
      : await this.#subjects.getOrCreate(topic, () =>
          findSubject(this.#registry, { topic, part: this.#part }),
        )
    const frame = await this.#framers.getOrCreate(`${subject} ${text}`, () => this.#openFramer(subject, text))
    const writers = this.#writers.get(schema) ?? new BoundedCache(MAX_CACHED_SCHEMAS)
    const writeFramed = (value: Value) => frame(write(value))
    this.#writers.set(schema, writers.set(topic, writeFramed))
    return writeFramed
  }

  async #openFramer(subject: string, text: string): Promise<(payload: Uint8Array) => Buffer> {
    const { id, schema } = await this.#findOrRegister(subject, text).catch((cause: unknown) => {
      if (cause instanceof RetriableError) throw cause
      const reason = describeError(cause)
      const isIncompatible = cause instanceof IncompatibleError || findServiceError(cause)?.status === 409
      const advice = isIncompatible
        ? ` ${TRACE_PHRASES.schemaRefused}, set the compatibility of ${subject} to NONE.`
        : ''
      throw new ConnectError(`The schema for ${subject} is refused. ${reason}${advice}`, { cause })
    })
    const ignoredNames = this.#settings.list(IGNORE_RULES_SETTING)
    const refusal = findRuleRefusal(schema, {
      ignoredNames,
      advise: (names) => `set ${this.#part}.converter.${IGNORE_RULES_SETTING}=${names.join(',')}`,
    })
    if (refusal !== null)
      throw new ConfigError(IGNORE_RULES_SETTING, `Nothing is written for ${subject}. ${refusal}`)
    const check = await loadConditions(schema)
    return (payload) => {
      try {
        check?.(Buffer.from(payload), ignoredNames)
      } catch (cause) {
        throw new DataError(describeCause(cause), { cause })
      }
      return withSchemaFrame(id, payload)
    }
  }

  /** A preview only asks, because a registered draft would limit all later schemas of the subject. */
  async #findOrRegister(subject: string, text: string): Promise<Omit<SubjectSchema, 'version'>> {
    const registry = this.#registry
    const schema = { type: this.#format.type, text, references: [] }
    const mustExist = !this.#settings.flag('auto.register.schemas')
    if (mustExist || !this.#context.isPreview) return registry.register(subject, schema, { mustExist })
    // A writer can lack the permission to read.
    const known = await nullIfStatus([403, 404], registry.register(subject, schema, { mustExist: true }))
    if (known !== null) return known
    const latest = await nullIfStatus([403, 404], registry.version(subject, 'latest'))
    // Without the level, Apicurio's check refuses schemas that its registration accepts.
    if (latest?.version !== undefined && registry.apicurio === null) {
      const verdict = await askVerdict(registry, { subject, schema, level: null, versions: [latest.version] })
      if (verdict?.isAccepted === false)
        throw new IncompatibleError(
          `It is incompatible with an earlier version: ${verdict.reasons.join('; ')}.`,
        )
    }
    // A new version inherits the rules of its subject.
    return { id: DRAFT_ID, schema: { ...latest?.schema, ...schema, imports: [] } }
  }

  async #fetch(key: SchemaIdOrGuid, topic: string): Promise<(payload: Buffer) => Data> {
    const schema = await nullIfNotFound(this.#registry.schema(key, `${topic}-${this.#part}`))
    if (schema === null) throw new DataError(`${this.#registry.label} answered 404: Schema ${key} not found.`)
    if (schema.type !== this.#format.type) {
      const [name = ''] = FORMATS.find((format) => format[1] === schema.type) ?? []
      throw new DataError(
        `The schema ${key} is of the type ${schema.type}. Use io.confluent.connect.${name}.`,
      )
    }
    const format = await this.#format.load()
    const read = asDataErrors(() => format.createReader(schema))
    return this.#readers
      .getOrCreate(topic, () => new BoundedCache(MAX_CACHED_SCHEMAS))
      .getOrCreate(key, () => (payload) => asDataErrors(() => this.#guard(() => read(payload))))
  }
}

function findRegistry(settings: Settings, { schemaRegistry }: PluginContext): HttpEndpoint {
  const urls = settings.list(URL_SETTING)
  const [url] = urls
  if (url === undefined) {
    if (schemaRegistry !== null) return schemaRegistry
    throw new ConfigError(URL_SETTING, `The converter needs the setting ${URL_SETTING}.`)
  }
  const [, user, password] = /^([^:]*):(.*)$/s.exec(settings.text('basic.auth.user.info')) ?? []
  const endpoint = {
    ...toEndpoint(URL_SETTING, url, user, password),
    url: urls.map((each) => toEndpoint(URL_SETTING, each).url).join(','),
  }
  const token = settings.text('bearer.auth.token')
  if (token !== '') return { ...endpoint, authorization: `Bearer ${token}` }
  const toOrigin = (text: string) => new URL(text).origin.replace('//localhost:', '//127.0.0.1:')
  const isBuiltIn = schemaRegistry !== null && toOrigin(schemaRegistry.url) === toOrigin(url)
  return isBuiltIn
    ? { ...schemaRegistry, authorization: endpoint.authorization ?? schemaRegistry.authorization }
    : endpoint
}

/** The parsers and decoders have errors of their own. */
function asDataErrors<Result>(work: () => Result): Result {
  try {
    return work()
  } catch (cause) {
    if (cause instanceof DataError) throw cause
    throw new DataError(`The bytes cannot be read with their schema: ${describeCause(cause)}`, { cause })
  }
}

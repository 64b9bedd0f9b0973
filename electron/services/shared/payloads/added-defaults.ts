/**
 * An application that reads with the latest Avro or Protobuf schema gets a default for each field that an older record lacks
 * (Avro's "Schema Resolution"). Filters and SQL see what is stored, so they say how many records this concerns.
 */
import { countOf } from '#broker/base/count-of'
import { ANY_CHILD, isIndex } from '#broker/base/paths/value-view'
import { BRANCH_NAME } from '#broker/base/paths/wrappers'
import type { AvroType } from '#broker/serde/avro/avro-type'
import { type JsonValue, stringifyExactly } from '#broker/serde/json-text/exact-json'
import type { SchemaIdOrGuid } from '#broker/serde/schema-frame'
import { approximate, type Caveat } from '#contract/caveat'
import { PATIENCE_MS } from './schema-decoders.ts'
import type { SchemaLoader } from './waiting-schemas.ts'

/** The records of further schemas are not counted. */
export const MAX_COUNTED_SCHEMAS = 100
/** Limits the walk through two schemas, whose records can be shared and recursive. */
const MAX_COMPARED_TYPES = 10_000
const MAX_DEPTH = 12
const MAX_DEFAULT_CHARACTERS = 60

/** A field that a condition or a statement reads. */
export interface ReadField {
  readonly path: readonly string[]
  /** False if a field that is absent gives the same result as null, as in SQL. */
  readonly noticesNull: boolean
}

/** A field that the latest schema has added. */
export interface AddedDefault {
  readonly path: readonly string[]
  readonly value: JsonValue
}

interface DefaultsOptions {
  readonly topic: string
  /** Must not wait for a registry that is away. */
  readonly schemas: SchemaLoader
  readonly fields: readonly ReadField[]
}

/** Finds the defaults that the records of a topic lack. It asks the registry once for each subject. */
export class AddedDefaults {
  readonly #options: DefaultsOptions
  readonly #latestIds = new Map<string, Promise<number | null>>()

  constructor(options: DefaultsOptions) {
    this.#options = options
  }

  /** Returns the read fields that a schema lacks. Never rejects: without a latest version, no default is known. */
  async find(key: SchemaIdOrGuid): Promise<AddedDefault[]> {
    const { topic, schemas, fields } = this.#options
    const writer = schemas.find(key) ?? (await schemas.load(key))
    if ('reason' in writer || writer.schema.type === 'JSON') return []
    const subjects = schemas.findSubjects(key)?.names ?? []
    const { parseAvroSchema } = await import('#broker/serde/avro/avro-codec') // plain text needs no codecs
    const writerType = writer.schema.type === 'AVRO' ? parseAvroSchema(writer.schema) : null
    // The three strategies of Confluent's serializers.
    const recordName = writerType !== null && 'fullName' in writerType ? writerType.fullName : ''
    const subject =
      [`${topic}-value`, `${topic}-${recordName}`, recordName].find((name) => subjects.includes(name)) ??
      `${topic}-value`
    const latestId = this.#latestIds.get(subject) ?? findLatestId(schemas, subject)
    this.#latestIds.set(subject, latestId)
    const id = await latestId
    const reader = id === null || id === key ? null : (schemas.find(id) ?? (await schemas.load(id)))
    if (reader === null || 'reason' in reader || reader.schema.type !== writer.schema.type) return []
    if (writerType !== null)
      return listAddedDefaults(writerType, parseAvroSchema(reader.schema)).filter((added) =>
        fields.some((field) => reads(field, added)),
      )
    const { listAddedFields } = await import('#broker/serde/protobuf/added-fields')
    // A path can have `route_id` for `routeId`.
    const toJsonName = (name: string) => name.replaceAll('_', '')
    return listAddedFields(writer.schema, reader.schema).filter((added) =>
      fields.some((field) => reads({ ...field, path: field.path.map(toJsonName) }, added)),
    )
  }
}

/** Takes the defaults and the number of records of each schema. */
export function describeAddedDefaults(
  topic: string,
  schemas: readonly { readonly defaults: readonly AddedDefault[]; readonly recordCount: number }[],
): Caveat[] {
  const counts = new Map<string, number>()
  for (const { defaults, recordCount } of schemas)
    for (const text of new Set(defaults.map(describeDefault)))
      counts.set(text, (counts.get(text) ?? 0) + recordCount)
  return [...counts].map(([text, count]) =>
    approximate(
      'default',
      `Loupe read ${countOf(count, 'record')} of ${topic} whose older schema lacks ${text} there, but filters and SQL see no value.`,
    ),
  )
}

/** Not every login may read subjects, and a snapshot can be queried without a network. */
function findLatestId(schemas: SchemaLoader, subject: string): Promise<number | null> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => resolve(null), PATIENCE_MS)
    void schemas
      .findLatestId(subject)
      .then(resolve, () => resolve(null))
      .finally(() => clearTimeout(timer))
  })
}

function describeDefault({ path, value }: AddedDefault): string {
  const text = stringifyExactly(value)
  const shortText = text.length > MAX_DEFAULT_CHARACTERS ? `${text.slice(0, MAX_DEFAULT_CHARACTERS)}…` : text
  return `the field ${withoutWrappers(path).join('.')}. An application with the latest schema reads the default ${shortText}`
}

function listAddedDefaults(writer: AvroType, reader: AvroType): AddedDefault[] {
  const added: AddedDefault[] = []
  const queue = [{ writer, reader, path: [] as readonly string[] }]
  for (const { writer: old, reader: latest, path } of queue) {
    const add = (oldPart: AvroType, latestPart: AvroType, name?: string) =>
      queue.length < MAX_COMPARED_TYPES &&
      path.length < MAX_DEPTH &&
      queue.push({ writer: oldPart, reader: latestPart, path: name === undefined ? path : [...path, name] })
    if (old.kind === 'union') for (const branch of old.branches) add(branch, latest)
    else if (latest.kind === 'union') for (const branch of latest.branches) add(old, branch)
    else if (old.kind === 'array' && latest.kind === 'array') add(old.items, latest.items)
    else if (old.kind === 'map' && latest.kind === 'map') add(old.values, latest.values, ANY_CHILD)
    else if (
      old.kind === 'record' &&
      latest.kind === 'record' &&
      (old.name === latest.name || latest.aliases.includes(old.fullName))
    )
      for (const { name, aliases, type, defaultValue } of latest.fields) {
        const oldField = old.fields.find((field) => field.name === name || aliases.includes(field.name))
        if (oldField !== undefined) add(oldField.type, type, name)
        else if (defaultValue !== undefined) added.push({ path: [...path, name], value: defaultValue })
      }
  }
  return added
}

/** True if the path leads to the added field, or into it. */
function reads({ path, noticesNull }: ReadField, added: AddedDefault): boolean {
  const [names, addedNames] = [withoutWrappers(path), withoutWrappers(added.path)]
  const isSame = (name: string, index: number) => name.toLowerCase() === names[index]?.toLowerCase()
  if (added.value === null && !noticesNull) return false
  // The key of a map is a name in the path, unless it is `*` there too.
  const withKeys = added.path.filter((name) => name === ANY_CHILD || addedNames.includes(name))
  return (
    addedNames.every(isSame) || withKeys.every((name, index) => name === ANY_CHILD || isSame(name, index))
  )
}

/** Leaves out what a path need not name: the row of a change event, the branch of a union, and the items of a list. */
function withoutWrappers(path: readonly string[]): string[] {
  const isWrapper = (name: string) => /^(before|after)$/i.test(name) || BRANCH_NAME.test(name)
  return path.filter(
    (name, index) => index === path.length - 1 || !(isWrapper(name) || isIndex(name) || name === ANY_CHILD),
  )
}

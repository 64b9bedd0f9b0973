/** Decides when two schemas are the same, and so share an id. */

import { parseSubject, type SchemaInput, type StoredSchema } from '../../client/index.ts'
import type { ParsedSchema } from './formats/schema-format.ts'
import { RegistryError } from './registry-error.ts'
import type { RegistryState } from './registry-state.ts'
import { metadataAndRulesKey } from './schema-metadata.ts'
import type { SchemaParser } from './schema-parser.ts'

type SchemaKeys = Pick<ParsedSchema, 'canonicalKey' | 'normalizedKey'>

/** A schema that a request names. */
export interface SchemaQuery {
  readonly input: SchemaInput
  readonly parsedSchema: ParsedSchema
  readonly isNormalized: boolean
}

/** Compares requested schemas with stored ones. */
export class SchemaIdentity {
  readonly #parser: SchemaParser
  /**
   * Caches the comparison keys of stored schemas, because parsing all schemas for each registration would take seconds.
   * The value is null for a schema that this registry cannot parse.
   */
  readonly #keysBySchema = new WeakMap<StoredSchema, SchemaKeys | null>()
  /** The canonical keys of all schemas that were ever stored. Without them, each new schema is compared with all others. */
  readonly #knownKeys = new Set<string | undefined>()

  constructor(parser: SchemaParser) {
    this.#parser = parser
  }

  /**
   * Returns the latest version that has the same schema, references, metadata and rules as `input`, or undefined. An
   * import can store several spellings of a schema, so one with the same text comes first.
   */
  findIdentical(versions: readonly StoredSchema[], query: SchemaQuery): StoredSchema | undefined {
    const { input, parsedSchema, isNormalized } = query
    const inputKey = attachmentsKey(input, isNormalized)
    const matches = versions.filter((storedSchema) => {
      const keyName = isNormalized ? 'normalizedKey' : 'canonicalKey'
      return (
        this.keysOf(storedSchema)?.[keyName] === parsedSchema[keyName] &&
        attachmentsKey(storedSchema, isNormalized) === inputKey
      )
    })
    return matches.findLast(({ schema }) => schema === parsedSchema.text) ?? matches.at(-1)
  }

  /**
   * Returns the comparison keys of a schema, or null if it cannot be parsed. Parsing can fail if another registry wrote
   * the schema.
   */
  keysOf(storedSchema: StoredSchema): SchemaKeys | null {
    const cachedKeys = this.#keysBySchema.get(storedSchema)
    if (cachedKeys !== undefined) return cachedKeys
    let schemaKeys: SchemaKeys | null
    try {
      const { canonicalKey, normalizedKey } = this.#parser.parse(storedSchema)
      schemaKeys = { canonicalKey, normalizedKey }
    } catch (error) {
      if (!(error instanceof RegistryError)) throw error
      schemaKeys = null
    }
    this.#keysBySchema.set(storedSchema, schemaKeys)
    return schemaKeys
  }

  /**
   * Returns the id for a new version. Identical schemas share one id across all subjects of a context.
   * @throws RegistryError 42205 if an imported id belongs to another schema, because records with that id would become
   * unreadable.
   */
  assignId(
    state: RegistryState,
    subject: string,
    { input, parsedSchema }: { readonly input: SchemaInput; readonly parsedSchema: ParsedSchema },
  ): number {
    const { context } = parseSubject(subject)
    for (const changedSubject of state.takeChangedSubjects())
      for (const version of state.versions(changedSubject, { withDeleted: true }))
        this.#knownKeys.add(this.keysOf(version)?.canonicalKey)
    if (input.id === null && !this.#knownKeys.has(parsedSchema.canonicalKey)) return state.nextId(context)
    const candidates = [...state.versionsInContext(context)].filter(
      ({ id }) => input.id === null || id === input.id,
    )
    const query = { input, parsedSchema, isNormalized: false }
    const id = this.findIdentical(candidates, query)?.id
    // Loupe 0.1.0 gave one id to Protobuf files that differ in options or services. Such an id gets no further use.
    const isUnambiguous = candidates.every(
      (other) => other.id !== id || this.findIdentical([other], query) !== undefined,
    )
    if (id !== undefined && (isUnambiguous || input.id !== null)) return id
    if (input.id === null) return state.nextId(context)
    if (candidates.length === 0) return input.id
    throw new RegistryError(42205, `Overwrite new schema with id ${input.id} is not permitted.`)
  }
}

/** Returns a key for all that identifies a schema beside its text. */
export function attachmentsKey(schema: SchemaInput | StoredSchema, isNormalized: boolean): string {
  const references = schema.references.map(({ name, subject, version }) =>
    JSON.stringify([name, subject, version]),
  )
  return [
    schema.schemaType,
    isNormalized ? references.sort() : references,
    metadataAndRulesKey(schema),
  ].join()
}

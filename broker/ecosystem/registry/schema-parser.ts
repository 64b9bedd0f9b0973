/** Parses schemas with their references, and caches the results. */

import { BoundedCache } from '../../base/index.ts'
import { qualifyReferences, type Reference, type SchemaInput, type StoredSchema } from '../../client/index.ts'
import { InvalidSchemaError, type ReferencedSchema } from '../../data/serde/index.ts'
import {
  type CompatibilityPolicy,
  describeTypeChange,
  type Incompatibility,
  type ParsedSchema,
  type SchemaFormat,
} from './formats/schema-format.ts'
import { schemaFormats } from './formats/schema-formats.ts'
import { RegistryError } from './registry-error.ts'
import type { RegistryState } from './registry-state.ts'

const MAX_CACHED_SCHEMAS = 1_000

/** Maximum length of a chain of references. */
const MAX_REFERENCE_DEPTH = 50

/** A schema and its subject. References are resolved in the subject's context. */
export type SchemaSource = Pick<SchemaInput, 'schema' | 'schemaType' | 'references'> & {
  readonly subject: string
}

/** Parses schemas, and looks up their references in `RegistryState`. */
export class SchemaParser {
  readonly #state: RegistryState
  /** An LRU cache. The most recently used schema is last. */
  readonly #cache = new BoundedCache<string, ParsedSchema>(MAX_CACHED_SCHEMAS)

  constructor(state: RegistryState) {
    this.#state = state
  }

  /** @throws RegistryError 42201 for an invalid schema, an unknown type or a missing reference. */
  parse({ schema, schemaType, references, subject }: SchemaSource): ParsedSchema {
    const format = getSchemaFormat(schemaType)
    const referencedSchemas = this.#resolveReferences(qualifyReferences(references, subject))
    const cacheKey = JSON.stringify([schemaType, schema, referencedSchemas])
    try {
      const parsedSchema = this.#cache.get(cacheKey) ?? format.parse(schema, referencedSchemas)
      this.#cache.set(cacheKey, parsedSchema)
      return parsedSchema
    } catch (error) {
      if (!(error instanceof InvalidSchemaError)) throw error
      throw new RegistryError(42201, `Invalid schema: ${error.message}`)
    }
  }

  /** Returns the reasons why data that was written with `previous` cannot be read with `next`. */
  findIncompatibilities(
    previous: SchemaSource,
    next: SchemaSource,
    policy?: CompatibilityPolicy,
  ): readonly Incompatibility[] {
    if (previous.schemaType !== next.schemaType)
      return [describeTypeChange(previous.schemaType, next.schemaType)]
    return getSchemaFormat(next.schemaType).findIncompatibilities(
      this.parse(previous),
      this.parse(next),
      policy,
    )
  }

  /**
   * Returns all directly and indirectly referenced schemas in dependency order: each schema comes after the schemas
   * that it refers to.
   */
  #resolveReferences(references: readonly Reference[]): readonly ReferencedSchema[] {
    const schemasByName = new Map<string, ReferencedSchema>()
    const visit = (reference: Reference, depth: number) => {
      if (depth > MAX_REFERENCE_DEPTH)
        throw new RegistryError(42201, 'The schema references form a cycle or are nested too deeply.')
      if (schemasByName.has(reference.name)) return
      const storedSchema = this.#findReferencedSchema(reference)
      for (const nestedReference of qualifyReferences(storedSchema.references, storedSchema.subject))
        visit(nestedReference, depth + 1)
      schemasByName.set(reference.name, { name: reference.name, text: storedSchema.schema })
    }
    for (const reference of references) visit(reference, 1)
    return [...schemasByName.values()]
  }

  #findReferencedSchema({ name, subject, version }: Reference): StoredSchema {
    const versions = this.#state.versions(subject, { withDeleted: version !== -1 })
    const storedSchema =
      version === -1 ? versions.at(-1) : versions.find((candidate) => candidate.version === version)
    if (storedSchema !== undefined) return storedSchema
    throw new RegistryError(42201, `The reference ${name} does not exist: ${subject}, version ${version}.`)
  }
}

function getSchemaFormat(schemaType: string): SchemaFormat {
  const format = Object.entries(schemaFormats).find(([type]) => type === schemaType)?.[1]
  if (format !== undefined) return format
  throw new RegistryError(42201, `The schema type ${schemaType} is not supported.`)
}

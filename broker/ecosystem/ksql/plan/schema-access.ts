/** The engine's view of the schema registry. */
import type { SchemaText } from '../../../data/serde/index.ts'
import { readSchemaFrame, type SchemaIdOrGuid } from '../../../protocol/index.ts'
import type { RegisteredSchema } from '../formats/format.ts'

/** The calls that the engine makes. They reject if the registry cannot be reached. */
export interface SchemaRegistryAccess {
  /** Returns null for an unknown id. The subject selects the context of the id. */
  findById(id: SchemaIdOrGuid, subject?: string): Promise<SchemaText | null>
  /** Returns null for an unknown subject. */
  findLatest(subject: string): Promise<RegisteredSchema | null>
  /** Returns the schema's id. Rejects with a KsqlError if the subject's compatibility rule refuses the schema. */
  register(subject: string, schema: SchemaText): Promise<number>
}

/** The most schemas that are kept between batches. */
const MAX_CACHED_SCHEMAS = 1000

/** Keeps the schemas of records at hand, because a task cannot wait for the registry. */
export class SchemaCache {
  readonly #registry: SchemaRegistryAccess
  readonly #subject: string
  readonly #schemas = new Map<SchemaIdOrGuid, SchemaText>()
  /** Records in another format can look like they start with an id. Without this, each batch would ask for them again. */
  readonly #unknownIds = new Set<SchemaIdOrGuid>()

  constructor(registry: SchemaRegistryAccess, subject: string) {
    this.#subject = subject
    this.#registry = registry
  }

  readonly find = (id: SchemaIdOrGuid): SchemaText | undefined => this.#schemas.get(id)

  /** Fetches the schemas that these payloads name. Returns undefined if all are known. */
  load(payloads: readonly Buffer[]): Promise<void> | undefined {
    if (this.#schemas.size > MAX_CACHED_SCHEMAS) this.#schemas.clear()
    if (this.#unknownIds.size > MAX_CACHED_SCHEMAS) this.#unknownIds.clear()
    const missingIds = new Set<SchemaIdOrGuid>()
    for (const payload of payloads) {
      const id = readSchemaFrame(payload)?.key
      if (id !== undefined && !this.#schemas.has(id) && !this.#unknownIds.has(id)) missingIds.add(id)
    }
    return missingIds.size === 0 ? undefined : this.#fetch(missingIds)
  }

  async #fetch(ids: ReadonlySet<SchemaIdOrGuid>): Promise<void> {
    for (const id of ids) {
      const schema = await this.#registry.findById(id, this.#subject)
      if (schema === null) this.#unknownIds.add(id)
      else this.#schemas.set(id, schema)
    }
  }
}

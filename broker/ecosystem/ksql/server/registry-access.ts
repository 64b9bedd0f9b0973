import {
  RegistryClient,
  type RegistryEndpoint,
  type SubjectSchema,
  subjectPath,
} from '../../../client/index.ts'
import type { SchemaText } from '../../../data/serde/index.ts'
import type { SchemaIdOrGuid } from '../../../protocol/index.ts'
import { nullIfNotFound, type ServiceRuntime } from '../../../system/index.ts'
import type { SchemaRegistryAccess } from '../engine/index.ts'
import { KsqlError, toKsqlError } from '../types/ksql-error.ts'
import type { ClusterTopics } from './cluster-topics.ts'

/** The schema registry of the cluster. Each method rejects with a KsqlError if there is none. */
export class RegistryAccess implements SchemaRegistryAccess {
  readonly #client: RegistryClient | null
  readonly #topics: ClusterTopics

  constructor(runtime: ServiceRuntime, endpoint: RegistryEndpoint | null, topics: ClusterTopics) {
    this.#client = endpoint && new RegistryClient(runtime, endpoint, { toError: toKsqlError })
    this.#topics = topics
  }

  async findById(id: SchemaIdOrGuid, subject?: string): Promise<SchemaText | null> {
    return nullIfNotFound(this.#registry.fetchSchema(id, subject))
  }

  async findLatest(subject: string): Promise<SubjectSchema | null> {
    return nullIfNotFound(this.#registry.version(subject, 'latest'))
  }

  async register(subject: string, { type, text }: SchemaText): Promise<number> {
    this.#topics.checkWritable(`register a schema for ${subject}`)
    return (await this.#registry.register(subject, { type, text })).id
  }

  /** True if the subject has a version with this schema id, or any version if the id is null. */
  async hasVersion(subject: string, id: number | null): Promise<boolean> {
    if (id === null) return (await this.findLatest(subject)) !== null
    const versions = await nullIfNotFound(this.#registry.listSubjectVersions(id, { subject }))
    return versions?.some((version) => version.subject === subject) ?? false
  }

  /** A missing subject is no error. */
  async deleteSubject(subject: string): Promise<void> {
    await nullIfNotFound(
      this.#registry.send({ method: 'DELETE', path: subjectPath(subject), isRepeatable: true }),
    )
  }

  get #registry(): RegistryClient {
    if (this.#client !== null) return this.#client
    throw new KsqlError('This format needs a schema registry, and the connection has none.')
  }
}

import type { HttpClient } from '../../../http/http-client.ts'
import { readRegisteredSchema, schemaPath } from '../../../serde/read-registered-schema.ts'
import type { SchemaText } from '../../../serde/schema-codec.ts'
import type { SchemaIdOrGuid } from '../../../serde/schema-frame.ts'
import type { SchemaRegistryAccess } from '../engine/index.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { callService, type ServiceCall } from './call-service.ts'
import type { ClusterTopics } from './cluster-topics.ts'

/** The schema registry of the cluster. Each method rejects with a KsqlError if there is none. */
export class RegistryAccess implements SchemaRegistryAccess {
  readonly #http: HttpClient | null
  readonly #topics: ClusterTopics

  constructor(http: HttpClient | null, topics: ClusterTopics) {
    this.#http = http
    this.#topics = topics
  }

  async findById(id: SchemaIdOrGuid): Promise<SchemaText | null> {
    return (await this.#find(schemaPath(id)))?.schema ?? null
  }

  findLatest(subject: string) {
    return this.#find(schemaPath({ subject }))
  }

  async register(subject: string, { type, text }: SchemaText): Promise<number> {
    this.#topics.checkWritable(`register a schema for ${subject}`)
    const path = `subjects/${encodeURIComponent(subject)}/versions`
    const { id } = Object(
      await this.#call({ method: 'POST', path, body: { schemaType: type, schema: text } }),
    )
    if (typeof id !== 'number')
      throw new KsqlError(`The schema registry did not store the schema for ${subject}. Check its URL.`)
    return id
  }

  /** True if the subject has a version with this schema id, or any version if the id is null. */
  async hasVersion(subject: string, id: number | null): Promise<boolean> {
    if (id === null) return (await this.#call({ path: schemaPath({ subject }) })) !== null
    const versions = await this.#call({ path: `${schemaPath(id)}/versions` })
    return Array.isArray(versions) && versions.some((version) => version.subject === subject)
  }

  /** A missing subject is no error. */
  async deleteSubject(subject: string): Promise<void> {
    await this.#call({ method: 'DELETE', path: `subjects/${encodeURIComponent(subject)}` })
  }

  async #find(path: string) {
    const answer = await this.#call({ path })
    return answer === null ? null : readRegisteredSchema(answer, (other) => this.#call({ path: other }))
  }

  async #call(call: ServiceCall): Promise<unknown> {
    if (this.#http === null)
      throw new KsqlError('This format needs a schema registry, and the connection has none.')
    return callService('The schema registry', this.#http, call)
  }
}

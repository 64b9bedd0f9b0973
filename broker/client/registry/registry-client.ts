/** The only client of the Confluent Schema Registry REST API. Other registries implement the same API. */
import { z } from 'zod'
import { BoundedCache, type Clock } from '../../base/index.ts'
import type { SchemaText } from '../../data/serde/index.ts'
import type { SchemaIdOrGuid } from '../../protocol/index.ts'
import {
  type HttpEndpoint,
  nullIfNotFound,
  nullIfStatus,
  type Refusal,
  RequestPacer,
  ServiceClient,
  ServiceError,
  type ServiceOptions,
  type ServiceRuntime,
} from '../../system/index.ts'
import { isApicurioUrl, toApicurioUrl } from './apicurio-url.ts'
import type { OpenFields } from './open-fields.ts'
import { toProxyOutage } from './proxy-outage.ts'
import { DEFAULT_CONTEXT, findUrlContext, parseSubject, qualifyReferences } from './subject-name.ts'
import { SchemaReply, VersionReply, type WholeSchema } from './whole-schema.ts'

const MAX_PACERS = 64
const MAX_CACHED_SCHEMAS = 5_000
/** Counts the direct and the indirect references of one schema. */
const MAX_REFERENCES = 1_000
/** After this time, a registry may have gained its first context. */
const CONTEXTS_FRESH_MS = 5_000
const MEDIA_TYPE = 'application/vnd.schemaregistry.v1+json'
/** Every registry has these routes, so it answers for a missing schema with a code from 40401 on. */
const SCHEMA_LOOKUP = /^(schemas\/ids\/\d+|subjects\/[^/]+\/versions\/[^/?]+)(\?|$)/
/** An older registry lacks some of these, and then answers with the code 404. */
const SCHEMA_ROUTE = /^(schemas|subjects)\//
const CONFLUENT_CLOUD = /\.confluent(\.cloud|gov\.com)\b/i

/** The clients of a thread share one pacer per registry URL, because the rate limit applies to all of them. */
const pacersByUrl = new BoundedCache<string, RequestPacer>(MAX_PACERS)

const SubjectVersion = z.object({ subject: z.string(), version: z.int() })
type Reference = WholeSchema['references'][number]

const Registration = z.object({ id: z.int(), version: z.int().nullish() })
const ContextIds = z.array(z.object({ context: z.string(), id: z.int() }))

/** How to reach a registry. `url` can list several servers of one registry, with commas. */
export interface RegistryEndpoint extends HttpEndpoint {
  /** True for the registry of the local cluster, which has no rate limit. */
  readonly isBuiltIn?: boolean
  /** Changes when schema ids can get another meaning. Caches use the whole endpoint as their key. */
  readonly dataId?: string
}

/** The options of a request for an id. `subject` selects the context. */
export interface IdLookup {
  readonly subject?: string | undefined
  readonly withDeleted?: boolean
  readonly signal?: AbortSignal | undefined
}

/** A schema without the texts of its references. */
export interface Definition extends Omit<SchemaText, 'references'> {
  /** The names by which this schema refers to others. */
  readonly imports: string[]
  readonly metadata?: unknown
  /** The fields of the registry that Loupe does not know. */
  readonly unknownFields?: OpenFields | undefined
}

/** A schema with everything that a codec, or another registry, needs. */
export interface ResolvedSchema extends Definition {
  /** Each comes after its own references. */
  readonly references: (Definition & { readonly name: string; readonly subject: string })[]
}

/** A schema of a subject. */
export interface SubjectSchema {
  readonly id: number
  /** Older registries do not say which version a registration has created. */
  readonly version: number | undefined
  readonly schema: ResolvedSchema
}

/** A schema that a writer brings. */
export interface NewSchema extends Pick<SchemaText, 'type' | 'text'> {
  readonly references?: readonly Reference[]
}

/** The path of a subject in the REST API. */
export function subjectPath(subject: string): string {
  return `subjects/${encodeURIComponent(subject)}`
}

/** A schema or subject that does not exist is an error, which `nullIfNotFound` turns into null. */
export class RegistryClient extends ServiceClient {
  /** Apicurio's own API, which knows what its Confluent API leaves out. Null for any other registry. */
  readonly apicurio: ServiceClient | null
  /** True if the URL selects a context, which then decides the meaning of every id. */
  readonly hasUrlContext: boolean
  readonly #schemas = new BoundedCache<string, Promise<ResolvedSchema>>(MAX_CACHED_SCHEMAS)
  readonly #clock: Clock
  #contexts: { readonly names: Promise<string[]>; readonly askedAtMs: number } | null = null

  constructor(
    runtime: ServiceRuntime,
    endpoint: RegistryEndpoint,
    options: Pick<
      ServiceOptions,
      'timeoutMs' | 'firstRetryDelayMs' | 'followsRedirects' | 'toError' | 'httpByUrl'
    > = {},
  ) {
    super(runtime, endpoint, {
      ...options,
      name: 'The schema registry',
      failsOver: true,
      headers: { accept: `${MEDIA_TYPE}, application/json`, 'content-type': MEDIA_TYPE },
      pacer: endpoint.isBuiltIn
        ? undefined
        : pacersByUrl.getOrCreate(
            endpoint.url,
            (url) => new RequestPacer(runtime.clock, { isLimited: CONFLUENT_CLOUD.test(url) }),
          ),
    })
    this.#clock = runtime.clock
    this.hasUrlContext = findUrlContext(endpoint.url) !== null
    const ownApi = { ...endpoint, url: toApicurioUrl(endpoint.url) }
    this.apicurio = isApicurioUrl(endpoint.url)
      ? new ServiceClient(runtime, ownApi, { ...options, name: 'Apicurio Registry', failsOver: true })
      : null
  }

  override describeRefusal(response: Refusal, path = ''): ServiceError {
    const error = super.describeRefusal(response)
    const code = Number(error.reply['error_code'])
    const isOwnAnswer = code > (SCHEMA_LOOKUP.test(path) ? 404 : 0)
    if (error.status !== 404 || isOwnAnswer || !SCHEMA_ROUTE.test(path)) return error
    return toProxyOutage(this.label, error)
  }

  /**
   * As Confluent's deserializers do, it sends the subject with an id. The registry then answers from the context in which this subject
   * has the id, or else from the default context. The result is cached, because an id never changes its schema within a context.
   */
  schema(key: SchemaIdOrGuid, subject?: string): Promise<ResolvedSchema> {
    return this.#schemas.getOrCreate(`${key} ${subject ?? ''}`, () => this.fetchSchema(key, subject))
  }

  /** Like `schema`, for a caller that must notice a deletion. */
  async fetchSchema(key: SchemaIdOrGuid, subject?: string): Promise<ResolvedSchema> {
    const reply = await (typeof key === 'number'
      ? this.#askForId(SchemaReply, `${key}`, { subject })
      : this.request(SchemaReply, { path: `schemas/guids/${key}` }))
    // The references are relative to the context of the schema, which the response does not name.
    const needsContext = reply.references.length > 0 && (await this.mayHaveContexts())
    const versions = needsContext
      ? await nullIfStatus([403, 404], this.listSubjectVersions(key, { subject, withDeleted: true }))
      : null
    return this.#resolve(reply, versions?.[0]?.subject ?? subject ?? '')
  }

  /** False if the registry has only the default context, so that no subject changes the meaning of an id. Never rejects. */
  mayHaveContexts(): Promise<boolean> {
    return this.listContexts().then(
      (names) => names.length > 0,
      () => true,
    )
  }

  /** Returns the names of the contexts other than the default context. */
  listContexts(): Promise<string[]> {
    const nowMs = this.#clock.monotonicMs()
    if (this.#contexts === null || nowMs - this.#contexts.askedAtMs > CONTEXTS_FRESH_MS) {
      const request = this.request(z.array(z.string()), { path: 'contexts', expectedStatuses: [501] })
      const names = nullIfStatus([404, 405, 501], request).then((all) =>
        (all ?? []).filter((name) => /[^:.]/.test(name)).map((name) => name.replaceAll(':', '')),
      )
      this.#contexts = { names, askedAtMs: nowMs }
    }
    return this.#contexts.names
  }

  async version(subject: string, version: number | 'latest'): Promise<SubjectSchema> {
    const reply = await this.request(VersionReply, { path: `${subjectPath(subject)}/versions/${version}` })
    return { id: reply.id, version: reply.version, schema: await this.#resolve(reply, subject) }
  }

  /** The result has the writer's own text, and the rules that the subject has given it. */
  async register(
    subject: string,
    { type, text, references = [] }: NewSchema,
    { mustExist = false, signal }: { readonly mustExist?: boolean; readonly signal?: AbortSignal } = {},
  ): Promise<SubjectSchema> {
    const body = { schemaType: type, schema: text, references: [...references] }
    const path = `${subjectPath(subject)}${mustExist ? '' : '/versions'}`
    // Registering a schema again returns the same id.
    const { id, version } = await this.request(Registration, { path, body, isRepeatable: true, signal })
    // A writer can lack the permission to read. Confluent's serializers then see no rules either.
    const stored = await nullIfStatus(
      [403, 404],
      this.request(SchemaReply, { path: `schemas/ids/${id}?subject=${encodeURIComponent(subject)}`, signal }),
    )
    return {
      id,
      version: version ?? undefined,
      schema: await this.#resolve({ ...stored, type, text, references }, subject),
    }
  }

  /** Returns the subject versions that use the schema with this id or GUID. `subject` selects the context, as for `schema`. */
  async listSubjectVersions(
    key: SchemaIdOrGuid,
    options: IdLookup = {},
  ): Promise<z.infer<typeof SubjectVersion>[]> {
    const { signal } = options
    if (typeof key === 'number') return this.#askForId(z.array(SubjectVersion), `${key}/versions`, options)
    const [first] = await this.request(ContextIds, { path: `schemas/guids/${key}/ids`, signal })
    if (first === undefined) return []
    return this.listSubjectVersions(first.id, { ...options, subject: `:${first.context}:` })
  }

  /** Returns the id of the schema with this GUID in the default context, or null if it has none there. */
  async findIdOfGuid(guid: string): Promise<number | null> {
    const ids = await this.request(ContextIds, { path: `schemas/guids/${guid}/ids` })
    return ids.find(({ context }) => context === '.' || context === '')?.id ?? null
  }

  /** Resolves references transitively. `read` returns a version whose own references are qualified with its context. */
  async references(
    references: readonly Reference[],
    read = (reference: Reference): Promise<WholeSchema> => this.#readReferenced(reference),
  ): Promise<ResolvedSchema['references']> {
    const resolved: ResolvedSchema['references'] = []
    const seenNames = new Set<string>()
    const unusable = (message: string) =>
      this.toError(new ServiceError('refused', message, { status: 422, reply: { message } }))
    const resolve = async ({ name, subject, version }: Reference): Promise<void> => {
      if (seenNames.has(name)) return
      if (seenNames.add(name).size > MAX_REFERENCES)
        throw unusable(`The schema references more than ${MAX_REFERENCES} other schemas.`)
      const reply = await nullIfNotFound(read({ name, subject, version }))
      // With the 404, the referring schema would look absent, and a writer would go on without it.
      if (reply === null)
        throw unusable(`The registry has no version ${version} of the referenced subject ${subject}.`)
      for (const nested of reply.references) await resolve(nested)
      resolved.push({ ...toDefinition(reply), name, subject })
    }
    for (const reference of references) await resolve(reference)
    return resolved
  }

  /** Some registries answer only if the subject has the id, or if the login may read the subject. A dead letter has neither. */
  async #askForId<Reply>(
    reply: z.ZodType<Reply>,
    route: string,
    { subject, withDeleted, signal }: IdLookup,
  ): Promise<Reply> {
    const ask = (parameters: Readonly<Record<string, string>>) => {
      const query = new URLSearchParams({ ...parameters, ...(withDeleted && { deleted: 'true' }) })
      return this.request(reply, {
        path: `schemas/ids/${route}${query.size > 0 ? `?${query.toString()}` : ''}`,
        signal,
      })
    }
    if (subject === undefined) return ask({})
    // The default context is no substitute for another one.
    if (parseSubject(subject).context !== DEFAULT_CONTEXT) return ask({ subject })
    return (await nullIfStatus([403, 404], ask({ subject }))) ?? ask({})
  }

  async #readReferenced({ subject, version }: Reference): Promise<WholeSchema> {
    const path = `${subjectPath(subject)}/versions/${version}?deleted=true`
    const reply = await this.request(SchemaReply, { path })
    return { ...reply, references: qualifyReferences(reply.references, subject) }
  }

  async #resolve(reply: WholeSchema, subject: string): Promise<ResolvedSchema> {
    return {
      ...toDefinition(reply),
      references: await this.references(qualifyReferences(reply.references, subject)),
    }
  }
}

function toDefinition({ type, text, references, attachments = {} }: WholeSchema): Definition {
  const { metadata, ruleSet, ...unknownFields } = attachments
  return {
    type,
    text,
    imports: references.map(({ name }) => name),
    ...(metadata ? { metadata } : {}),
    ...(ruleSet ? { ruleSet } : {}),
    ...(Object.keys(unknownFields).length > 0 && { unknownFields }),
  }
}

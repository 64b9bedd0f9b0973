/** A client for the Confluent Schema Registry REST API. Other registries implement the same API. */

import { z } from 'zod'
import { systemRuntime } from '#broker'
import { delay } from '#broker/base/clock'
import { describeError } from '#broker/base/logger'
import { HttpClient, type HttpEndpoint, type HttpResponse } from '#broker/http/http-client'
import { RequestPacer } from '#broker/registry-client/request-pacer'
import { qualifyReferences } from '#broker/registry-client/subject-name'
import type { SchemaText } from '#broker/serde/schema-codec'
import type { SchemaIdOrGuid } from '#broker/serde/schema-frame'
import { AppError, type AppErrorCode } from '#contract/errors'
import { asSentence } from '../runtime/sentence.ts'

/** Default timeout of one request. */
const REQUEST_TIMEOUT_MS = 10_000

/** The delay doubles with each retry. Six attempts span about 8 s if the registry does not ask for a longer wait. */
const FIRST_RETRY_DELAY_MS = 250
const MAX_RETRY_AFTER_MS = 10_000
const MAX_THROTTLED_ATTEMPTS = 6
const MAX_GATEWAY_ERROR_ATTEMPTS = 3

/** Errors of a load balancer. A write is not repeated after them, because the registry may have applied it. */
const GATEWAY_ERRORS = new Set([502, 503, 504])
const TOO_MANY_REQUESTS = 429

/** The clients of a thread share one pacer per registry URL, because the rate limit applies to all of them. */
const pacersByUrl = new Map<string, RequestPacer>()
const MAX_PACERS = 64

/** Maximum number of schemas in the cache. Entries do not expire, because an id always refers to the same schema. */
const MAX_CACHED_SCHEMAS = 5_000

/** Maximum number of direct and transitive references of one schema. */
const MAX_REFERENCES = 1_000

/** A version of a subject. */
export interface SubjectVersion {
  readonly subject: string
  readonly version: number
}

const Reference = z.object({ name: z.string(), subject: z.string(), version: z.number().int() })

const SchemaReply = z.object({
  schema: z.string(),
  schemaType: z.enum(['AVRO', 'JSON', 'PROTOBUF']).default('AVRO'),
  references: z.array(Reference).nullish(),
})

const SubjectVersions = z.array(z.object({ subject: z.string(), version: z.number().int() }))

const ContextIds = z.array(z.object({ context: z.string(), id: z.number().int() }))

const ErrorReply = z.object({ error_code: z.number().int(), message: z.string() })

/** `path` is relative to the URL of the registry, for example `subjects/orders-value/versions`. */
export interface RegistryRequest {
  readonly method?: 'GET' | 'POST' | 'PUT' | 'DELETE'
  readonly path: string
  readonly body?: unknown
  readonly signal?: AbortSignal | undefined
}

export interface RegistryEndpoint extends HttpEndpoint {
  /** True for the registry of the local cluster, which has no rate limit. */
  readonly isBuiltIn?: boolean
  /** Changes when schema ids can get another meaning. Caches use the whole endpoint as their key. */
  readonly dataId?: string
}

export class RegistryClient {
  readonly #url: string
  readonly #http: HttpClient
  readonly #timeoutMs: number
  readonly #schemaCache = new Map<SchemaIdOrGuid, Promise<SchemaText>>()

  readonly #firstRetryDelayMs: number
  readonly #pacer: RequestPacer | null

  constructor(
    endpoint: RegistryEndpoint,
    { timeoutMs = REQUEST_TIMEOUT_MS, firstRetryDelayMs = FIRST_RETRY_DELAY_MS } = {},
  ) {
    this.#url = endpoint.url
    this.#http = new HttpClient(systemRuntime, endpoint)
    this.#timeoutMs = timeoutMs
    this.#firstRetryDelayMs = firstRetryDelayMs
    this.#pacer = endpoint.isBuiltIn ? null : getOrCreatePacer(endpoint.url)
  }

  /**
   * Sends a request and validates the response. Retries after HTTP 429, and retries a read after a gateway error. The
   * timeout applies to each attempt.
   * @throws AppError. If the registry returns an error, `AppError.detail.registryError` contains its `error_code`. If
   * the registry is unreachable, `AppError.code` is `not-connected` or `timeout`.
   */
  async request<Reply extends z.ZodType>(
    responseSchema: Reply,
    request: RegistryRequest,
  ): Promise<z.output<Reply>> {
    const response = await this.#sendWithRetries(request)
    const value = parseJson(response.text)
    if (!response.isOk) throw responseError(response.status, value)
    const parseResult = responseSchema.safeParse(value)
    if (parseResult.success) return parseResult.data
    throw new AppError(
      'broker-error',
      `${this.#url} did not return a schema registry response. Check the registry URL in the connection settings.`,
    )
  }

  /**
   * Returns a schema with its references. The result is cached. @throws AppError with code `not-found`, `not-connected`
   * or `broker-error`.
   */
  schema(key: SchemaIdOrGuid): Promise<SchemaText> {
    const cachedSchema = this.#schemaCache.get(key)
    if (cachedSchema !== undefined) return cachedSchema
    const schema = this.#load(key)
    this.#schemaCache.set(key, schema)
    const [oldestKey] = this.#schemaCache.keys()
    if (this.#schemaCache.size > MAX_CACHED_SCHEMAS && oldestKey !== undefined)
      this.#schemaCache.delete(oldestKey)
    schema.catch(() => this.#schemaCache.delete(key)) // failures are not cached, so that the next call retries
    return schema
  }

  /** Returns the subject versions that use the schema with this id or GUID. @throws the same errors as `schema`. */
  async listSubjectVersions(key: SchemaIdOrGuid): Promise<readonly SubjectVersion[]> {
    if (typeof key === 'number') return this.request(SubjectVersions, { path: `schemas/ids/${key}/versions` })
    const [first] = await this.request(ContextIds, { path: `schemas/guids/${key}/ids` })
    if (first === undefined) return []
    const subject = encodeURIComponent(`:${first.context}:`)
    return this.request(SubjectVersions, { path: `schemas/ids/${first.id}/versions?subject=${subject}` })
  }

  async #sendWithRetries(request: RegistryRequest): Promise<HttpResponse> {
    const { method = 'GET', signal } = request
    for (let attempt = 1; ; attempt += 1) {
      await this.#pacer?.waitForTurn(signal)
      const response = await this.#send(request)
      let backoffMs = this.#firstRetryDelayMs * 2 ** (attempt - 1)
      if (response.status === TOO_MANY_REQUESTS) {
        if (attempt >= MAX_THROTTLED_ATTEMPTS) return response
        const requestedMs = Number(response.headers['retry-after']) * 1_000 || 0
        backoffMs = Math.max(backoffMs, Math.min(requestedMs, MAX_RETRY_AFTER_MS))
        this.#pacer?.recordRefused(backoffMs)
      } else {
        this.#pacer?.recordAccepted()
        const canRetry = method === 'GET' && GATEWAY_ERRORS.has(response.status)
        if (!canRetry || attempt >= MAX_GATEWAY_ERROR_ATTEMPTS) return response
      }
      await delay(systemRuntime.clock, backoffMs, signal)
    }
  }

  async #send({ method = 'GET', path, body, signal }: RegistryRequest): Promise<HttpResponse> {
    const timeoutSignal = AbortSignal.timeout(this.#timeoutMs)
    try {
      return await this.#http.send({
        method,
        path,
        headers: {
          accept: 'application/vnd.schemaregistry.v1+json, application/json',
          'content-type': 'application/vnd.schemaregistry.v1+json',
        },
        signal: signal === undefined ? timeoutSignal : AbortSignal.any([signal, timeoutSignal]),
        ...(body === undefined ? {} : { body: JSON.stringify(body) }),
      })
    } catch (error) {
      throw unreachableError(this.#url, error, timeoutSignal.aborted ? this.#timeoutMs : null)
    }
  }

  async #load(key: SchemaIdOrGuid): Promise<SchemaText> {
    const path = typeof key === 'number' ? `schemas/ids/${key}` : `schemas/guids/${key}`
    const { schema, schemaType, references } = await this.request(SchemaReply, { path })
    return { type: schemaType, text: schema, references: await this.references(references ?? []) }
  }

  /** Resolves references transitively. Each schema comes after the schemas that it references. */
  async references(references: readonly z.infer<typeof Reference>[]): Promise<SchemaText['references']> {
    const resolvedByName = new Map<string, { readonly name: string; readonly text: string }>()
    const namesBeingResolved = new Set<string>()
    const resolveReference = async ({ name, subject, version }: z.infer<typeof Reference>): Promise<void> => {
      if (resolvedByName.has(name) || namesBeingResolved.has(name)) return
      if (namesBeingResolved.size + resolvedByName.size >= MAX_REFERENCES)
        throw new AppError('broker-error', `The schema references more than ${MAX_REFERENCES} other schemas.`)
      namesBeingResolved.add(name)
      const path = `subjects/${encodeURIComponent(subject)}/versions/${version}?deleted=true`
      const referencedSchema = await this.request(SchemaReply, { path })
      for (const nestedReference of qualifyReferences(referencedSchema.references ?? [], subject))
        await resolveReference(nestedReference)
      resolvedByName.set(name, { name, text: referencedSchema.schema })
      namesBeingResolved.delete(name)
    }
    for (const reference of references) await resolveReference(reference)
    return [...resolvedByName.values()]
  }
}

function getOrCreatePacer(url: string): RequestPacer {
  const pacer = pacersByUrl.get(url) ?? new RequestPacer(systemRuntime.clock)
  pacersByUrl.set(url, pacer)
  const [oldestUrl] = pacersByUrl.keys()
  if (pacersByUrl.size > MAX_PACERS && oldestUrl !== undefined) pacersByUrl.delete(oldestUrl)
  return pacer
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return null // the caller then reports an invalid response
  }
}

/**
 * Creates the error for a request that got no response. `timeoutMs` is null if the request failed before its timeout.
 */
function unreachableError(url: string, error: unknown, timeoutMs: number | null): AppError {
  const reason = timeoutMs === null ? describeError(error) : `no response within ${timeoutMs / 1_000} s`
  const advice = /certificate/i.test(reason)
    ? ' Check “Trusted certificates” and “Client certificate” in the connection settings.'
    : ''
  return new AppError(
    timeoutMs === null ? 'not-connected' : 'timeout',
    `The schema registry at ${url} is not reachable: ${asSentence(reason)}${advice}`,
    { isRetriable: true, cause: error },
  )
}

/** Maps HTTP status codes of the registry to `AppError` codes. */
const ERROR_CODE_BY_STATUS: Readonly<Record<number, AppErrorCode>> = {
  401: 'not-connected',
  404: 'not-found',
  409: 'invalid-input',
  422: 'invalid-input',
}

const ADVICE_BY_STATUS: Readonly<Record<number, string>> = {
  401: ' Check “Registry user name” and “Registry password or token” in the connection settings.',
  [TOO_MANY_REQUESTS]:
    ' The registry limits the number of requests, and also refused the retries. Try again in a minute.',
}

function responseError(status: number, value: unknown): AppError {
  const reply = ErrorReply.safeParse(value)
  const message = reply.success
    ? asSentence(reply.data.message)
    : `The schema registry returned HTTP status ${status}.`
  const detail = { registryError: reply.data?.error_code ?? status, httpStatus: status }
  return new AppError(
    ERROR_CODE_BY_STATUS[status] ?? 'broker-error',
    message + (ADVICE_BY_STATUS[status] ?? ''),
    {
      detail,
      isRetriable: status >= 500 || status === TOO_MANY_REQUESTS,
    },
  )
}

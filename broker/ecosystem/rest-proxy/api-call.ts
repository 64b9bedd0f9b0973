/** One call of the REST API. The same definition serves the request and describes it in OpenAPI. */
import { z } from 'zod'
import type { Clock } from '../../base/index.ts'
import { HttpError, type HttpReply, type HttpRequest, type HttpRoute } from '../../system/index.ts'
import type { Caller } from './callers.ts'
import { JsonBody } from './json-body.ts'
import type { Dialect } from './proxy-options.ts'

/** The content type of v2 calls without records. */
export const V2_TYPE = 'application/vnd.kafka.v2+json'
/** The content type of v3 calls. v2 accepts it too. */
export const JSON_TYPE = 'application/json'
const JSON_TYPES =
  /^application\/(json|octet-stream|vnd\.kafka(\.(binary|json|text|avro|jsonschema|protobuf))?(\.v2)?\+json)$/
const MAX_INT32 = 2 ** 31 - 1

/** A partition number in a body. */
export const Partition = z.int().min(0).max(MAX_INT32)
/** A name that Kafka can store, such as that of a config. */
export const Name = z.string().min(1).max(255)

/** What a handler receives. */
export interface CallContext {
  readonly request: HttpRequest
  readonly caller: Caller
  readonly dialect: Dialect
  readonly clock: Clock
  /** For example `http://localhost:8082`, as the caller has written it. */
  readonly origin: string
}

/** The parts of a call that OpenAPI shows. */
interface CallDescription<Body> {
  readonly summary: string
  readonly body?: z.ZodType<Body>
  /** Default: the JSON type of the call's API version. */
  readonly bodyTypes?: readonly string[]
  readonly query?: Readonly<Record<string, z.ZodType>>
  /** The status of a success. Default: 200. */
  readonly status?: 200 | 201 | 204
}

/** A call of the API. */
export interface ApiCall extends CallDescription<unknown>, Pick<HttpRoute, 'method' | 'path'> {
  readonly answer: (context: CallContext) => Promise<HttpReply>
}

type Target = `${HttpRoute['method']} /${string}`

/** Defines a call whose handler writes the whole response. */
export function rawCall(
  target: Target,
  description: CallDescription<unknown>,
  answer: ApiCall['answer'],
): ApiCall {
  // The type of `target` guarantees the method.
  const [method, path] = target.split(' ') as [HttpRoute['method'], string]
  return { method, path, ...description, answer }
}

/** Defines a call that takes and returns JSON. A handler that returns nothing answers with 204. */
export function jsonCall<Body = undefined>(
  target: Target,
  description: CallDescription<Body>,
  handle: (context: CallContext, body: JsonBody<Body>) => Promise<object | void> | object | void,
): ApiCall {
  const type = target.includes(' /v3/') ? JSON_TYPE : V2_TYPE
  const { body: schema, status = 200 } = description
  return rawCall(target, description, async (context) => {
    const text = schema === undefined ? '' : await context.request.text()
    if (text !== '') checkContentType(context.request)
    const result = await handle(context, new JsonBody(text, schema ?? z.custom<Body>()))
    if (result === undefined) return { status: 204, body: '' }
    return { status, headers: { 'content-type': type }, body: JSON.stringify(result) }
  })
}

/** Returns the content type without its parameters. @throws HttpError 415 */
export function checkContentType({ headers }: HttpRequest): string {
  const type = (headers['content-type'] ?? JSON_TYPE).replace(/(?<!\s)\s*;.*/s, '').toLowerCase()
  if (JSON_TYPES.test(type)) return type
  throw new HttpError(
    415,
    `The content type ${type} is not supported. Send the header Content-Type: ${JSON_TYPE}, or a type such as application/vnd.kafka.json.v2+json.`,
  )
}

/** Returns a query parameter that is a whole number, or null if it is absent. @throws HttpError 400 */
export function readCount({ query }: HttpRequest, name: string): number | null {
  const text = query.get(name)
  if (text !== null && !/^\d{1,15}$/.test(text))
    throw new HttpError(400, `The parameter ${name} must be a whole number.`)
  return text === null ? null : Number(text)
}

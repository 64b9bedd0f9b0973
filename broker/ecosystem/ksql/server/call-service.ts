import { describeError } from '../../../base/logger.ts'
import type { HttpClient } from '../../../http/http-client.ts'
import { KsqlError } from '../types/ksql-error.ts'

const TIMEOUT_MS = 30_000

/** A request to the schema registry or to Kafka Connect. */
export interface ServiceCall {
  readonly method?: 'POST' | 'DELETE'
  readonly path: string
  readonly body?: object
}

/** Returns the JSON of the answer, or null for the status 404. `name` starts the messages. @throws KsqlError */
export async function callService(
  name: string,
  http: HttpClient,
  { method, path, body }: ServiceCall,
): Promise<unknown> {
  try {
    const { status, isOk, text } = await http.send({
      method: method ?? 'GET',
      path,
      headers: { 'content-type': 'application/json' },
      body: body && JSON.stringify(body),
      signal: AbortSignal.timeout(TIMEOUT_MS),
    })
    if (status === 404) return null
    if (isOk) return text === '' ? {} : JSON.parse(text)
    throw new KsqlError(
      `${name} answers with ${status}: ${text.startsWith('{') ? JSON.parse(text).message : text.slice(0, 200)}`,
    )
  } catch (cause) {
    throw cause instanceof KsqlError
      ? cause
      : new KsqlError(`${name} cannot be reached: ${describeError(cause)}`, undefined, { cause })
  }
}

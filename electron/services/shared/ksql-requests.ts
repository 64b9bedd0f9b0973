/** Calls the routes under `/loupe` of a connection's streaming SQL server. Every route answers with lines of JSON. */
import { z } from 'zod'
import { systemRuntime } from '#broker'
import { describeError } from '#broker/base/logger'
import { HttpClient, type HttpEndpoint } from '#broker/http/http-client'
import type { CallContext } from '#contract/define'
import { AppError } from '#contract/errors'
import type { ConnectionId } from '#contract/values'

const ErrorBody = z.object({ message: z.string() })
const ERROR_CODES: Readonly<Record<number, 'invalid-input' | 'not-found'>> = {
  400: 'invalid-input',
  404: 'not-found',
}

/** The other fields are the body of the request. */
export type Input = { readonly connectionId: ConnectionId }

/** Starts the server of a connection at its first use. */
export interface KsqlEndpoints {
  endpointOf(connectionId: ConnectionId): Promise<HttpEndpoint>
}

/** `send` yields each line, and `call` returns the last one. */
export function createKsqlRequests(servers: KsqlEndpoints) {
  async function* send(
    route: string,
    { connectionId, ...body }: Input,
    { signal }: CallContext,
  ): AsyncGenerator<unknown> {
    const endpoint = await servers.endpointOf(connectionId)
    try {
      const { status, lines } = await new HttpClient(systemRuntime, endpoint).openLines({
        method: 'POST',
        path: `loupe/${route}`,
        body: JSON.stringify(body),
        signal,
      })
      for await (const line of lines) {
        if (status === 200) yield JSON.parse(line)
        else
          throw new AppError(ERROR_CODES[status] ?? 'broker-error', ErrorBody.parse(JSON.parse(line)).message)
      }
    } catch (cause) {
      if (cause instanceof AppError || signal.aborted) throw cause
      const message = `The streaming SQL server at ${endpoint.url} does not answer: ${describeError(cause)}`
      throw new AppError('not-connected', message, { isRetriable: true, cause })
    }
  }
  const call = async (route: string, input: Input, context: CallContext) => {
    let answer: unknown
    for await (answer of send(route, input, context));
    return answer
  }
  return { send, call }
}

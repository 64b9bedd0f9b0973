/** Calls the routes under `/loupe` of a connection's streaming SQL server. Every route answers with lines of JSON. */

import { raceAbort } from '#broker/base'
import { type HttpEndpoint, ServiceClient, type ServiceError, systemRuntime } from '#broker/system'
import type { CallContext } from '#contract/define'
import { AppError } from '#contract/errors'
import type { ConnectionId } from '#contract/values'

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
    const endpoint = await raceAbort(servers.endpointOf(connectionId), signal)
    const client = new ServiceClient(systemRuntime, endpoint, { name: 'The streaming SQL server', toError })
    for await (const line of client.readLines({ path: `loupe/${route}`, body, signal }))
      yield JSON.parse(line)
  }
  const call = async (route: string, input: Input, context: CallContext) => {
    let answer: unknown
    for await (answer of send(route, input, context));
    return answer
  }
  return { send, call }
}

function toError(cause: ServiceError): AppError {
  const { message } = cause.reply
  return typeof message === 'string'
    ? new AppError(ERROR_CODES[cause.status] ?? 'broker-error', message, { cause })
    : new AppError('not-connected', cause.message, { isRetriable: true, cause })
}

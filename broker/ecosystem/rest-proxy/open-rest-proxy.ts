/**
 * The REST proxy: Confluent's v2 and v3, and the dialect of Strimzi's Bridge. It stores nothing, and has no login of its
 * own in a secured cluster: each request reaches the brokers with the credentials of its caller. It acknowledges a record
 * only after all in-sync replicas have it.
 */

import { MIB, MINUTE_MS } from '../../base/index.ts'
import { HttpError, type HttpRoute, jsonReply, openHttpServer } from '../../system/index.ts'
import type { OpenService, ServiceContext } from '../service.ts'
import { type ApiCall, jsonCall } from './api-call.ts'
import { Callers, type FindLogins } from './callers.ts'
import { describeApi } from './describe-api.ts'
import { errorBody, toHttpError } from './proxy-error.ts'
import type { ProxyOptions } from './proxy-options.ts'
import { consumerCalls } from './v2/consumer-calls.ts'
import { ConsumerInstances } from './v2/consumer-instances.ts'
import { PRODUCE_CALLS } from './v2/produce-calls.ts'
import { TOPIC_CALLS as V2_TOPIC_CALLS } from './v2/topic-calls.ts'
import { CLUSTER_CALLS } from './v3/cluster-calls.ts'
import { CONFIG_CALLS } from './v3/config-calls.ts'
import { GROUP_CALLS } from './v3/group-calls.ts'
import { PRODUCE_CALL } from './v3/produce-call.ts'
import { TOPIC_CALLS as V3_TOPIC_CALLS } from './v3/topic-calls.ts'

const MAX_CONNECTIONS = 1_024
const MAX_BODY_BYTES = 8 * MIB

/** Resolves when the proxy accepts requests. Rejects with `EADDRINUSE` if the port is in use. */
export async function openRestProxy(
  { port, logger, security, containerHost, runtime: { clock } }: ServiceContext,
  {
    options,
    findLogins,
    usesLogins,
  }: { readonly options: ProxyOptions; readonly findLogins: FindLogins; readonly usesLogins: boolean },
): Promise<OpenService> {
  const { dialect = 'confluent', consumerTimeoutMs = 5 * MINUTE_MS } = options
  const callers = new Callers(findLogins, clock)
  const instances = new ConsumerInstances(clock, consumerTimeoutMs)
  const calls = [
    ...V2_TOPIC_CALLS,
    ...PRODUCE_CALLS,
    ...consumerCalls(instances),
    ...CLUSTER_CALLS,
    ...V3_TOPIC_CALLS,
    ...CONFIG_CALLS,
    PRODUCE_CALL,
    ...GROUP_CALLS,
    jsonCall('GET /ready', { summary: 'Check that the cluster answers', status: 204 }, async ({ caller }) => {
      await caller.client.metadata({ topics: [], fresh: true })
    }),
  ]
  const scheme = security?.certificates === undefined ? 'http' : 'https'
  const toRoute = ({ method, path, answer }: ApiCall): HttpRoute => ({
    method,
    path,
    handle: async (request) => {
      const { authorization, host } = request.headers
      if (options.isReadOnly === true && method !== 'GET')
        throw new HttpError(
          403,
          'The saved connection to this cluster is read-only, so the proxy serves only GET.',
        )
      try {
        return await callers.use(usesLogins ? authorization : undefined, (caller) =>
          answer({ request, caller, dialect, clock, origin: `${scheme}://${host}` }),
        )
      } catch (error) {
        throw toHttpError(error)
      }
    },
  })
  const http = await openHttpServer({
    port,
    routes: [
      ...calls.map(toRoute),
      { method: 'GET', path: '/', handle: () => jsonReply({}) },
      { method: 'GET', path: '/healthy', handle: () => ({ status: 204, body: '' }) },
      { method: 'GET', path: '/openapi', handle: () => jsonReply(describeApi(calls)) },
    ],
    additionalHost: containerHost,
    certificates: security?.certificates,
    token: options.token,
    originPolicy: 'deny-all',
    logger,
    errorBody: (error) => errorBody(error, dialect),
    routeHint: 'GET /openapi lists the calls.',
    maxConnections: MAX_CONNECTIONS,
    maxBodyBytes: MAX_BODY_BYTES,
    acceptsEndlessBodies: true,
  })
  return {
    port: http.port,
    stop: async () => {
      await http.close()
      await instances.close()
      await callers.close()
    },
  }
}

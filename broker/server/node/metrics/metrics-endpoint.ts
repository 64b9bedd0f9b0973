/** Serves the MBeans of a node on 127.0.0.1 for Prometheus and Jolokia clients, and pushes them with OTLP. */

import { type Clock, describeError, type Logger, SECOND_MS } from '../../../base/index.ts'
import {
  basicAuthorization,
  HttpClient,
  HttpError,
  type HttpRoute,
  type HttpServer,
  isSameSecret,
  jsonReply,
  openHttpServer,
  tcpNetwork,
} from '../../../system/index.ts'
import { parseJolokiaPath, respondToJolokia } from '../../metrics/jolokia.ts'
import type { MBeanRegistry } from '../../metrics/mbean-registry.ts'
import type { Properties } from '../../metrics/object-name.ts'
import { buildOtlpRequest } from '../../metrics/otlp.ts'
import { prometheusText } from '../../metrics/prometheus.ts'

const MAX_BULK_REQUESTS = 500
const MAX_CONNECTIONS = 16
const PUSH_INTERVAL_MS = 15 * SECOND_MS

interface EndpointDependencies {
  readonly registry: MBeanRegistry
  readonly clock: Clock
  readonly logger: Logger
}

/** Passwords by user name. */
type Users = Readonly<Record<string, string>>

/**
 * Starts the HTTP server on `port`. Selects a free port if `port` is 0 or in use. If `users` is set, each request must
 * authenticate as one of these users.
 */
export function openMetricsEndpoint(
  { registry, clock, logger }: EndpointDependencies,
  {
    port,
    users,
    onRequest,
  }: { readonly port: number; readonly users: Users | undefined; readonly onRequest?: () => void },
): Promise<HttpServer> {
  const respond = (request: unknown, signal: AbortSignal) =>
    respondToJolokia(request, { registry, signal, nowMs: clock.nowMs() })
  /** Streams the responses to a bulk request, so that they are not all in memory at once. */
  async function* streamBulkResponse(requests: readonly unknown[], signal: AbortSignal) {
    let text = '['
    for (const [index, request] of requests.entries()) {
      text += (index === 0 ? '' : ',') + JSON.stringify(await respond(request, signal))
      if (text.length < 65_536) continue
      yield text
      text = ''
    }
    yield `${text}]`
  }
  const routes: HttpRoute[] = [
    {
      method: 'GET',
      path: '/metrics',
      handle: ({ signal }) => ({
        headers: { 'content-type': 'text/plain; version=0.0.4; charset=utf-8' },
        body: prometheusText(registry, signal),
      }),
    },
    {
      method: 'GET',
      path: '/jolokia/*',
      handle: async (request) =>
        jsonReply(await respond(parseJolokiaPath(request.param('*')), request.signal)),
    },
    {
      method: 'POST',
      path: '/jolokia/*',
      handle: async (request) => {
        const body = await request.json()
        if (!Array.isArray(body)) return jsonReply(await respond(body, request.signal))
        if (body.length > MAX_BULK_REQUESTS)
          throw new HttpError(400, `Send at most ${MAX_BULK_REQUESTS} requests at once.`)
        return { ...jsonReply([]), body: streamBulkResponse(body, request.signal) }
      },
    },
  ]
  const withNotice = (route: HttpRoute): HttpRoute => ({
    ...route,
    handle: (request) => {
      onRequest?.()
      return route.handle(request)
    },
  })
  const options = {
    routes: routes
      .map(withNotice)
      .map((route) => (users === undefined ? route : withBasicAuth(route, users))),
    originPolicy: 'deny-all',
    logger,
    maxConnections: MAX_CONNECTIONS,
  } as const
  return openHttpServer({ ...options, port }).catch(() => openHttpServer({ ...options, port: 0 }))
}

/**
 * Adds HTTP basic authentication to a route. The metrics contain topic and user names, which a secured cluster protects
 * with ACLs.
 */
function withBasicAuth(route: HttpRoute, users: Users): HttpRoute {
  const validAuthHeaders = Object.entries(users).map(([name, password]) => basicAuthorization(name, password))
  return {
    ...route,
    handle: (request) => {
      if (validAuthHeaders.some((header) => isSameSecret(request.headers.authorization ?? '', header)))
        return route.handle(request)
      throw new HttpError(401, 'The metrics of a secured cluster require the password of the admin user.', {
        'www-authenticate': 'Basic realm="Metrics"',
      })
    },
  }
}

/** Pushes the metrics to `url` immediately, and then every `PUSH_INTERVAL_MS` until the node exits. */
export function startOtlpPush(
  { registry, clock, logger }: EndpointDependencies,
  url: string,
  resource: Properties,
): void {
  const startMs = clock.nowMs()
  const client = new HttpClient({ network: tcpNetwork, clock }, { url, authorization: null })
  let lastProblem: string | null = null
  const pushMetrics = async () => {
    const signal = AbortSignal.timeout(PUSH_INTERVAL_MS)
    const body = JSON.stringify(
      await buildOtlpRequest(registry, { resource, startMs, nowMs: clock.nowMs(), signal }),
    )
    const response = await client.send({
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body,
      signal,
    })
    return response.isOk ? null : `HTTP status ${response.status}`
  }
  const logIfNewProblem = (problem: string | null) => {
    if (problem !== null && problem !== lastProblem) logger.warn('the OTLP push failed', { error: problem })
    lastProblem = problem
  }
  const pushAndLogFailure = () => void pushMetrics().catch(describeError).then(logIfNewProblem)
  clock.after(0, pushAndLogFailure)
  clock.every(PUSH_INTERVAL_MS, pushAndLogFailure)
}

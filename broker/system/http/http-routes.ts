/** Finds the route of a request by path and method. */
import { HttpError } from './http-error.ts'
import type { HttpReply } from './http-reply.ts'
import type { HttpRequest } from './http-request.ts'

/** The handler for one HTTP method and path. */
export interface HttpRoute {
  /** A GET route also serves HEAD requests. */
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE'
  /**
   * For example `/brokers/{id}/kill`, where `{id}` matches one segment. `*` as the last segment matches all
   * remaining segments.
   */
  readonly path: string
  /**
   * The accepted query parameters. Other parameters are rejected with 400. If undefined, all parameters are
   * accepted.
   */
  readonly query?: readonly string[]
  /** Handles a request. Throws an `HttpError` to reject it. */
  readonly handle: (request: HttpRequest) => HttpReply | Promise<HttpReply>
}

/** A route with the decoded values of its path parameters. */
export interface MatchedRoute {
  readonly route: HttpRoute
  readonly params: ReadonlyMap<string, string>
}

/** @throws HttpError 404 for an unknown path, 405 for a wrong method, 400 for an unknown query parameter. */
export function matchRoute(
  routes: readonly HttpRoute[],
  target: { readonly method: string; readonly path: string; readonly query: URLSearchParams },
  hint?: string,
): MatchedRoute {
  const matches = routes.flatMap((route) => {
    const params = matchPath(route.path, target.path)
    return params === null ? [] : [{ route, params }]
  })
  if (matches.length === 0) {
    const availableRoutes = routes.map(({ method, path }) => `${method} ${path}`).join(', ')
    throw new HttpError(404, `${target.path} does not exist. ${hint ?? `Available: ${availableRoutes}.`}`)
  }
  const method = target.method === 'HEAD' ? 'GET' : target.method
  const match = matches.find(({ route }) => route.method === method)
  if (match === undefined) {
    const methods = [...new Set(matches.map(({ route }) => route.method))]
    throw new HttpError(405, `Use ${methods.join(' or ')}.`, { allow: methods.join(', ') })
  }
  const { query } = match.route
  const unknownParameter = [...target.query.keys()].find(
    (name) => query !== undefined && !query.includes(name),
  )
  if (unknownParameter !== undefined)
    throw new HttpError(400, `Unknown query parameter "${unknownParameter}".`)
  return match
}

/**
 * Returns the path parameters, or null when the path does not match. The path is split into segments before
 * they are decoded, so a value may contain `%2F`.
 */
function matchPath(pattern: string, path: string): ReadonlyMap<string, string> | null {
  // Most routes differ before their first parameter, and splitting them all would slow each request.
  const fixedLength = pattern.search(/\/[{*]|$/)
  if (!path.startsWith(pattern.slice(0, fixedLength))) return null
  const patternSegments = pattern.split('/')
  const segments = path.split('/')
  const hasWildcard = patternSegments.at(-1) === '*'
  if (hasWildcard)
    segments.splice(
      patternSegments.length - 1,
      Infinity,
      segments.slice(patternSegments.length - 1).join('/'),
    )
  if (segments.length !== patternSegments.length) return null
  const params = new Map<string, string>()
  for (const [index, segment] of segments.entries()) {
    const patternSegment = patternSegments[index] ?? ''
    if (patternSegment !== '*' && !patternSegment.startsWith('{')) {
      if (patternSegment !== segment) return null
      continue
    }
    const value = tryDecodeSegment(segment)
    if (value === null) return null
    params.set(patternSegment === '*' ? patternSegment : patternSegment.slice(1, -1), value)
  }
  return params
}

function tryDecodeSegment(text: string): string | null {
  try {
    return decodeURIComponent(text)
  } catch {
    return null // the value contains an invalid escape sequence
  }
}

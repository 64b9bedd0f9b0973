/** The routes under `/contexts`. */

import { DEFAULT_CONTEXT, qualifySubject } from '../../client/index.ts'
import type { HttpRequest, HttpRoute } from '../../system/index.ts'
import type { Registry } from './registry.ts'
import { paginate, reply } from './registry-reply.ts'

/**
 * Returns the routes that manage contexts, and a copy of every route in `routes` with the path prefix `/contexts/NAME`.
 * A serializer selects a context by appending this prefix to `schema.registry.url`.
 */
export function contextRoutes(registry: Registry, routes: readonly HttpRoute[]): readonly HttpRoute[] {
  return [
    {
      method: 'GET',
      path: '/contexts',
      handle: (request) => reply(paginate(registry.state.contexts(), request)),
    },
    {
      method: 'DELETE',
      path: '/contexts/{context}',
      handle: async (request) => {
        await registry.deleteContext(contextFromPath(request))
        return { status: 204, body: '' }
      },
    },
    ...routes.map((route) => prefixWithContext(route, routes)),
  ]
}

function prefixWithContext(route: HttpRoute, routes: readonly HttpRoute[]): HttpRoute {
  const { method, path } = route
  // A context's settings are stored under an empty subject name in that context.
  const isConfigOrModeRoute = path === '/config' || path === '/mode'
  const targetRoute =
    routes.find(
      (candidate) =>
        isConfigOrModeRoute && candidate.method === method && candidate.path === `${path}/{subject}`,
    ) ?? route
  return {
    ...route,
    path: `/contexts/{context}${path}`,
    handle: (request) => {
      const context = contextFromPath(request)
      if (context === DEFAULT_CONTEXT) return route.handle(request)
      const query = new URLSearchParams(request.query)
      for (const name of ['subject', 'subjectPrefix'])
        query.set(name, qualifySubject(query.get(name)?.replace(/^:\*:/, '') ?? '', context))
      if (isConfigOrModeRoute) query.set('defaultToGlobal', 'true')
      const subject = qualifySubject(path.includes('{subject}') ? request.param('subject') : '', context)
      return targetRoute.handle(request.rewrite({ subject }, query))
    },
  }
}

function contextFromPath(request: HttpRequest): string {
  return `.${request.param('context').replace(/^:?\.?|:$/g, '')}`
}

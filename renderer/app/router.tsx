import {
  type AnyRouter,
  createRootRoute,
  createRoute,
  createRouter,
  notFound,
  redirect,
} from '@tanstack/react-router'
import { brokerIdOf, routes } from '../navigation/routes.ts'
import { ErrorBoundaryPage } from './error-boundary.tsx'
import { features } from './features.ts'
import { createPageHistory } from './hash-history.ts'
import { NotFoundPage } from './not-found-page.tsx'
import { Shell } from './shell/shell.tsx'
import { StartPage } from './start-page.tsx'

/** Creates the router for the pages of all features. The URL after `#` works with both `file:` and HTTP. */
export function createAppRouter(): AnyRouter {
  const root = createRootRoute({ component: Shell })
  const start = createRoute({ getParentRoute: () => root, path: '/', component: StartPage })
  const pages = features.flatMap((feature) =>
    feature.pages.map((page) =>
      createRoute({
        getParentRoute: () => root,
        path: page.route.path,
        component: page.component,
      }),
    ),
  )
  // The URL of a broker opens the list of brokers and selects this broker.
  const broker = createRoute({
    getParentRoute: () => root,
    path: '/c/$connectionId/brokers/$broker',
    beforeLoad: ({ params }) => {
      const brokerId = brokerIdOf(params.broker)
      if (brokerId === null) throw notFound()
      const { route, ...rest } = routes.brokers(params.connectionId, { broker: brokerId })
      throw redirect({ to: route.path, ...rest, replace: true })
    },
  })
  return createRouter({
    routeTree: root.addChildren([start, broker, ...pages]),
    history: createPageHistory(),
    defaultNotFoundComponent: NotFoundPage,
    defaultErrorComponent: ErrorBoundaryPage,
    defaultPendingMs: 10_000,
    defaultPreload: false,
  })
}

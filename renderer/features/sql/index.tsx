import { useQuery } from '@tanstack/react-query'
import { StepForward, Terminal, Workflow } from 'lucide-react'
import { useClient } from '../../bridge/client-context.tsx'
import type { Feature, PaletteTarget } from '../../navigation/feature.ts'
import { linkTo, type PageRoute, pageRoutes, routes } from '../../navigation/routes.ts'
import { DryRunPage } from './debug/dry-run-page.tsx'
import { dryRunRoute, newDryRunLink } from './debug/dry-run-tabs.ts'
import { QueryPage } from './debug/query-page.tsx'
import { ExamplePage } from './example-page.tsx'
import { sqlQueries } from './queries.ts'
import { newQueryLink, queryLink, queryRoute, queryTabTitle, sqlRoute } from './query-tabs.ts'
import { SqlPage } from './sql-page.tsx'
import { NewStreamPage } from './streaming/new-stream-page.tsx'
import { StreamsPage } from './streaming/streams-page.tsx'

const streamsRoute: PageRoute = { name: 'streams', path: '/c/$connectionId/streams' }

/** Runs SQL queries on topics. Each query opens in its own tab. */
export const sqlFeature: Feature = {
  pages: [sqlRoute, queryRoute, pageRoutes.sqlExample].map((route) => ({
    route,
    component: route === pageRoutes.sqlExample ? ExamplePage : SqlPage,
    title: (params) => queryTabTitle(params['name']),
    icon: <Terminal />,
  })),
  navItem: {
    label: 'SQL',
    keywords: 'duckdb select',
    icon: <Terminal />,
    order: 53,
    section: 'processing',
    target: (connectionId) => linkTo(sqlRoute, { connectionId }),
  },
  useCommands: ({ connectionId, openPage }) => [
    {
      id: 'sql.new',
      title: 'New SQL query',
      keywords: 'duckdb',
      run: () => openPage(newQueryLink(connectionId)),
    },
  ],
  usePaletteTargets,
}

/** Streaming SQL. Its count and its palette targets come from the health service, which does not start its server. */
export const streamsFeature: Feature = {
  pages: [
    { route: streamsRoute, component: StreamsPage, title: () => 'Streams', icon: <Workflow /> },
    {
      route: pageRoutes.streamQuery,
      component: QueryPage,
      title: (params) => params['queryId']?.replace(/^C[ST]AS_(.*)_\d+$/, '$1') ?? 'Query',
      icon: <Workflow />,
      isDetailPage: true,
    },
    {
      route: dryRunRoute,
      component: DryRunPage,
      title: (params) => `Dry run ${params['number']}`,
      icon: <StepForward />,
    },
    { route: pageRoutes.newStream, component: NewStreamPage, title: () => 'New stream', icon: <Workflow /> },
  ],
  navItem: {
    label: 'Streams',
    keywords: 'ksqldb flink persistent queries',
    icon: <Workflow />,
    order: 52,
    section: 'processing',
    target: (connectionId) => linkTo(streamsRoute, { connectionId }),
  },
  useCommands: ({ connectionId, openPage }) => [
    {
      id: 'ksql.new',
      title: 'New streaming query',
      keywords: 'ksqldb flink',
      run: () => openPage(newQueryLink(connectionId, { engine: 'streaming' })),
    },
    {
      id: 'ksql.dryRun',
      title: 'New dry run of a streaming query',
      keywords: 'ksql sql debug',
      run: () => openPage(newDryRunLink(connectionId, {})),
    },
    {
      id: 'ksql.declare',
      title: 'Create a stream from a topic…',
      keywords: 'ksql sql',
      run: { kind: 'Topic', onChoose: (topic) => openPage(routes.newStream(connectionId, topic)) },
    },
  ],
}

function usePaletteTargets(connectionId: string): readonly PaletteTarget[] {
  const { data = [] } = useQuery(sqlQueries.saved(useClient()))
  return data.map(({ name }) => ({
    id: `query:${name}`,
    label: name,
    kind: 'Query',
    target: queryLink(connectionId, name),
  }))
}

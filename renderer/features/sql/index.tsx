import { useQuery } from '@tanstack/react-query'
import { Terminal } from 'lucide-react'
import { useClient } from '../../bridge/client-context.tsx'
import type { Feature, PaletteTarget } from '../../navigation/feature.ts'
import { linkTo } from '../../navigation/routes.ts'
import { sqlQueries } from './queries.ts'
import { newQueryLink, queryLink, queryRoute, queryTabTitle, sqlRoute } from './query-tabs.ts'
import { SqlPage } from './sql-page.tsx'

/** Runs SQL queries on topics. Each query opens in its own tab. */
export const sqlFeature: Feature = {
  pages: [sqlRoute, queryRoute].map((route) => ({
    route,
    component: SqlPage,
    title: (params) => queryTabTitle(params['name']),
    icon: <Terminal />,
  })),
  navItem: {
    label: 'SQL',
    icon: <Terminal />,
    order: 52,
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

function usePaletteTargets(connectionId: string): readonly PaletteTarget[] {
  const { data = [] } = useQuery(sqlQueries.saved(useClient()))
  return data.map(({ name }) => ({
    id: `query:${name}`,
    label: name,
    kind: 'Query',
    target: queryLink(connectionId, name),
  }))
}

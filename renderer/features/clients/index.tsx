import { AppWindow } from 'lucide-react'
import { isLocalId } from '#contract/values'
import { toVisibleText, useObservedClients } from '../../domain/clients/client-links.tsx'
import type { Feature } from '../../navigation/feature.ts'
import { pageRoutes, routes } from '../../navigation/routes.ts'
import { ClientPage } from './client-page.tsx'
import { ClientsPage } from './clients-page.tsx'

import './clients.css'

/** What applications do, what is wrong with them, and how they cope with faults. */
export const clientsFeature: Feature = {
  pages: [
    { route: pageRoutes.clients, component: ClientsPage, title: () => 'Clients', icon: <AppWindow /> },
    {
      route: pageRoutes.client,
      component: ClientPage,
      title: ({ client = '' }) => toVisibleText(client),
      icon: <AppWindow />,
      isDetailPage: true,
    },
  ],
  navItem: {
    label: 'Clients',
    keywords: 'applications findings requests',
    icon: <AppWindow />,
    order: 35,
    section: 'cluster',
    target: (connectionId) => routes.clients(connectionId),
  },
  useCommands: ({ connectionId, openPage }) => [
    {
      id: 'audit',
      title: 'Audit an application’s records',
      keywords: 'lost duplicates compare input output',
      run: () => openPage(routes.clients(connectionId, { view: 'audit' })),
    },
    ...(isLocalId(connectionId)
      ? [
          {
            id: 'fault-rule',
            title: 'Add a fault rule',
            keywords: 'inject chaos',
            run: () => openPage(routes.clients(connectionId, { view: 'faults' })),
          },
          {
            id: 'break-client',
            title: 'Break an application…',
            keywords: 'survive',
            run: {
              kind: 'Client' as const,
              onChoose: (name: string) => openPage(routes.client(connectionId, name, { view: 'survive' })),
            },
          },
        ]
      : []),
  ],
  usePaletteTargets: (connectionId) =>
    useObservedClients().map(({ name }) => ({
      id: `client:${name}`,
      label: name,
      kind: 'Client',
      target: routes.client(connectionId, name),
    })),
}

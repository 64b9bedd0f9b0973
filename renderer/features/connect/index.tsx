import { ArrowRightLeft, Plug } from 'lucide-react'
import type { Feature } from '../../navigation/feature.ts'
import { linkTo, pageRoutes } from '../../navigation/routes.ts'
import { connectRoutes } from './connect-cluster.ts'
import { ConnectorPage } from './connector-page.tsx'
import { ConnectorsPage } from './connectors-page.tsx'
import { mirrorRoutes } from './mirror/mirror-links.ts'
import { MirrorPage } from './mirror/mirror-page.tsx'
import { NewMirrorPage } from './mirror/new-mirror-page.tsx'
import { NewConnectorPage } from './new-connector-page.tsx'
import './connect.css'
import './mirror/mirror.css'

/** Kafka Connect. Its count and its palette targets come from the health service, which does not start the built-in runtime. */
export const connectFeature: Feature = {
  pages: [
    { route: connectRoutes.list, component: ConnectorsPage, title: () => 'Connect', icon: <Plug /> },
    {
      route: connectRoutes.create,
      component: NewConnectorPage,
      title: () => 'New connector',
      icon: <Plug />,
    },
    {
      route: pageRoutes.connector,
      component: ConnectorPage,
      title: ({ connector }) => connector ?? '',
      icon: <Plug />,
      isDetailPage: true,
    },
    {
      route: mirrorRoutes.create,
      component: NewMirrorPage,
      title: () => 'New mirror',
      icon: <ArrowRightLeft />,
    },
    {
      route: mirrorRoutes.mirror,
      component: MirrorPage,
      title: ({ connector }) => connector?.replace(/-source$/, '') ?? '',
      icon: <ArrowRightLeft />,
      isDetailPage: true,
    },
  ],
  navItem: {
    label: 'Connect',
    keywords: 'connectors cdc debezium mirrors',
    icon: <Plug />,
    order: 51,
    section: 'processing',
    target: (connectionId) => linkTo(connectRoutes.list, { connectionId }),
  },
  useCommands: ({ connectionId, openPage }) => [
    {
      id: 'connector.create',
      title: 'New connector',
      keywords: 'cdc change capture debezium source sink jdbc java plugin mongodb s3',
      run: () => openPage(linkTo(connectRoutes.create, { connectionId })),
    },
    {
      id: 'mirror.create',
      title: 'New mirror',
      keywords: 'mirrormaker mm2 replicate fail-over',
      run: () => openPage(linkTo(mirrorRoutes.create, { connectionId })),
    },
  ],
}

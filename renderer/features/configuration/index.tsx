import { FileCode } from 'lucide-react'
import type { Feature } from '../../navigation/feature.ts'
import { linkTo, pageRoutes } from '../../navigation/routes.ts'
import { ConfigurationPage } from './configuration-page.tsx'
import { route } from './route.ts'

const COMMANDS = [
  {
    id: 'configuration.open',
    title: 'Open configuration files',
    keywords: 'yaml strimzi plan apply export',
    search: { dialog: 'open' },
  },
  {
    id: 'configuration.compare',
    title: 'Compare clusters',
    keywords: 'promote diff',
    search: { view: 'compare' },
  },
  {
    id: 'configuration.copy',
    title: 'Make a local copy',
    keywords: 'clone cluster',
    search: { view: 'compare', dialog: 'copy' },
  },
]

/** The configuration of a cluster, compared with YAML files or with another cluster. */
export const configurationFeature: Feature = {
  pages: [{ route, component: ConfigurationPage, title: () => 'Config as code', icon: <FileCode /> }],
  navItem: {
    label: 'Config as code',
    keywords: 'yaml gitops strimzi',
    icon: <FileCode />,
    order: 65,
    section: 'cluster',
    target: (connectionId) => linkTo(route, { connectionId }),
  },
  useCommands: ({ connectionId, openPage }) => [
    ...COMMANDS.map(({ search, ...command }) => ({
      ...command,
      run: () => openPage(linkTo(route, { connectionId }, search)),
    })),
    {
      id: 'configuration.openCopy',
      title: 'Open a .loupe file…',
      keywords: 'exact copy reproduce',
      run: () => openPage(linkTo(pageRoutes.localCluster, {}, { open: 'copy' })),
    },
  ],
}

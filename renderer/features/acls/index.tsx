import { ShieldCheck } from 'lucide-react'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import type { Command, CommandContext, Feature } from '../../navigation/feature.ts'
import { pageRoutes, routes } from '../../navigation/routes.ts'
import { AclsPage } from './acls-page.tsx'

/** The page for ACLs, users and quotas. */
export const aclsFeature: Feature = {
  pages: [{ route: pageRoutes.acls, component: AclsPage, title: () => 'ACLs', icon: <ShieldCheck /> }],
  navItem: {
    label: 'ACLs',
    keywords: 'permissions users roles quotas security',
    icon: <ShieldCheck />,
    order: 60,
    section: 'cluster',
    target: (connectionId) => routes.acls(connectionId),
  },
  useCommands,
}

function useCommands({ connectionId, openPage }: CommandContext): readonly Command[] {
  const { readOnlyReason } = useGuardedAction()
  return [
    {
      id: 'acl.add',
      title: 'New ACLs',
      keywords: 'permission access principal user allow deny',
      disabledReason: readOnlyReason,
      run: () => openPage(routes.acls(connectionId, { dialog: 'add' })),
    },
    {
      id: 'acl.import',
      title: 'Import ACLs…',
      keywords: 'csv file export',
      disabledReason: readOnlyReason,
      run: () => openPage(routes.acls(connectionId, { dialog: 'import' })),
    },
    {
      id: 'acl.roles',
      title: 'Show roles',
      keywords: 'rbac permission binding',
      run: () => openPage(routes.acls(connectionId, { view: 'roles' })),
    },
    {
      id: 'acl.users',
      title: 'Show users',
      keywords: 'scram password',
      run: () => openPage(routes.acls(connectionId, { view: 'users' })),
    },
    {
      id: 'acl.quotas',
      title: 'Show quotas',
      keywords: 'throttle limit rate',
      run: () => openPage(routes.acls(connectionId, { view: 'quotas' })),
    },
  ]
}

import { Users } from 'lucide-react'
import type { AppReader } from '#contract'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import {
  type PaletteTargetSource,
  useResourcePaletteTargets,
} from '../../domain/lists/use-palette-targets.ts'
import { groupQueries } from '../../domain/requests/queries.ts'
import type { Command, CommandContext, Feature, PaletteTarget } from '../../navigation/feature.ts'
import { pageRoutes, routes } from '../../navigation/routes.ts'
import { GroupPage } from './group-page.tsx'
import { GroupsPage } from './groups-page.tsx'

/** Consumer groups: the list, and the group page. */
export const groupsFeature: Feature = {
  pages: [
    { route: pageRoutes.groups, component: GroupsPage, title: () => 'Consumer groups', icon: <Users /> },
    {
      route: pageRoutes.group,
      component: GroupPage,
      title: ({ groupId }) => groupId ?? '',
      icon: <Users />,
      isDetailPage: true,
    },
  ],
  navItem: {
    label: 'Consumer groups',
    keywords: 'lag offsets consumers topology standby',
    icon: <Users />,
    order: 30,
    section: 'cluster',
    target: (connectionId) => routes.groups(connectionId),
  },
  useCommands,
  usePaletteTargets,
}

function useCommands({ connectionId, openPage }: CommandContext): readonly Command[] {
  const { readOnlyReason } = useGuardedAction()
  return [
    {
      id: 'group.lagging',
      title: 'Show groups with lag',
      keywords: 'lagging behind slow consumer',
      run: () => openPage(routes.groups(connectionId, { q: 'lagging' })),
    },
    {
      id: 'group.stuck',
      title: 'Why is this group stuck?',
      keywords: 'poison pill skip record consumer',
      run: {
        kind: 'Group',
        onChoose: (groupId) => openPage(routes.group(connectionId, groupId, { tab: 'stuck' })),
      },
    },
    {
      id: 'group.reproduce',
      title: 'Reproduce a group locally…',
      keywords: 'exact copy debug offsets laptop regression test',
      run: {
        kind: 'Group',
        onChoose: (groupId) => openPage(routes.group(connectionId, groupId, { dialog: 'reproduce' })),
      },
    },
    {
      id: 'group.reset',
      title: 'Reset offsets of group…',
      keywords: 'rewind seek consumer',
      disabledReason: readOnlyReason,
      run: {
        kind: 'Group',
        onChoose: (groupId) => openPage(routes.group(connectionId, groupId, { view: 'reset' })),
      },
    },
  ]
}

const GROUP_TARGETS: PaletteTargetSource<Awaited<ReturnType<AppReader['groups']['list']>>> = {
  queryOptionsFor: groupQueries.list,
  toTargets: ({ groups }, connectionId) =>
    groups.map(({ groupId }) => ({
      id: `group:${groupId}`,
      label: groupId,
      kind: 'Group',
      target: routes.group(connectionId, groupId),
    })),
}

function usePaletteTargets(): readonly PaletteTarget[] {
  return useResourcePaletteTargets(GROUP_TARGETS)
}

import { useMemo } from 'react'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { useViews } from '../../domain/views/use-views.ts'
import type { Command, CommandContext, Feature, PaletteTarget } from '../../navigation/feature.ts'
import { routes } from '../../navigation/routes.ts'
import { MessagesTab } from './messages-tab.tsx'

/** The message browser and the Produce panel, in the Messages tab of a topic. */
export const messagesFeature: Feature = { pages: [], MessagesTab, useCommands, usePaletteTargets }

function useCommands({ connectionId, openPage }: CommandContext): readonly Command[] {
  const { readOnlyReason } = useGuardedAction()
  return [
    {
      id: 'messages.produce',
      title: 'Produce to topic…',
      keywords: 'send write record message',
      disabledReason: readOnlyReason,
      run: {
        kind: 'Topic',
        onChoose: (topic) => openPage(routes.topic(connectionId, topic, { tab: 'messages', produce: true })),
      },
    },
  ]
}

function usePaletteTargets(connectionId: string): readonly PaletteTarget[] {
  const { views } = useViews()
  return useMemo(
    () =>
      views.map((view) => ({
        id: `view:${view.topic}:${view.name}`,
        label: `${view.name} (${view.topic})`,
        kind: 'View',
        target: routes.savedView(connectionId, view),
      })),
    [views, connectionId],
  )
}

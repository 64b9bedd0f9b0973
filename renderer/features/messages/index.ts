import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import type { Command, CommandContext, Feature } from '../../navigation/feature.ts'
import { routes } from '../../navigation/routes.ts'
import { MessagesTab } from './messages-tab.tsx'

/** The message browser and the Produce panel, in the Messages tab of a topic. */
export const messagesFeature: Feature = { pages: [], MessagesTab, useCommands }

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

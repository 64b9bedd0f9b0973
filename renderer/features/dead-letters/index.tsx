import { MailWarning } from 'lucide-react'
import type { Command, CommandContext, Feature } from '../../navigation/feature.ts'
import { pageRoutes, routes } from '../../navigation/routes.ts'
import { DeadLettersPage } from './dead-letters-page.tsx'

/** The records of a dead letter topic, grouped by cause. */
export const deadLettersFeature: Feature = {
  pages: [
    {
      route: pageRoutes.deadLetters,
      component: DeadLettersPage,
      title: ({ topic }) => topic ?? '',
      icon: <MailWarning />,
      isDetailPage: true,
    },
  ],
  useCommands,
}

function useCommands({ connectionId, openPage }: CommandContext): readonly Command[] {
  return [
    {
      id: 'deadLetters.open',
      title: 'Show dead letters of topic…',
      keywords: 'dlq dlt replay retry send back',
      run: { kind: 'Topic', onChoose: (topic) => openPage(routes.deadLetters(connectionId, topic)) },
    },
  ]
}

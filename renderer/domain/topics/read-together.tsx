/** "Read together" opens the records of several topics in one list. */
import { ListTree } from 'lucide-react'
import { MAX_SCAN_TOPICS } from '#contract/kafka/messages'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { joinTopics } from '../../navigation/topic-set.ts'
import { Button, type ButtonProps } from '../../ui/button.tsx'
import type { MenuAction } from '../../ui/menu.tsx'
import { useConnectionId } from '../connection/connection-context.tsx'

/** Null for fewer than two topics. */
export function useReadTogether(topics: readonly string[]): MenuAction | null {
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const count = new Set(topics).size
  if (count < 2) return null
  return {
    id: 'read-together',
    label: 'Read together',
    icon: <ListTree size={14} />,
    detail: `${count} topics`,
    disabledReason:
      count > MAX_SCAN_TOPICS
        ? `Loupe reads at most ${MAX_SCAN_TOPICS} topics together. Select fewer in Topics.`
        : null,
    onSelect: () => openPage(routes.topic(connectionId, joinTopics(topics))),
  }
}

export function ReadTogetherButton({
  topics,
  ...look
}: Pick<ButtonProps, 'variant' | 'isSmall'> & { readonly topics: readonly string[] }) {
  const action = useReadTogether(topics)
  if (action === null) return null
  return (
    <Button
      {...look}
      title={`Shows the records of ${new Set(topics).size} topics in one list, merged by time`}
      disabledReason={action.disabledReason ?? null}
      onClick={action.onSelect}
    >
      {action.label}
    </Button>
  )
}

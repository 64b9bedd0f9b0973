import { MAX_SCAN_TOPICS } from '#contract/messages'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { joinTopics } from '../../navigation/topic-set.ts'
import { Button, type ButtonProps } from '../../ui/button.tsx'
import { useConnectionId } from '../connection/connection-context.tsx'

/** Opens the records of several topics in one list. It shows nothing for fewer than two. */
export function ReadTogetherButton({
  topics,
  ...look
}: Pick<ButtonProps, 'variant' | 'isSmall'> & { readonly topics: readonly string[] }) {
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const count = new Set(topics).size
  if (count < 2) return null
  return (
    <Button
      {...look}
      title={`The records of ${count} topics in one list, merged by time`}
      disabledReason={
        count > MAX_SCAN_TOPICS
          ? `Loupe reads at most ${MAX_SCAN_TOPICS} topics together. Select fewer in Topics.`
          : null
      }
      onClick={() => openPage(routes.topic(connectionId, joinTopics(topics)))}
    >
      Read together
    </Button>
  )
}

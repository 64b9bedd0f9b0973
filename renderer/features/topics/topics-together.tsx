import { useQuery } from '@tanstack/react-query'
import { useLayoutEffect } from 'react'
import { MAX_SCAN_TOPICS } from '#contract/kafka/messages'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { useMessagesTab } from '../../domain/records/messages-tab.ts'
import { useMaskingKey } from '../../domain/records/use-masking.ts'
import { topicQueries } from '../../domain/requests/queries.ts'
import { TopicLink } from '../../domain/topics/topic-link.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { Page } from '../../ui/layout/page.tsx'
import { addNeighbours } from '../../ui/name/shown-names.ts'
import { PopoverButton } from '../../ui/popover-button.tsx'
import './topics.css'

const NO_OFFSETS: readonly number[] = []

/** The topic page for several topics. It has only the Messages tab. */
export function TopicsTogether({ names }: { readonly names: readonly string[] }) {
  const MessagesTab = useMessagesTab()
  const maskingKey = useMaskingKey()
  const { data, isPending } = useQuery(topicQueries.list(useClient(), useConnectionId()))
  const counts = data?.filter(({ name }) => names.includes(name)).map((topic) => topic.partitionCount)
  useLayoutEffect(() => addNeighbours(names), [names])
  const title = `${names.length} topics`
  return (
    <Page
      title={title}
      summary={<span className="muted">merged by time</span>}
      actions={
        <PopoverButton label="Show topics" panelLabel="The topics that are read together" width={560}>
          {() => (
            <ul className="topics-together">
              {names.map((name) => (
                <li key={name}>
                  <TopicLink name={name} wraps />
                </li>
              ))}
            </ul>
          )}
        </PopoverButton>
      }
    >
      {names.length < 2 || names.length > MAX_SCAN_TOPICS ? (
        <EmptyState title="Nothing was read">Loupe reads 2 to {MAX_SCAN_TOPICS} topics together.</EmptyState>
      ) : (
        MessagesTab !== null &&
        !isPending && (
          <MessagesTab
            key={maskingKey}
            topic={title}
            topics={names}
            partitionCount={Math.max(1, ...(counts ?? []))}
            endOffsets={NO_OFFSETS}
            offsetGapReason="These numbers count offsets. A compacted or transactional topic has fewer records."
          />
        )
      )}
    </Page>
  )
}

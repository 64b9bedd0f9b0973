import { useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import { formatInteger } from '#broker/data'
import type { RecordPreview } from '#contract/kafka/messages'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { topicQueries } from '../../domain/requests/queries.ts'
import { Button } from '../../ui/button.tsx'
import { Notice } from '../../ui/notice.tsx'

export interface RecreatedTopicNoteProps {
  readonly topic: string
  readonly rows: readonly RecordPreview[]
  readonly onRefresh: () => void
}

/** Warns that the table lists records of a deleted topic that had the same name. */
export function RecreatedTopicNote({ topic, rows, onRefresh }: RecreatedTopicNoteProps) {
  const deletedCount = useDeletedTopicRowCount(topic, rows)
  if (deletedCount === 0) return null
  return (
    <Notice tone="bad" role="alert">
      <span className="fill">
        This topic was deleted and created again. {deletedRowsText(deletedCount, rows.length)} from the
        deleted topic.
      </span>
      <Button isSmall onClick={onRefresh}>
        Read the new topic
      </Button>
    </Notice>
  )
}

function deletedRowsText(deletedCount: number, rowCount: number): string {
  if (deletedCount === rowCount) return rowCount === 1 ? 'The listed record is' : 'The listed records are'
  return `${formatInteger(deletedCount)} of the listed records ${deletedCount === 1 ? 'is' : 'are'}`
}

/**
 * Returns the number of rows whose topic id is not the current id. The polled id can be older than the rows, so this
 * hook confirms a difference with a new request.
 */
function useDeletedTopicRowCount(topic: string, rows: readonly RecordPreview[]): number {
  const client = useClient()
  const connectionId = useConnectionId()
  const polledTopicId = useQuery(topicQueries.get(client, connectionId, topic)).data?.topicId ?? null
  const rowTopicIds = useMemo(() => [...new Set(rows.flatMap(({ topicId }) => topicId ?? []))], [rows])
  const hasOtherTopicId = polledTopicId !== null && rowTopicIds.some((topicId) => topicId !== polledTopicId)
  const { data: currentTopicId = null } = useQuery({
    queryKey: [...topicQueries.all(connectionId), 'current-id', topic, polledTopicId, rowTopicIds],
    queryFn: async ({ signal }) =>
      (await client.topics.get({ connectionId, name: topic }, { signal })).topicId,
    enabled: hasOtherTopicId,
  })
  if (!hasOtherTopicId || currentTopicId === null) return 0
  return rows.filter(({ topicId }) => topicId !== null && topicId !== currentTopicId).length
}

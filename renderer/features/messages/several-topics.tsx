/** What the Messages tab does differently if it lists the records of several topics. */
import { type ReactNode, useCallback, useEffect, useMemo, useState } from 'react'
import { plural } from '#broker/data'
import type { RecordDetail } from '#contract/kafka/messages'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { useTabFormats } from '../../domain/records/tab-formats.ts'
import { useCurrentPage, useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { keepTabOpen } from '../../navigation/tab-store.ts'
import { Button } from '../../ui/button.tsx'
import { Notice } from '../../ui/notice.tsx'
import { type FilterActions, FilterActionsContext, useFilterActions } from './filter-actions.ts'
import { failedPartitions, type ScanModel } from './scan/scan-model.ts'
import { failedPartitionsText } from './scan/scan-text.ts'

/** Gives the inspector the formats of its record's topic. Without `topic`, it keeps those of the tab. */
export function OwnTopicActions(props: {
  readonly topic: string | undefined
  readonly onFormatsChange: () => void
  readonly children: ReactNode
}) {
  const { topic, onFormatsChange } = props
  const tabFormats = useTabFormats()
  const actions = useFilterActions()
  const ownActions = useMemo((): FilterActions => {
    if (topic === undefined) return actions
    return {
      ...actions,
      formats: tabFormats.read(topic),
      setFormats: (formats) => {
        tabFormats.write([{ topic, formats }])
        onFormatsChange()
      },
      select: (row) => actions.select({ ...row, topic }),
    }
  }, [actions, tabFormats, topic, onFormatsChange])
  return <FilterActionsContext value={ownActions}>{props.children}</FilterActionsContext>
}

/** It waits for the page of its topic, which has the Produce panel. */
let recordToEdit: RecordDetail | null = null

/** Returns “Edit as new”. A record of another topic than the tab's goes to the page of that topic. */
export function useEditInOwnTopic(topic: string, editAsNew: (record: RecordDetail) => void) {
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const { path } = useCurrentPage()
  useEffect(() => {
    const record = recordToEdit
    if (record?.topic !== topic) return
    recordToEdit = null
    editAsNew(record)
  }, [topic, editAsNew])
  return useCallback(
    (record: RecordDetail) => {
      if (record.topic === topic) return editAsNew(record)
      recordToEdit = record
      keepTabOpen(path)
      openPage(routes.topic(connectionId, record.topic, { tab: 'messages' }))
    },
    [topic, editAsNew, path, openPage, connectionId],
  )
}

const FIRST_FAILURE_COUNT = 2

/** Names the topics that could not be read, or not in all partitions. */
export function FailedTopicsNote(props: {
  readonly model: ScanModel
  readonly onRetry: (() => void) | null
}) {
  const { model, onRetry } = props
  const [isOpen, setOpen] = useState(false)
  const lines = [
    ...(model.failedTopics ?? []).map(({ message }) => message),
    ...[...Map.groupBy(failedPartitions(model), ({ topic }) => topic)].map(([topic, failures]) => {
      const partitionCount = model.partitions.filter((each) => each.topic === topic).length
      return `${topic}: ${failedPartitionsText(failures, partitionCount)}`
    }),
  ]
  if (lines.length === 0) return null
  return (
    <Notice tone="bad" role="alert">
      <div className="fill scan-failed-topics">
        The list is missing records from {plural(lines.length, 'topic')}.
        {lines.slice(0, isOpen ? undefined : FIRST_FAILURE_COUNT).map((line) => (
          <p key={line}>{line}</p>
        ))}
      </div>
      {lines.length > FIRST_FAILURE_COUNT && (
        <Button isSmall variant="quiet" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {isOpen ? 'Show less' : 'Show all'}
        </Button>
      )}
      {onRetry !== null && (
        <Button isSmall onClick={onRetry}>
          Try again
        </Button>
      )}
    </Notice>
  )
}

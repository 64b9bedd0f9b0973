import { type ReactNode, useState } from 'react'
import type { RecordPreview } from '#contract/kafka/messages'
import { PageLink } from '../../../navigation/navigation.tsx'
import { routes } from '../../../navigation/routes.ts'
import { Inspector } from '../../../ui/layout/slots.tsx'
import { Skeleton } from '../../../ui/skeleton.tsx'
import { LoadFailure } from '../../requests/describe-error.tsx'
import { formatLocation, type RecordLocation, useRecord } from '../use-record.ts'
import { FailureSummary } from './failure-summary.tsx'
import { RecordTitle, RecordView, type RecordViewProps } from './record-view.tsx'

interface StoredRecordProps extends Pick<RecordViewProps, 'search'> {
  readonly location: RecordLocation
  readonly actions?: ReactNode
}

/** Loads a record, and shows it as the message browser does. */
export function StoredRecord({ location, actions, ...props }: StoredRecordProps) {
  const { data: record, error, refetch } = useRecord(location)
  const [query, onQuery] = useState('')
  if (error !== null) return <LoadFailure what="The record" error={error} onRetry={() => void refetch()} />
  if (record === undefined) return <Skeleton />
  return (
    <RecordView
      key={formatLocation(location)}
      {...{ ...props, record, query, onQuery, actions }}
      summary={<FailureSummary record={record} />}
      valueNote={record.value.isPartial && <span>Only the beginning is shown and searched.</span>}
    />
  )
}

export function linkToRecord({
  connectionId,
  topic,
  partition,
  offset,
}: Omit<RecordLocation, 'topicId' | 'formats'>) {
  return routes.topic(connectionId, topic, {
    tab: 'messages',
    since: `offset ${offset}`,
    parts: String(partition),
  })
}

/** Shows a record in the inspector, with a link to the message browser, which has the actions. */
export function StoredRecordInspector(
  props: StoredRecordProps & { readonly location: Pick<RecordPreview, 'timestampMs'> },
) {
  return (
    <Inspector title={<RecordTitle row={{ ...props.location, topic: undefined }} />}>
      <StoredRecord
        {...props}
        actions={<PageLink to={linkToRecord(props.location)}>Open in Messages</PageLink>}
      />
    </Inspector>
  )
}

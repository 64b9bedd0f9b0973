import { useCallback, useMemo } from 'react'
import type { RecordPreview } from '#contract/kafka/messages'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { RecordTable } from '../../domain/records/table/record-table.tsx'
import { readTopicFormats } from '../../domain/records/topic-formats.ts'
import { LoadFailure } from '../../domain/requests/describe-error.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { partitionKey } from './draft.ts'
import { type NearbyRecords, type Position, useNearbyRecords } from './use-records.ts'

export interface NearbyRecordsPanelProps {
  /** Null when no partition with an offset is selected. */
  readonly position: Position | null
  /** True when the position is the new offset, false when it is the committed offset. */
  readonly isNewOffset: boolean
  /** How many records to show before and after the position. */
  readonly counts: { readonly before: number; readonly after: number }
  readonly isDragging: boolean
}

/** Lists the records just before and after an offset. A column says where the group will resume. */
export function NearbyRecordsPanel({ position, isNewOffset, counts, isDragging }: NearbyRecordsPanelProps) {
  const { data, error, refetch } = useNearbyRecords(position, { ...counts, isEnabled: !isDragging })
  if (position === null) return <section className="reset-nearby" aria-label="Records" />
  const title = `${partitionKey(position)} around its ${isNewOffset ? 'new' : 'committed'} offset`
  return (
    <section className="reset-nearby" aria-label={title}>
      <h2>
        {title}
        {data?.after.length === 0 && (
          <span className="reset-here"> The group resumes at the next new record</span>
        )}
      </h2>
      {error !== null && <LoadFailure what="The records" error={error} onRetry={() => void refetch()} />}
      {data !== undefined && <NearbyTable key={data.topic} {...data} />}
    </section>
  )
}

function NearbyTable({ topic, before, after }: NearbyRecords) {
  const connectionId = useConnectionId()
  const rows = useMemo(() => [...before, ...after], [before, after])
  const formats = useMemo(() => readTopicFormats(connectionId, topic), [connectionId, topic])
  const [next] = after
  const arrange = useCallback(
    (columns: readonly Column<RecordPreview>[]) => {
      const describe = (row: RecordPreview) =>
        row === next ? 'resumes here' : before.includes(row) ? 'is past it' : ''
      return columns.toSpliced(1, 0, {
        id: 'group',
        header: 'The group',
        width: 100,
        isAlwaysVisible: true,
        cell: (row) => <span className={row === next ? 'reset-here' : 'muted'}>{describe(row)}</span>,
        sortBy: ({ offset }) => offset,
        plainValue: (row) => ({ text: describe(row) }),
      })
    },
    [before, next],
  )
  if (rows.length === 0) return null
  return (
    <RecordTable
      label="Records around the offset"
      storageKey="reset-nearby"
      {...{ rows, formats, arrange }}
      hidesConstants={false}
      csv={false}
      rowTone={(row) => (row === next ? 'marked' : undefined)}
    />
  )
}

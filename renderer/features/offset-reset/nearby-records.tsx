import { formatInteger } from '#contract/logic/text/format-number'
import type { RecordPreview } from '#contract/messages'
import { AbortedMark, PayloadText } from '../../domain/records/payload-text.tsx'
import { LoadFailure } from '../../domain/requests/describe-error.tsx'
import { Timestamp } from '../../domain/values/values.tsx'
import { cx } from '../../lib/cx.ts'
import { partitionKey } from './draft.ts'
import { type Position, useNearbyRecords } from './use-records.ts'

export interface NearbyRecordsPanelProps {
  /** Null when no partition with an offset is selected. */
  readonly position: Position | null
  /** True when the position is the new offset, false when it is the committed offset. */
  readonly isNewOffset: boolean
  /** How many records to show before and after the position. */
  readonly counts: { readonly before: number; readonly after: number }
  readonly isDragging: boolean
}

/** Lists the records just before and after an offset. A divider shows where the group will resume. */
export function NearbyRecordsPanel({ position, isNewOffset, counts, isDragging }: NearbyRecordsPanelProps) {
  const { data, error, refetch } = useNearbyRecords(position, { ...counts, isEnabled: !isDragging })
  if (position === null) return <section className="reset-nearby" aria-label="Records" />
  const title = `${partitionKey(position)} around its ${isNewOffset ? 'new' : 'committed'} offset`
  return (
    <section className="reset-nearby" aria-label={title}>
      <h2>{title}</h2>
      {error !== null && <LoadFailure what="The records" error={error} onRetry={() => void refetch()} />}
      {data?.before.map((record) => (
        <NearbyRecord key={record.offset} record={record} isBefore />
      ))}
      {data !== undefined && (
        <p className="reset-here">
          {data.after.length === 0 ? 'The group resumes at the next new record' : 'The group resumes here'}
        </p>
      )}
      {data?.after.map((record) => (
        <NearbyRecord key={record.offset} record={record} />
      ))}
    </section>
  )
}

function NearbyRecord({ record, isBefore }: { readonly record: RecordPreview; readonly isBefore?: boolean }) {
  const { offset, timestampMs, key, value } = record
  return (
    <div className={cx('reset-record', isBefore === true && 'reset-record--before')}>
      <span className="reset-number">{formatInteger(offset)}</span>
      <Timestamp ms={timestampMs} />
      <PayloadText kind={key.kind} text={key.text} isTruncated={key.isTruncated} isInline />
      <span className="truncate">
        {record.isAborted === true && <AbortedMark />}
        <PayloadText kind={value.kind} text={value.text} isTruncated={value.isTruncated} isInline />
      </span>
    </div>
  )
}

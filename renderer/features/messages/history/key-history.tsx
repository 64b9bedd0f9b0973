/** Lists the newest records that have the same key as the selected record, and shows what changed in each one. */
import { useEffect, useRef, useState } from 'react'
import { plural } from '#broker/data'
import type { RecordDetail, RecordPreview } from '#contract/kafka/messages'
import type { FieldChange } from '../../../domain/records/view/list-changes.ts'
import { readKeyText } from '../../../domain/records/view/record-texts.ts'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { Timestamp } from '../../../domain/values/values.tsx'
import { useFilterActions } from '../filter-actions.ts'
import { useComparison } from '../use-comparison.tsx'
import { useKeyHistory } from './use-key-history.ts'
import { compareRecordValues, type RecordValueChange } from './value-change.ts'
import './key-history.css'
import { LinkButton } from '../../../ui/button.tsx'

/** Number of records that are listed until the user asks for the older ones. */
const INITIAL_ROW_COUNT = 10

/** Scans the record's partition on mount. The scan can be slow if the partition is large. */
export function KeyHistory({ record }: { readonly record: RecordDetail }) {
  const { rows, state, error, hasMore } = useKeyHistory(record)
  const { add, select, formats } = useFilterActions()
  const comparison = useComparison(record.topic, formats)
  const [showsAll, setShowsAll] = useState(false)
  const olderRow = rows.find(({ offset }) => offset < record.offset)
  const isSelectionHidden = rows.findIndex(({ offset }) => offset === record.offset) >= INITIAL_ROW_COUNT
  const visibleRows = showsAll || isSelectionHidden ? rows : rows.slice(0, INITIAL_ROW_COUNT)
  const sectionRef = useRef<HTMLElement>(null)
  const hasRows = rows.length > 0
  useEffect(() => {
    if (hasRows) sectionRef.current?.scrollIntoView({ block: 'start' })
  }, [hasRows])
  const recordCountText = plural(rows.length, 'record')
  return (
    <section ref={sectionRef} className="key-history" aria-label="Records with this key">
      <h3>
        Same key, newest first
        <span className="muted" role="status">
          {state === 'reading'
            ? `${recordCountText}, reading partition ${record.partition}`
            : `${hasMore ? 'newest ' : ''}${recordCountText} in partition ${record.partition}`}
        </span>
        {olderRow !== undefined && (
          <LinkButton
            title="Compare with the previous record of this key"
            onClick={() => comparison.open(olderRow, record)}
          >
            Compare
          </LinkButton>
        )}
      </h3>
      {error !== null && <p role="alert">{errorMessage(error)}</p>}
      <ol>
        {visibleRows.map((row, index) => (
          <li key={row.offset}>
            <button
              type="button"
              aria-current={row.offset === record.offset}
              title={`Offset ${row.offset}`}
              onClick={() => select(row)}
            >
              <Timestamp ms={row.timestampMs} />
              <ChangeText
                change={changeFromOlderRow(rows, index, { hasOldestRecord: state === 'ended' && !hasMore })}
              />
            </button>
          </li>
        ))}
      </ol>
      {visibleRows.length < rows.length && (
        <LinkButton onClick={() => setShowsAll(true)}>{rows.length - visibleRows.length} older</LinkButton>
      )}
      {/* A key moves to another partition when partitions are added, or with another partitioner. */}
      <LinkButton
        onClick={() =>
          add({
            target: { type: 'key' },
            operator: 'equals',
            value: readKeyText(record.key) ?? '',
            isNegated: false,
          })
        }
      >
        Search all partitions
      </LinkButton>
      {comparison.dialog}
    </section>
  )
}

/** Compares a row with the next older row. Returns null if the older row has not been read. */
function changeFromOlderRow(
  rows: readonly RecordPreview[],
  index: number,
  { hasOldestRecord }: { readonly hasOldestRecord: boolean },
): RecordValueChange | null {
  const row = rows[index]
  const olderRow = rows[index + 1]
  if (row === undefined || (olderRow === undefined && !hasOldestRecord)) return null
  return compareRecordValues(olderRow?.value ?? null, row.value)
}

const CHANGE_LABELS = {
  deleted: 'deleted',
  created: 'created',
  replaced: 'replaced',
  same: 'no change',
} as const

/** Maximum number of changed fields to list. The rest appear as a count. */
const MAX_FIELDS = 3

function ChangeText({ change }: { readonly change: RecordValueChange | null }) {
  if (change === null) return null
  if (change.type !== 'fields') return <span className="payload-word">{CHANGE_LABELS[change.type]}</span>
  const moreCount = change.fields.length - MAX_FIELDS
  return (
    <span className="key-history-fields">
      {change.fields.slice(0, MAX_FIELDS).map((field, index) => (
        <FieldText key={index} field={field} />
      ))}
      {moreCount > 0 && <span className="muted">{plural(moreCount, 'more field')}</span>}
    </span>
  )
}

function FieldText({ field: { name, before, after } }: { readonly field: FieldChange }) {
  return (
    <span className="key-history-field mono" title={`${before ?? 'missing'} → ${after ?? 'missing'}`}>
      <span className="truncate json-key">{name}</span>{' '}
      <span className="truncate">{before ?? <i>missing</i>}</span>{' '}
      <span className="truncate">→ {after ?? <i>missing</i>}</span>
    </span>
  )
}

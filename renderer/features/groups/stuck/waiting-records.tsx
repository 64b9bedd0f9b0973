import { useEffect, useRef, useState } from 'react'
import type { RecordPreview } from '#contract/kafka/messages'
import { isMarked, type WaitingRecord } from '#contract/kafka/recovery'
import type { PayloadFormats } from '#contract/payload-formats'
import { useGuardedAction } from '../../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { CompareDialog } from '../../../domain/records/compare-dialog.tsx'
import { positionKey, RecordTable } from '../../../domain/records/table/record-table.tsx'
import type { RecordLocation } from '../../../domain/records/use-record.ts'
import { StoredRecord } from '../../../domain/records/view/stored-record.tsx'
import { Timestamp } from '../../../domain/values/values.tsx'
import { StateDot } from '../../../ui/badge.tsx'
import { Button } from '../../../ui/button.tsx'
import type { Column } from '../../../ui/data-table/columns.ts'
import type { DataTableHandle } from '../../../ui/data-table/data-table.tsx'

interface WaitingRecordsProps {
  readonly topic: string
  /** From the commit on. */
  readonly records: readonly WaitingRecord[]
  readonly previousOffset: RecordPreview['offset'] | null
  readonly formats: PayloadFormats
  readonly isOutdated: boolean
  /** `records` are all that the commit would pass. */
  readonly onSkip: (location: RecordLocation, records: readonly WaitingRecord[]) => void
}

const describeMark = ({ decodingProblem, differences }: WaitingRecord) =>
  decodingProblem !== null ? 'does not decode' : differences.length > 0 ? 'differs' : ''

const arrange = (columns: readonly Column<WaitingRecord>[]) =>
  columns.toSpliced(1, 0, {
    id: 'mark',
    header: 'Mark',
    width: 144,
    isAlwaysVisible: true,
    cell: (row) => isMarked(row) && <StateDot tone={toneOf(row) ?? 'notice'} label={describeMark(row)} />,
    sortBy: (row) => (isMarked(row) ? 0 : 1),
    plainValue: (row) => ({ text: describeMark(row) }),
  })

const toneOf = (row: WaitingRecord) =>
  row.decodingProblem !== null ? 'bad' : isMarked(row) ? 'notice' : undefined

/** The records that wait in one partition. Loupe selects a row by itself only if that has a mark. */
export function WaitingRecords({
  topic,
  records,
  previousOffset,
  formats,
  isOutdated,
  onSkip,
}: WaitingRecordsProps) {
  const connectionId = useConnectionId()
  const { readOnlyReason } = useGuardedAction()
  const [firstMarked] = useState(() => records.find(isMarked))
  const [selectedOffset, setSelectedOffset] = useState(firstMarked?.offset)
  const [isComparing, setComparing] = useState(false)
  const table = useRef<DataTableHandle>(null)
  useEffect(() => {
    if (firstMarked === undefined) table.current?.scrollToTop()
    else table.current?.activate(positionKey(firstMarked))
  }, [firstMarked])
  const index = records.findIndex(({ offset }) => offset === selectedOffset)
  const selected = records[index]
  const location = selected && { ...selected, connectionId, topic, formats }
  const beforeOffset = records[index - 1]?.offset ?? previousOffset
  const skipProblem = isOutdated ? 'The group is no longer waiting here' : readOnlyReason
  return (
    <>
      <div className="stuck-table">
        <RecordTable
          label={`Waiting records of ${topic}-${records[0]?.partition}`}
          storageKey="stuck"
          rows={records}
          {...{ formats, arrange }}
          hidesConstants={false}
          csv={false}
          ref={table}
          onActiveChange={(row) => setSelectedOffset(row?.offset)}
        />
      </div>
      <div className="row stuck-choice">
        <span className="fill">
          {selected === undefined ? (
            <span className="muted">Select a record to read it, or to skip up to it.</span>
          ) : (
            <StateDot
              tone={toneOf(selected) ?? 'unknown'}
              label={`The record at offset ${selected.offset} ${isMarked(selected) ? describeMark(selected).replace('differs', 'differs from its neighbours') : 'looks like its neighbours'}. ${selected.decodingProblem ?? ''}`}
            />
          )}
        </span>
        {selected !== undefined && beforeOffset !== null && (
          <Button isSmall onClick={() => setComparing(true)}>
            Compare with previous
          </Button>
        )}
        <Button
          isSmall
          disabledReason={location === undefined ? 'Select the record to skip' : skipProblem}
          onClick={() => location && onSkip(location, records.slice(0, index + 1))}
        >
          {index > 0 ? `Skip ${index + 1} records…` : 'Skip this record…'}
        </Button>
      </div>
      {selected !== undefined && selected.differences.length > 0 && (
        <ul>
          {selected.differences.map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
      )}
      {location && (
        <div className="stuck-record">
          <StoredRecord location={location} actions={<Timestamp ms={location.timestampMs} form="full" />} />
        </div>
      )}
      {isComparing && location && beforeOffset !== null && (
        <CompareDialog
          before={{ ...location, offset: beforeOffset, timestampMs: records[index - 1]?.timestampMs }}
          after={location}
          onClose={() => setComparing(false)}
        />
      )}
    </>
  )
}

import { useQueries } from '@tanstack/react-query'
import { useState } from 'react'
import { partitionKey } from '#broker/base'
import { plural } from '#broker/data'
import { useClient } from '../../../bridge/client-context.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { Button } from '../../../ui/button.tsx'
import { Fold } from '../../../ui/layout/fold.tsx'
import type { SkipTarget } from './skip-dialog.tsx'
import { StuckPartition } from './stuck-partition.tsx'
import { findCommit, type StuckRow, waitingQuery } from './stuck-rows.ts'

/** Each partition costs a read of its records, so a wide group is checked in steps. */
const PARTITIONS_PER_STEP = 48
const PARALLEL_CHECKS = 4
const MAX_OPEN_PARTITIONS = 3

interface StuckListProps {
  readonly rows: readonly StuckRow[]
  readonly onSkip: (target: SkipTarget) => void
}

const keyOf = (row: StuckRow) => `${partitionKey(row.position)} ${row.verdict.offset}`

/** The partitions with a marked record come first, and the others share one line. */
export function StuckList({ rows, onSkip }: StuckListProps) {
  const client = useClient()
  const connectionId = useConnectionId()
  const [maxCount, setMaxCount] = useState(PARTITIONS_PER_STEP)
  const [startedCount, setStartedCount] = useState(PARALLEL_CHECKS)
  const checks = useQueries({
    queries: rows
      .slice(0, startedCount)
      .map((row) => waitingQuery(client, connectionId, row, { isBrief: true })),
  })
  const endedCount = checks.filter(({ isPending }) => !isPending).length
  const allowedCount = Math.min(maxCount, endedCount + PARALLEL_CHECKS)
  if (allowedCount > startedCount) setStartedCount(allowedCount)
  const isChecking = endedCount < Math.min(rows.length, maxCount)
  const marked = rows.filter((_, index) => Boolean(checks[index]?.data?.markedCount))
  const open = marked.length > 0 ? marked.slice(0, MAX_OPEN_PARTITIONS) : rows.slice(0, 1)
  const others = rows.filter((row) => !open.includes(row) && !marked.includes(row))
  const checkOf = (row: StuckRow) => checks[rows.indexOf(row)]
  const uncheckedCount = others.filter((row) => checkOf(row)?.data === undefined).length
  const fold = (row: StuckRow) => {
    const { data, isError } = checkOf(row) ?? {}
    const marks = data
      ? `${plural(data.markedCount, 'marked record')}`
      : isError
        ? 'could not be read'
        : 'not checked'
    return (
      <Fold
        key={keyOf(row)}
        title={`${row.position.topic}-${row.position.partition}`}
        summary={`Offset ${findCommit(row)}, ${marks}`}
      >
        <StuckPartition row={row} onSkip={onSkip} />
      </Fold>
    )
  }
  return (
    <>
      {isChecking && rows.length > 1 && (
        <p className="muted" role="status">
          Comparing the records of {plural(rows.length, 'partition')}: {endedCount} done.
        </p>
      )}
      {open.map((row) => (
        <StuckPartition key={keyOf(row)} row={row} onSkip={onSkip} />
      ))}
      {marked.slice(MAX_OPEN_PARTITIONS).map(fold)}
      {others.length > 0 && (
        <Fold
          title={`${plural(others.length, 'other partition waits', 'other partitions wait')} too`}
          summary={uncheckedCount === 0 ? 'No record is marked' : `${uncheckedCount} not checked`}
        >
          {others.map(fold)}
        </Fold>
      )}
      {!isChecking && rows.length > maxCount && (
        <Button onClick={() => setMaxCount(maxCount + PARTITIONS_PER_STEP)}>Check more partitions</Button>
      )}
    </>
  )
}

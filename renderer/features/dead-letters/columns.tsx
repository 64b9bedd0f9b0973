import type { DeadLetter } from '#contract/kafka/recovery'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { linkToRecord } from '../../domain/records/view/stored-record.tsx'
import { PageLink } from '../../navigation/navigation.tsx'
import { Badge } from '../../ui/badge.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { shortenCause } from './use-dead-letters.ts'
import type { NewerRecord, useListPlan } from './use-send-back-plan.ts'

const errorOf = ({ cause, message }: DeadLetter) => message || shortenCause(cause)

const ERROR_COLUMN: Column<DeadLetter> = {
  id: 'message',
  header: 'Error',
  detail: 'root cause',
  width: 240,
  isAlwaysVisible: true,
  cell: (letter) => (
    <span className="truncate" title={errorOf(letter)}>
      {errorOf(letter)}
    </span>
  ),
  sortBy: errorOf,
  plainValue: (letter) => ({ text: errorOf(letter) }),
}

type Columns = readonly Column<DeadLetter>[]

const putErrorFirst = (columns: Columns) => columns.toSpliced(2, 0, ERROR_COLUMN)
const putErrorLast = (columns: Columns) => [...columns, ERROR_COLUMN]

/** An error that all letters share stands in the list of causes, so their fields get the room. */
export function chooseArrangement(letters: readonly DeadLetter[]): (columns: Columns) => Columns {
  return new Set(letters.map(errorOf)).size > 1 ? putErrorFirst : putErrorLast
}

export function describeLetter(letter: DeadLetter, plan: ReturnType<typeof useListPlan>) {
  const { sent } = letter
  const newer = plan.newerOf(letter)
  if (newer !== undefined) return <NewerLink newer={newer} />
  if (plan.isUnchecked(letter))
    return (
      <Badge title="Loupe could not check whether a newer record with this key exists.">not checked</Badge>
    )
  if (sent === null) return null
  return (
    <Badge tone="good" title={`To ${sent.topic}, ${new Date(sent.atMs).toLocaleString()}`}>
      sent back
    </Badge>
  )
}

function NewerLink({ newer }: { readonly newer: NewerRecord }) {
  return (
    <PageLink to={linkToRecord({ ...newer, connectionId: useConnectionId() })}>
      <Badge tone={newer.isOutdated ? 'notice' : 'neutral'} title={`Open ${describeNewer(newer)}`}>
        {newer.isOutdated ? 'outdated' : 'has a newer record'}
      </Badge>
    </PageLink>
  )
}

function describeNewer({ topic, partition, offset, isTombstone }: NewerRecord): string {
  return `the newer ${isTombstone ? 'tombstone' : 'record'}: ${topic}, partition ${partition}, offset ${offset}`
}

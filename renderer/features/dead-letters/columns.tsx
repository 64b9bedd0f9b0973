import type { DeadLetter } from '#contract/recovery'
import { Badge } from '../../ui/badge.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { shortenCause } from './use-dead-letters.ts'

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

export function describeSent({ sent }: DeadLetter) {
  return (
    sent && (
      <Badge tone="good" title={`To ${sent.topic}, ${new Date(sent.atMs).toLocaleString()}`}>
        sent back
      </Badge>
    )
  )
}

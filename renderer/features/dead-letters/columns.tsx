import type { DeadLetter } from '#contract/recovery'
import { KeyText, PayloadText } from '../../domain/records/payload-text.tsx'
import { OffsetText, Timestamp } from '../../domain/values/values.tsx'
import { Badge } from '../../ui/badge.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { numberColumn } from '../../ui/data-table/number-column.tsx'
import { shortenCause } from './use-dead-letters.ts'

export const LETTER_COLUMNS: readonly Column<DeadLetter>[] = [
  {
    id: 'partition',
    header: 'P',
    hint: 'Partition',
    width: 44,
    isNumeric: true,
    cell: (row) => row.partition,
    sortBy: (row) => row.partition,
  },
  numberColumn('Offset', (row) => row.offset, { id: 'offset', width: 76, Cell: OffsetText }),
  {
    id: 'time',
    priority: 2,
    header: 'Time',
    width: 156,
    cell: (row) => <Timestamp ms={row.timestampMs} form="short" />,
    sortBy: (row) => Number(row.timestampMs),
  },

  {
    id: 'key',
    isAlwaysVisible: true,
    nameOf: ({ key }) => (key.kind === 'text' ? key.text : null),
    header: 'Key',
    width: 120,
    cell: ({ key }) =>
      (key.kind === 'text' || key.kind === 'json') && !key.isTruncated ? (
        <KeyText text={key.text} />
      ) : (
        <PayloadText {...key} isInline />
      ),
    sortBy: ({ key }) => key.text,
  },
  {
    id: 'message',
    isAlwaysVisible: true,
    header: 'Error',
    width: 236,
    minWidth: 180,
    isFlexible: true,
    cell: ({ cause, message, sent }) => (
      <span className="row">
        {sent !== null && (
          <Badge tone="good" title={`To ${sent.topic}, ${new Date(sent.atMs).toLocaleString()}`}>
            sent back
          </Badge>
        )}
        <span className="truncate" title={message ?? undefined}>
          {message || shortenCause(cause)}
        </span>
      </span>
    ),
    sortBy: ({ message }) => message,
  },
  {
    id: 'value',
    header: 'Value',
    width: 160,
    isFlexible: true,
    cell: ({ value }) => <PayloadText {...value} isInline />,
  },
]

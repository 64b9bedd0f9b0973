import type { DeadLetter } from '#contract/recovery'
import { PayloadText } from '../../domain/records/payload-text.tsx'
import { OffsetText, Timestamp } from '../../domain/values/values.tsx'
import { Badge } from '../../ui/badge.tsx'
import type { Column } from '../../ui/data-table/columns.ts'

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
  {
    id: 'offset',
    header: 'Offset',
    width: 76,
    isNumeric: true,
    cell: (row) => <OffsetText value={row.offset} />,
    sortBy: (row) => row.offset,
  },
  {
    id: 'time',
    header: 'Time',
    width: 116,
    cell: (row) => <Timestamp ms={row.timestampMs} />,
    sortBy: (row) => Number(row.timestampMs),
  },
  {
    id: 'sent',
    header: 'State',
    width: 92,
    cell: ({ sent }) =>
      sent === null ? (
        <span className="muted">waiting</span>
      ) : (
        <Badge tone="good" title={`To ${sent.topic}, ${new Date(sent.atMs).toLocaleString()}`}>
          sent back
        </Badge>
      ),
    sortBy: ({ sent }) => sent?.atMs ?? 0,
  },
  {
    id: 'key',
    header: 'Key',
    width: 100,
    cell: ({ key }) => <PayloadText {...key} isInline />,
    sortBy: ({ key }) => key.text,
  },
  {
    id: 'message',
    header: 'Error',
    width: 160,
    isFlexible: true,
    cell: ({ message }) => (
      <span className="truncate" title={message ?? undefined}>
        {message}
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

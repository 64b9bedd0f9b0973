import type { Move } from '#contract/kafka/balancer'
import { addedBy } from '#logic/changes/reassignment'
import { brokerColor } from '../../../domain/cluster/broker-chip.tsx'
import { TopicLink } from '../../../domain/topics/topic-link.tsx'
import { Bytes, Count } from '../../../domain/values/values.tsx'
import type { Column } from '../../../ui/data-table/columns.ts'
import { numberColumn } from '../../../ui/data-table/number-column.tsx'

type Place = Pick<Move, 'topic' | 'partition' | 'from' | 'to'>

export const moveKey = ({ topic, partition }: Pick<Place, 'topic' | 'partition'>) => `${partition} ${topic}`

/** Only the replicas that change are filled. */
function Replicas({ ids, others }: { readonly ids: readonly number[]; readonly others: readonly number[] }) {
  return (
    <span className="balancer-replicas">
      {ids.map((id) => (
        <span
          key={id}
          style={others.includes(id) ? undefined : { background: brokerColor(id), color: 'var(--on-cat)' }}
        >
          {id}
        </span>
      ))}
    </span>
  )
}

export const PARTITION_COLUMNS: readonly Column<Pick<Place, 'topic' | 'partition'>>[] = [
  {
    id: 'topic',
    header: 'Topic',
    width: 140,
    isAlwaysVisible: true,
    nameOf: ({ topic }) => topic,
    cell: ({ topic }) => <TopicLink name={topic} />,
    sortBy: ({ topic }) => topic,
  },
  numberColumn('Partition', ({ partition }) => partition, { id: 'partition', width: 80, Cell: Count }),
]

export const PLACE_COLUMNS: readonly Column<Place>[] = [
  ...PARTITION_COLUMNS,
  { id: 'from', header: 'Before', width: 110, cell: ({ from, to }) => <Replicas ids={from} others={to} /> },
  { id: 'to', header: 'After', width: 110, cell: ({ from, to }) => <Replicas ids={to} others={from} /> },
]

export const MOVE_COLUMNS: readonly Column<Move>[] = [
  ...PLACE_COLUMNS,
  numberColumn('To copy', (move) => move.sizeBytes * addedBy(move).length, {
    id: 'bytes',
    width: 90,
    Cell: Bytes,
  }),
  {
    id: 'reason',
    header: 'Reason',
    width: 180,
    cell: ({ reason }) => <span className="secondary truncate">{reason}</span>,
    sortBy: ({ reason }) => reason,
  },
]

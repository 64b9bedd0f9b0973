import type { Producer, Transaction } from '#contract/kafka/transactions'
import { BrokerChip } from '../../domain/cluster/broker-chip.tsx'
import { TopicLink } from '../../domain/topics/topic-link.tsx'
import { Age } from '../../domain/values/age.tsx'
import { Count, Duration, OffsetText, Timestamp } from '../../domain/values/values.tsx'
import { Badge, StateDot, type StateTone } from '../../ui/badge.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { nameColumn } from '../../ui/data-table/name-column.tsx'
import { numberColumn } from '../../ui/data-table/number-column.tsx'
import { Name } from '../../ui/name/name.tsx'

export const transactionColumns: readonly Column<Transaction>[] = [
  nameColumn('Transactional id', ({ transactionalId }) => transactionalId, {
    id: 'id',
    width: 200,
    isAlwaysVisible: true,
  }),
  {
    id: 'state',
    header: 'State',
    width: 190,
    sortBy: ({ state }) => state,
    cell: ({ state, isOverdue }) => (
      <span className="row">
        <StateDot tone={stateTone(state)} label={state} />
        {isOverdue && (
          <Badge
            tone="notice"
            title="The transaction has been open for longer than its timeout. Its coordinator still tracks the transaction and should abort it."
          >
            overdue
          </Badge>
        )}
      </span>
    ),
  },
  {
    id: 'age',
    header: 'Open since',
    width: 110,
    sortBy: ({ startedAtMs }) => startedAtMs,
    cell: ({ startedAtMs }) =>
      startedAtMs === null ? <span className="muted">not open</span> : <Age atMs={startedAtMs} prefix="" />,
  },
  {
    id: 'timeout',
    header: 'Timeout',
    width: 90,
    isNumeric: true,
    sortBy: ({ timeoutMs }) => timeoutMs,
    cell: ({ timeoutMs }) => <Duration ms={timeoutMs} />,
  },
  {
    id: 'partitions',
    header: 'Partitions',
    width: 90,
    isNumeric: true,
    sortBy: ({ partitions }) => partitions.length,
    cell: ({ partitions }) => (
      <span title={partitions.map(({ topic, partition }) => `${topic}-${partition}`).join('\n')}>
        <Count value={partitions.length} />
      </span>
    ),
  },
  {
    id: 'coordinator',
    header: 'Coordinator',
    width: 96,
    sortBy: ({ coordinatorId }) => coordinatorId,
    cell: ({ coordinatorId }) => <BrokerChip id={coordinatorId} />,
  },
  {
    id: 'producer',
    header: 'Producer',
    hint: 'Producer id and epoch',
    width: 110,
    isNumeric: true,
    sortBy: ({ producerId }) => producerId,
    cell: ({ producerId, producerEpoch }) => <span className="mono">{`${producerId}/${producerEpoch}`}</span>,
  },
]

export const producerColumns: readonly Column<Producer>[] = [
  {
    id: 'topic',
    header: 'Topic',
    width: 160,
    nameOf: ({ topic }) => topic,
    isAlwaysVisible: true,
    sortBy: ({ topic }) => topic,
    cell: ({ topic }) => <TopicLink name={topic} tab="partitions" />,
  },
  {
    id: 'partition',
    header: 'Partition',
    width: 78,
    isNumeric: true,
    sortBy: ({ partition }) => partition,
    cell: ({ partition }) => <span className="mono">{partition}</span>,
  },
  {
    id: 'producer',
    header: 'Producer',
    hint: 'Producer id and epoch',
    width: 110,
    isNumeric: true,
    sortBy: ({ producerId }) => producerId,
    cell: ({ producerId, producerEpoch }) => <span className="mono">{`${producerId}/${producerEpoch}`}</span>,
  },
  {
    id: 'transaction',
    header: 'Transaction',
    width: 220,
    sortBy: ({ openSinceOffset }) => openSinceOffset,
    cell: (producer) => <OpenTransaction producer={producer} />,
  },
  numberColumn('Open at', ({ openSinceOffset }) => openSinceOffset, {
    id: 'offset',
    hint: 'First offset of the open transaction',
    width: 96,
    Cell: OffsetText,
  }),
  {
    id: 'sequence',
    header: 'Sequence',
    hint: 'Sequence number of the last record',
    width: 90,
    isNumeric: true,
    sortBy: ({ lastSequence }) => lastSequence,
    cell: ({ lastSequence }) => <Count value={lastSequence < 0 ? null : lastSequence} />,
  },
  {
    id: 'lastWrite',
    header: 'Last write',
    width: 110,
    sortBy: ({ lastWriteMs }) => lastWriteMs,
    cell: ({ lastWriteMs }) => <Timestamp ms={lastWriteMs} form="ago" />,
  },
]

function OpenTransaction({ producer }: { readonly producer: Producer }) {
  const { openSinceOffset, isHanging, transactionalId } = producer
  if (isHanging)
    return (
      <Badge tone="bad" title="No coordinator tracks this transaction, so it will not end automatically">
        hanging
      </Badge>
    )
  if (openSinceOffset === null) return <span className="muted">{transactionalId ?? 'none'}</span>
  return (
    <span className="row">
      <StateDot tone="busy" label="Open" />
      <Name text={transactionalId ?? ''} />
    </span>
  )
}

function stateTone(state: string): StateTone {
  if (state === 'Ongoing' || state.startsWith('Prepare')) return 'busy'
  return state === 'CompleteCommit' ? 'good' : 'unknown'
}

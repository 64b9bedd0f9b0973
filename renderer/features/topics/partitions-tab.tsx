import { useMemo, useState } from 'react'
import { z } from 'zod'
import { plural } from '#broker/data'
import type { PartitionDetail, TopicDetail } from '#contract/kafka/topics'
import { findRecordDeletionProblem } from '#logic/changes/record-deletion'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { DeleteRecordsDialog, type RecordDeletion } from '../../domain/topics/delete-records-dialog.tsx'
import { copyText } from '../../lib/clipboard.ts'
import { useOpenPage, useSearchState } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { DataTable } from '../../ui/data-table/data-table.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { StatusBarText } from '../../ui/layout/slots.tsx'
import { partitionColumns } from './partition-columns.tsx'
import { PartitionHeatMap } from './partition-heat-map.tsx'
import { TierLegend } from './tiers.tsx'

const SearchParams = z.object({ view: z.enum(['table', 'brokers']).catch('table') })

const partitionKey = ({ partition }: PartitionDetail): string => String(partition)

export function PartitionsTab({ detail }: { readonly detail: TopicDetail | undefined }) {
  const [{ view }, setSearch] = useSearchState(SearchParams)
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const { readOnlyReason } = useGuardedAction()
  const [deletion, setDeletion] = useState<RecordDeletion | null>(null)
  const partitions = detail?.partitions ?? []
  const columns = useMemo(() => partitionColumns(detail), [detail])
  const openMessages = ({ partition }: PartitionDetail) => {
    if (detail !== undefined)
      openPage(routes.topic(connectionId, detail.name, { tab: 'messages', parts: String(partition) }))
  }
  return (
    <>
      <div className="page-toolbar">
        <Segmented
          label="View"
          value={view}
          onChange={(next) => setSearch({ view: next })}
          options={[
            { value: 'table', label: 'Table' },
            { value: 'brokers', label: 'By broker' },
          ]}
        />
        {detail?.tiering !== undefined && <TierLegend detail={detail} />}
      </div>
      {view === 'brokers' && detail !== undefined ? (
        <PartitionHeatMap partitions={partitions} />
      ) : (
        <DataTable
          label="Partitions"
          rows={partitions}
          rowKey={partitionKey}
          columns={columns}
          storageKey="partitions"
          isLoading={detail === undefined}
          onOpen={openMessages}
          rowTone={({ leaderId }) => (leaderId < 0 ? 'bad' : undefined)}
          rowMenu={(row) => [
            { id: 'messages', label: 'Messages of this partition', onSelect: () => openMessages(row) },
            'divider',
            {
              id: 'copyStart',
              label: 'Copy start offset',
              onSelect: () => void copyText(String(row.startOffset ?? '')),
            },
            {
              id: 'copyEnd',
              label: 'Copy end offset',
              onSelect: () => void copyText(String(row.endOffset ?? '')),
            },
            'divider',
            {
              id: 'deleteRecords',
              label: 'Delete all records of this partition…',
              isDanger: true,
              disabledReason: readOnlyReason ?? findRecordDeletionProblem(detail?.cleanupPolicy ?? null),
              onSelect: () =>
                detail &&
                setDeletion({
                  topic: detail.name,
                  topicId: detail.topicId,
                  partition: row.partition,
                  beforeOffset: null,
                }),
            },
          ]}
        />
      )}
      {deletion && <DeleteRecordsDialog deletions={[deletion]} onClose={() => setDeletion(null)} />}
      {detail !== undefined && (
        <StatusBarText>
          <span>
            {plural(partitions.length, 'partition')},{' '}
            {partitions.some(({ replicas }) => replicas.length < detail.replicationFactor) && 'up to '}
            {plural(detail.replicationFactor, 'replica')} each
          </span>
        </StatusBarText>
      )}
    </>
  )
}

import { useEffect, useMemo, useRef, useState } from 'react'
import { explainCaveats } from '#contract/caveat'
import type { Figure } from '#contract/figure'
import type { GroupDetail } from '#contract/kafka/groups'
import { findDeletionProblem } from '#logic/health/left-over-offsets'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { copyText } from '../../lib/clipboard.ts'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { DataTable } from '../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import type { MenuEntry } from '../../ui/menu.tsx'
import { type GroupChange, GroupChangeDialog } from './group-change-dialog.tsx'
import { groupOffsetText } from './group-text.ts'
import { partitionColumns } from './partition-columns.tsx'
import { type GroupTableRow, partitionRows, rowKey } from './partition-rows.ts'
import { linkToCommittedRecords } from './selection-inspector.tsx'

export interface PartitionsTableProps {
  readonly detail: GroupDetail | undefined
  /** The delays of the oldest unread records, by `partitionKey`. */
  readonly delays: ReadonlyMap<string, Figure>
  readonly onActiveChange: (row: GroupTableRow | null) => void
  readonly onPreview: () => void
  readonly onOffsetsDeleted: () => void
}

const NO_ROWS: readonly GroupTableRow[] = []

/**
 * Shows the partitions of a group by topic. Pressing Enter on a topic collapses or expands it. Pressing Enter on a
 * partition shows its records, starting at the committed offset.
 */
export function PartitionsTable({
  detail,
  delays,
  onActiveChange,
  onPreview,
  onOffsetsDeleted,
}: PartitionsTableProps) {
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const offsetText = groupOffsetText(detail?.kind ?? 'unknown')
  const [collapsedTopics, setCollapsedTopics] = useState<ReadonlySet<string>>(new Set())
  const [change, setChange] = useState<GroupChange | null>(null)
  const { readOnlyReason } = useGuardedAction()
  const previousRowsRef = useRef<readonly GroupTableRow[]>(NO_ROWS)
  const rows = useMemo(
    () =>
      detail === undefined
        ? NO_ROWS
        : partitionRows({ detail, delays, collapsedTopics, previousRows: previousRowsRef.current }),
    [detail, delays, collapsedTopics],
  )
  // A file has every partition, also of collapsed topics, and no totals between them.
  const csvRows = useMemo(
    () =>
      (detail === undefined || collapsedTopics.size === 0
        ? rows
        : partitionRows({ detail, delays, collapsedTopics: new Set(), previousRows: rows })
      ).filter(({ kind }) => kind === 'partition'),
    [detail, delays, collapsedTopics, rows],
  )
  useEffect(() => {
    previousRowsRef.current = rows
  }, [rows])
  const toggleTopic = (topic: string) =>
    setCollapsedTopics((current) => {
      const newCollapsedTopics = new Set(current)
      if (!newCollapsedTopics.delete(topic)) newCollapsedTopics.add(topic)
      return newCollapsedTopics
    })
  const openRow = (row: GroupTableRow) => {
    if (row.kind === 'topic') toggleTopic(row.topic)
    else openPage(linkToCommittedRecords(connectionId, row.partition))
  }
  const rowMenuEntries = (row: GroupTableRow): readonly MenuEntry[] =>
    row.kind === 'topic'
      ? [
          {
            id: 'fold',
            label: row.isCollapsed ? 'Expand' : 'Collapse',
            shortcut: 'Enter',
            onSelect: () => toggleTopic(row.topic),
          },
          {
            id: 'topic',
            label: 'Open topic',
            onSelect: () => openPage(routes.topic(connectionId, row.topic)),
          },
          'divider',
          { id: 'copy', label: 'Copy topic name', onSelect: () => void copyText(row.topic) },
          {
            id: 'delete-offsets',
            label: 'Delete offsets of this topic…',
            isDanger: true,
            disabledReason: readOnlyReason ?? (detail ? findDeletionProblem(detail, row.topic) : null),
            onSelect: () => setChange({ kind: 'delete-offsets', topic: row.topic }),
          },
        ]
      : [
          {
            id: 'messages',
            label: `Messages at the ${offsetText.name}`,
            shortcut: 'Enter',
            onSelect: () => openRow(row),
          },
          {
            id: 'topic',
            label: 'Open topic',
            onSelect: () => openPage(routes.topic(connectionId, row.partition.topic)),
          },
          'divider',
          {
            id: 'committed',
            label: `Copy ${offsetText.name}`,
            disabledReason:
              row.partition.committedOffset === null ? offsetText.missingOffsetExplanation : null,
            onSelect: () => void copyText(String(row.partition.committedOffset)),
          },
          {
            id: 'end',
            label: 'Copy end offset',
            disabledReason: row.partition.endOffset === null ? 'The end offset is unknown.' : null,
            onSelect: () => void copyText(String(row.partition.endOffset)),
          },
        ]
  return (
    <>
      <DataTable
        label="Partitions of the group"
        rows={rows}
        csv={{ rows: csvRows }}
        rowKey={rowKey}
        columns={partitionColumns(detail)}
        storageKey="group-partitions"
        isLoading={detail === undefined}
        onOpen={openRow}
        onPreview={onPreview}
        onActiveChange={onActiveChange}
        rowMenu={rowMenuEntries}
        copyText={rowCopyText}
        rowTone={(row) => (row.kind === 'partition' && row.isUnassigned ? 'notice' : undefined)}
        empty={
          <EmptyState title="No partitions">
            The group has {detail?.kind === 'share' ? 'not started on any partition' : 'committed no offsets'}
            {explainCaveats(detail?.caveats, 'topics') !== null && ' in the topics that you see'}, and its
            members have no partitions assigned.
          </EmptyState>
        }
      />
      {change !== null && detail !== undefined && (
        <GroupChangeDialog
          groupId={detail.groupId}
          change={change}
          onChanged={onOffsetsDeleted}
          onClose={() => setChange(null)}
        />
      )}
    </>
  )
}

function rowCopyText(row: GroupTableRow): string {
  if (row.kind === 'topic') return row.topic
  const { topic, partition, committedOffset, endOffset, lagRecords } = row.partition
  return [topic, partition, committedOffset ?? '', endOffset ?? '', lagRecords ?? ''].join('\t')
}

import { useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { Failure } from '../../domain/describe-error.tsx'
import { Missing } from '../../domain/values.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { DataTable } from '../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { type FieldRow, fieldRows } from './field-rows.ts'
import { subjectQueries } from './queries.ts'
import { changeLabel } from './schema-text.ts'
import type { VersionChangesProps } from './version-changes.tsx'

const fieldColumns: readonly Column<FieldRow>[] = [
  {
    id: 'path',
    header: 'Field',
    width: 200,
    minWidth: 120,
    isFlexible: true,
    isPinned: true,
    sortBy: ({ path }) => path,
    cell: ({ path, isRemoved }) => (
      <span className={isRemoved ? 'mono truncate muted' : 'mono truncate'} title={path}>
        {path === '' ? 'value' : path}
      </span>
    ),
  },
  {
    id: 'type',
    header: 'Type',
    width: 150,
    cell: ({ type, isRemoved }) => (
      <span className={isRemoved ? 'truncate muted' : 'truncate'} title={type}>
        {type}
      </span>
    ),
  },
  {
    id: 'changes',
    header: 'Change',
    width: 130,
    cell: ({ changes }) => {
      const text = changes.map(changeLabel).join(', ')
      return (
        <strong className="truncate field-change" title={text}>
          {text}
        </strong>
      )
    },
  },
  {
    id: 'default',
    header: 'Default',
    width: 90,
    cell: ({ defaultValue }) =>
      defaultValue === null ? (
        <Missing reason="none" />
      ) : (
        <span className="mono truncate">{defaultValue}</span>
      ),
  },
  {
    id: 'doc',
    header: 'Description',
    width: 180,
    isFlexible: true,
    cell: ({ doc }) => (
      <span className="truncate secondary" title={doc ?? undefined}>
        {doc}
      </span>
    ),
  },
]

const fieldKey = ({ path, isRemoved }: FieldRow) => `${isRemoved ? '-' : ''}${path}`
const toneOf = ({ isRemoved, changes }: FieldRow) =>
  !isRemoved && changes.some(({ change }) => change === 'added') ? ('good' as const) : undefined

/** Lists the fields of schema version `to`, and shows how each one changed since version `from`. */
export function FieldTable({ subject, from, to }: VersionChangesProps) {
  const client = useClient()
  const connectionId = useConnectionId()
  const comparison = useQuery({
    ...subjectQueries.compare(client, connectionId, { subject, from, to }),
    placeholderData: (before) => before,
  })
  const rows = useMemo(
    () =>
      comparison.data === undefined
        ? []
        : fieldRows(comparison.data.fields, from === null ? [] : comparison.data.changes),
    [comparison.data, from],
  )
  return (
    <DataTable
      label={`Fields of version ${to}`}
      rows={rows}
      rowKey={fieldKey}
      columns={fieldColumns}
      storageKey="schema-fields"
      rowTone={toneOf}
      isLoading={comparison.isPending}
      error={
        comparison.isError && comparison.data === undefined ? (
          <Failure what="The fields" error={comparison.error} onRetry={() => void comparison.refetch()} />
        ) : undefined
      }
      empty={<EmptyState title="This schema has no fields" />}
    />
  )
}

import { useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import { QueryFailure } from '../../domain/requests/describe-error.tsx'
import { MissingValue } from '../../domain/values/values.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { DataTable } from '../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { Name } from '../../ui/name/name.tsx'
import { buildFieldRows, type FieldRow } from './field-rows.ts'
import { changeLabel } from './schema-text.ts'
import { useComparisonOptions } from './use-comparison-options.ts'
import type { VersionChangesProps } from './version-changes.tsx'

const fieldColumns: readonly Column<FieldRow>[] = [
  {
    id: 'path',
    header: 'Field',
    width: 140,
    nameOf: ({ path }) => path,
    isAlwaysVisible: true,
    sortBy: ({ path }) => path,
    cell: ({ path, isRemoved }) => (
      <Name text={path === '' ? 'value' : path} className={isRemoved ? 'muted' : undefined} />
    ),
  },
  {
    id: 'type',
    header: 'Type',
    width: 150,
    isFlexible: true,
    maxWidth: 320,
    priority: 2,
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
    priority: 1,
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
        <MissingValue reason="none" />
      ) : (
        <span className="mono truncate">{defaultValue}</span>
      ),
  },
  {
    id: 'doc',
    header: 'Description',
    width: 180,
    minWidth: 110,
    isFlexible: true,
    cell: ({ doc }) => (
      <span className="truncate secondary" title={doc ?? undefined}>
        {doc}
      </span>
    ),
  },
]

const HAS_CONTENT: Readonly<Record<string, (row: FieldRow) => boolean>> = {
  changes: ({ changes }) => changes.length > 0,
  default: ({ defaultValue }) => defaultValue !== null,
  doc: ({ doc }) => Boolean(doc),
}

const fieldKey = ({ path, isRemoved }: FieldRow) => `${isRemoved ? '-' : ''}${path}`
const getRowTone = ({ isRemoved, changes }: FieldRow) =>
  !isRemoved && changes.some(({ change }) => change === 'added') ? ('good' as const) : undefined

/** Lists the fields of schema version `to`, and shows how each one changed since version `from`. */
export function FieldTable({ subject, from, to }: VersionChangesProps) {
  const comparisonQuery = useQuery({
    ...useComparisonOptions({ subject, from, to }),
    placeholderData: (previousData) => previousData,
  })
  const rows = useMemo(
    () =>
      comparisonQuery.data === undefined
        ? []
        : buildFieldRows(comparisonQuery.data.fields, from === null ? [] : comparisonQuery.data.changes),
    [comparisonQuery.data, from],
  )
  // An empty column would take the room of one that says something.
  const columns = useMemo(
    () => fieldColumns.filter(({ id }) => HAS_CONTENT[id] === undefined || rows.some(HAS_CONTENT[id])),
    [rows],
  )
  return (
    <DataTable
      label={`Fields of version ${to}`}
      rows={rows}
      rowKey={fieldKey}
      columns={columns}
      storageKey="schema-fields"
      rowTone={getRowTone}
      isLoading={comparisonQuery.isPending}
      error={
        comparisonQuery.isError && comparisonQuery.data === undefined ? (
          <QueryFailure what="The fields" query={comparisonQuery} />
        ) : undefined
      }
      empty={<EmptyState title="This schema has no fields" />}
    />
  )
}

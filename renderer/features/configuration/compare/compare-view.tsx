import { useQuery } from '@tanstack/react-query'
import { ArrowLeftRight } from 'lucide-react'
import { useMemo, useState } from 'react'
import { matchesFilter, plural } from '#broker/data'
import type { ConnectionProfile } from '#contract/app/connections'
import { AppError } from '#contract/errors'
import { type ClusterDifference } from '#contract/kafka/config-files'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { CaveatNotes } from '../../../domain/caveats/caveat-notes.tsx'
import { useConnection, useConnections } from '../../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { useOpenPage } from '../../../navigation/navigation.tsx'
import { linkTo } from '../../../navigation/routes.ts'
import { useFilterText } from '../../../navigation/use-filter-text.ts'
import { Button, IconButton } from '../../../ui/button.tsx'
import { EmptyState, ErrorState } from '../../../ui/empty-state.tsx'
import { FilterBox } from '../../../ui/fields/filter-box.tsx'
import { Segmented } from '../../../ui/fields/segmented.tsx'
import { SelectField } from '../../../ui/fields/select-field.tsx'
import { Checkbox } from '../../../ui/fields/text-field.tsx'
import { route } from '../route.ts'
import { StageChangesButton } from '../stage-changes-button.tsx'
import { DifferenceTable, differenceKey } from './difference-table.tsx'

/** The target is the current connection, so the window has its colour, its write protection and its staged changes. */
export function CompareView({ sourceId }: { readonly sourceId: string | undefined }) {
  const { profiles, currentId } = useConnections()
  const openPage = useOpenPage()
  const source = profiles.find(({ id }) => id === sourceId && id !== currentId)
  const show = (sides: { readonly from: string | undefined; readonly to: string }) =>
    openPage(linkTo(route, { connectionId: sides.to }, { view: 'compare', source: sides.from }))
  const options = profiles.map(({ id, name }) => ({ value: String(id), label: name }))
  return (
    <>
      <div className="configuration-bar">
        From
        <SelectField
          ariaLabel="Source"
          width={220}
          value={source?.id ?? ''}
          options={[{ value: '', label: 'Choose a connection' }, ...options]}
          onChange={(from) =>
            show({
              from,
              to:
                from === currentId
                  ? ((source ?? profiles.find(({ id }) => id !== from))?.id ?? from)
                  : currentId,
            })
          }
        />
        to
        <SelectField
          ariaLabel="Target"
          width={220}
          value={String(currentId)}
          options={options}
          onChange={(to) =>
            show({ from: source === undefined || source.id === to ? currentId : source.id, to })
          }
        />
        {source !== undefined && (
          <IconButton
            label="Swap source and target"
            icon={<ArrowLeftRight size={14} />}
            onClick={() => show({ from: currentId, to: source.id })}
          />
        )}
      </div>
      {source === undefined ? (
        <EmptyState title={profiles.length < 2 ? 'Add a second connection to compare' : 'Choose a source'}>
          Loupe lists how topics, configs, schemas, ACLs, quotas and connectors differ. You can then select
          differences and stage them on the target. The window shows the target, so that its colour and its
          write protection apply.
        </EmptyState>
      ) : (
        <Comparison key={source.id} source={source} />
      )}
    </>
  )
}

function Comparison({ source }: { readonly source: ConnectionProfile }) {
  const { id: connectionId, name } = useConnection()
  const { data, error, isFetching, refetch } = useQuery({
    ...contractQuery(useClient(), 'configFiles.compare', { sourceId: source.id, connectionId, scopes: [] }),
    refetchOnWindowFocus: false,
    retry: false,
    gcTime: 0,
  })
  const [filter, setFilter] = useFilterText()
  // Hidden at first, so that selecting all rows deletes nothing.
  const [showsRemovals, setShowsRemovals] = useState(false)
  const [scope, setScope] = useState<'objects' | 'cluster'>('objects')
  const [selected, setSelected] = useState<ReadonlySet<string>>(new Set())
  const rows = useMemo(() => {
    const words = filter.toLowerCase().split(/\s+/)
    return (data?.differences ?? []).filter(
      (row) =>
        (showsRemovals || !row.isRemoval) &&
        isClusterWide(row) === (scope === 'cluster') &&
        words.every((word) => matchesFilter(`${row.kind} ${row.name} ${row.property}`, word)),
    )
  }, [data, filter, showsRemovals, scope])
  if (error !== null)
    return (
      <ErrorState
        title="The clusters cannot be compared"
        message={errorMessage(error)}
        onRetry={() => void refetch()}
      />
    )
  if (data === undefined) return <EmptyState title="Comparing…" />
  const { differences, caveats } = data
  const changes = rows.flatMap((row) => (selected.has(differenceKey(row)) ? (row.change ?? []) : []))
  // A change carries the values that the target keeps, so an old one would undo what a colleague has done since.
  const checkSelection = async () => {
    const latest = await refetch({ throwOnError: true })
    const currentTexts = new Set(latest.data?.differences.map(({ change }) => JSON.stringify(change)))
    if (changes.length === 0 || changes.some((change) => !currentTexts.has(JSON.stringify(change))))
      throw new AppError(
        'invalid-input',
        'A selected object has changed since the comparison. Nothing was staged. Review the updated differences.',
      )
  }
  return (
    <>
      <CaveatNotes caveats={caveats} />
      <div className="configuration-bar">
        <Segmented
          label="Scope"
          value={scope}
          onChange={setScope}
          options={[
            { value: 'objects', label: 'Objects' },
            { value: 'cluster', label: `Cluster-wide ${differences.filter(isClusterWide).length}` },
          ]}
        />
        <FilterBox
          label="Filter differences"
          placeholder="Kind, name or property"
          width={200}
          value={filter}
          onChange={setFilter}
        />
        <Checkbox
          label={`Show what only ${name} has (${differences.filter((row) => row.isRemoval).length})`}
          isChecked={showsRemovals}
          onChange={setShowsRemovals}
        />
        <span className="fill" />
        <span className="secondary nowrap" role="status">
          {plural(rows.length, 'difference')}
        </span>
        <Button isBusy={isFetching} onClick={() => void refetch()}>
          Compare again
        </Button>
        <StageChangesButton
          changes={changes}
          check={checkSelection}
          disabledReason={changes.length === 0 ? 'Select differences that can be promoted.' : null}
        />
      </div>
      <DifferenceTable
        rows={rows}
        names={{ source: source.name, target: name }}
        selection={{ selected, onChange: setSelected }}
        empty={
          <EmptyState
            title={
              differences.length === 0
                ? 'No differences'
                : `The filters hide ${plural(differences.length, 'difference')}`
            }
          />
        }
      />
    </>
  )
}

function isClusterWide({ kind, change }: ClusterDifference): boolean {
  return (
    kind === 'broker' ||
    kind === 'registry' ||
    (change?.type === 'quota' && Object.values(change.entity).every((name) => name === null))
  )
}

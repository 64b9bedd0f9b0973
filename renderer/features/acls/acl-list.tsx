import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { useMemo, useRef, useState } from 'react'
import type { Acl, ListedAcls } from '#contract/acls'
import { useClient } from '../../bridge/client-context.tsx'
import { aclQueries } from '../../domain/acl-queries.ts'
import { Age } from '../../domain/age.tsx'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { errorMessage } from '../../domain/describe-error.tsx'
import { useGuardedAction } from '../../domain/guarded-action.tsx'
import { formatInteger, plural } from '../../lib/format-number.ts'
import { usePageState } from '../../navigation/page-state.ts'
import { useFilterText } from '../../navigation/use-filter-text.ts'
import { Button } from '../../ui/button.tsx'
import { DataTable, type DataTableHandle } from '../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { FilterBox } from '../../ui/filter-box.tsx'
import { Segmented } from '../../ui/segmented.tsx'
import { StatusScope } from '../../ui/slots.tsx'
import { type AclRow, matchingAclRows, toAclRows } from './acl-row.ts'
import { aclColumns } from './columns.tsx'
import { DecisionSteps } from './decision-steps.tsx'
import { DeleteDialog } from './delete-dialog.tsx'
import { AclMatrix } from './matrix/acl-matrix.tsx'
import { checkFormFromAcl, EMPTY_CHECK_FORM, parseCheckForm } from './permission-check.ts'
import { PermissionCheckBar } from './permission-check-bar.tsx'
import { reversalOf } from './reversal.ts'
import { ReversalButton } from './reversal-button.tsx'
import { SelectionActions } from './selection-actions.tsx'

const CHECK_DEBOUNCE_MS = 200
const NO_ACLS: readonly Acl[] = []
const NO_SELECTION: ReadonlySet<string> = new Set()

export interface AclListProps {
  /** Undefined while the ACLs are loading. */
  readonly listing: ListedAcls | undefined
  readonly isMatrix: boolean
  readonly principals: readonly string[]
  readonly updatedAtMs: number
}

/** Shows the permission check, and the ACLs as a matrix or as a list by principal or resource. */
export function AclList({ listing, isMatrix, principals, updatedAtMs }: AclListProps) {
  const acls = listing?.acls
  const [order, setOrder] = usePageState<keyof typeof aclColumns>('order', 'principal')
  const [filter, setFilter] = useFilterText()
  const [selected, setSelected] = usePageState('selected', NO_SELECTION)
  const [aclsToDelete, setAclsToDelete] = useState(NO_ACLS)
  const [draft, setDraft] = usePageState('question', EMPTY_CHECK_FORM)
  const [debouncedDraft] = useDebouncedValue(draft, CHECK_DEBOUNCE_MS)
  const question = parseCheckForm(debouncedDraft)
  const checkQuery = useQuery({
    ...aclQueries.ask(useClient(), useConnectionId(), question),
    placeholderData: (before) => before,
  })
  const result = question === null ? undefined : checkQuery.data
  const { readOnlyReason } = useGuardedAction()
  const table = useRef<DataTableHandle>(null)
  const all = useMemo(() => toAclRows(acls ?? NO_ACLS), [acls])
  const rows = useMemo(() => matchingAclRows(all, filter), [all, filter])
  const selectedAcls = rows.filter(({ key }) => selected.has(key)).flatMap((row) => row.acls)
  const reversal = result === undefined ? null : reversalOf(result.question, result.answer)

  return (
    <>
      <PermissionCheckBar
        draft={draft}
        onChange={setDraft}
        principals={principals}
        result={result}
        problem={question !== null && checkQuery.isError ? errorMessage(checkQuery.error) : null}
      >
        <ReversalButton reversal={reversal} />
      </PermissionCheckBar>
      <div className="acl-panes">
        {isMatrix && listing !== undefined && listing.acls.length > 0 ? (
          <AclMatrix listing={listing} draft={draft} onAsk={setDraft} onDelete={setAclsToDelete} />
        ) : (
          <div className="acl-table">
            <div className="list-head">
              <div className="list-row acl-toolbar">
                <FilterBox
                  label="Filter ACLs"
                  placeholder="Principal or resource"
                  width={240}
                  value={filter}
                  onChange={setFilter}
                  onFocusRows={() => table.current?.focus()}
                />
                {selectedAcls.length === 0 ? (
                  <Segmented
                    label="Order of the ACLs"
                    value={order}
                    onChange={setOrder}
                    options={[
                      { value: 'principal', label: 'By principal' },
                      { value: 'resource', label: 'By resource' },
                    ]}
                  />
                ) : (
                  <SelectionActions
                    acls={selectedAcls}
                    onDelete={() => setAclsToDelete(selectedAcls)}
                    onClear={() => setSelected(NO_SELECTION)}
                  />
                )}
              </div>
            </div>
            <DataTable
              key={order}
              ref={table}
              label="ACLs"
              rows={rows}
              rowKey={({ key }) => key}
              columns={aclColumns[order]}
              storageKey={`acls.${order}`}
              defaultSort={{ columnId: order, isDescending: false }}
              isLoading={acls === undefined}
              empty={<NoAcls isFiltered={filter !== ''} onClear={() => setFilter('')} />}
              onOpen={(row) => setDraft(checkFormFromAcl(row.acls[0]))}
              rowMenu={(row) => [
                {
                  id: 'ask',
                  label: 'Check this permission',
                  onSelect: () => setDraft(checkFormFromAcl(row.acls[0])),
                },
                'divider',
                {
                  id: 'delete',
                  label: 'Delete…',
                  isDanger: true,
                  disabledReason: readOnlyReason,
                  onSelect: () => setAclsToDelete(row.acls),
                },
              ]}
              selection={{ selected, onChange: setSelected }}
            />
          </div>
        )}
        {result !== undefined && <DecisionSteps {...result} acls={acls ?? NO_ACLS} reversal={reversal} />}
      </div>
      {updatedAtMs > 0 && (
        <StatusBarSummary shown={isMatrix ? all : rows} all={all} updatedAtMs={updatedAtMs} />
      )}
      {aclsToDelete.length > 0 && (
        <DeleteDialog
          acls={aclsToDelete}
          onClose={() => setAclsToDelete(NO_ACLS)}
          onDeleted={() => setSelected(NO_SELECTION)}
        />
      )}
    </>
  )
}

function StatusBarSummary(props: {
  readonly shown: readonly AclRow[]
  readonly all: readonly AclRow[]
  readonly updatedAtMs: number
}) {
  const countOf = (rows: readonly AclRow[]) => rows.reduce((sum, { acls }) => sum + acls.length, 0)
  const total = countOf(props.all)
  const visibleCount = countOf(props.shown)
  return (
    <StatusScope>
      <span>
        {visibleCount === total
          ? plural(total, 'ACL')
          : `${formatInteger(visibleCount)} of ${plural(total, 'ACL')}`}
      </span>
      <Age atMs={props.updatedAtMs} />
    </StatusScope>
  )
}

function NoAcls({ isFiltered, onClear }: { readonly isFiltered: boolean; readonly onClear: () => void }) {
  if (isFiltered)
    return (
      <EmptyState
        title="No ACL matches this filter"
        action={<Button onClick={onClear}>Clear filter</Button>}
      />
    )
  return (
    <EmptyState title="No ACLs">
      Only super users may use this cluster. Add the ACLs that a producer or a consumer needs.
    </EmptyState>
  )
}

import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { useMemo, useRef, useState } from 'react'
import { formatInteger, plural } from '#broker/data'
import type { Acl, ListedAcls } from '#contract/kafka/acls'
import type { Role } from '#contract/kafka/roles'
import { useClient } from '../../bridge/client-context.tsx'
import { aclQueries } from '../../domain/acls/acl-queries.ts'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { Age } from '../../domain/values/age.tsx'
import { usePageState } from '../../navigation/page-state.ts'
import { useFilterText } from '../../navigation/use-filter-text.ts'
import { Button } from '../../ui/button.tsx'
import { DataTable, type DataTableHandle } from '../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { FilterBox } from '../../ui/fields/filter-box.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { StatusBarText } from '../../ui/layout/slots.tsx'
import { type AclRow, matchingAclRows, toAclRows } from './acl-row.ts'
import { aclColumns, roleColumn } from './columns.tsx'
import { DecisionSteps } from './decision-steps.tsx'
import { DeleteDialog } from './delete-dialog.tsx'
import { AclMatrix } from './matrix/acl-matrix.tsx'
import { checkFormFromAcl, EMPTY_CHECK_FORM, parseCheckForm } from './permission-check.ts'
import { PermissionCheckBar } from './permission-check-bar.tsx'
import { findReversal } from './reversal.ts'
import { ReversalButton } from './reversal-button.tsx'
import { SelectionActions } from './selection-actions.tsx'

const CHECK_DEBOUNCE_MS = 200
const NO_ACLS: readonly Acl[] = []
const NO_SELECTION: ReadonlySet<string> = new Set()

export interface AclListProps {
  /** Undefined while the ACLs are loading. */
  readonly listing: ListedAcls | undefined
  readonly roles: readonly Role[] | undefined
  readonly isMatrix: boolean
  readonly principals: readonly string[]
  readonly updatedAtMs: number
}

/**
 * Shows the permission check form above the ACLs. The ACLs appear either as a matrix or as a list ordered by principal
 * or resource.
 */
export function AclList({ listing, roles, isMatrix, principals, updatedAtMs }: AclListProps) {
  const acls = listing?.acls
  const [order, setOrder] = usePageState<keyof typeof aclColumns>('order', 'principal')
  const [filter, setFilter] = useFilterText()
  const [selectedKeys, setSelectedKeys] = usePageState('selected', NO_SELECTION)
  const [aclsToDelete, setAclsToDelete] = useState(NO_ACLS)
  const [checkForm, setCheckForm] = usePageState('question', EMPTY_CHECK_FORM)
  const [debouncedCheckForm] = useDebouncedValue(checkForm, CHECK_DEBOUNCE_MS)
  const checkRequest = parseCheckForm(debouncedCheckForm)
  const checkQuery = useQuery({
    ...aclQueries.checkAccess(useClient(), useConnectionId(), checkRequest),
    placeholderData: (previousData) => previousData,
  })
  const checkResult = checkRequest === null ? undefined : checkQuery.data
  const { readOnlyReason } = useGuardedAction()
  const tableRef = useRef<DataTableHandle>(null)
  const allRows = useMemo(() => toAclRows(acls ?? NO_ACLS, roles), [acls, roles])
  const rows = useMemo(() => matchingAclRows(allRows, filter), [allRows, filter])
  const selectedAcls = rows.filter(({ key }) => selectedKeys.has(key)).flatMap((row) => row.acls)
  const reversal = checkResult === undefined ? null : findReversal(checkResult.question, checkResult.answer)

  return (
    <>
      <PermissionCheckBar
        draft={checkForm}
        onChange={setCheckForm}
        principals={principals}
        result={checkResult}
        problem={checkRequest !== null && checkQuery.isError ? errorMessage(checkQuery.error) : null}
      >
        <ReversalButton reversal={reversal} />
      </PermissionCheckBar>
      <div className="fill-row">
        {isMatrix && listing !== undefined && listing.acls.length > 0 ? (
          <AclMatrix listing={listing} draft={checkForm} onCheck={setCheckForm} onDelete={setAclsToDelete} />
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
                  onFocusRows={() => tableRef.current?.focus()}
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
                    onClear={() => setSelectedKeys(NO_SELECTION)}
                  />
                )}
              </div>
            </div>
            <DataTable
              key={order}
              ref={tableRef}
              label="ACLs"
              rows={rows}
              rowKey={({ key }) => key}
              columns={roles?.length ? [...aclColumns[order], roleColumn] : aclColumns[order]}
              storageKey={`acls.${order}`}
              defaultSort={{ columnId: order, isDescending: false }}
              isLoading={acls === undefined}
              empty={
                filter === '' && listing?.caveats.length ? (
                  <EmptyState title="No ACLs that Loupe can show" />
                ) : (
                  <NoAcls isFiltered={filter !== ''} onClear={() => setFilter('')} />
                )
              }
              onOpen={(row) => setCheckForm(checkFormFromAcl(row.acls[0]))}
              rowMenu={(row) => [
                {
                  id: 'ask',
                  label: 'Check this permission',
                  onSelect: () => setCheckForm(checkFormFromAcl(row.acls[0])),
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
              selection={{ selected: selectedKeys, onChange: setSelectedKeys }}
            />
          </div>
        )}
        {checkResult !== undefined && (
          <DecisionSteps {...checkResult} acls={acls ?? NO_ACLS} reversal={reversal} />
        )}
      </div>
      {updatedAtMs > 0 && (
        <StatusBarSummary
          visibleRows={isMatrix ? allRows : rows}
          allRows={allRows}
          updatedAtMs={updatedAtMs}
        />
      )}
      {aclsToDelete.length > 0 && (
        <DeleteDialog
          acls={aclsToDelete}
          onClose={() => setAclsToDelete(NO_ACLS)}
          onDeleted={() => setSelectedKeys(NO_SELECTION)}
        />
      )}
    </>
  )
}

function StatusBarSummary(props: {
  readonly visibleRows: readonly AclRow[]
  readonly allRows: readonly AclRow[]
  readonly updatedAtMs: number
}) {
  const countAcls = (rows: readonly AclRow[]) => rows.reduce((sum, { acls }) => sum + acls.length, 0)
  const total = countAcls(props.allRows)
  const visibleCount = countAcls(props.visibleRows)
  return (
    <StatusBarText>
      <span>
        {visibleCount === total
          ? plural(total, 'ACL')
          : `${formatInteger(visibleCount)} of ${plural(total, 'ACL')}`}
      </span>
      <Age atMs={props.updatedAtMs} />
    </StatusBarText>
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
      By default, only super users can use a cluster that has no ACLs. Add the ACLs that a producer or a
      consumer needs.
    </EmptyState>
  )
}

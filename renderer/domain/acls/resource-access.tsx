import { useQuery } from '@tanstack/react-query'
import { formatInteger } from '#broker/data'
import {
  ACL_WILDCARD,
  aclText,
  listPrincipals,
  MAX_MATRIX_CELLS,
  type MatrixRow,
  type OperationDecision,
  toKafkaCliName,
} from '#contract/kafka/acls'
import { useClient } from '../../bridge/client-context.tsx'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Badge } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { DataTable } from '../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { Name } from '../../ui/name/name.tsx'
import { Notice } from '../../ui/notice.tsx'
import { useConnectionId } from '../connection/connection-context.tsx'
import { QueryFailure } from '../requests/describe-error.tsx'
import { aclQueries } from './acl-queries.ts'
import { MissingPermissionNotice, NoAuthorizerNotice } from './acl-states.tsx'

/** The Access tab: each principal's permissions on a topic or group, and the ACLs that allow or deny them. */
export function ResourceAccess({ type, name }: { readonly type: 'TOPIC' | 'GROUP'; readonly name: string }) {
  const client = useClient()
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const aclListQuery = useQuery(aclQueries.list(client, connectionId))
  const principals =
    aclListQuery.data?.state === 'listed'
      ? [...new Set(['User:*', ...listPrincipals(aclListQuery.data)])]
      : []
  const matrixQuery = useQuery({
    ...aclQueries.matrix(client, connectionId, {
      resourceType: type,
      names: [name],
      principals: principals.slice(0, MAX_MATRIX_CELLS),
      host: ACL_WILDCARD,
    }),
    enabled: principals.length > 0,
  })
  if (aclListQuery.data?.state === 'denied') return <MissingPermissionNotice resourceLabel="ACLs" />
  if (aclListQuery.data?.state === 'no-authorizer') return <NoAuthorizerNotice />
  const failedQuery = [aclListQuery, matrixQuery].find(({ data, isError }) => isError && data === undefined)
  if (failedQuery !== undefined) return <QueryFailure what="ACLs" query={failedQuery} />
  return (
    <>
      {principals.length > MAX_MATRIX_CELLS && (
        <Notice>Only the first {formatInteger(MAX_MATRIX_CELLS)} principals are checked.</Notice>
      )}
      <DataTable
        label="Access"
        rows={
          matrixQuery.data?.rows.filter(({ isSuperUser, cells }) => isSuperUser || cells.flat().length > 0) ??
          []
        }
        rowKey={({ principal }) => principal}
        columns={COLUMNS}
        storageKey="access"
        defaultSort={{ columnId: 'principal', isDescending: false }}
        isLoading={matrixQuery.isPending}
        onOpen={({ principal }) => openPage(routes.acls(connectionId, { view: 'acls', q: principal }))}
        empty={
          <EmptyState
            title={`No ACL applies to ${name}`}
            action={
              <Button onClick={() => openPage(routes.acls(connectionId, { dialog: 'add' }))}>New ACLs</Button>
            }
          >
            By default, only super users can access a resource that has no ACLs.
          </EmptyState>
        }
      />
    </>
  )
}

/** Describes the ACL that allows or denies an operation, for example `Allow Read on topics orders*, from any host`. */
export function grantReason({ acl }: OperationDecision): string {
  return acl === null
    ? 'The resource has no ACLs, so all users have access'
    : `${toKafkaCliName(acl.permission)} ${aclText(acl)}${acl.principal === 'User:*' ? ', for all users' : ''}`
}

const formatOperations = ({ cells }: MatrixRow, isAllowed: boolean) =>
  cells
    .flat()
    .filter((grant) => grant.isAllowed === isAllowed)
    .map(({ operation }) => toKafkaCliName(operation))
    .join(', ')
const renderTextCell = (text: string) => (
  <span className="truncate" title={text}>
    {text}
  </span>
)

const COLUMNS: readonly Column<MatrixRow>[] = [
  {
    id: 'principal',
    header: 'Principal',
    width: 200,
    nameOf: ({ principal }) => principal,
    isAlwaysVisible: true,
    sortBy: ({ principal }) => principal,
    cell: ({ principal }) => <Name text={principal} />,
  },
  {
    id: 'allowed',
    header: 'Allowed',
    width: 220,
    isAlwaysVisible: true,
    cell: (row) => renderTextCell(row.isSuperUser ? 'Everything' : formatOperations(row, true)),
  },
  {
    id: 'denied',
    header: 'Denied',
    width: 140,
    isAlwaysVisible: true,
    cell: (row) =>
      formatOperations(row, false) !== '' && <Badge tone="bad">{formatOperations(row, false)}</Badge>,
  },
  {
    id: 'reason',
    header: 'Reason',
    width: 400,
    minWidth: 200,
    isFlexible: true,
    cell: ({ isSuperUser, cells }) =>
      renderTextCell(isSuperUser ? 'Super user' : [...new Set(cells.flat().map(grantReason))].join('; ')),
  },
]

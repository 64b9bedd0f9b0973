import { useDebouncedValue } from '@mantine/hooks'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import { z } from 'zod'
import { plural } from '#broker/data'
import {
  ACL_WILDCARD,
  type Acl,
  CLUSTER_RESOURCE_NAME,
  type ListedAcls,
  listPrincipals,
  MAX_MATRIX_CELLS,
  resourceNoun,
} from '#contract/kafka/acls'
import { isPlumbing } from '#contract/kafka/topics'
import { useClient } from '../../../bridge/client-context.tsx'
import { aclQueries } from '../../../domain/acls/acl-queries.ts'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { QueryFailure } from '../../../domain/requests/describe-error.tsx'
import { groupQueries, topicQueries } from '../../../domain/requests/queries.ts'
import { useSearchState } from '../../../navigation/navigation.tsx'
import { useFilterText } from '../../../navigation/use-filter-text.ts'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { FilterBox } from '../../../ui/fields/filter-box.tsx'
import { Segmented } from '../../../ui/fields/segmented.tsx'
import { Skeleton } from '../../../ui/skeleton.tsx'
import { FindingList } from './finding-list.tsx'
import { findAclProblems } from './findings.ts'
import { filterAxes, orderAxes } from './matrix-axes.ts'
import { MatrixGrid, type MatrixGridProps } from './matrix-grid.tsx'
import './matrix.css'
import { Notice } from '../../../ui/notice.tsx'

const MAX_COLUMNS = 30
const MAX_ROWS = MAX_MATRIX_CELLS / MAX_COLUMNS
const DEBOUNCE_MS = 200

const SearchParams = z.object({
  type: z.enum(['TOPIC', 'GROUP', 'TRANSACTIONAL_ID', 'CLUSTER']).catch('TOPIC'),
})

export interface AclMatrixProps extends Pick<MatrixGridProps, 'draft' | 'onCheck'> {
  readonly listing: ListedAcls
  readonly onDelete: (acls: readonly Acl[]) => void
}

/** A permission matrix for one resource type, with warnings about problematic ACLs. */
export function AclMatrix({ listing, draft, onCheck, onDelete }: AclMatrixProps) {
  const client = useClient()
  const connectionId = useConnectionId()
  const [{ type }, setSearch] = useSearchState(SearchParams)
  const [filter, setFilter] = useFilterText()
  const [appliedFilter] = useDebouncedValue(filter, DEBOUNCE_MS)
  const [host] = useDebouncedValue(draft.host.trim() || ACL_WILDCARD, DEBOUNCE_MS)
  const { data: topics, isLoading: isLoadingTopics } = useQuery({
    ...topicQueries.list(client, connectionId),
    select: (allTopics) =>
      allTopics.toSorted((a, b) => Number(isPlumbing(a)) - Number(isPlumbing(b))).map(({ name }) => name),
  })
  const groupsQuery = useQuery({ ...groupQueries.list(client, connectionId), enabled: type === 'GROUP' })
  const groups = groupsQuery.data?.groups
  const isLoadingNames = type === 'TOPIC' ? isLoadingTopics : groupsQuery.isLoading
  const users = useQuery(aclQueries.users(client, connectionId)).data
  const findings = useMemo(
    () => findAclProblems(listing, { topics, users: users?.map(({ name }) => name) }),
    [listing, topics, users],
  )
  const { names, principals } = useMemo(() => {
    const namesByResourceType = {
      TOPIC: topics,
      GROUP: groups
        ?.toSorted((a, b) => Number(a.owner?.isInternal === true) - Number(b.owner?.isInternal === true))
        .map(({ groupId }) => groupId),
      CLUSTER: [CLUSTER_RESOURCE_NAME],
      TRANSACTIONAL_ID: listing.acls
        .filter(({ resourceType }) => resourceType === type)
        .map(({ resourceName }) => resourceName),
    }
    const sortedNames = [...new Set(namesByResourceType[type])]
      .filter(Boolean)
      .sort((a, b) => Number(a.startsWith('_')) - Number(b.startsWith('_')))
    const axes = filterAxes({ names: sortedNames, principals: listPrincipals(listing) }, appliedFilter)
    return orderAxes(
      axes,
      listing.acls.filter(({ resourceType }) => resourceType === type),
    )
  }, [listing, topics, groups, type, appliedFilter])
  const matrixQuery = useQuery({
    ...aclQueries.matrix(client, connectionId, {
      resourceType: type,
      host,
      names: names.slice(0, MAX_COLUMNS),
      principals: principals.slice(0, MAX_ROWS),
    }),
    placeholderData: keepPreviousData,
  })
  const noun = resourceNoun(type)
  const isCut = names.length > MAX_COLUMNS || principals.length > MAX_ROWS
  return (
    <div className="acl-table">
      <div className="list-head">
        <div className="list-row acl-toolbar">
          <FilterBox
            label="Filter the matrix"
            placeholder={`Principal or ${noun}`}
            width={240}
            value={filter}
            onChange={setFilter}
          />
          <Segmented
            label="Resource type"
            value={type}
            onChange={(next) => setSearch({ type: next })}
            options={[
              { value: 'TOPIC', label: 'Topics' },
              { value: 'GROUP', label: 'Groups' },
              { value: 'TRANSACTIONAL_ID', label: 'Transactional ids' },
              { value: 'CLUSTER', label: 'Cluster' },
            ]}
          />
        </div>
      </div>
      {isCut && (
        <Notice tone="neutral">
          The matrix shows {Math.min(MAX_ROWS, principals.length)} of {plural(principals.length, 'principal')}{' '}
          and {Math.min(MAX_COLUMNS, names.length)} of {plural(names.length, noun)}. Use the filter to see the
          others.
        </Notice>
      )}
      {matrixQuery.data === undefined || isLoadingNames ? (
        matrixQuery.isError ? (
          <QueryFailure what="The matrix" query={matrixQuery} />
        ) : (
          <p className="acl-legend">
            <Skeleton width={320} />
          </p>
        )
      ) : names.length === 0 ? (
        <EmptyState title={filter === '' ? `No ${noun}s` : `No principal or ${noun} matches this filter`} />
      ) : (
        <MatrixGrid
          {...matrixQuery.data}
          isIncomplete={isCut || listing.caveats.length > 0}
          draft={draft}
          onCheck={onCheck}
        />
      )}
      <FindingList findings={findings} onDelete={onDelete} />
    </div>
  )
}

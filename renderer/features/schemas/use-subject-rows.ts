/** The rows of the subject list: filtered by name, field, id and type, and sorted. */
import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import {
  MAX_DESCRIBED_SUBJECTS,
  type SchemaType,
  type SubjectDetails,
  type SubjectSummary,
} from '#contract/kafka/schemas'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { type StatsSource, type StatsView, useBatchedStats } from '../../domain/lists/use-batched-stats.ts'
import { schemaQueries } from '../../domain/requests/queries.ts'
import type { Sort } from '../../ui/data-table/columns.ts'
import { useSortedRows } from '../../ui/data-table/use-sorted-rows.ts'
import { subjectColumns } from './columns.tsx'
import { subjectQueries } from './queries.ts'
import { countSubjectsByType, filterSubjectRows, type SubjectRow, type TypeCounts } from './subject-row.ts'

/** Maximum number of subjects in one request for details. */
const MAX_SUBJECTS_PER_REQUEST = 1_000
/**
 * If the registry has at most this many subjects, the summary of every subject is loaded, so that the type filter can
 * show counts.
 */
const LOAD_ALL_THRESHOLD = 400
/** Sorting by one of these columns needs the details of every subject. */
const DETAIL_COLUMN_IDS = ['compatibility', 'topics']
const NO_NAMES: readonly string[] = []
const VISIBLE_MAX_AGE_MS = 10_000
const SEARCH_DELAY_MS = 250

export interface SubjectFilter {
  readonly text: string
  /** Null shows all types. */
  readonly type: SchemaType | null
}

export interface SubjectRows {
  readonly rows: readonly SubjectRow[]
  /** Null until the summaries of all subjects are loaded. */
  readonly counts: TypeCounts | null
  readonly stats: StatsView<SubjectDetails>
  /** True while the search for field names and schema ids is running. */
  readonly isSearching: boolean
  /** Why only the names of the subjects were searched, or null. */
  readonly searchError: Error | null
}

export function useSubjectRows(options: {
  readonly subjects: readonly string[]
  readonly visibleNames: readonly string[]
  readonly selectedNames: ReadonlySet<string>
  readonly filter: SubjectFilter
  readonly sort: Sort | null
}): SubjectRows {
  const { subjects, visibleNames, selectedNames, filter, sort } = options
  const client = useClient()
  const connectionId = useConnectionId()
  const source = useMemo(
    (): StatsSource<SubjectDetails> => ({
      queryKey: [...schemaQueries.all(connectionId), 'all-details'],
      maxBatchSize: MAX_SUBJECTS_PER_REQUEST,
      visibleMaxAgeMs: VISIBLE_MAX_AGE_MS,
      fetchStats: (names, signal) => client.schemas.details({ connectionId, subjects: names }, { signal }),
      nameOf: ({ subject }) => subject,
    }),
    [client, connectionId],
  )
  const summarySource = useMemo(
    (): StatsSource<SubjectSummary> => ({
      queryKey: [...schemaQueries.all(connectionId), 'all-summaries'],
      maxBatchSize: MAX_DESCRIBED_SUBJECTS,
      visibleMaxAgeMs: VISIBLE_MAX_AGE_MS,
      fetchStats: (names, signal) =>
        client.schemas.summaries(
          { connectionId, subjects: names, withVersionCount: true, withCompatibility: false },
          { signal },
        ),
      nameOf: ({ subject }) => subject,
    }),
    [client, connectionId],
  )
  // The actions for a selection need the details of its rows.
  const namesInUse = useMemo(
    () => [...new Set([...visibleNames, ...subjects.filter((subject) => selectedNames.has(subject))])],
    [visibleNames, selectedNames, subjects],
  )
  const sortsByDetails = DETAIL_COLUMN_IDS.includes(sort?.columnId ?? '')
  const details = useBatchedStats(source, {
    visibleNames: selectedNames.size === 0 ? visibleNames : namesInUse,
    allNames: subjects,
    needsAllRows: sortsByDetails,
  })
  const summaries = useBatchedStats(summarySource, {
    visibleNames: NO_NAMES,
    allNames: subjects,
    needsAllRows:
      subjects.length <= LOAD_ALL_THRESHOLD ||
      filter.type !== null ||
      (sort !== null && sort.columnId !== 'subject' && !sortsByDetails),
  })
  const stats = {
    ...details,
    error: details.error ?? summaries.error,
    isLoadingAll: details.isLoadingAll || summaries.isLoadingAll,
  }
  const text = filter.text.trim()
  const [debouncedText] = useDebouncedValue(text, SEARCH_DELAY_MS)
  const searchQuery = useQuery(subjectQueries.search(client, connectionId, debouncedText))
  const matches = debouncedText === text ? searchQuery.data : undefined
  const allRows = useMemo(
    () =>
      subjects.map((subject): SubjectRow => {
        const [detail, summary] = [details.statsByName.get(subject), summaries.statsByName.get(subject)]
        const isSummaryNewer = (summary?.readAtMs ?? 0) > (detail?.readAtMs ?? 0)
        return { subject, summary: (isSummaryNewer ? summary : detail)?.stats, details: detail?.stats }
      }),
    [subjects, details.statsByName, summaries.statsByName],
  )
  const sortedRows = useSortedRows(allRows, subjectColumns, sort)
  const rows = useMemo(
    () => filterSubjectRows(sortedRows, { text, type: filter.type, matches: matches ?? [] }),
    [sortedRows, text, filter.type, matches],
  )
  const counts = useMemo(() => countSubjectsByType(allRows), [allRows])
  return {
    rows,
    counts,
    stats,
    isSearching: text !== '' && matches === undefined && !searchQuery.isError,
    searchError: searchQuery.error,
  }
}

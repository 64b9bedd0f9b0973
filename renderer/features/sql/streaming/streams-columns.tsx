/** The columns of the lists on the page Streams. */

import { type Figure, numberOf } from '#contract/figure'
import type { KsqlQuery, KsqlSource } from '#contract/kafka/ksql'
import { queryNameOf } from '#contract/kafka/ksql'
import { findQueryProblem } from '#logic/health/workload-problems'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { TopicLink } from '../../../domain/topics/topic-link.tsx'
import { LagBadge } from '../../../domain/values/figure-value.tsx'
import { Bytes, Count, Rate } from '../../../domain/values/values.tsx'
import { PageLink } from '../../../navigation/navigation.tsx'
import { routes } from '../../../navigation/routes.ts'
import { StateDot, type StateDotProps } from '../../../ui/badge.tsx'
import type { Column } from '../../../ui/data-table/columns.ts'
import { nameColumn } from '../../../ui/data-table/name-column.tsx'
import { textColumn } from '../../../ui/data-table/text-column.tsx'
import { Name } from '../../../ui/name/name.tsx'

export const QUERY_STATES: Readonly<Record<KsqlQuery['state'], StateDotProps>> = {
  starting: { tone: 'busy', label: 'Starting' },
  running: { tone: 'good', label: 'Running' },
  paused: { tone: 'unknown', label: 'Paused' },
  stopped: { tone: 'unknown', label: 'Not running' },
  failed: { tone: 'bad', label: 'Failed' },
}

function QueryLink({ id, sink }: KsqlQuery) {
  return (
    <PageLink className="object-link name-link" title={id} to={routes.streamQuery(useConnectionId(), id)}>
      <Name text={queryNameOf({ id, sink })} />
    </PageLink>
  )
}

function numberColumn(
  header: string,
  field: 'recordsPerSec' | 'stateBytes' | 'errorCount' | 'lateCount',
  Value: typeof Count,
): Column<KsqlQuery> {
  return {
    id: field,
    header,
    width: 96,
    isNumeric: true,
    cell: (row) => <Value value={row[field]} />,
    sortBy: (row) => row[field],
  }
}

export const QUERY_COLUMNS: readonly Column<KsqlQuery & { readonly lag: Figure | null }>[] = [
  nameColumn<KsqlQuery>('Query', queryNameOf, {
    width: 200,
    cell: (query) => <QueryLink {...query} />,
    isAlwaysVisible: true,
  }),
  {
    id: 'state',
    header: 'State',
    width: 130,
    priority: 3,
    cell: (query) => (
      <StateDot {...((query.state === 'running' && findQueryProblem(query)) || QUERY_STATES[query.state])} />
    ),
    sortBy: ({ state }) => state,
  },
  { ...numberColumn('Rate', 'recordsPerSec', Rate), hint: 'Records written per second' },
  {
    id: 'lagRecords',
    header: 'Lag',
    width: 96,
    isNumeric: true,
    cell: ({ lag }) => <LagBadge value={lag} />,
    sortBy: ({ lag }) => numberOf(lag),
    hint: 'The lag of the query’s consumer group',
    priority: 2,
  },
  {
    ...numberColumn('State size', 'stateBytes', Bytes),
    hint: 'An estimate of the memory for tables, windows and joins',
  },
  { ...numberColumn('Late', 'lateCount', Count), hint: 'Records dropped as late since the query started' },
  {
    ...numberColumn('Errors', 'errorCount', Count),
    hint: 'Record errors since the query started',
    priority: 1,
  },
  {
    id: 'sources',
    header: 'Reads',
    width: 240,
    nameOf: ({ sources }) => sources.join(', '),
    sortBy: ({ sources }) => sources.join(', '),
    cell: ({ sources }) => <Name text={sources.join(', ')} />,
  },
]

export const SOURCE_COLUMNS: readonly Column<KsqlSource>[] = [
  nameColumn('Name', ({ name }) => name, { width: 200, isAlwaysVisible: true }),
  {
    id: 'topic',
    header: 'Topic',
    width: 260,
    nameOf: ({ topic }) => topic,
    cell: ({ topic }) => <TopicLink name={topic} />,
    sortBy: ({ topic }) => topic,
  },
  textColumn('Format', ({ format, isWindowed }) => (isWindowed ? `${format}, windowed` : format), {
    width: 150,
    isData: true,
  }),
  textColumn('Columns', ({ columns }) => columns.map(({ name }) => name).join(', '), {
    width: 140,
    isFlexible: true,
    isData: true,
  }),
]

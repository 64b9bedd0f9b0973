import type { ReactNode } from 'react'
import { formatInteger, plural } from '#broker/data'
import type { SubjectDetails } from '#contract/kafka/schemas'
import { SubjectLink, TopicLink } from '../../domain/topics/topic-link.tsx'
import { MissingValue } from '../../domain/values/values.tsx'
import { Badge, StateDot } from '../../ui/badge.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { Skeleton } from '../../ui/skeleton.tsx'
import { levelLabel, TYPE_LABELS } from './schema-text.ts'
import type { SubjectRow } from './subject-row.ts'

export const subjectColumns: readonly Column<SubjectRow>[] = [
  {
    id: 'subject',
    header: 'Subject',
    width: 260,
    nameOf: ({ subject }) => subject,
    isAlwaysVisible: true,
    sortBy: ({ subject }) => subject,
    cell: ({ subject, match, details }) => (
      <span className="row">
        <SubjectLink subject={subject} />
        {match !== undefined && <span className="muted truncate">{match}</span>}
        {details?.isDeleted === true && <Badge title="All versions are soft-deleted">deleted</Badge>}
      </span>
    ),
  },
  {
    id: 'type',
    header: 'Type',
    width: 76,
    priority: 3,
    sortBy: ({ summary }) => summary?.type ?? null,
    cell: (row) => <LoadedCell value={row.summary}>{({ type }) => TYPE_LABELS[type]}</LoadedCell>,
  },
  {
    id: 'versions',
    header: 'Versions',
    width: 76,
    priority: 2,
    isNumeric: true,
    sortBy: ({ summary }) => summary?.versionCount ?? null,
    cell: (row) => (
      <LoadedCell value={row.summary}>
        {({ versionCount }) => (versionCount === null ? <MissingValue /> : formatInteger(versionCount))}
      </LoadedCell>
    ),
  },
  {
    id: 'compatibility',
    header: 'Compatibility',
    hint: 'Subjects without their own level use the registry default, which is shown in grey',
    width: 170,
    priority: 1,
    sortBy: ({ details }) => details?.compatibility ?? null,
    cell: (row) => (
      <LoadedCell value={row.details}>{(details) => <CompatibilityCell details={details} />}</LoadedCell>
    ),
  },
  {
    id: 'topics',
    header: 'Topics',
    hint: 'Topics that map to this subject under the default naming strategy (TopicNameStrategy)',
    width: 240,
    minWidth: 190,
    besideName: 28,
    nameOf: ({ details }) => details?.topics[0],
    sortBy: ({ details }) => details?.topics[0] ?? null,
    cell: (row) => (
      <LoadedCell value={row.details}>{(details) => <UsageCell details={details} />}</LoadedCell>
    ),
  },
  {
    id: 'id',
    header: 'Last id',
    hint: 'Schema id of the latest version',
    width: 72,
    isNumeric: true,
    sortBy: ({ summary }) => summary?.latestId ?? null,
    cell: (row) => (
      <LoadedCell value={row.summary}>
        {({ latestId }) => (latestId > 0 ? <span className="mono">{latestId}</span> : <MissingValue />)}
      </LoadedCell>
    ),
  },
]

function LoadedCell<Value>(props: {
  readonly value: Value | undefined
  readonly children: (value: Value) => ReactNode
}) {
  return props.value === undefined ? <Skeleton width={48} height={8} /> : props.children(props.value)
}

/** The effective compatibility level, or the reason why the subject cannot be read. */
function CompatibilityCell({ details }: { readonly details: SubjectDetails }) {
  if (details.error !== null) {
    return (
      <span className="subject-error" title={details.error}>
        <StateDot tone="bad" label={details.error} />
      </span>
    )
  }
  const label = levelLabel(details.compatibility)
  return details.isCompatibilityInherited ? (
    <span className="muted" title="Inherited from the registry default">
      {label}
    </span>
  ) : (
    label
  )
}

function UsageCell({ details: { topics, referencedByCount } }: { readonly details: SubjectDetails }) {
  if (topics.length === 0) {
    return referencedByCount > 0 ? (
      <span className="muted">Referenced by {plural(referencedByCount, 'schema')}</span>
    ) : (
      <MissingValue reason="no topic with a matching name" />
    )
  }
  return (
    <span className="row" title={topics.join('\n')} data-csv={topics.join(', ')}>
      <TopicLink name={topics[0] ?? ''} />
      {topics.length > 1 && <span className="muted nowrap">+{topics.length - 1}</span>}
    </span>
  )
}

import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { formatInteger, plural } from '#broker/data'
import type { SchemaVersion, SubjectDetails } from '#contract/kafka/schemas'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { GroupLink, TopicLink } from '../../domain/topics/topic-link.tsx'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Badge, StateDot } from '../../ui/badge.tsx'
import { LinkButton } from '../../ui/button.tsx'
import { Properties } from '../../ui/layout/page.tsx'
import { Section } from '../../ui/layout/section.tsx'
import { Inspector } from '../../ui/layout/slots.tsx'
import { Name } from '../../ui/name/name.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import { buildFieldRows } from './field-rows.ts'
import { subjectQueries } from './queries.ts'
import { changeLabel, levelLabel, TYPE_LABELS } from './schema-text.ts'
import type { SubjectRow } from './subject-row.ts'
import { useComparisonOptions } from './use-comparison-options.ts'
import type { SubjectActions } from './use-subject-actions.tsx'
import { VersionChanges } from './version-changes.tsx'

export interface SubjectInspectorProps {
  readonly row: SubjectRow | undefined
  readonly actions: SubjectActions
}

const MAX_LISTED_VERSIONS = 5
const MAX_LISTED_FIELDS = 40
const MAX_LISTED_USAGES = 20

/** Details of the selected subject: compatibility, versions, fields and usage. */
export function SubjectInspector({ row, actions }: SubjectInspectorProps) {
  const connectionId = useConnectionId()
  if (row === undefined) return null
  const { subject, details } = row
  return (
    <Inspector
      title={
        <span className="row">
          <span className="mono fill">{subject}</span>
          {details !== undefined && <Badge>{TYPE_LABELS[details.type]}</Badge>}
        </span>
      }
    >
      <div className="inspector-body stack subject-details">
        <div className="row">
          {(['versions', 'evolve'] as const).map((tab) => (
            <PageLink
              key={tab}
              className="button button--default button--small"
              to={routes.schema(connectionId, subject, { tab })}
            >
              {tab === 'evolve' ? 'Evolve' : 'Compare versions'}
            </PageLink>
          ))}
        </div>
        {details !== undefined && <DetailProperties details={details} actions={actions} />}
        <VersionsSection key={subject} subject={subject} />
        <UsageSection key={`users of ${subject}`} subject={subject} />
      </div>
    </Inspector>
  )
}

function DetailProperties(props: { readonly details: SubjectDetails; readonly actions: SubjectActions }) {
  const { details, actions } = props
  if (details.error !== null) return <StateDot tone="bad" label={details.error} />
  return (
    <Properties
      items={[
        [
          'Compatibility',
          <span key="level" className="row">
            <span>
              {levelLabel(details.compatibility)}
              {details.isCompatibilityInherited && details.compatibility !== null && (
                <span className="muted">, the default</span>
              )}
            </span>
            <LinkButton onClick={() => actions.openLevelDialog([details])}>Change</LinkButton>
          </span>,
        ],
        [
          'Referenced by',
          details.referencedByCount === 0 ? 'None' : plural(details.referencedByCount, 'schema'),
        ],
      ]}
    />
  )
}

function VersionsSection({ subject }: { readonly subject: string }) {
  const versionsQuery = useQuery(subjectQueries.versions(useClient(), useConnectionId(), subject))
  if (versionsQuery.isError && versionsQuery.data === undefined)
    return <p className="secondary">{errorMessage(versionsQuery.error)}</p>
  if (versionsQuery.data === undefined) return <Skeleton width="80%" />
  const [latest, previous] = versionsQuery.data
  const hiddenCount = versionsQuery.data.length - MAX_LISTED_VERSIONS
  return (
    <>
      <TableSection title="Versions">
        {versionsQuery.data.slice(0, MAX_LISTED_VERSIONS).map(({ version, id }, index) => (
          <tr key={version}>
            <th scope="row" className="nowrap">
              {version}
            </th>
            <td className="mono muted nowrap">id {id}</td>
            <td className="fill-cell">
              <VersionChanges
                subject={subject}
                from={versionsQuery.data[index + 1]?.version ?? null}
                to={version}
              />
            </td>
          </tr>
        ))}
      </TableSection>
      {hiddenCount > 0 && <p className="muted">{plural(hiddenCount, 'older version')}</p>}
      {latest !== undefined && <FieldsSection subject={subject} latest={latest} previous={previous} />}
    </>
  )
}

interface FieldsSectionProps {
  readonly subject: string
  readonly latest: SchemaVersion
  readonly previous: SchemaVersion | undefined
}

function FieldsSection({ subject, latest, previous }: FieldsSectionProps) {
  const from = previous?.version ?? null
  const input = { subject, from, to: latest.version }
  const comparisonQuery = useQuery(useComparisonOptions(input))
  if (comparisonQuery.isError) return <p className="secondary">{errorMessage(comparisonQuery.error)}</p>
  if (comparisonQuery.data === undefined) return null
  const rows = buildFieldRows(comparisonQuery.data.fields, from === null ? [] : comparisonQuery.data.changes)
  return (
    <TableSection
      title={`Fields of version ${latest.version}`}
      note={from === null ? undefined : `Since version ${from}`}
    >
      {rows.slice(0, MAX_LISTED_FIELDS).map(({ path, type, isRemoved, changes }) => (
        <tr key={`${path} ${isRemoved}`} className={isRemoved ? 'muted' : undefined}>
          <th scope="row" title={path}>
            <Name text={path === '' ? 'value' : path} />
          </th>
          <td className="secondary truncate" title={type}>
            {type}
          </td>
          <td className="number-column">{changes.map(changeLabel).join(', ')}</td>
        </tr>
      ))}
      {rows.length > MAX_LISTED_FIELDS && (
        <tr>
          <td colSpan={3} className="muted">
            {plural(rows.length - MAX_LISTED_FIELDS, 'more field')}
          </td>
        </tr>
      )}
    </TableSection>
  )
}

function UsageSection({ subject }: { readonly subject: string }) {
  const usageQuery = useQuery(subjectQueries.usage(useClient(), useConnectionId(), subject))
  if (usageQuery.data === undefined) return null
  const { topics, groups } = usageQuery.data
  if (topics.length + groups.length === 0) return null
  return (
    <TableSection title="Used by" note={groups.length > 0 ? 'Unread records' : undefined}>
      {topics.slice(0, MAX_LISTED_USAGES).map((name) => (
        <tr key={`topic ${name}`}>
          <th scope="row">
            <TopicLink name={name} />
          </th>
          <td className="secondary">topic</td>
          <td />
        </tr>
      ))}
      {groups.slice(0, MAX_LISTED_USAGES).map(({ groupId, topic, lagRecords }) => (
        <tr key={`group ${groupId} ${topic}`}>
          <th scope="row">
            <GroupLink groupId={groupId} />
          </th>
          <td className="secondary">group</td>
          <td className="number-column">{formatInteger(lagRecords)}</td>
        </tr>
      ))}
    </TableSection>
  )
}

interface SectionProps {
  readonly title: string
  readonly note?: string | undefined
  /** The table rows (`<tr>` elements). */
  readonly children: ReactNode
}

function TableSection({ title, note, children }: SectionProps) {
  return (
    <Section title={title} aside={<span className="muted">{note}</span>}>
      <PlainTable className="subject-table">
        <tbody>{children}</tbody>
      </PlainTable>
    </Section>
  )
}

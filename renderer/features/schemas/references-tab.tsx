import type { UseQueryResult } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { QueryFailure } from '../../domain/requests/describe-error.tsx'
import { SubjectLink } from '../../domain/topics/topic-link.tsx'
import { PageScroll } from '../../ui/layout/page.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import type { SubjectUsage } from './queries.ts'

/** Lists the schemas that the subject's latest version references, and the schemas that reference this subject. */
export function ReferencesTab({ usage }: { readonly usage: UseQueryResult<SubjectUsage> }) {
  if (usage.data === undefined) return <UsagePlaceholder usage={usage} what="The references" />
  const { references, referencedBy } = usage.data
  return (
    <PageScroll>
      <div className="usage-columns">
        <UsageList title="Uses" emptyText="This schema does not reference other schemas.">
          {references.map(({ name, subject, version }) => (
            <tr key={name}>
              <th scope="row">
                <SubjectLink subject={subject} version={version} />
              </th>
              <td>version {version}</td>
              <td className="mono muted truncate" title="The reference name used in the schema text">
                {name}
              </td>
            </tr>
          ))}
        </UsageList>
        <UsageList title="Referenced by" emptyText="No other schema references this subject.">
          {referencedBy.map(({ subject, version }) => (
            <tr key={`${subject} ${version}`}>
              <th scope="row">
                <SubjectLink subject={subject} version={version} />
              </th>
              <td>version {version}</td>
            </tr>
          ))}
        </UsageList>
      </div>
    </PageScroll>
  )
}

export interface UsagePlaceholderProps {
  readonly usage: UseQueryResult<SubjectUsage>
  readonly what: string
}

/** Shown until the usage of a subject is loaded. */
export function UsagePlaceholder({ usage, what }: UsagePlaceholderProps) {
  if (usage.isError) return <QueryFailure what={what} query={usage} />
  return (
    <PageScroll>
      <Skeleton width={240} />
    </PageScroll>
  )
}

export interface UsageListProps {
  readonly title: string
  /** Shown if there are no rows. */
  readonly emptyText: string
  /** The table rows (`<tr>` elements). */
  readonly children: readonly ReactNode[]
}

export function UsageList({ title, emptyText, children }: UsageListProps) {
  return (
    <section className="usage-list" aria-label={title}>
      <h2>{title}</h2>
      {children.length === 0 ? (
        <p className="secondary">{emptyText}</p>
      ) : (
        <PlainTable>
          <tbody>{children}</tbody>
        </PlainTable>
      )}
    </section>
  )
}

/** The lists that both the preview and a started copy show. */

import type { ReactNode } from 'react'
import { formatInteger, plural } from '#broker/data'
import type { Caveat } from '#contract/caveat'
import type { CopySource, SchemaMapping, SkippedRecord } from '#contract/kafka/copy'
import { CaveatNotes } from '../../domain/caveats/caveat-notes.tsx'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Badge, StateDot } from '../../ui/badge.tsx'
import { Section } from '../../ui/layout/section.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'

const MAX_SHOWN_SKIPPED = 100

export function Notices({
  problem,
  caveats,
}: {
  readonly problem: string | null
  readonly caveats: readonly Caveat[]
}) {
  return (
    <>
      {problem !== null && (
        <p className="copy-notice" role="alert">
          <StateDot tone="bad" label="Problem" isLabelHidden /> {problem}
        </p>
      )}
      <CaveatNotes caveats={caveats} />
    </>
  )
}

interface SkippedProps {
  readonly title: string
  readonly records: readonly SkippedRecord[]
  readonly count: number
  readonly source: CopySource
  readonly aside?: ReactNode
}

export function SkippedSection({ title, records, count, source, aside }: SkippedProps) {
  if (count === 0) return null
  const shownRecords = records.slice(0, MAX_SHOWN_SKIPPED)
  return (
    <Section
      title={title}
      remark={`${plural(count, 'record')}${shownRecords.length < count ? `, the first ${shownRecords.length} below` : ''}`}
      aside={aside}
    >
      <PlainTable className="copy-table copy-skipped" label={title}>
        <thead>
          <tr>
            {source.type === 'topic' && <th className="copy-count">Partition</th>}
            <th className="copy-count">{source.type === 'topic' ? 'Offset' : 'Line'}</th>
            <th>Reason</th>
          </tr>
        </thead>
        <tbody>
          {shownRecords.map(({ partition, offset, reason }) => (
            <tr key={`${partition} ${offset} ${reason}`}>
              {source.type === 'topic' && <td className="copy-count">{partition}</td>}
              <td className="copy-count">
                {source.type === 'topic' ? (
                  <PageLink
                    to={routes.topic(source.connectionId, source.topic, {
                      since: `offset ${offset}`,
                      parts: String(partition),
                    })}
                  >
                    {formatInteger(offset)}
                  </PageLink>
                ) : (
                  formatInteger(offset)
                )}
              </td>
              <td className="copy-reason">{reason}</td>
            </tr>
          ))}
        </tbody>
      </PlainTable>
    </Section>
  )
}

export function SchemasSection({ schemas }: { readonly schemas: readonly SchemaMapping[] }) {
  if (schemas.length === 0) return null
  return (
    <Section title="Schema ids" remark="Rewritten in each record">
      <PlainTable className="copy-table" label="Schema ids">
        <thead>
          <tr>
            <th>Source subject</th>
            <th className="copy-count">Source id</th>
            <th className="copy-count">Target id</th>
            <th>Target subject</th>
            <th>In the target registry</th>
          </tr>
        </thead>
        <tbody>
          {schemas.map(({ sourceId, sourceSubject, targetId, targetSubject, state }) => (
            <tr key={`${sourceId} ${targetSubject}`}>
              <td>{sourceSubject}</td>
              <td className="copy-count" title={String(sourceId)}>
                {sourceId}
              </td>
              <td className="copy-count">{targetId ?? (state === 'new' && <Badge>New</Badge>)}</td>
              <td>{targetSubject}</td>
              <td className="copy-reason">
                {
                  {
                    exists: 'The same schema exists',
                    new: targetId === null ? 'Will be registered' : 'Registered by this copy',
                    incompatible: 'Refused',
                  }[state]
                }
              </td>
            </tr>
          ))}
        </tbody>
      </PlainTable>
    </Section>
  )
}

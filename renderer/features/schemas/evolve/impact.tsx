import { type ReactNode, useCallback } from 'react'
import { formatInteger, plural } from '#broker/data'
import type { DraftImpact } from '#contract/kafka/schemas'
import { useClient } from '../../../bridge/client-context.tsx'
import { useStream } from '../../../bridge/use-stream.ts'
import { useHidden } from '../../../domain/access/use-hidden.ts'
import { CaveatNotes } from '../../../domain/caveats/caveat-notes.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { useMasking } from '../../../domain/records/use-masking.ts'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { cx } from '../../../lib/cx.ts'
import { StateDot } from '../../../ui/badge.tsx'
import { Name } from '../../../ui/name/name.tsx'
import { PlainTable } from '../../../ui/plain-table.tsx'
import type { SubjectUsage } from '../queries.ts'
import { GroupImpact } from './group-impact.tsx'
import type { DraftState } from './use-draft-state.ts'

/** Number of recent records that Loupe decodes to test the edited schema. */
const SAMPLE_RECORD_COUNT = 500

export interface ImpactProps {
  readonly subject: string
  readonly draftState: DraftState
  readonly usage: SubjectUsage | undefined
}

/**
 * Shows how the edited schema would decode existing records, and which consumer groups have not read those records yet.
 */
export function Impact({ subject, draftState, usage }: ImpactProps) {
  const caveats = [...useHidden(['groups']), ...(usage?.caveats ?? [])]
  if (usage === undefined || usage.topics.length === 0) return null
  return (
    <>
      <RecordImpact subject={subject} draftState={draftState} />
      <CaveatNotes caveats={caveats} />
      {usage.groups.length > 0 && (
        <GroupImpact firstColumnHeader="Groups with unread records" groups={usage.groups} />
      )}
    </>
  )
}

function RecordImpact({ subject, draftState }: Omit<ImpactProps, 'usage'>) {
  const client = useClient()
  const connectionId = useConnectionId()
  const { check, hasSavedDraft } = draftState
  const draft = check?.draft
  const openStream = useCallback(
    (signal: AbortSignal) =>
      draft === undefined
        ? emptyStream()
        : client.schemas.impact(
            { connectionId, subject, draft, recordCount: SAMPLE_RECORD_COUNT },
            { signal },
          ),
    [client, connectionId, subject, draft],
  )
  const isValid = check?.result.type === 'valid'
  const { latest, state, error } = useStream(openStream, { capacity: 1, isEnabled: hasSavedDraft && isValid })
  if (!hasSavedDraft || !isValid) return null
  const isOutdated = !draftState.isCheckCurrent || (state === 'open' && latest === undefined)
  return (
    <PlainTable isFullBleed className={cx('result-table', isOutdated && 'result-table--old')}>
      <thead>
        <tr>
          <th className="level-column">Impact on fields</th>
          <th>{latest === undefined ? 'Reading records' : describeSample(latest)}</th>
          <th className="number-column">Records</th>
        </tr>
      </thead>
      <tbody>
        {error !== null && <FullWidthRow>{errorMessage(error)}</FullWidthRow>}
        {latest !== undefined && <ImpactRows impact={latest} isDone={state === 'ended'} />}
      </tbody>
    </PlainTable>
  )
}

async function* emptyStream(): AsyncGenerator<DraftImpact> {}

function describeSample({ readCount }: DraftImpact): string {
  return `Newest ${plural(readCount, 'record')}, read with this draft`
}

function ImpactRows({ impact, isDone }: { readonly impact: DraftImpact; readonly isDone: boolean }) {
  const { isMasking } = useMasking()
  const { fields, failedCount, failure, readCount } = impact
  if (readCount === 0 && isDone) return <FullWidthRow>The topic has no records.</FullWidthRow>
  if (fields.length === 0 && failedCount === 0 && isDone)
    return (
      <FullWidthRow>
        <StateDot tone="good" label="All records can be read, and no field is lost." />
      </FullWidthRow>
    )
  return (
    <>
      {failedCount > 0 && (
        <tr>
          <th scope="row">
            <StateDot tone="bad" label="Not readable" />
          </th>
          <td title={failure ?? undefined}>
            <span className="result-text">{failure}</span>
          </td>
          <td className="number-column">{formatInteger(failedCount)}</td>
        </tr>
      )}
      {fields.map(({ path, effect, records, example }) => (
        <tr key={`${path} ${effect}`}>
          <th scope="row" title={path}>
            <Name text={path} wraps />
          </th>
          <td title={isMasking ? undefined : (example ?? undefined)}>
            <span className="result-text">
              {EFFECT_LABELS[effect]}
              {example !== null && !isMasking && (
                <>
                  {effect === 'lost' ? ', as in ' : ' '}
                  <span className="mono">{example}</span>
                </>
              )}
            </span>
          </td>
          <td className="number-column">{formatInteger(records)}</td>
        </tr>
      ))}
    </>
  )
}

const EFFECT_LABELS: Readonly<Record<DraftImpact['fields'][number]['effect'], string>> = {
  lost: 'Lost',
  misread: 'Gets a wrong value',
  defaulted: 'Gets the default',
  missingWithoutDefault: 'Missing, with no default',
}

function FullWidthRow({ children }: { readonly children: ReactNode }) {
  return (
    <tr>
      <td colSpan={3} className="secondary">
        {children}
      </td>
    </tr>
  )
}

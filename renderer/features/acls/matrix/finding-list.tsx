import { plural } from '#broker/data'
import type { Acl } from '#contract/kafka/acls'
import { MAX_CHANGES } from '#contract/kafka/changes'
import { useGuardedAction } from '../../../domain/changes/guarded-action.tsx'
import { StateDot } from '../../../ui/badge.tsx'
import { Button } from '../../../ui/button.tsx'
import type { Finding } from './findings.ts'

export function FindingList({
  findings,
  onDelete,
}: {
  readonly findings: readonly Finding[]
  readonly onDelete: (acls: readonly Acl[]) => void
}) {
  const { readOnlyReason } = useGuardedAction()
  if (findings.length === 0) return null
  return (
    <section className="acl-findings" aria-label="Findings">
      <h2>Findings</h2>
      <ul>
        {findings.map(({ kind, text, acls }) => (
          <li key={text}>
            <StateDot tone={kind === 'Unused' ? 'unknown' : 'notice'} label={kind} />
            <span className="truncate" title={text}>
              {text}
            </span>
            {acls.length > 0 && (
              <Button
                isSmall
                variant="quiet"
                disabledReason={readOnlyReason}
                onClick={() => onDelete(acls.slice(0, MAX_CHANGES))}
              >
                Delete {plural(Math.min(acls.length, MAX_CHANGES), 'ACL')}…
              </Button>
            )}
          </li>
        ))}
      </ul>
    </section>
  )
}

import { useState } from 'react'
import { plural } from '#broker/data'
import { MAX_CHANGES } from '#contract/kafka/changes'
import { ChangeDialog } from '../../domain/changes/change-dialog.tsx'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { Button } from '../../ui/button.tsx'
import { useConnectCluster } from './connect-cluster.ts'
import { ACTIONS, listActionNames } from './use-connector-actions.tsx'
import type { ConnectorRow } from './use-connector-rows.ts'

const LABELS = { pause: 'Pause', resume: 'Resume', restart: 'Restart' } as const
type Action = keyof typeof LABELS

/** Pauses, resumes or restarts the selected connectors in one plan. */
export function SelectedConnectors({ rows }: { readonly rows: readonly ConnectorRow[] }) {
  const { connectUrl } = useConnectCluster()
  const { readOnlyReason } = useGuardedAction()
  // The dialog keeps the rows that the user has chosen, while the list follows their states.
  const [pending, setPending] = useState<{ action: Action; rows: readonly ConnectorRow[] } | null>(null)
  const findProblem = (action: Action) => {
    if (rows.length > MAX_CHANGES) return `Select at most ${MAX_CHANGES} connectors.`
    return rows.some((row) => findExclusion(row, action) === null)
      ? null
      : `There is no connector to ${action}.`
  }
  const changes = pending?.rows
    .filter((row) => findExclusion(row, pending.action) === null)
    .map(({ name }) => ({ ...ACTIONS[pending.action][2], connector: name, connectUrl }))
  return (
    <>
      {rows.length > 0 && <span className="secondary">{plural(rows.length, 'connector')} selected</span>}
      {rows.length > 0 &&
        (['pause', 'resume', 'restart'] as const).map((action) => (
          <Button
            key={action}
            variant="quiet"
            isSmall
            disabledReason={readOnlyReason ?? findProblem(action)}
            onClick={() => setPending({ action, rows })}
          >
            {LABELS[action]}…
          </Button>
        ))}
      {pending && changes && (
        <ChangeDialog
          name="connect/selected-connectors"
          title={`${LABELS[pending.action]} ${plural(changes.length, 'connector')}`}
          confirmLabel={LABELS[pending.action]}
          changes={changes}
          onClose={() => setPending(null)}
        >
          <p className="secondary">Each connector {ACTIONS[pending.action][1]}</p>
          <ul className="plan" aria-label="Connectors" tabIndex={0}>
            {pending.rows.map((row) => (
              <li key={row.name}>
                <span className="mono fill plan-name">{row.title}</span>
                <span className="plan-use">{findExclusion(row, pending.action)}</span>
              </li>
            ))}
          </ul>
        </ChangeDialog>
      )}
    </>
  )
}

/** Says why an action leaves a row out, or returns null. */
function findExclusion(row: ConnectorRow, action: Action): string | null {
  if (row.type === 'mirror') return 'Skipped, because mirrors are managed on their own page.'
  return listActionNames(row).includes(action)
    ? null
    : `Skipped, because it is ${row.connectorState.toLowerCase()}.`
}

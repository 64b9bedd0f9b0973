import { useState } from 'react'
import { formatBytes, formatDuration, formatInteger, plural } from '#broker/data'
import type { AppClient } from '#contract'
import { type BalanceRun, FORCE_CANCEL_EFFECT } from '#contract/kafka/balancer'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { useGuardedAction } from '../../../domain/changes/guarded-action.tsx'
import { useConnection } from '../../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { Button } from '../../../ui/button.tsx'
import type { Column } from '../../../ui/data-table/columns.ts'
import { DataTable } from '../../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { Figure, Figures } from '../../../ui/figure.tsx'
import { Notice } from '../../../ui/notice.tsx'
import { Progress } from '../../../ui/progress.tsx'
import { LoadTable } from './load-table.tsx'
import { MOVE_COLUMNS, moveKey } from './move-columns.tsx'
import { PaceFields } from './pace-fields.tsx'

type Action = Parameters<AppClient['balancer']['control']>[0]['action']

const ACTIONS: Readonly<Record<Action, readonly [label: string, description: string]>> = {
  pause: ['Pause', 'The current wave finishes, and the previous throttles are restored.'],
  resume: ['Resume', 'The run continues with its next move.'],
  cancel: [
    'Cancel the run',
    'The current wave stops, and its partial copies are deleted. Completed moves are kept.',
  ],
  rollBack: [
    'Roll back',
    'Every partition in this run moves back to its previous brokers, so its data is copied again.',
  ],
  setPace: ['Apply', 'The new throttle applies immediately. The new wave size applies from the next wave.'],
  dismiss: ['New plan', 'Loupe discards this run, so the run can no longer be rolled back.'],
}
const STATES: Readonly<Record<BalanceRun['state'], readonly [label: string, ...Action[]]>> = {
  running: ['Running', 'pause', 'cancel', 'rollBack'],
  pausing: ['Pausing after this wave', 'resume', 'cancel', 'rollBack'],
  cancelling: ['Cancelling', 'cancel'],
  paused: ['Paused', 'resume', 'cancel', 'rollBack'],
  interrupted: ['Interrupted', 'resume', 'cancel', 'rollBack'],
  cancelled: ['Cancelled', 'rollBack', 'dismiss'],
  done: ['Done', 'rollBack', 'dismiss'],
}
const COLUMNS: readonly Column<BalanceRun['wave'][number]>[] = [
  ...MOVE_COLUMNS.filter(({ id }) => id !== 'reason'),
  {
    id: 'fraction',
    header: 'Copied',
    width: 80,
    isNumeric: true,
    cell: ({ fraction }) => `${Math.floor(100 * fraction)} %`,
  },
]

/** The progress of a run, or its result. */
export function RunView({ run, onChanged }: { readonly run: BalanceRun; readonly onChanged: () => unknown }) {
  const { id: connectionId, name: objectName } = useConnection()
  const { confirm, readOnlyReason } = useGuardedAction()
  const [pace, setPace] = useState(run.pace)
  const describe = (action: Action) =>
    action === 'cancel' && run.stopsFor !== null
      ? (['Force cancel', FORCE_CANCEL_EFFECT] as const)
      : ACTIONS[action]
  const control = useAction({
    run: async ({ client }, action: Action) => {
      const [title, description] = describe(action)
      const consent = await confirm({
        title,
        description,
        confirmLabel: title,
        objectName,
        alwaysNeedsConfirmation: action === 'cancel' || action === 'rollBack',
      })
      if (consent === null) return
      await client.balancer.control({
        connectionId,
        action,
        ...(action === 'setPace' && { pace }),
        ...consent,
      })
      await onChanged()
    },
  })
  const button = (action: Action) => (
    <Button
      key={action}
      usesFields={action === 'setPace'}
      disabledReason={readOnlyReason}
      isBusy={control.isPending && control.variables === action}
      onClick={() => control.mutate(action)}
    >
      {describe(action)[0]}
    </Button>
  )
  const { state, finishedCount, moveCount, copiedBytes, totalBytes, skipped, skippedCount } = run
  const [label, ...actions] = STATES[state]
  const isStopping = state === 'cancelling'
  const hasEnded = state === 'done' || state === 'cancelled'
  const missedPlan = hasEnded && (finishedCount - skippedCount < moveCount || run.message !== null)
  const message =
    state === 'interrupted'
      ? 'The process that ran this plan has ended. Its last wave continues in Kafka and remains throttled.'
      : run.message
  return (
    <div className="balancer-plan">
      <div className="balancer-summary">
        <div className="fill stack">
          <Figures>
            <Figure label={`(${run.title})`}>
              <span role="status">
                {isStopping && run.stopsFor === 'rollBack' ? 'Stopping to roll back' : label}
              </span>
            </Figure>
            <Figure label={`of ${plural(moveCount, 'partition')}`}>
              {formatInteger(finishedCount - skippedCount)}
            </Figure>
            <Figure label={`of ${formatBytes(totalBytes)}`}>{formatBytes(copiedBytes)}</Figure>
            {!hasEnded && run.stopsFor === null && (
              <Figure label="left">≈ {formatDuration(Math.ceil(run.remainingMs / 1_000) * 1_000)}</Figure>
            )}
          </Figures>
          <Progress
            label="Copied"
            ratio={totalBytes === 0 ? finishedCount / Math.max(1, moveCount) : copiedBytes / totalBytes}
          />
          {message && (
            <p className="broker-notice" role="alert">
              {message}
            </p>
          )}
          {skippedCount > 0 && (
            <p className="broker-notice">
              Skipped {plural(skippedCount, 'partition')}: {skipped.slice(0, 5).join(' ')}
            </p>
          )}
          {control.error && (
            <p className="broker-bad" role="alert">
              {errorMessage(control.error)}
            </p>
          )}
        </div>
        {/* A cancel can be forced only if it waits for something. */}
        {(!isStopping || message !== null) && actions.map(button)}
      </div>
      {missedPlan ? (
        <Notice tone="neutral">
          The run did not complete as planned. The replica map shows what each broker holds.
        </Notice>
      ) : (
        <LoadTable brokers={run.brokers} afterLabel={hasEnded ? 'after' : 'planned'} />
      )}
      {hasEnded && run.finishedMoves.length > 0 && run.finishedMoves.length < finishedCount && (
        <Notice tone="neutral">
          Only the first {formatInteger(run.finishedMoves.length)} moves are listed.
        </Notice>
      )}
      <div className="balancer-body fill-row">
        <DataTable
          label={hasEnded ? 'Finished moves' : 'Moves of the current wave'}
          storageKey="balancer-wave"
          rows={hasEnded ? run.finishedMoves.map((move) => ({ ...move, fraction: 1 })) : run.wave}
          rowKey={moveKey}
          columns={COLUMNS}
          empty={<EmptyState title={hasEnded ? 'Nothing moves any more' : 'No wave is running'} />}
        />
        {!hasEnded && (
          <aside className="balancer-side stack" aria-label="Throttle">
            <h2>Throttle</h2>
            <PaceFields pace={pace} onChange={setPace} />
            <div>
              {(pace.bytesPerSecond !== run.pace.bytesPerSecond ||
                pace.waveReplicaCount !== run.pace.waveReplicaCount) &&
                button('setPace')}
            </div>
          </aside>
        )}
      </div>
    </div>
  )
}

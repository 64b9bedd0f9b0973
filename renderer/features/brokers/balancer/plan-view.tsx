import { keepPreviousData, skipToken, useQuery } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import { formatBytes, formatDuration, formatInteger, plural } from '#broker/data'
import { listMessages } from '#contract/caveat'
import type { BalancePlan, BalanceRequest } from '#contract/kafka/balancer'
import {
  addedBy,
  bytesToCopy,
  estimateMs,
  toReassignChange,
  toWaves,
  writeReassignmentFile,
} from '#logic/changes/reassignment'
import { useClient } from '../../../bridge/client-context.tsx'
import { CaveatNotes } from '../../../domain/caveats/caveat-notes.tsx'
import { ChangeDialog } from '../../../domain/changes/change-dialog.tsx'
import { useGuardedAction } from '../../../domain/changes/guarded-action.tsx'
import { useConnection } from '../../../domain/connection/connection-context.tsx'
import { LoadFailure } from '../../../domain/requests/describe-error.tsx'
import { saveFile } from '../../../lib/save-file.ts'
import { StateDot } from '../../../ui/badge.tsx'
import { Button } from '../../../ui/button.tsx'
import { DataTable } from '../../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { NumberField } from '../../../ui/fields/number-field.tsx'
import { Checkbox } from '../../../ui/fields/text-field.tsx'
import { Figure, Figures } from '../../../ui/figure.tsx'
import { MenuButton } from '../../../ui/menu.tsx'
import { type DraftProps, toRequest, useBalancerDraft } from './balancer-draft.ts'
import { BalancerToolbar } from './balancer-toolbar.tsx'
import { LoadTable } from './load-table.tsx'
import { MOVE_COLUMNS, moveKey } from './move-columns.tsx'
import { PaceFields } from './pace-fields.tsx'

/** Plans again after every change of the draft. The old plan is dimmed meanwhile. */
export function PlanView() {
  const client = useClient()
  const { id: connectionId } = useConnection()
  const props = useBalancerDraft()
  const { draft, onChange } = props
  const request = toRequest(draft)
  // The key is not below that of the connection, so that a refresh elsewhere does not change the plan under review.
  const {
    data: plan,
    error,
    isFetching,
    refetch,
  } = useQuery({
    queryKey: ['balancer-plan', connectionId, request],
    queryFn:
      typeof request === 'string'
        ? skipToken
        : ({ signal }) => client.balancer.plan({ connectionId, request }, { signal }),
    placeholderData: keepPreviousData,
    refetchOnWindowFocus: false,
    retry: false,
    gcTime: 0,
  })
  return (
    <>
      <BalancerToolbar {...props} knownIds={plan?.brokers.map(({ id }) => id) ?? []} />
      {typeof request === 'string' ? (
        <EmptyState title={request} />
      ) : error ? (
        <LoadFailure what="The plan" error={error} onRetry={() => void refetch()} />
      ) : plan === undefined ? (
        <EmptyState title="Planning…" />
      ) : (
        <div className="balancer-plan" aria-busy={isFetching}>
          <Summary
            plan={plan}
            request={request}
            draft={draft}
            isStale={isFetching}
            onPlanAgain={() => void refetch()}
          />
          <LoadTable brokers={plan.brokers} />
          <div className="balancer-body fill-row">
            <DataTable
              label="Moves"
              storageKey="balancer-moves"
              rows={plan.moves}
              rowKey={moveKey}
              columns={MOVE_COLUMNS}
              rowMenu={({ topic, partition }) => [
                {
                  id: 'keep',
                  label: 'Keep this partition in place',
                  onSelect: () =>
                    onChange(
                      draft.mode === 'assign'
                        ? {
                            assignments: draft.assignments.filter(
                              (item) => moveKey(item) !== moveKey({ topic, partition }),
                            ),
                          }
                        : { pinned: [...draft.pinned, { topic, partition }] },
                    ),
                },
              ]}
              empty={<EmptyState title="No moves" />}
            />
            <Settings {...props} plan={plan} />
          </div>
        </div>
      )}
    </>
  )
}

function Summary(
  props: Pick<DraftProps, 'draft'> & {
    readonly plan: BalancePlan
    readonly request: BalanceRequest
    readonly isStale: boolean
    readonly onPlanAgain: () => void
  },
) {
  const { plan, request, isStale, onPlanAgain } = props
  const { pace } = props.draft
  const { moves, problems, goals } = plan

  const { readOnlyReason } = useGuardedAction()
  const [isReviewing, setIsReviewing] = useState(false)
  const replicaCount = moves.reduce((total, move) => total + addedBy(move).length, 0)
  const size = formatBytes(bytesToCopy(moves))
  const time = useMemo(
    () => formatDuration(Math.ceil(estimateMs(moves, pace) / 1_000) * 1_000),
    [moves, pace],
  )
  const exportEntry = (side: 'from' | 'to', label: string, name: string) => ({
    id: side,
    label,
    onSelect: () => saveFile(name, writeReassignmentFile(moves, side)),
  })
  const isEven = request.task.type === 'balance' && goals.every(({ isMet }) => isMet)
  const problem = problems.join(' ')
  return (
    <div className="balancer-summary">
      <div className="fill">
        {moves.length > 0 ? (
          <Figures role="status">
            <Figure label={`${replicaCount === 1 ? 'replica' : 'replicas'} to copy`}>
              {formatInteger(replicaCount)}
            </Figure>
            <Figure label="of data">{size}</Figure>
            <Figure label={`at ${formatBytes(pace.bytesPerSecond)}/s per broker`}>≈ {time}</Figure>
          </Figures>
        ) : (
          <Figures role="status">
            <Figure label="">
              {problems.length > 0
                ? 'No plan is possible'
                : isEven
                  ? 'The cluster is even'
                  : 'No replica needs to move, or none can be moved'}
            </Figure>
          </Figures>
        )}
        {problem !== '' && (
          <p className="broker-bad" role="alert">
            {problem}
          </p>
        )}
        <CaveatNotes caveats={plan.caveats} />
      </div>
      <Button isBusy={isStale} onClick={onPlanAgain}>
        Plan again
      </Button>
      {moves.length > 0 && (
        <>
          <MenuButton
            position="bottom-end"
            label="Export plan"
            entries={[
              exportEntry('to', 'For kafka-reassign-partitions', 'reassignment.json'),
              exportEntry('from', 'The current replicas, for a rollback', 'rollback.json'),
            ]}
          >
            <Button>Export plan</Button>
          </MenuButton>
          <Button
            variant="primary"
            disabledReason={isStale ? 'Creating the plan.' : readOnlyReason}
            onClick={() => setIsReviewing(true)}
          >
            Review and start
          </Button>
        </>
      )}
      {isReviewing && (
        <ChangeDialog
          name="brokers/reassign"
          title={`Reassign ${plural(moves.length, 'partition')}`}
          confirmLabel="Start"
          changes={[toReassignChange(request, moves, pace)]}
          onClose={() => setIsReviewing(false)}
        >
          This copies {size} in {plural(toWaves(moves, pace).length, 'wave')}, which takes about {time}. An
          old replica is deleted only when its replacement is in sync. You can pause, cancel and roll back.{' '}
          {listMessages(plan.caveats).join(' ')}
        </ChangeDialog>
      )}
    </div>
  )
}

function Settings({ draft, onChange, plan }: DraftProps & { readonly plan: BalancePlan }) {
  return (
    <aside data-form="brokers/balancer" className="balancer-side stack" aria-label="Throttle and goals">
      <h2>Throttle</h2>
      <PaceFields pace={draft.pace} onChange={(pace) => onChange({ pace })} />
      <h2>Goals, in this order</h2>
      <ul>
        {plan.goals.map(({ name, isMet, text }) => (
          <li key={name} className="row">
            <span className="fill">
              <StateDot tone={isMet ? 'good' : 'notice'} label={name} />
              {!isMet && <span className="visually-hidden">not reached</span>}
            </span>
            <span className="secondary">{text}</span>
          </li>
        ))}
      </ul>
      <Checkbox
        label="Ignore racks"
        isChecked={draft.ignoresRacks}
        onChange={(ignoresRacks) => onChange({ ignoresRacks })}
      />
      <NumberField
        label="Fill disks up to, in %"
        width={150}
        min={1}
        max={100}
        value={draft.diskLimitPercent}
        isRequired
        onChange={(diskLimitPercent) => onChange({ diskLimitPercent })}
      />
    </aside>
  )
}

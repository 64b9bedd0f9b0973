import { plural } from '#broker/data'
import { listMessages } from '#contract/caveat'
import { listChoices } from '#contract/errors'
import { MAX_CHANGES } from '#contract/kafka/changes'
import type { ConfigPlan } from '#contract/kafka/config-files'
import { describeEffect } from '../../../domain/changes/describe-effect.ts'
import { ValueChanges } from '../../../domain/changes/value-change.tsx'
import { useConnection } from '../../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { FailureNotice } from '../../../domain/requests/failure-notice.tsx'
import { Badge, StateDot } from '../../../ui/badge.tsx'
import { Button } from '../../../ui/button.tsx'
import { EmptyState, ErrorState } from '../../../ui/empty-state.tsx'
import { SelectField } from '../../../ui/fields/select-field.tsx'
import { TextField } from '../../../ui/fields/text-field.tsx'
import { Name } from '../../../ui/name/name.tsx'
import { WholeText } from '../../../ui/name/whole-text.tsx'
import { Notice } from '../../../ui/notice.tsx'
import { SCOPES_EXAMPLE } from '../scopes.ts'
import { StageChangesButton } from '../stage-changes-button.tsx'
import type { Planning } from './use-plan.ts'

const MAX_MESSAGES = 200

export function PlanPane({
  planning,
  onShowLine,
}: {
  readonly planning: Planning
  readonly onShowLine: (message: string) => void
}) {
  const { plan, error, isFetching, isOutdated, options, setOptions, connectUrls, start, cancel } = planning
  const { name } = useConnection()
  return (
    <section className="configuration-plan" aria-label="Plan">
      <div className="configuration-bar">
        <strong className="truncate fill">Plan for {name}</strong>
        <Button onClick={isFetching ? cancel : start}>{isFetching ? 'Cancel' : 'Plan'}</Button>
        <StageChangesButton
          changes={plan?.steps.map(({ change }) => change) ?? []}
          disabledReason={findObstacle(planning)}
        />
      </div>
      {plan !== undefined && isOutdated && (
        <Notice>You have edited the files since this plan was created.</Notice>
      )}
      <div
        className="configuration-plan-lines"
        aria-live="polite"
        tabIndex={0}
        role="group"
        aria-label="Differences"
      >
        {isFetching ? (
          <EmptyState title="Planning…" />
        ) : listChoices(error).length > 0 ? (
          <FailureNotice error={error} onChoose={planning.choose} />
        ) : error !== null ? (
          <ErrorState title="No plan" message={errorMessage(error)} onRetry={start} />
        ) : plan === undefined ? (
          <EmptyState title="No plan yet">
            A plan compares all open files with the cluster. It does not change anything.
          </EmptyState>
        ) : (
          <WholeText>
            <PlanLines plan={plan} onShowLine={onShowLine} />
          </WholeText>
        )}
      </div>
      <footer className="stack">
        {connectUrls.length > 1 && (
          <SelectField
            label="Connect cluster"
            value={options.connectUrl ?? connectUrls[0] ?? ''}
            options={connectUrls.map((value) => ({ value, label: value }))}
            onChange={(connectUrl) => setOptions({ ...options, connectUrl })}
          />
        )}
        <TextField
          label="Delete objects in these scopes that no file defines"
          isData
          placeholder={`None. Example: ${SCOPES_EXAMPLE}`}
          value={options.prune}
          onChange={(prune) => setOptions({ ...options, prune })}
          onKeyDown={({ key }) => key === 'Enter' && start()}
        />
      </footer>
    </section>
  )
}

function findObstacle({ plan, isOutdated, isFetching }: Planning): string | null {
  if (plan === undefined || isOutdated || isFetching) return 'Plan first.'
  if (plan.problems.length > 0) return 'Fix the problems first.'
  return plan.steps.length === 0 ? 'The plan has no changes.' : null
}

function PlanLines({
  plan: { steps, problems, manualSteps, caveats },
  onShowLine,
}: {
  readonly plan: ConfigPlan
  readonly onShowLine: (message: string) => void
}) {
  const messages = [...problems, ...manualSteps, ...listMessages(caveats)]
  const hiddenCount = Math.max(0, steps.length - MAX_CHANGES) + Math.max(0, messages.length - MAX_MESSAGES)
  return (
    <>
      {messages.slice(0, MAX_MESSAGES).map((message, index) => (
        <button key={index} type="button" className="configuration-line" onClick={() => onShowLine(message)}>
          <StateDot
            isLabelHidden
            {...(index < problems.length
              ? { tone: 'bad', label: 'Problem' }
              : { tone: 'notice', label: 'Warning' })}
          />{' '}
          {message}
        </button>
      ))}
      {steps.slice(0, MAX_CHANGES).map(({ preview, source }) => (
        <button
          key={preview.target}
          type="button"
          className="configuration-line"
          title={preview.consequence}
          onClick={() => onShowLine(source)}
        >
          <span className="row">
            <Badge tone={preview.destroysData || /^(Delete|Drop)/.test(preview.action) ? 'bad' : 'neutral'}>
              {preview.action}
            </Badge>
            <span className="muted fill configuration-source">{source}</span>
          </span>
          <Name text={preview.objectName} />
          <ValueChanges preview={preview} />
          {(preview.isPermanent || preview.affects !== undefined || preview.caveats.length > 0) && (
            <span className="secondary">{describeEffect(preview)}</span>
          )}
        </button>
      ))}
      {hiddenCount > 0 && <p className="configuration-line">And {plural(hiddenCount, 'more line')}.</p>}
      {steps.length + problems.length + manualSteps.length === 0 && (
        <EmptyState title="No changes">The cluster matches the files.</EmptyState>
      )}
    </>
  )
}

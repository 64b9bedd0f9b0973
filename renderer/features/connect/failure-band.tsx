import { useState } from 'react'
import type { ConfigFix, Connector, ConnectorFailure } from '#contract/connect'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { StateDot } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import { CopyButton } from '../../ui/copy-button.tsx'
import { Dialog } from '../../ui/dialog.tsx'
import { useConnectCluster } from './connect-cluster.ts'
import { SaveDialog } from './save-dialog.tsx'
import type { ConnectorActions } from './use-connector-actions.tsx'

/** Explains the first failure of a connector: its cause, its record, and the settings that can fix it. */
export function FailureBand({
  connector,
  actions,
}: {
  readonly connector: Connector
  readonly actions: ConnectorActions
}) {
  const { connectionId } = useConnectCluster()
  const { readOnlyReason } = useGuardedAction()
  const [fix, setFix] = useState<ConfigFix | null>(null)
  const { failure, tasks } = connector
  const dialog = fix !== null && (
    <SaveDialog
      config={{ ...connector.config, ...fix.settings }}
      current={connector}
      onClose={() => setFix(null)}
    />
  )
  if (failure === null) return dialog
  const { record } = failure
  const taskIds = tasks.filter((task) => task.failure?.cause === failure.cause).map(({ id }) => id)
  const subject =
    taskIds.length === 0 ? 'The connector' : `Task${taskIds.length > 1 ? 's' : ''} ${taskIds.join(', ')}`
  const restart = actions.action('restartFailed', connector)
  return (
    <>
      <section className="connector-failure" aria-label="Failure">
        <div className="row">
          <StateDot tone="bad" label="Failed" isLabelHidden />
          <h2 className="fill">
            {subject} failed: {failure.cause}
          </h2>
          {record !== null && (
            <PageLink
              className="nowrap"
              to={routes.topic(connectionId, record.topic, {
                since: `offset ${record.offset}`,
                parts: String(record.partition),
              })}
            >
              Show the record
            </PageLink>
          )}
          <TraceButton failure={failure} />
        </div>
        <p className="secondary">
          {record !== null &&
            `It is at offset ${record.offset} of ${record.topic}, partition ${record.partition}. `}
          {connector.state === 'RESTARTING' && 'The worker tries again by itself. '}
          {failure.advice}
        </p>
        <div className="connector-fixes">
          {failure.fixes.map((each, index) => (
            <Button
              key={each.label}
              variant={index === 0 ? 'primary' : 'default'}
              disabledReason={readOnlyReason}
              onClick={() => setFix(each)}
            >
              {each.label}…
            </Button>
          ))}
          <Button disabledReason={restart.disabledReason} onClick={restart.onSelect}>
            Restart
          </Button>
        </div>
      </section>
      {dialog}
    </>
  )
}

/** Opens the trace at its innermost cause. */
export function TraceButton({ failure: { trace } }: { readonly failure: ConnectorFailure }) {
  const [isOpen, setIsOpen] = useState(false)
  const causeStart = Math.max(0, trace.lastIndexOf('Caused by: '))
  return (
    <>
      <Button variant="quiet" isSmall onClick={() => setIsOpen(true)}>
        Stack trace
      </Button>
      <Dialog
        isOpen={isOpen}
        isTextOnly
        title="Stack trace"
        width={900}
        onClose={() => setIsOpen(false)}
        footer={<CopyButton text={trace} what="stack trace" />}
      >
        <pre className="mono connector-trace">
          <span className="muted">{trace.slice(0, causeStart)}</span>
          <span ref={scrollIntoView}>{trace.slice(causeStart)}</span>
        </pre>
      </Dialog>
    </>
  )
}

function scrollIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView()
}

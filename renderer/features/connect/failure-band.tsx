import { useState } from 'react'
import { mergeCaveats } from '#contract/caveat'
import type { ConfigFix, Connector, ConnectorFailure } from '#contract/kafka/connect'
import { withSettings } from '#logic/connect/connector-secrets'
import { findConnectorProblem } from '#logic/health/workload-problems'
import { CaveatNotes } from '../../domain/caveats/caveat-notes.tsx'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { StateDot } from '../../ui/badge.tsx'
import { LinkButton } from '../../ui/button.tsx'
import { CopyButton } from '../../ui/copy-button.tsx'
import { Dialog } from '../../ui/dialog.tsx'
import { type MenuAction } from '../../ui/menu.tsx'
import { Notice } from '../../ui/notice.tsx'
import { useConnectCluster } from './connect-cluster.ts'
import { RepairChoice } from './repair-choice.tsx'
import { SaveDialog } from './save-dialog.tsx'
import { type ConnectorActions } from './use-connector-actions.tsx'

/** Explains the first failure of a connector, or what it leaves out while it runs, and offers the fixes that work. */
export function FailureBand({
  connector,
  pendingSnapshots,
  fixes,
  actions,
}: {
  readonly connector: Connector
  readonly pendingSnapshots: readonly string[]
  readonly fixes: readonly ConfigFix[]
  readonly actions: ConnectorActions
}) {
  const { connectionId } = useConnectCluster()
  const [fix, setFix] = useState<ConfigFix | null>(null)
  const { failure, tasks } = connector
  const dialog = fix !== null && (
    <SaveDialog
      config={withSettings(connector.config, fix.settings)}
      current={connector}
      onClose={() => setFix(null)}
    />
  )
  const warnings = mergeCaveats(tasks.flatMap((task) => task.caveats))
  const fixOf = (text: string) => fixes.find(({ reason }) => reason === text)
  const firstDismissible = warnings.find(({ message }) => fixOf(message) === undefined)
  const skipping =
    connector.state === 'RUNNING'
      ? findConnectorProblem({ ...connector, tasks: tasks.map((task) => ({ ...task, caveats: [] })) })
      : null
  const record = failure?.record ?? null
  const taskIds = tasks.filter((task) => task.failure?.cause === failure?.cause).map(({ id }) => id)
  const subject =
    taskIds.length === 0 ? 'The connector' : `Task${taskIds.length > 1 ? 's' : ''} ${taskIds.join(', ')}`
  return (
    <>
      {failure !== null && (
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
              `The record is at offset ${record.offset} of ${record.topic}, partition ${record.partition}. `}
            {connector.state === 'RESTARTING' && 'The worker retries automatically. '}
            {failure.advice}
          </p>
          <RepairChoice connector={connector} onReview={setFix} />
        </section>
      )}
      {skipping !== null && (
        <section className="connector-failure" aria-label="Skipped records">
          <div className="row">
            <StateDot {...skipping} isLabelHidden />
            <h2>{skipping.text}</h2>
          </div>
          <p className="secondary">
            The log shows the original cause. A fix applies only to later records. To read the skipped records
            again, rewind the offsets.
          </p>
          <RepairChoice connector={connector} onReview={setFix} />
        </section>
      )}
      {pendingSnapshots.length > 0 && (
        <Notice tone="neutral" role="status">
          <span className="fill">
            {connector.state === 'RUNNING' ? 'Taking' : 'When it runs again, the connector takes'} a snapshot
            of {pendingSnapshots.join(', ')}. The log shows the progress.
          </span>
          <ActionLink action={actions.action('cancelSnapshots', connector)} />
        </Notice>
      )}
      <CaveatNotes
        caveats={[...warnings, ...connector.caveats.filter(({ code }) => code === 'unknown')]}
        renderActions={(caveat) => {
          const textFix = fixOf(caveat.message)
          const table = caveat.data?.snapshotTable
          return (
            <>
              {table !== undefined && !pendingSnapshots.includes(table) && (
                <ActionLink
                  action={{ ...actions.snapshotAction(connector, [table]), label: 'Take snapshot' }}
                />
              )}
              {textFix && (
                <ActionLink
                  action={{
                    ...actions.action('dismiss', connector),
                    label: textFix.label,
                    onSelect: () => setFix(textFix),
                  }}
                />
              )}
              {caveat === firstDismissible && <ActionLink action={actions.action('dismiss', connector)} />}
            </>
          )
        }}
      />
      {dialog}
    </>
  )
}

function ActionLink({ action }: { readonly action: MenuAction }) {
  return action.disabledReason ? null : (
    <LinkButton className="nowrap" onClick={action.onSelect}>
      {action.label}
    </LinkButton>
  )
}

/** Opens the trace at its innermost cause. */
export function TraceButton({ failure: { trace } }: { readonly failure: ConnectorFailure }) {
  const [isOpen, setIsOpen] = useState(false)
  const causeStart = Math.max(0, trace.lastIndexOf('Caused by: '))
  return (
    <>
      <LinkButton className="nowrap" onClick={() => setIsOpen(true)}>
        Stack trace
      </LinkButton>
      <Dialog
        name="connect/stack-trace"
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

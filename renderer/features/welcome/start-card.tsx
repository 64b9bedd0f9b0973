import { useState } from 'react'
import { formatDuration, plural } from '#broker/data'
import type { LocalClusterStatus } from '#contract/kafka/local-cluster'
import { useAction } from '../../bridge/actions/use-action.ts'
import { ClientSnippets } from '../../domain/local-cluster/client-snippets.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { PageLink, useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { StateDot } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import { CopyButton } from '../../ui/copy-button.tsx'
import { Name } from '../../ui/name/name.tsx'

const HEADINGS = {
  running: ['good', 'A cluster is running on this machine'],
  degraded: ['notice', 'The cluster is running without some nodes'],
  starting: ['busy', 'A cluster is starting on this machine'],
  stopping: ['busy', 'The cluster is stopping'],
  stopped: ['unknown', 'The cluster on this machine is stopped'],
  failed: ['bad', 'The cluster has failed'],
} as const

/** The address of the local cluster, or the progress of its start. */
export function StartCard({ status }: { readonly status: LocalClusterStatus }) {
  const openPage = useOpenPage()
  const [isCodeOpen, setCodeOpen] = useState(false)
  const start = useAction({ run: ({ client }) => client.localCluster.start({}) })
  const { state, nodes, readyMs, bootstrapServers, connectionId } = status
  const isUp = state === 'running' || state === 'degraded'
  const problem = start.isError ? errorMessage(start.error) : status.error
  const [tone, heading] = HEADINGS[state]
  return (
    <section className="welcome-box welcome-cluster">
      <div className="row">
        <StateDot tone={tone} label={state} isLabelHidden />
        <h2 aria-live="polite">{heading}</h2>
        <span className="muted fill truncate">
          {plural(status.brokerCount, 'broker')}
          {isUp && readyMs !== null && `, ready in ${formatDuration(readyMs)}`}
        </span>
        <PageLink to={routes.localCluster()}>Brokers and log</PageLink>
      </div>
      {isUp ? (
        <div className="row">
          <div className="row fill welcome-address">
            <span className="fill">
              <Name text={bootstrapServers} />
            </span>
            <CopyButton isSmall text={bootstrapServers} what="bootstrap servers" />
            <Button isSmall variant="quiet" onClick={() => setCodeOpen(true)}>
              Copy as code
            </Button>
          </div>
          <Button variant="primary" onClick={() => openPage(routes.overview(connectionId))}>
            Open the overview
          </Button>
        </div>
      ) : (
        <div className="row">
          <div className="row fill welcome-address secondary">
            {state === 'starting'
              ? `${nodes.filter((node) => node.state === 'running').length} of ${plural(nodes.length, 'node')} ready`
              : 'No address yet'}
          </div>
          <Button
            variant="primary"
            isBusy={tone === 'busy' || start.isPending}
            onClick={() => start.mutate()}
          >
            {state === 'failed' ? 'Retry' : 'Start local cluster'}
          </Button>
        </div>
      )}
      {problem !== null && (
        <p className="welcome-problem" role="alert">
          {problem}
        </p>
      )}
      <div className="row">
        <p className="fill secondary">
          Point your application here, and it appears under{' '}
          <PageLink to={routes.clients(connectionId)}>Clients</PageLink>.
        </p>
        {Object.entries({ Registry: status.schemaRegistry, Connect: status.connect }).map(
          ([name, url]) =>
            url !== null && (
              <span key={name} className="muted" title={url}>
                {name} <span className="mono">:{new URL(url).port}</span>
              </span>
            ),
        )}
      </div>
      {isCodeOpen && <ClientSnippets {...status} opensOnCompose={false} onClose={() => setCodeOpen(false)} />}
    </section>
  )
}

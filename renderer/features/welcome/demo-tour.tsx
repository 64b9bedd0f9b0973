import { useHotkeys } from '@mantine/hooks'
import { ArrowRight } from 'lucide-react'
import { type MouseEvent, useEffect, useState } from 'react'
import { formatRate } from '#broker/data'
import type { LocalClusterStatus } from '#contract/kafka/local-cluster'
import { DEMO_GROUPS, DEMO_RETENTION_MINUTES } from '#logic/demo-shop'
import { useAction } from '../../bridge/actions/use-action.ts'
import { RemoveDemoDialog } from '../../domain/local-cluster/remove-demo-dialog.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { PageLink, useOpenPage } from '../../navigation/navigation.tsx'
import { linkTo, pageRoutes, routes, type Target } from '../../navigation/routes.ts'
import { LinkButton } from '../../ui/button.tsx'
import { TOUR_CARDS } from './tour-cards.ts'

/** The cards of the demo shop. A card starts a stopped shop, and opens its page once records flow. */
export function DemoTour({ status }: { readonly status: LocalClusterStatus }) {
  const openPage = useOpenPage()
  const { demo, state, connectionId } = status
  const [awaitedTarget, setAwaitedTarget] = useState<Target | null>(null)
  const [isRemoving, setRemoving] = useState(false)
  const isLive = demo.recordsPerSec > 0
  const toggle = useAction({
    run: async ({ client }, isEnabled: boolean) => {
      if (!isEnabled) setAwaitedTarget(null)
      await client.localCluster.demo({ isEnabled })
      await client.settings.update({ demoData: isEnabled })
      if (isEnabled && (state === 'stopped' || state === 'failed')) await client.localCluster.start({})
    },
    onError: () => setAwaitedTarget(null),
  })
  // A shop that cannot write must not block the pages that show why.
  const canOpen = isLive || demo.error !== null || (demo.isRunning && state === 'degraded')
  useEffect(() => {
    if (canOpen && awaitedTarget !== null) openPage(awaitedTarget)
  }, [canOpen, awaitedTarget, openPage])
  const open = (target: Target) => {
    setAwaitedTarget(target)
    if (!demo.isRunning) toggle.mutate(true)
  }
  const linkProps = (to: Target) => ({
    to,
    onClick: (event: MouseEvent) => {
      if (canOpen) return
      event.preventDefault()
      open(to)
    },
  })
  useHotkeys(
    TOUR_CARDS.map(({ target }, index) => [
      String(index + 1),
      () => {
        if (document.querySelector('[role="dialog"], [role="menu"]') === null) open(target)
      },
    ]),
  )
  const problem = toggle.isError
    ? errorMessage(toggle.error)
    : demo.error &&
      `The demo shop encountered a problem and is retrying automatically. The last error was: ${demo.error}`
  const isStarting = demo.isRunning || toggle.isPending || (demo.isEnabled && state === 'starting')
  const idleText = isStarting ? 'Waiting for records…' : 'The shop is off. Select any card to start it'
  return (
    <section>
      <div className="row welcome-tour-heading">
        <h2>Try it on the demo shop</h2>
        <span className="muted fill">
          {isLive
            ? `Live data, ${formatRate(demo.recordsPerSec)}. Nothing here can harm a real cluster`
            : idleText}
        </span>
        <LinkButton onClick={() => toggle.mutate(!demo.isRunning)}>
          {demo.isRunning ? 'Stop' : 'Start'} the demo shop
        </LinkButton>
        <LinkButton onClick={() => setRemoving(true)}>Remove it…</LinkButton>
      </div>
      {problem !== null && (
        <p className="welcome-problem" role="alert">
          {problem}
        </p>
      )}
      <div className="welcome-grid">
        {TOUR_CARDS.map(({ title, text, action, Icon, Preview, target }, index) => (
          <PageLink
            key={title}
            className="welcome-card"
            aria-keyshortcuts={String(index + 1)}
            {...linkProps(target)}
          >
            <div className="welcome-preview" aria-hidden="true">
              <Preview status={status} isLive={isLive} />
            </div>
            <h3 className="row">
              <Icon size={15} /> {title}
            </h3>
            <p className="secondary">{text}</p>
            <span className="row welcome-action">
              {awaitedTarget === target ? 'Starting the shop…' : action} <ArrowRight size={13} />
            </span>
          </PageLink>
        ))}
      </div>
      <p className="muted">
        The shop also has{' '}
        <PageLink {...linkProps(linkTo(pageRoutes.dataFlow, { connectionId }))}>
          connectors and a streaming query
        </PageLink>
        , and{' '}
        <PageLink {...linkProps(routes.deadLetters(connectionId, 'orders.dead-letters'))}>
          dead letters
        </PageLink>
        . You can{' '}
        <PageLink {...linkProps(routes.group(connectionId, DEMO_GROUPS.analytics, { dialog: 'reproduce' }))}>
          reproduce its slow consumer
        </PageLink>{' '}
        in a separate cluster, at the same offsets. Its topics keep records for {DEMO_RETENTION_MINUTES}{' '}
        minutes. Find this page again under Help.
      </p>
      {isRemoving && <RemoveDemoDialog status={status} onClose={() => setRemoving(false)} />}
    </section>
  )
}

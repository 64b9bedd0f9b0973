import { TriangleAlert, Users } from 'lucide-react'
import type { ReactNode } from 'react'
import { plural } from '#broker/data'
import type { Caveat } from '#contract/caveat'
import { isLocalId } from '#contract/values'
import { isDemoClient } from '#logic/demo-shop'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { CaveatNotes } from '../../domain/caveats/caveat-notes.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { useLocalClusterId } from '../../domain/local-cluster/local-cluster-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { formatTimeOfDay } from '../../lib/format-time.ts'
import { Button } from '../../ui/button.tsx'
import { Notice } from '../../ui/notice.tsx'
import type { ResetPlan } from './use-plan.ts'
import type { Reset } from './use-reset.ts'

export interface LiveBannerProps {
  readonly members: ResetPlan['members']
  readonly reset: Reset
  /** True if the offsets are no longer those of the applied reset. */
  readonly hasMoved: boolean
  /** True if the group has no members and no committed offsets. */
  readonly isNewGroup: boolean
  /** Those of the plan. Undefined while it loads. */
  readonly caveats: readonly Caveat[] | undefined
}

/** Shows whether the group's offsets can be reset now. After a reset, shows its result instead. */
export function LiveBanner({ members, reset, hasMoved, isNewGroup, caveats }: LiveBannerProps) {
  const { timeZone } = useSettings().settings
  const isLocal = isLocalId(useConnectionId())
  const { applied, membersToWaitFor, problem } = reset
  if (problem !== null)
    return (
      <Banner tone="bad" title={problem.title}>
        {problem.text}
      </Banner>
    )
  // A consumer without membership can overwrite a reset that was verified.
  if (hasMoved && members.length === 0)
    return (
      <Banner tone="notice" title="The offsets have changed since the reset:">
        a consumer that does not join the group, such as Flink, overwrites a reset unless you stop it first
      </Banner>
    )
  const risks = caveats?.filter(({ effect }) => effect !== 'advice') ?? []
  if (applied !== null && risks.length > 0) return <CaveatNotes caveats={risks} />
  if (applied !== null) {
    const { appliedAtMs, partitions } = applied.result
    const time = formatTimeOfDay(appliedAtMs, timeZone).slice(0, 8)
    const failedCount = partitions.filter(({ error }) => error !== null).length
    return (
      <Banner
        tone={failedCount === 0 ? 'good' : 'notice'}
        title={
          failedCount === 0
            ? `Applied at ${time} and verified.`
            : `Applied at ${time} to ${partitions.length - failedCount} of ${plural(partitions.length, 'partition')}.`
        }
        aside={`Snapshot: before the reset, ${time}`}
      >
        {members.length === 0
          ? 'Undo is available until a consumer connects'
          : 'A consumer is connected, so the reset cannot be undone'}
      </Banner>
    )
  }
  if (reset.isUndone)
    return (
      <Banner tone="good" title="The reset is undone:">
        {isNewGroup ? 'the group has no offsets, as before' : 'the group has its earlier offsets again'}
      </Banner>
    )
  if (isLocal && members.some(({ clientId }) => isDemoClient(clientId))) return <DemoBanner />
  if (membersToWaitFor !== null)
    return (
      <Banner
        tone="notice"
        title={`Waiting for ${plural(Math.max(membersToWaitFor, members.length), 'member')}:`}
        aside={formatClientHosts(members)}
      >
        the plan is applied when the last member leaves
      </Banner>
    )
  if (members.length > 0)
    return (
      <Banner
        tone="notice"
        title={`${plural(members.length, 'member')} ${members.length === 1 ? 'is' : 'are'} connected:`}
        aside={formatClientHosts(members)}
      >
        Kafka rejects offset changes until the group is empty
      </Banner>
    )
  if (caveats === undefined) return <Notice tone="neutral">Reading the group…</Notice>
  if (caveats.length > 0) return <CaveatNotes caveats={caveats} />
  return (
    <Banner tone="good" title={isNewGroup ? 'The group has no offsets yet:' : 'The group is empty:'}>
      Kafka accepts changes
    </Banner>
  )
}

/** The demo's consumers never leave by themselves. */
function DemoBanner() {
  const connectionId = useLocalClusterId()
  const turnOff = useAction({
    run: ({ client }) => client.localCluster.demo({ connectionId, isEnabled: false }),
  })
  return (
    <Banner
      tone="notice"
      title="The demo is consuming:"
      action={
        <Button isSmall isBusy={turnOff.isPending} onClick={() => turnOff.mutate()}>
          Turn off demo data
        </Button>
      }
    >
      {turnOff.isError
        ? errorMessage(turnOff.error)
        : 'the reset waits until the demo is off. You can turn the demo on again under Local clusters'}
    </Banner>
  )
}

interface BannerProps {
  readonly action?: ReactNode
  readonly tone: 'good' | 'notice' | 'bad'
  readonly title: string
  readonly aside?: string
  readonly children: ReactNode
}

function Banner({ tone, title, aside, action, children }: BannerProps) {
  const Icon = tone === 'notice' ? Users : TriangleAlert
  return (
    <Notice tone={tone} role="status">
      {tone !== 'good' && <Icon size={14} aria-hidden="true" />}
      <b>{title}</b>
      <span>{children}</span>
      <span className="fill" />
      {action}
      {aside !== undefined && <span className="reset-strip-aside">{aside}</span>}
    </Notice>
  )
}

/** Lists the client ids and their hosts, for example `fulfilment-4.17 on 10.4.2.17, 10.4.2.31`. */
function formatClientHosts(members: ResetPlan['members']): string {
  return [...Map.groupBy(members, ({ clientId }) => clientId)]
    .map(
      ([clientId, clientMembers]) =>
        `${clientId} on ${[...new Set(clientMembers.map(({ host }) => host))].join(', ')}`,
    )
    .join('; ')
}

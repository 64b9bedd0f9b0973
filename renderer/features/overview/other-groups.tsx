import { useContext } from 'react'
import { formatInteger, plural } from '#broker/data'
import { type Caveat, explainCaveats } from '#contract/caveat'
import { formatFigure, isZero, maxFigures, numberOf, withDoubt } from '#contract/figure'
import type { GroupListing } from '#contract/kafka/groups'
import type { GroupStats } from '#contract/kafka/history'
import { createRowRule, findSharedLines } from '#logic/health/group-rows'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { Delay } from '../../domain/groups/delay.tsx'
import { Verdict } from '../../domain/groups/verdict.tsx'
import { GroupLink } from '../../domain/topics/topic-link.tsx'
import { FigureValue } from '../../domain/values/figure-value.tsx'
import { Count } from '../../domain/values/values.tsx'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Fold } from '../../ui/layout/fold.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { OutageContext } from '../../ui/stale-context.ts'

/** The page Consumer groups lists all. */
const MAX_ROWS = 10

export interface OtherGroupsProps {
  /** The statistics of each group from the latest history sample, largest lag first. */
  readonly stats: readonly GroupStats[] | undefined
  /** The groups of the cluster. Undefined while they load. */
  readonly groups: readonly GroupListing[] | undefined

  readonly caveats: readonly Caveat[]
}

/** The lines that the groups without a row of their own share. Each opens the list of its groups. */
export function OtherGroups({ stats, groups, caveats }: OtherGroupsProps) {
  const missingGroupsNote = explainCaveats(
    caveats.filter(({ code }) => code === 'unreadable'),
    'groups',
  )
  const hasOutage = useContext(OutageContext)
  const { keepsUp, noMembers, other } = findSharedLines(stats ?? [])
  // The page lists no problems during an outage, but the groups that had a row must not vanish.
  const behind = hasOutage ? (stats ?? []).filter(createRowRule(stats ?? [])) : []
  const refusal = explainCaveats(caveats, 'groups')
  const common = {
    hiddenReason: explainCaveats(caveats, 'topics'),
    isIncomplete: refusal !== null,
  }
  const emptyCount = (stats ?? []).filter(({ memberCount }) => memberCount === 0).length
  const noun = emptyCount > noMembers.length ? 'other group' : 'group'
  const lastKnown = hasOutage ? 'Last known: ' : ''
  return (
    <section aria-label="Other consumer groups">
      <GroupLine
        {...common}
        groups={behind}
        title={`${lastKnown}${plural(behind.length, 'group is', 'groups are')} behind`}
      />
      <GroupLine
        {...common}
        groups={keepsUp}
        title={`${lastKnown}${plural(keepsUp.length, 'group keeps up', 'groups keep up')}`}
      />
      <GroupLine
        {...common}
        groups={other}
        title={`${lastKnown}${plural(other.length, 'group runs, but is', 'groups run, but are')} not known to keep up`}
      />
      <GroupLine
        {...common}
        groups={noMembers}
        title={`${lastKnown}${plural(noMembers.length, `${noun} has`, `${noun}s have`)} no members`}
        filter="state:empty"
      />
      {groups?.length === 0 && missingGroupsNote === null && (
        <p className="overview-none">
          {refusal === null
            ? 'No consumer groups yet. A group appears when a consumer commits an offset.'
            : 'You cannot see any consumer groups.'}
        </p>
      )}
      {stats?.length === 0 && Boolean(groups?.length) && (
        <p className="overview-none">No lag is known so far.</p>
      )}
      {missingGroupsNote !== null && !hasOutage && <p className="overview-none">{missingGroupsNote}</p>}
    </section>
  )
}

interface GroupLineProps {
  readonly title: string
  readonly groups: readonly GroupStats[]
  /** Selects at least these groups on the page Consumer groups. */
  readonly filter?: string
  readonly hiddenReason: string | null
  readonly isIncomplete: boolean
}

function GroupLine({ title, groups, filter, hiddenReason, isIncomplete }: GroupLineProps) {
  const connectionId = useConnectionId()
  const [first] = groups
  if (first === undefined) return null
  const largestLag = withDoubt(
    maxFigures(
      groups.filter(({ topics }) => topics.length > 0).map(({ lag }) => lag),
      first.sampledAtMs,
    ),
    'atLeast',
    hiddenReason,
  )
  const hasLag = Boolean(numberOf(largestLag))
  return (
    <Fold
      title={title}
      summary={hasLag && `Largest lag: ${formatFigure(largestLag, (count) => plural(count, 'record'))}`}
    >
      <PlainTable
        className="overview-table overview-groups"
        label="Consumer groups by lag"
        isIncomplete={groups.length > MAX_ROWS || isIncomplete}
        headers={['Group', 'Members', 'Lag', 'Delay', 'Progress']}
      >
        {groups.slice(0, MAX_ROWS).map((group) => (
          <GroupRow key={group.groupId} group={group} hiddenReason={hiddenReason} />
        ))}
      </PlainTable>
      {hiddenReason !== null && (
        <p className="overview-none">The lags and delays cover only the topics that you can see.</p>
      )}
      {groups.length > MAX_ROWS && (
        <PageLink
          className="overview-more"
          to={routes.groups(connectionId, filter === undefined ? {} : { q: filter })}
        >
          {formatInteger(groups.length - MAX_ROWS)} more in Consumer groups
        </PageLink>
      )}
    </Fold>
  )
}

/** The list says once that the login may not see all topics, so a lag of 0 and the delay have no mark. */
function GroupRow({
  group,
  hiddenReason,
}: {
  readonly group: GroupStats
  readonly hiddenReason: string | null
}) {
  const { groupId, memberCount, lag, delay, verdict } = group
  return (
    <tr>
      <td>
        <GroupLink groupId={groupId} />
      </td>
      <td>
        <Count value={memberCount} />
      </td>
      <td>
        <FigureValue figure={isZero(lag) ? lag : withDoubt(lag, 'atLeast', hiddenReason)} />
      </td>
      <td>
        <Delay delay={delay} />
      </td>
      <td>
        <Verdict verdict={verdict} />
      </td>
    </tr>
  )
}

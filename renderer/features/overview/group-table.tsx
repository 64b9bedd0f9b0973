import { useContext } from 'react'
import { withDoubt } from '#contract/figure'
import { explainGaps, type Gap } from '#contract/gaps'
import type { GroupListing } from '#contract/groups'
import type { GroupStats } from '#contract/history'
import { isLagging } from '#contract/logic/health/attention'
import { formatInteger } from '#contract/logic/text/format-number'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { Delay } from '../../domain/groups/delay.tsx'
import { missingGroupsText } from '../../domain/groups/missing-groups-text.ts'
import { Verdict } from '../../domain/groups/verdict.tsx'
import { CatchUpTime } from '../../domain/health/catch-up-time.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { GroupLink } from '../../domain/topics/topic-link.tsx'
import { FigureValue } from '../../domain/values/figure-value.tsx'
import { Count } from '../../domain/values/values.tsx'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { PlainTable } from '../../ui/plain-table.tsx'
import { OutageContext } from '../../ui/stale-context.ts'
import { SkeletonRows } from './skeleton-rows.tsx'

export interface GroupTableProps {
  /**
   * The statistics of each group, taken from the latest history sample. Empty until Loupe has taken the first sample.
   */
  readonly stats: readonly GroupStats[] | undefined
  readonly error: unknown
  /** The groups of the cluster. Undefined while they load. */
  readonly groups: readonly GroupListing[] | undefined
  /** Brokers that did not respond. Their groups may be missing. */
  readonly unreachableBrokerIds: readonly number[]
  readonly gaps: readonly Gap[]
  /** Maximum number of rows. The Groups page lists all groups. */
  readonly maxRows: number
}

/**
 * Lists the consumer groups with the highest lag. Each row shows the age of the oldest unread record, the verdict, and
 * the time until the lag is zero.
 */
export function GroupTable({ stats, error, groups, unreachableBrokerIds, gaps, maxRows }: GroupTableProps) {
  const connectionId = useConnectionId()
  const missingGroupsNote = missingGroupsText(unreachableBrokerIds)
  const hasOutage = useContext(OutageContext)
  const plumbingIds = new Set(groups?.filter(({ owner }) => owner?.isInternal).map(({ groupId }) => groupId))
  const rows = (stats ?? []).filter((group) => !plumbingIds.has(group.groupId) || isLagging(group))
  const hasNoGroups = groups?.length === plumbingIds.size
  const refusal = explainGaps(gaps, 'groups')
  const isEmpty = rows.length === 0 && (error === null || hasOutage) && !hasNoGroups
  // If every listed group is refused, no sample will ever have one.
  const isLoading = isEmpty && (refusal === null || groups === undefined)
  return (
    <section>
      <PlainTable
        className="overview-table"
        label="Consumer groups by lag"
        isIncomplete={rows.length > maxRows || refusal !== null || missingGroupsNote !== null}
        headers={['Consumer groups', 'Members', 'Lag', 'Delay', 'Progress', 'Catches up in']}
      >
        {isLoading ? (
          <SkeletonRows count={3} columnCount={6} />
        ) : (
          rows
            .slice(0, maxRows)
            .map((group) => (
              <GroupRow key={group.groupId} group={group} hiddenReason={explainGaps(gaps, 'topics')} />
            ))
        )}
      </PlainTable>
      {rows.length > maxRows && (
        <PageLink className="overview-more" to={routes.groups(connectionId)}>
          All {formatInteger(stats?.length ?? rows.length)} groups
        </PageLink>
      )}
      {rows.length === 0 && hasNoGroups && missingGroupsNote === null && (
        <p className="overview-none">
          {refusal === null
            ? 'No consumer groups yet. A group appears when a consumer commits an offset.'
            : 'You see no consumer group.'}
        </p>
      )}
      {isEmpty && !isLoading && <p className="overview-none">No lag is known so far. {refusal}</p>}
      {rows.length === 0 && error !== null && !hasOutage && (
        <p className="overview-none">{errorMessage(error)}</p>
      )}
      {missingGroupsNote !== null && !hasOutage && <p className="overview-none">{missingGroupsNote}</p>}
    </section>
  )
}

function GroupRow({
  group,
  hiddenReason,
}: {
  readonly group: GroupStats
  readonly hiddenReason: string | null
}) {
  const { groupId, memberCount, lag, delay, forecast, verdict } = group
  return (
    <tr>
      <td>
        <GroupLink groupId={groupId} />
      </td>
      <td>
        <Count value={memberCount} />
      </td>
      <td className={isLagging(group) ? 'overview-strong' : undefined}>
        <FigureValue figure={withDoubt(lag, 'atLeast', hiddenReason)} />
      </td>
      <td>
        <Delay delay={delay} hiddenReason={hiddenReason} />
      </td>
      <td>
        <Verdict verdict={verdict} />
      </td>
      <td>
        <CatchUpTime
          forecast={
            hiddenReason !== null && forecast.trend === 'noLag' ? { ...forecast, trend: 'unclear' } : forecast
          }
        />
      </td>
    </tr>
  )
}

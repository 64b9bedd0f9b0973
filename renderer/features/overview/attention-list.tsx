import { formatInteger } from '#broker/data'
import type { AttentionItem } from '#contract/kafka/health'
import type { GroupStats } from '#contract/kafka/history'
import type { LagHistory } from '#logic/health/attention'
import { listReadTopics } from '#logic/health/left-over-offsets'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { Verdict } from '../../domain/groups/verdict.tsx'
import { getDestinationLink } from '../../domain/health/destination-link.ts'
import { GroupLink } from '../../domain/topics/topic-link.tsx'
import type { WrittenView } from '../../domain/topics/use-written.ts'
import { WrittenBars } from '../../domain/topics/written-bars.tsx'
import { formatIso, formatRecentTime } from '../../lib/format-time.ts'
import { nowMs } from '../../lib/now.ts'
import { PageLink } from '../../navigation/navigation.tsx'
import { StateDot } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import { describeGroupRow } from './group-row-text.ts'

export interface AttentionRow {
  readonly item: AttentionItem
  /** Set if the problem is the verdict on a group. */
  readonly group: GroupStats | undefined
}

interface AttentionListProps {
  readonly rows: readonly AttentionRow[]
  /** The number of problems beyond `rows`. */
  readonly hiddenCount: number
  readonly onShowAll: () => void
  readonly written: WrittenView
  readonly lagHistories: ReadonlyMap<string, LagHistory>
}

/** The problems of the cluster, with links to the pages that show the details. */
export function AttentionList({ rows, hiddenCount, onShowAll, ...context }: AttentionListProps) {
  if (rows.length === 0) return null
  return (
    <section aria-labelledby="attention">
      <header className="attention-head">
        <h2 id="attention">Needs attention</h2>
        {rows.some(({ group }) => group !== undefined) && <span>Written in 24 h; unread in orange</span>}
      </header>
      <ul className="attention">
        {rows.map((row) => (
          <Row key={row.item.id} {...row} {...context} />
        ))}
      </ul>
      {hiddenCount > 0 && (
        <Button variant="quiet" isSmall onClick={onShowAll}>
          {formatInteger(hiddenCount)} more
        </Button>
      )}
    </section>
  )
}

function Row({
  item,
  group,
  written,
  lagHistories,
}: AttentionRow & Pick<AttentionListProps, 'written' | 'lagHistories'>) {
  const { timeZone } = useSettings().settings
  const { tone, title, reason, since, destination } = item
  const { label, target } = getDestinationLink(destination, useConnectionId())
  const formatTime = (timeMs: number) => formatRecentTime(timeMs, timeZone, nowMs())
  return (
    <li>
      {group ? (
        <Verdict verdict={group.verdict} />
      ) : (
        <StateDot tone={tone} label={tone === 'bad' ? 'Broken' : 'Notice'} />
      )}
      <div className="attention-text">
        <div className="row">
          {group ? <GroupLink groupId={group.groupId} /> : <strong>{title}</strong>}
          {since !== null && !since.isBeforeHistory && (
            <time
              className="muted nowrap"
              dateTime={new Date(since.timeMs).toISOString()}
              title={formatIso(since.timeMs, timeZone)}
            >
              {group && 'behind '}since {formatTime(since.timeMs)}
            </time>
          )}
        </div>
        <p className="secondary">
          {group
            ? describeGroupRow(group, {
                absence: lagHistories.get(group.groupId)?.absence ?? null,
                formatTime,
              })
            : reason}
        </p>
      </div>
      {group && <WrittenBars view={written} topics={listReadTopics(group)} delay={group.delay} />}
      <PageLink className="attention-link" to={target}>
        {label}
      </PageLink>
    </li>
  )
}

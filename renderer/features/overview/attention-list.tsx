import { useState } from 'react'
import { type Caveat, listMessages } from '#contract/caveat'
import type { AttentionItem } from '#contract/health'
import type { Since } from '#contract/logic/health/lag-history'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { getDestinationLink } from '../../domain/health/destination-link.ts'
import { formatDate, formatIso, formatTimeOfDay, type TimeZone } from '../../lib/format-time.ts'
import { nowMs } from '../../lib/now.ts'
import { PageLink } from '../../navigation/navigation.tsx'
import { StateDot } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'

const MAX_COLLAPSED_ITEMS = 5
const RECENT_MS = 12 * 3_600_000

/** The problems of the cluster, with links to the pages that show the details. */
export function AttentionList({
  items,
  caveats,
}: {
  readonly items: readonly AttentionItem[]
  readonly caveats: readonly Caveat[]
}) {
  const connectionId = useConnectionId()
  const { timeZone } = useSettings().settings
  const [isExpanded, setIsExpanded] = useState(false)
  if (items.length + caveats.length === 0) return null
  const visibleItems = isExpanded ? items : items.slice(0, MAX_COLLAPSED_ITEMS)
  return (
    <section aria-labelledby="attention">
      <h2 id="attention">{items.length > 0 ? 'Needs attention' : 'Not checked'}</h2>
      <ul className="attention">
        {visibleItems.map(({ id, tone, title, reason, since, destination }) => {
          const { label, target } = getDestinationLink(destination, connectionId)
          return (
            <li key={id}>
              <StateDot tone={tone} label={tone === 'bad' ? 'Problem' : 'Notice'} isLabelHidden />
              <strong>{title}</strong>
              <span className="secondary">{reason}</span>
              <span className="muted figure">
                {since !== null && <SinceText since={since} timeZone={timeZone} />}
              </span>
              <PageLink to={target}>{label}</PageLink>
            </li>
          )
        })}
      </ul>
      {visibleItems.length < items.length && (
        <Button variant="quiet" isSmall onClick={() => setIsExpanded(true)}>
          {items.length - visibleItems.length} more
        </Button>
      )}
      {listMessages(caveats).map((message) => (
        <p key={message} className="secondary">
          {message}
        </p>
      ))}
    </section>
  )
}

function SinceText({ since, timeZone }: { readonly since: Since; readonly timeZone: TimeZone }) {
  const { timeMs, isBeforeHistory } = since
  const date = formatDate(timeMs, timeZone)
  const time = formatTimeOfDay(timeMs, timeZone).slice(0, 'hh:mm'.length)
  const isToday = date === formatDate(nowMs(), timeZone)
  // Shortly after midnight, the date would hide that a problem has only just begun.
  const isRecent = nowMs() - timeMs < RECENT_MS
  return (
    <time dateTime={new Date(timeMs).toISOString()} title={formatIso(timeMs, timeZone)}>
      {isBeforeHistory ? 'before' : 'since'} {isToday || isRecent ? time : date}
    </time>
  )
}

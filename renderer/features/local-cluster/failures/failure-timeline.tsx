import { ArrowRight, ChevronRight } from 'lucide-react'
import { useState } from 'react'
import { formatDuration } from '#broker/data'
import { useSettings } from '../../../domain/app-state/settings-context.tsx'
import { BrokerChip } from '../../../domain/cluster/broker-chip.tsx'
import { cx } from '../../../lib/cx.ts'
import { formatIso, formatTimeOfDay } from '../../../lib/format-time.ts'
import { StateDot } from '../../../ui/badge.tsx'
import type { FaultToleranceSummary } from '../fault-tolerance.ts'
import type { PartitionChange, TextWithBrokers, TimelineEntry } from './timeline.ts'

export interface FailureTimelineProps {
  readonly timeline: readonly TimelineEntry[]
  /** Time of the failure. */
  readonly failureTimeMs: number
  /** The id of the highlighted entry, or null. */
  readonly highlightedId: number | null
  readonly onHighlight: (id: number | null) => void
  readonly currentState: FaultToleranceSummary | null
}

/**
 * Lists the events of a broker failure, oldest first. The user can expand an entry to see the affected partitions. The
 * last line shows the current state of the cluster.
 */
export function FailureTimeline({
  timeline,
  failureTimeMs,
  highlightedId,
  onHighlight,
  currentState,
}: FailureTimelineProps) {
  return (
    <ol className="moments" aria-label="Events of the failure">
      {timeline.map((entry) => (
        <TimelineItem
          key={entry.id}
          entry={entry}
          failureTimeMs={failureTimeMs}
          isHighlighted={entry.id === highlightedId}
          onHighlight={onHighlight}
        />
      ))}
      {currentState !== null && (
        <li>
          <div className="moment">
            <span />
            <span>now</span>
            <StateDot tone={currentState.tone} label="" />
            <strong className="truncate">{currentState.title}</strong>
            <span className="secondary moment-detail">{currentState.text}</span>
          </div>
        </li>
      )}
    </ol>
  )
}

interface TimelineItemProps {
  readonly entry: TimelineEntry
  readonly failureTimeMs: number
  readonly isHighlighted: boolean
  readonly onHighlight: (id: number | null) => void
}

function TimelineItem({ entry, failureTimeMs, isHighlighted, onHighlight }: TimelineItemProps) {
  const { timeZone } = useSettings().settings
  const [isOpen, setIsOpen] = useState(false)
  const { id, timeMs, tone, title, detail, partitionChanges } = entry
  const elapsedMs = timeMs - failureTimeMs
  const content = (
    <>
      <span className="moment-arrow">{partitionChanges.length > 0 && <ChevronRight size={14} />}</span>
      <span>{elapsedMs === 0 ? '0 s' : `+${formatDuration(elapsedMs)}`}</span>
      <StateDot tone={tone} label="" />
      <strong className="truncate">{title}</strong>
      <span className="secondary moment-detail">
        <BrokerText text={detail} />
      </span>
      <time className="mono muted" title={formatIso(timeMs, timeZone)}>
        {formatTimeOfDay(timeMs, timeZone)}
      </time>
    </>
  )
  return (
    <li onPointerEnter={() => onHighlight(id)} onPointerLeave={() => onHighlight(null)}>
      {partitionChanges.length === 0 ? (
        <div className={cx('moment', isHighlighted && 'marked')}>{content}</div>
      ) : (
        <button
          type="button"
          className={cx('moment', isHighlighted && 'marked')}
          aria-expanded={isOpen}
          onClick={() => setIsOpen(!isOpen)}
        >
          {content}
        </button>
      )}
      {isOpen && (
        <ul className="moment-partitions">
          {partitionChanges.map((change) => (
            <PartitionChangeItem
              key={`${change.kind}${change.from.join()}-${change.to.join()}`}
              change={change}
            />
          ))}
        </ul>
      )}
    </li>
  )
}

const CHANGE_LABELS = { leader: 'leader', inSync: 'ISR', replicas: 'replicas' } as const

function PartitionChangeItem({
  change: { kind, from, to, partitions },
}: {
  readonly change: PartitionChange
}) {
  return (
    <li>
      <span className="muted">{CHANGE_LABELS[kind]}</span>
      <span className="moment-brokers">
        <BrokerChipList ids={from} />
        <ArrowRight size={12} aria-label="to" />
        <BrokerChipList ids={to} />
      </span>
      <span className="mono">{partitions}</span>
    </li>
  )
}

function BrokerChipList({ ids }: { readonly ids: readonly number[] }) {
  const brokerIds = ids.filter((id) => id >= 0)
  return brokerIds.length === 0 ? 'none' : brokerIds.map((id) => <BrokerChip key={id} id={id} />)
}

/** Renders text in which each broker id is shown as a chip. */
export function BrokerText({ text }: { readonly text: TextWithBrokers }) {
  return text.map((part, index) =>
    typeof part === 'string' ? part : <BrokerChip key={`${index}-${part}`} id={part} />,
  )
}

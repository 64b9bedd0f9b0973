import { ArrowRight, ChevronRight } from 'lucide-react'
import { useState } from 'react'
import { BrokerChip } from '../../domain/broker-chip.tsx'
import { useSettings } from '../../domain/settings-context.tsx'
import { cx } from '../../lib/cx.ts'
import { formatDuration } from '../../lib/format-duration.ts'
import { formatIso, formatTimeOfDay } from '../../lib/format-time.ts'
import { StateDot } from '../../ui/badge.tsx'
import type { Moment, PartitionChange, TextWithBrokers } from './moments.ts'
import type { NextFailure } from './next-failure.ts'

export interface MomentListProps {
  readonly moments: readonly Moment[]
  /** Time of the failure. */
  readonly startMs: number
  /** The id of the highlighted entry, or null. */
  readonly markedId: number | null
  readonly onMark: (id: number | null) => void
  readonly next: NextFailure | null
}

/**
 * The timeline of a failure, oldest first. Expand an entry to see the affected partitions. The last line is the current
 * state.
 */
export function MomentList({ moments, startMs, markedId, onMark, next }: MomentListProps) {
  return (
    <ol className="moments" aria-label="Events of the failure">
      {moments.map((moment) => (
        <MomentItem
          key={moment.id}
          moment={moment}
          startMs={startMs}
          isMarked={moment.id === markedId}
          onMark={onMark}
        />
      ))}
      {next !== null && (
        <li>
          <div className="moment">
            <span />
            <span>now</span>
            <StateDot tone={next.tone} label="" />
            <strong className="truncate">{next.title}</strong>
            <span className="secondary truncate" title={next.text}>
              {next.text}
            </span>
          </div>
        </li>
      )}
    </ol>
  )
}

interface MomentItemProps {
  readonly moment: Moment
  readonly startMs: number
  readonly isMarked: boolean
  readonly onMark: (id: number | null) => void
}

function MomentItem({ moment, startMs, isMarked, onMark }: MomentItemProps) {
  const { timeZone } = useSettings().settings
  const [isOpen, setIsOpen] = useState(false)
  const { id, timeMs, tone, title, detail, partitionChanges } = moment
  const offsetMs = timeMs - startMs
  const content = (
    <>
      <span className="moment-arrow">{partitionChanges.length > 0 && <ChevronRight size={14} />}</span>
      <span>{offsetMs === 0 ? '0 s' : `+${formatDuration(offsetMs)}`}</span>
      <StateDot tone={tone} label="" />
      <strong className="truncate">{title}</strong>
      <span className="secondary truncate">
        <BrokerText text={detail} />
      </span>
      <time className="mono muted" title={formatIso(timeMs, timeZone)}>
        {formatTimeOfDay(timeMs, timeZone)}
      </time>
    </>
  )
  return (
    <li onPointerEnter={() => onMark(id)} onPointerLeave={() => onMark(null)}>
      {partitionChanges.length === 0 ? (
        <div className={cx('moment', isMarked && 'marked')}>{content}</div>
      ) : (
        <button
          type="button"
          className={cx('moment', isMarked && 'marked')}
          aria-expanded={isOpen}
          onClick={() => setIsOpen(!isOpen)}
        >
          {content}
        </button>
      )}
      {isOpen && (
        <ul className="moment-partitions">
          {partitionChanges.map((change) => (
            <PartitionLine key={`${change.kind}${change.from.join()}-${change.to.join()}`} change={change} />
          ))}
        </ul>
      )}
    </li>
  )
}

const CHANGE_LABELS = { leader: 'leader', inSync: 'ISR', replicas: 'replicas' } as const

function PartitionLine({ change: { kind, from, to, partitions } }: { readonly change: PartitionChange }) {
  return (
    <li>
      <span className="muted">{CHANGE_LABELS[kind]}</span>
      <span className="moment-brokers">
        <Brokers ids={from} />
        <ArrowRight size={12} aria-label="to" />
        <Brokers ids={to} />
      </span>
      <span className="mono">{partitions}</span>
    </li>
  )
}

function Brokers({ ids }: { readonly ids: readonly number[] }) {
  const known = ids.filter((id) => id >= 0)
  return known.length === 0 ? 'none' : known.map((id) => <BrokerChip key={id} id={id} />)
}

/** A text with broker ids as chips. */
export function BrokerText({ text }: { readonly text: TextWithBrokers }) {
  return text.map((part, index) =>
    typeof part === 'string' ? part : <BrokerChip key={`${index}-${part}`} id={part} />,
  )
}

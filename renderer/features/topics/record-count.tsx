import type { ReactNode } from 'react'
import type { TopicStats } from '#contract/topics'
import { Missing } from '../../domain/values.tsx'
import { formatInteger } from '../../lib/format-number.ts'
import { recordCountMark } from './record-count-mark.ts'

/** The number of records of a topic, with a mark if it is not exact. */
export function RecordCount({ stats }: { readonly stats: TopicStats }) {
  const { recordCount } = stats
  if (recordCount === null) return <Missing reason="no partition could be read" />
  const { mark, reason } = recordCountMark(stats)
  return (
    <span className={recordCount === 0 && mark === '' ? 'muted nowrap' : 'nowrap'} title={reason}>
      {mark !== '' && `${mark} `}
      {formatInteger(recordCount)}
    </span>
  )
}

interface AtLeastProps {
  readonly isPartial: boolean
  readonly children: ReactNode
}

/** Prefixes a sum with ≥ if some partitions could not be read. */
export function AtLeast({ isPartial, children }: AtLeastProps) {
  if (!isPartial) return children
  return (
    <span className="nowrap" title="Without the partitions that could not be read">
      ≥ {children}
    </span>
  )
}

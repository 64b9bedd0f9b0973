import { ChevronDown, ChevronRight } from 'lucide-react'
import { plural } from '#broker/data'
import { isZero } from '#contract/figure'
import { FigureValue } from '../../../domain/values/figure-value.tsx'
import { RowCheckbox } from '../../../ui/data-table/row-checkbox.tsx'
import type { TopicRow } from '../plan-rows.ts'

export interface TopicHeaderRowProps {
  readonly row: TopicRow
  readonly isApplied: boolean
  /**
   * Position in px of the marker that sets one time for all partitions. Null if the partitions are not reset to a
   * common time.
   */
  readonly commonTimePx: number | null
  readonly onToggleCollapsed: () => void
  readonly onSelect: (isSelected: boolean) => void
}

export function TopicHeaderRow({
  row,
  isApplied,
  commonTimePx,
  onToggleCollapsed,
  onSelect,
}: TopicHeaderRowProps) {
  const { topic, partitions, selectedCount, isCollapsed, readAgain, skipped } = row
  const Chevron = isCollapsed ? ChevronRight : ChevronDown
  const hasSelectedPartitions = selectedCount > 0
  return (
    <div role="row" className="reset-row reset-topic">
      <span role="gridcell">
        <RowCheckbox
          label={`Change all partitions of ${topic}`}
          isChecked={selectedCount === partitions.length}
          isIndeterminate={hasSelectedPartitions && selectedCount < partitions.length}
          onChange={(next) => {
            if (!isApplied) onSelect(next)
          }}
        />
      </span>
      <span role="gridcell" className="reset-topic-name">
        <button type="button" aria-expanded={!isCollapsed} onClick={onToggleCollapsed}>
          <b className="mono">{topic}</b>
          <Chevron size={12} aria-hidden="true" />
        </button>
        <span className="muted">
          {plural(partitions.length, 'partition')}
          {selectedCount === 0 && ', not changed'}
          {hasSelectedPartitions && selectedCount < partitions.length && `, ${selectedCount} selected`}
        </span>
      </span>
      <span role="gridcell" className="reset-timeline-cell">
        {hasSelectedPartitions && commonTimePx !== null && (
          <span className="timeline-flag-line" style={{ left: commonTimePx }} />
        )}
      </span>
      <span role="gridcell" />
      <span role="gridcell" />
      <span role="gridcell" className="reset-number">
        {hasSelectedPartitions && (
          <b>
            <FigureValue figure={readAgain} />
          </b>
        )}
      </span>
      <span role="gridcell" className={isZero(skipped) ? 'reset-number muted' : 'reset-number reset-notice'}>
        {hasSelectedPartitions && (
          <b>
            <FigureValue figure={skipped} />
          </b>
        )}
      </span>
      <span role="gridcell" />
    </div>
  )
}

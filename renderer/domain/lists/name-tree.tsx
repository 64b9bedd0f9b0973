import { useVirtualizer } from '@tanstack/react-virtual'
import { ChevronDown, ChevronRight } from 'lucide-react'
import { type KeyboardEvent, useId, useMemo, useRef, useState } from 'react'
import { formatCompact } from '#broker/data'
import { cx } from '../../lib/cx.ts'
import { Name } from '../../ui/name/name.tsx'
import { useTopicStats } from '../topics/use-topic-stats.ts'
import { FigureValue } from '../values/figure-value.tsx'
import './name-tree.css'
import { useScrollMemory } from '../../ui/layout/scroll-memory.ts'
import { ContextMenu, type MenuAction } from '../../ui/menu.tsx'

const ROW_HEIGHT = 22
const INDENT = 12

export interface TreeRow {
  readonly id: string
  readonly depth: number
  readonly label: string
  readonly detail?: string
  /** If set, the row shows the record count of this topic. */
  readonly topic?: string | undefined
  readonly hint?: string
  readonly kind?: 'name' | 'message' | 'link'
  /** True if a single click runs the first action, as for a `link`. */
  readonly isChoice?: boolean
  /** True for the choice that the page shows. */
  readonly isCurrent?: boolean
  /** True for a prefix, whose `detail` counts its names. */
  readonly isFolder?: boolean
  /** Undefined for a row without children. */
  readonly isOpen?: boolean
  /**
   * Returns the context menu actions. Pressing Enter or double-clicking runs the first action. For a `link` row, a
   * single click runs it.
   */
  readonly getActions?: () => readonly MenuAction[]
}

export function NameTree({
  label,
  rows,
  onToggle,
}: {
  readonly label: string
  readonly rows: readonly TreeRow[]
  readonly onToggle: (treeId: string) => void
}) {
  const treeId = useId()
  const element = useRef<HTMLDivElement>(null)
  const [activeId, setActiveId] = useState('')
  const [menuPosition, setMenuPosition] = useState<{ x: number; y: number } | null>(null)
  const virtualizer = useVirtualizer({
    count: rows.length,
    getScrollElement: () => element.current,
    estimateSize: () => ROW_HEIGHT,
    overscan: 10,
  })
  useScrollMemory(element, label)
  const visibleTopicsKey = virtualizer
    .getVirtualItems()
    .flatMap((item) => rows[item.index]?.topic ?? [])
    .join(' ')
  const visibleNames = useMemo(() => visibleTopicsKey.split(' ').filter(Boolean), [visibleTopicsKey])
  const stats = useTopicStats({ visibleNames, allNames: visibleNames, needsAllRows: false }).statsByName
  const activeIndex = Math.max(
    0,
    rows.findIndex((row) => row.id === activeId),
  )
  const activeRow = rows[activeIndex]
  const onKeyDown = (event: KeyboardEvent) => {
    if (activeRow === undefined || event.ctrlKey || event.metaKey || event.altKey) return
    const parentIndex = rows.findLastIndex(
      (row, rowIndex) => rowIndex < activeIndex && row.depth < activeRow.depth,
    )
    const nextIndex = {
      ArrowDown: activeIndex + 1,
      ArrowUp: activeIndex - 1,
      ArrowLeft: parentIndex,
      Home: 0,
      End: rows.length - 1,
    }[event.key]
    if (
      activeRow.isOpen !== undefined &&
      [' ', activeRow.isOpen ? 'ArrowLeft' : 'ArrowRight'].includes(event.key)
    )
      onToggle(activeRow.id)
    else if (event.key === 'Enter' && activeRow.isFolder) onToggle(activeRow.id)
    else if (event.key === 'Enter') activeRow.getActions?.()[0]?.onSelect()
    else if (nextIndex !== undefined && rows[nextIndex] !== undefined) {
      setActiveId(rows[nextIndex].id)
      virtualizer.scrollToIndex(nextIndex)
    } else return
    event.preventDefault()
  }
  return (
    <>
      <div
        className="name-tree"
        ref={element}
        role="tree"
        aria-label={label}
        tabIndex={0}
        aria-activedescendant={rows.length === 0 ? undefined : `${treeId}-${activeIndex}`}
        onKeyDown={onKeyDown}
        onContextMenu={(event) => {
          event.preventDefault()
          if (activeRow?.getActions !== undefined) setMenuPosition({ x: event.clientX, y: event.clientY })
        }}
      >
        <div style={{ height: virtualizer.getTotalSize() }}>
          {virtualizer.getVirtualItems().map(({ index: rowIndex, start }) => {
            const row = rows[rowIndex]
            if (row === undefined) return null
            const records = stats.get(row.topic ?? '')?.stats.records
            const Chevron = row.isOpen ? ChevronDown : ChevronRight
            return (
              <div
                key={row.id}
                id={`${treeId}-${rowIndex}`}
                role="treeitem"
                aria-level={row.depth + 1}
                aria-expanded={row.isOpen}
                aria-selected={rowIndex === activeIndex}
                aria-current={row.isCurrent}
                title={row.hint ?? row.label}
                style={{ top: start, height: ROW_HEIGHT, paddingLeft: 8 + row.depth * INDENT }}
                onPointerDown={() => setActiveId(row.id)}
                onClick={({ detail: clickCount }) => {
                  if (row.isOpen !== undefined) onToggle(row.id)
                  if (clickCount === (row.kind === 'link' || row.isChoice ? 1 : 2))
                    row.getActions?.()[0]?.onSelect()
                }}
              >
                <Chevron size={12} visibility={row.isOpen === undefined ? 'hidden' : 'visible'} />
                {row.kind === 'name' || row.topic !== undefined ? (
                  <Name text={row.label} className={row.isFolder ? 'secondary' : undefined} />
                ) : (
                  <span className={cx('truncate', row.kind === 'message' && 'secondary')}>{row.label}</span>
                )}{' '}
                <span className="secondary nowrap name-tree-detail">
                  {records === undefined ? (
                    row.detail
                  ) : (
                    <FigureValue figure={records} format={formatCompact} />
                  )}
                </span>
              </div>
            )
          })}
        </div>
      </div>
      <ContextMenu
        at={menuPosition}
        label={activeRow?.label ?? label}
        entries={activeRow?.getActions?.() ?? []}
        onClose={() => setMenuPosition(null)}
      />
    </>
  )
}

import { useVirtualizer } from '@tanstack/react-virtual'
import { ChevronDown, ChevronRight } from 'lucide-react'
import { type KeyboardEvent, useId, useMemo, useRef, useState } from 'react'
import { useTopicStats } from '../../domain/use-topic-stats.ts'
import { cx } from '../../lib/cx.ts'
import { formatCompact } from '../../lib/format-number.ts'
import { ContextMenu, type MenuAction } from '../../ui/menu.tsx'
import { useScrollMemory } from '../../ui/scroll-memory.ts'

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
  /** Undefined for a row without children. */
  readonly isOpen?: boolean
  /** The context menu. Enter or a double click runs the first action. A link needs only a single click. */
  readonly actions?: () => readonly MenuAction[]
}

export function NameTree({
  label,
  rows,
  onToggle,
}: {
  readonly label: string
  readonly rows: readonly TreeRow[]
  readonly onToggle: (id: string) => void
}) {
  const id = useId()
  const element = useRef<HTMLDivElement>(null)
  const [activeId, setActiveId] = useState('')
  const [menuAt, setMenuAt] = useState<{ x: number; y: number } | null>(null)
  const list = useVirtualizer({
    count: rows.length,
    getScrollElement: () => element.current,
    estimateSize: () => ROW_HEIGHT,
    overscan: 10,
  })
  useScrollMemory(element, label)
  const visible = list
    .getVirtualItems()
    .flatMap((item) => rows[item.index]?.topic ?? [])
    .join(' ')
  const visibleNames = useMemo(() => visible.split(' ').filter(Boolean), [visible])
  const stats = useTopicStats({ visibleNames, allNames: visibleNames, needsAll: false }).byName
  const index = Math.max(
    0,
    rows.findIndex((row) => row.id === activeId),
  )
  const active = rows[index]
  const onKeyDown = (event: KeyboardEvent) => {
    if (active === undefined || event.ctrlKey || event.metaKey || event.altKey) return
    const parent = rows.findLastIndex((row, at) => at < index && row.depth < active.depth)
    const next = {
      ArrowDown: index + 1,
      ArrowUp: index - 1,
      ArrowLeft: parent,
      Home: 0,
      End: rows.length - 1,
    }[event.key]
    if (active.isOpen !== undefined && [' ', active.isOpen ? 'ArrowLeft' : 'ArrowRight'].includes(event.key))
      onToggle(active.id)
    else if (event.key === 'Enter') active.actions?.()[0]?.onSelect()
    else if (next !== undefined && rows[next] !== undefined) {
      setActiveId(rows[next].id)
      list.scrollToIndex(next)
    } else return
    event.preventDefault()
  }
  return (
    <>
      <div
        className="sql-tree"
        ref={element}
        role="tree"
        aria-label={label}
        tabIndex={0}
        aria-activedescendant={`${id}-${index}`}
        onKeyDown={onKeyDown}
        onContextMenu={(event) => {
          event.preventDefault()
          if (active?.actions !== undefined) setMenuAt({ x: event.clientX, y: event.clientY })
        }}
      >
        <div style={{ height: list.getTotalSize() }}>
          {list.getVirtualItems().map(({ index: at, start }) => {
            const row = rows[at]
            if (row === undefined) return null
            const count = stats.get(row.topic ?? '')?.stats.recordCount ?? null
            const Chevron = row.isOpen ? ChevronDown : ChevronRight
            return (
              <div
                key={row.id}
                id={`${id}-${at}`}
                role="treeitem"
                aria-level={row.depth + 1}
                aria-expanded={row.isOpen}
                aria-selected={at === index}
                title={row.hint ?? row.label}
                style={{ top: start, height: ROW_HEIGHT, paddingLeft: 8 + row.depth * INDENT }}
                onPointerDown={() => setActiveId(row.id)}
                onClick={({ detail: clickCount }) => {
                  if (row.isOpen !== undefined) onToggle(row.id)
                  if (clickCount === (row.kind === 'link' ? 1 : 2)) row.actions?.()[0]?.onSelect()
                }}
              >
                <Chevron size={12} visibility={row.isOpen === undefined ? 'hidden' : 'visible'} />
                <span
                  className={cx(
                    'truncate sql-grow',
                    row.kind === 'name' && 'mono',
                    row.kind === 'message' && 'secondary',
                  )}
                >
                  {row.label}
                </span>{' '}
                <span className="secondary nowrap">{count === null ? row.detail : formatCompact(count)}</span>
              </div>
            )
          })}
        </div>
      </div>
      <ContextMenu
        at={menuAt}
        label={active?.label ?? label}
        entries={active?.actions?.() ?? []}
        onClose={() => setMenuAt(null)}
      />
    </>
  )
}

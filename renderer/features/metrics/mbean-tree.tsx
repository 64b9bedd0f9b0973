import { useVirtualizer } from '@tanstack/react-virtual'
import { ChevronRight } from 'lucide-react'
import { type KeyboardEvent, useMemo, useRef, useState } from 'react'
import { useScrollMemory } from '../../ui/scroll-memory.ts'
import { mbeanRows, mbeanTree } from './mbean-rows.ts'

const ROW_HEIGHT = 24

export interface MBeanTreeProps {
  readonly names: readonly string[]
  /** If true, all folders are initially expanded. If false, only the domains are. */
  readonly isExpanded: boolean
  /** The keys of the folders that the user has opened or closed. */
  readonly toggled: string[]
  readonly selected: string | null
  readonly onChange: (change: { readonly toggled: string[]; readonly selected: string | null }) => void
}

export function MBeanTree({ names, isExpanded, toggled, selected, onChange }: MBeanTreeProps) {
  const tree = useMemo(() => mbeanTree(names), [names])
  const rows = useMemo(
    () => mbeanRows(tree, ({ key }, level) => (isExpanded || level === 1) !== toggled.includes(key)),
    [tree, isExpanded, toggled],
  )
  const [activeKey, setActiveKey] = useState<string | null>(null)
  const active = Math.max(
    0,
    rows.findIndex(({ node }) => (activeKey === null ? node.mbean === selected : node.key === activeKey)),
  )
  const scroller = useRef<HTMLDivElement>(null)
  useScrollMemory(scroller, 'mbeans')
  const list = useVirtualizer({
    count: rows.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => ROW_HEIGHT,
    overscan: 10,
  })
  const activate = (index: number, shouldToggle = false) => {
    const { node, isOpen } = rows[index] ?? {}
    if (node === undefined) return
    setActiveKey(node.key)
    list.scrollToIndex(index)
    const next = toggled.includes(node.key)
      ? toggled.filter((key) => key !== node.key)
      : [...toggled, node.key]
    onChange({
      toggled: shouldToggle && isOpen !== undefined ? next : toggled,
      selected: node.mbean ?? selected,
    })
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const { isOpen, level = 1 } = rows[active] ?? {}
    const parent = rows.findLastIndex((row, index) => index < active && row.level < level)
    const targets: Readonly<Record<string, number>> = {
      ArrowDown: active + 1,
      ArrowUp: active - 1,
      ArrowRight: isOpen ? active + 1 : active,
      ArrowLeft: isOpen ? active : parent,
      Enter: active,
    }
    const target = targets[event.key]
    if (target === undefined || event.altKey) return
    event.preventDefault()
    activate(target, target === active)
  }
  const items = list.getVirtualItems()
  return (
    <div
      className="mbean-tree"
      ref={scroller}
      role="tree"
      aria-label="MBeans"
      tabIndex={0}
      aria-activedescendant={items.some(({ index }) => index === active) ? `mbean-${active}` : undefined}
      onKeyDown={onKeyDown}
    >
      <div style={{ height: list.getTotalSize() }}>
        {items.map(({ index, start }) => {
          const row = rows[index]
          return (
            row && (
              <div
                key={row.node.key}
                id={`mbean-${index}`}
                role="treeitem"
                tabIndex={-1}
                aria-level={row.level}
                aria-expanded={row.isOpen}
                aria-selected={selected !== null && row.node.mbean === selected}
                data-active={index === active}
                title={row.node.label}
                style={{ top: start, height: ROW_HEIGHT, paddingLeft: row.level * 14 }}
                onPointerDown={() => activate(index, true)}
                onFocus={() => scroller.current?.focus()}
              >
                <ChevronRight size={12} />
                <span className="truncate">{row.node.label}</span>
              </div>
            )
          )
        })}
      </div>
    </div>
  )
}

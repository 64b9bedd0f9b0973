import { useVirtualizer } from '@tanstack/react-virtual'
import { ChevronRight } from 'lucide-react'
import { type KeyboardEvent, useMemo, useRef, useState } from 'react'
import { useScrollMemory } from '../../ui/layout/scroll-memory.ts'
import { buildMBeanTree, getVisibleRows } from './mbean-rows.ts'

const ROW_HEIGHT = 24

export interface MBeanTreeProps {
  readonly names: readonly string[]
  /** If true, all folders are initially expanded. If false, only the MBean domains are expanded. */
  readonly isExpandedByDefault: boolean
  /** The keys of the folders whose expanded state differs from the default. */
  readonly toggled: string[]
  readonly selected: string | null
  readonly onChange: (change: { readonly toggled: string[]; readonly selected: string | null }) => void
}

export function MBeanTree({ names, isExpandedByDefault, toggled, selected, onChange }: MBeanTreeProps) {
  const tree = useMemo(() => buildMBeanTree(names), [names])
  const rows = useMemo(
    () =>
      getVisibleRows(
        tree,
        ({ key }, level) => (isExpandedByDefault || level === 1) !== toggled.includes(key),
      ),
    [tree, isExpandedByDefault, toggled],
  )
  const [activeKey, setActiveKey] = useState<string | null>(null)
  const activeIndex = Math.max(
    0,
    rows.findIndex(({ node }) => (activeKey === null ? node.mbean === selected : node.key === activeKey)),
  )
  const scroller = useRef<HTMLDivElement>(null)
  useScrollMemory(scroller, 'mbeans')
  const virtualizer = useVirtualizer({
    count: rows.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => ROW_HEIGHT,
    overscan: 10,
  })
  const activateRow = (index: number, shouldToggle = false) => {
    const { node, isOpen } = rows[index] ?? {}
    if (node === undefined) return
    setActiveKey(node.key)
    virtualizer.scrollToIndex(index)
    const nextToggledKeys = toggled.includes(node.key)
      ? toggled.filter((key) => key !== node.key)
      : [...toggled, node.key]
    onChange({
      toggled: shouldToggle && isOpen !== undefined ? nextToggledKeys : toggled,
      selected: node.mbean ?? selected,
    })
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const { isOpen, level = 1 } = rows[activeIndex] ?? {}
    const parentIndex = rows.findLastIndex((row, index) => index < activeIndex && row.level < level)
    const targetIndexByKey: Readonly<Record<string, number>> = {
      ArrowDown: activeIndex + 1,
      ArrowUp: activeIndex - 1,
      ArrowRight: isOpen ? activeIndex + 1 : activeIndex,
      ArrowLeft: isOpen ? activeIndex : parentIndex,
      Enter: activeIndex,
    }
    const targetIndex = targetIndexByKey[event.key]
    if (targetIndex === undefined || event.altKey) return
    event.preventDefault()
    activateRow(targetIndex, targetIndex === activeIndex)
  }
  const virtualItems = virtualizer.getVirtualItems()
  return (
    <div
      className="mbean-tree"
      ref={scroller}
      role="tree"
      aria-label="MBeans"
      tabIndex={0}
      aria-activedescendant={
        virtualItems.some(({ index }) => index === activeIndex) ? `mbean-${activeIndex}` : undefined
      }
      onKeyDown={onKeyDown}
    >
      <div style={{ height: virtualizer.getTotalSize() }}>
        {virtualItems.map(({ index, start }) => {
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
                data-active={index === activeIndex}
                title={row.node.label}
                style={{ top: start, height: ROW_HEIGHT, paddingLeft: row.level * 14 }}
                onPointerDown={() => activateRow(index, true)}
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

import { type KeyboardEvent, type PointerEvent, type ReactNode, useState } from 'react'
import { cx } from '../../lib/cx.ts'
import { asNumber, readStored, writeStored } from '../../lib/local-store.ts'
import './split-pane.css'

export interface SplitPaneProps {
  /** The pane that uses the remaining space. */
  readonly main: ReactNode
  /** The pane with a fixed size. Null hides the pane. */
  readonly side: ReactNode | null
  readonly sidePosition?: 'right' | 'left' | 'bottom'
  /** The unit of the sizes. A percentage of the width follows the window. Default: pixels. */
  readonly unit?: 'px' | '%'
  readonly initialSize: number
  readonly minSize: number
  readonly maxSize: number
  /** The accessible name of the divider, for example `Resize inspector`. */
  readonly label: string
  /** The size is stored under this key. */
  readonly storageKey: string
}

const KEYBOARD_STEPS = { px: 16, '%': 2 }

/**
 * Two panes with a divider. The user moves the divider with the mouse or the arrow keys. A double click restores the
 * initial size.
 */
export function SplitPane(props: SplitPaneProps) {
  const { main, side, sidePosition = 'right', initialSize, minSize, maxSize, label, storageKey } = props
  const { unit = 'px' } = props
  // Keep one size per storage key, because the caller can change `storageKey` when it moves the side pane to another
  // position.
  const [sizes, setSizes] = useState<Readonly<Record<string, number>>>({})
  const size = sizes[storageKey] ?? readStored(`split.${storageKey}`, asNumber) ?? initialSize
  const isVertical = sidePosition === 'bottom'
  const sign = sidePosition === 'left' ? 1 : -1
  const resize = (requestedSize: number) => {
    const clampedSize = Math.round(10 * Math.min(maxSize, Math.max(minSize, requestedSize))) / 10
    setSizes((current) => ({ ...current, [storageKey]: clampedSize }))
    writeStored(`split.${storageKey}`, clampedSize)
  }
  const onPointerDown = (event: PointerEvent<HTMLDivElement>) => {
    const handle = event.currentTarget
    const startPosition = isVertical ? event.clientY : event.clientX
    const scale = unit === '%' ? 100 / (handle.parentElement?.clientWidth ?? 100) : 1
    handle.setPointerCapture(event.pointerId)
    handle.onpointermove = (moveEvent) =>
      resize(size + sign * scale * ((isVertical ? moveEvent.clientY : moveEvent.clientX) - startPosition))
    handle.onpointerup = () => {
      handle.onpointermove = null
      handle.onpointerup = null
    }
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const forwardKey = isVertical ? 'ArrowDown' : 'ArrowRight'
    const backKey = isVertical ? 'ArrowUp' : 'ArrowLeft'
    if (event.key !== forwardKey && event.key !== backKey) return
    event.preventDefault()
    resize(size + sign * (event.key === forwardKey ? 1 : -1) * KEYBOARD_STEPS[unit])
  }
  const sidePane =
    side === null ? null : (
      <div className="split-side" style={{ [isVertical ? 'height' : 'width']: `${size}${unit}` }}>
        {side}
      </div>
    )
  const divider = side !== null && (
    <div
      className="split-divider"
      role="separator"
      tabIndex={0}
      aria-label={label}
      aria-orientation={isVertical ? 'horizontal' : 'vertical'}
      aria-valuenow={size}
      aria-valuemin={minSize}
      aria-valuemax={maxSize}
      onPointerDown={onPointerDown}
      onKeyDown={onKeyDown}
      onDoubleClick={() => resize(initialSize)}
    />
  )
  return (
    <div className={cx('split', isVertical && 'split--vertical')}>
      {sidePosition === 'left' && sidePane}
      {sidePosition === 'left' && divider}
      <div className="split-main fill-column">{main}</div>
      {sidePosition !== 'left' && divider}
      {sidePosition !== 'left' && sidePane}
    </div>
  )
}

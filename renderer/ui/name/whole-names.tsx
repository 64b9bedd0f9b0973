import { useEffect, useState } from 'react'
import { createPortal } from 'react-dom'
import { Name } from './name.tsx'

const MAX_NAMES = 4
const MARGIN = 8
/** With less room below the name, the tip stands above it. */
const MIN_ROOM_BELOW = 90

interface Tip {
  readonly texts: readonly string[]
  readonly box: DOMRect
}

/** Shows the cut names of the link, button or row that has the keyboard's focus in full, as a tooltip does for the pointer. */
export function WholeNames() {
  const [tip, setTip] = useState<Tip | null>(null)
  useEffect(() => {
    const controller = new AbortController()
    const options = { capture: true, passive: true, signal: controller.signal }
    const show = ({ key }: KeyboardEvent) => setTip(key === 'Escape' ? null : findTip())
    document.addEventListener('keyup', show, options)
    for (const type of ['pointerdown', 'wheel', 'focusout', 'keydown'])
      document.addEventListener(type, () => setTip(null), options)
    return () => controller.abort()
  }, [])
  if (tip === null) return null
  const { left, right, top, bottom } = tip.box
  const style = {
    ...(left < innerWidth / 2 ? { left } : { right: Math.max(MARGIN, innerWidth - right) }),
    ...(innerHeight - bottom < MIN_ROOM_BELOW
      ? { bottom: innerHeight - top + MARGIN }
      : { top: bottom + MARGIN }),
  }
  return createPortal(
    <div className="whole-names" style={style} aria-hidden="true">
      {tip.texts.map((text) => (
        <div key={text}>
          <Name text={text} wraps />
        </div>
      ))}
    </div>,
    document.body,
  )
}

function findTip(): Tip | null {
  const focused = document.activeElement
  const activeRow = document.getElementById(focused?.getAttribute('aria-activedescendant') ?? '')
  const owner =
    activeRow ?? (focused?.matches('a, button, [role="treeitem"], [role="menuitem"]') ? focused : null)
  const names = [...(owner?.querySelectorAll('.name[data-cut]') ?? [])].slice(0, MAX_NAMES)
  const box = names[0]?.getBoundingClientRect()
  return box === undefined ? null : { texts: [...new Set(names.map((name) => name.textContent))], box }
}

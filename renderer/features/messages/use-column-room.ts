/**
 * Decides whether the table hides the columns that do not fit beside an open record. It keeps them all while the user
 * selects cells, because a column must not vanish under the pointer or from the way of the arrow keys.
 */
import { type KeyboardEvent, type PointerEvent, useState } from 'react'
import { flushSync } from 'react-dom'
import { useInspector } from '../../ui/layout/slots.tsx'

export function useColumnRoom() {
  const { isOpen, hasPageContent } = useInspector()
  const isRecordOpen = isOpen && hasPageContent
  const [isSelectingCells, setSelectingCells] = useState(false)
  return {
    hidesColumns: isRecordOpen && !isSelectingCells,
    onPointerDown: ({ currentTarget }: PointerEvent) => {
      if (!isRecordOpen) setSelectingCells(true)
      const onEnd = () => {
        if (currentTarget.querySelectorAll('[role="gridcell"][aria-selected="true"]').length <= 1)
          setSelectingCells(false)
      }
      window.addEventListener('pointerup', onEnd, { once: true })
    },
    /** The table must have all its columns before it handles the key. */
    onKeyDown: ({ key, shiftKey, ctrlKey, metaKey }: KeyboardEvent) => {
      const isSideways = key === 'ArrowLeft' || key === 'ArrowRight'
      if (isSideways || (shiftKey && key.startsWith('Arrow')) || ((ctrlKey || metaKey) && key === 'a'))
        flushSync(() => setSelectingCells(true))
    },
  }
}

import { type RefObject, useLayoutEffect, useMemo, useState } from 'react'
import { type Column, type ColumnLayout, columnWidth } from './columns.ts'

/** A sheet with more columns renders only those near its window. */
const MAX_PLAIN_COLUMNS = 24
/** The window moves in steps of this width, and reaches one step beyond both edges. */
const STEP_WIDTH = 240

/** Returns the first column and those near the window. Spacers stand for the others. */
export function useColumnWindow<Row>(
  columns: readonly Column<Row>[],
  layout: ColumnLayout,
  { scroller, isEnabled }: { readonly scroller: RefObject<HTMLElement | null>; readonly isEnabled: boolean },
): readonly Column<Row>[] {
  const isWindowed = isEnabled && columns.length > MAX_PLAIN_COLUMNS
  const [firstStep, setFirstStep] = useState(0)
  const [stepCount, setStepCount] = useState(0)
  useLayoutEffect(() => {
    const element = scroller.current
    if (!isWindowed || element === null) return
    const update = () => {
      setFirstStep(Math.floor(element.scrollLeft / STEP_WIDTH))
      setStepCount(Math.ceil(element.clientWidth / STEP_WIDTH) + 1)
    }
    const observer = new ResizeObserver(update)
    observer.observe(element)
    element.addEventListener('scroll', update, { passive: true })
    update()
    return () => {
      observer.disconnect()
      element.removeEventListener('scroll', update)
    }
  }, [scroller, isWindowed])
  return useMemo(() => {
    if (!isWindowed) return columns
    const [from, to] = [(firstStep - 1) * STEP_WIDTH, (firstStep + stepCount) * STEP_WIDTH]
    const nearColumns: Column<Row>[] = []
    const spacerWidths = { before: 0, after: 0 }
    let left = 0
    for (const [index, column] of columns.entries()) {
      const width = columnWidth(column, layout)
      if (index > 0 && left + width < from) spacerWidths.before += width
      else if (index > 0 && left > to) spacerWidths.after += width
      else nearColumns.push(column)
      left += width
    }
    const spacer = (id: keyof typeof spacerWidths): Column<Row>[] =>
      spacerWidths[id] === 0
        ? []
        : [{ id: `spacer-${id}`, header: '', width: spacerWidths[id], isSpacer: true, cell: () => null }]
    return [...nearColumns.slice(0, 1), ...spacer('before'), ...nearColumns.slice(1), ...spacer('after')]
  }, [columns, layout, isWindowed, firstStep, stepCount])
}

/** The boxes and arrows of every graph. Its page computes the layout. */
import type { ComponentProps } from 'react'
import { cx } from '../lib/cx.ts'
import './graph.css'

export function GraphNode({
  isSelected,
  className,
  ...rest
}: ComponentProps<'button'> & { readonly isSelected: boolean }) {
  return <button type="button" className={cx('graph-node', className)} aria-pressed={isSelected} {...rest} />
}

export interface GraphArrowProps {
  readonly path: string
  /** The tip, which points to the right unless `pointsDown` is set. */
  readonly end: { readonly x: number; readonly y: number }
  readonly pointsDown?: boolean
  readonly width?: number
}

/** Takes the text colour of the SVG element around it. */
export function GraphArrow({ path, end, pointsDown = false, width = 1.25 }: GraphArrowProps) {
  return (
    <>
      <path className="graph-line" d={path} fill="none" stroke="currentColor" strokeWidth={width} />
      <path d={`M${end.x} ${end.y}${pointsDown ? 'l-3.5 -7h7z' : 'l-7 -3.5v7z'}`} fill="currentColor" />
    </>
  )
}

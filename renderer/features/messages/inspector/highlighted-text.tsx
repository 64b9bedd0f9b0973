import type { ReactNode } from 'react'
import { useFilterActions } from '../filter-actions.ts'

/** Renders a text and highlights the substrings that match the current filter. */
export function HighlightedText({ text }: { readonly text: string }) {
  const { highlight } = useFilterActions()
  const nodes: ReactNode[] = []
  let position = 0
  for (const { start, end } of highlight(text, 'value')) {
    nodes.push(text.slice(position, start), <mark key={start}>{text.slice(start, end)}</mark>)
    position = end
  }
  return nodes.length === 0 ? text : [...nodes, text.slice(position)]
}

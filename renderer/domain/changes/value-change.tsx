import { formatInteger } from '#broker/data'
import type { ChangePreview } from '#contract/kafka/changes'
import { readableConfigValue } from '#logic/changes/config-units'
import './change-preview.css'

export interface ValueChangeProps {
  /** The changed property, such as the name of a config. */
  readonly property: string
  readonly before: string | null
  readonly after: string | null
}

/** Shows the values before and after a change, in readable units. The tooltip shows the exact values. */
export function ValueChange({ property, before, after }: ValueChangeProps) {
  const formatValue = (value: string) =>
    readableConfigValue(property, value) ?? (/^\d{1,15}$/.test(value) ? formatInteger(Number(value)) : value)
  return (
    <span className="truncate" title={`${property}: ${before ?? 'none'} → ${after ?? 'none'}`}>
      <span className="muted">{before === null ? 'none' : formatValue(before)} →</span>{' '}
      <strong>{after === null ? 'none' : formatValue(after)}</strong>
    </span>
  )
}

/** Shows each changed property of a preview on a line of its own. */
export function ValueChanges({ preview }: { readonly preview: ChangePreview }) {
  return (preview.lines ?? [preview]).map((line) => (
    <span key={line.property} className="value-change-line">
      {line.property}: <ValueChange {...line} />
    </span>
  ))
}

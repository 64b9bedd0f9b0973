import { formatDuration } from '#broker/data'
import { Segmented } from '../../ui/fields/segmented.tsx'

interface PeriodPickerProps {
  readonly periodMs: number
  readonly choicesMs: readonly number[]
  readonly onChange: (periodMs: number) => void
}

export function PeriodPicker({ periodMs, choicesMs, onChange }: PeriodPickerProps) {
  return (
    <Segmented
      label="Period"
      value={String(periodMs)}
      options={choicesMs.map((ms) => ({ value: String(ms), label: formatDuration(ms) }))}
      onChange={(value) => onChange(Number(value))}
    />
  )
}

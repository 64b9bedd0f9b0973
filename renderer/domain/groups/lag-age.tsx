import type { LagAge as LagAgeValue } from '#contract/history'
import { MissingValue } from '../values/values.tsx'
import { ageText } from './lag-age-text.ts'

interface LagAgeProps {
  readonly age: LagAgeValue | null
  /** True if the group can have partitions that Loupe cannot read. */
  readonly isPartial?: boolean
}

/** Shows the age of the oldest record that a group has not consumed yet. */
export function LagAge({ age, isPartial = false }: LagAgeProps) {
  if (age === null) return <MissingValue reason="not sampled yet" />
  const text = ageText(age)
  return (
    <span
      className={age.seconds === 0 && !age.isLowerBound ? 'figure muted' : 'figure'}
      title={
        age.isLowerBound ? 'The oldest unread record was written before the oldest offset sample' : undefined
      }
    >
      {isPartial && /^\d/.test(text) ? `≥ ${text}` : text}
    </span>
  )
}

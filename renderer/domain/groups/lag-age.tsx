import type { LagAge as LagAgeValue } from '#contract/history'
import { MissingValue } from '../values/values.tsx'
import { ageText } from './lag-age-text.ts'

/** Shows the age of the oldest record that a group has not consumed yet. */
export function LagAge({ age }: { readonly age: LagAgeValue | null }) {
  if (age === null) return <MissingValue reason="not sampled yet" />
  return (
    <span
      className={age.seconds === 0 && !age.isLowerBound ? 'figure muted' : 'figure'}
      title={
        age.isLowerBound ? 'The oldest unread record was written before the oldest offset sample' : undefined
      }
    >
      {ageText(age)}
    </span>
  )
}

import type { LagAge as LagAgeValue } from '#contract/history'
import { ageText } from './lag-age-text.ts'
import { Missing } from './values.tsx'

/** Shows the age of the oldest record that a group has not consumed yet. */
export function LagAge({ age }: { readonly age: LagAgeValue | null }) {
  if (age === null) return <Missing reason="not sampled yet" />
  return (
    <span
      className={age.seconds === 0 && !age.isMinimum ? 'figure muted' : 'figure'}
      title={
        age.isMinimum ? 'The oldest unread record was written before the oldest offset sample' : undefined
      }
    >
      {ageText(age)}
    </span>
  )
}

import { expect, it } from 'vitest'
import { describeSurvivalEffects } from './fault.ts'

it('warns only of what the chosen faults change', () => {
  expect(describeSurvivalEffects(['lost-answer', 'crash'])).toBe('Duplicates stay in the topics.')
  expect(describeSurvivalEffects(['redelivery'])).toMatch(/moves committed offsets back.*for good/)
  expect(describeSurvivalEffects(['leader-change', 'registry-outage'])).toMatch(/leader.*registry/)
})

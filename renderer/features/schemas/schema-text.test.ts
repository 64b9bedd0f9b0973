import { expect, it } from 'vitest'
import type { FieldChange } from '#contract/kafka/schemas'
import { changeLabel, summarizeChanges } from './schema-text.ts'

const change = (kind: FieldChange['change'], before: string | null = null): FieldChange => ({
  path: 'amount',
  change: kind,
  before,
  after: null,
})

it('counts the changes of each kind', () => {
  expect(summarizeChanges([])).toBe('No field name or type changed')
  expect(summarizeChanges([change('added')])).toBe('1 field added')
  expect(summarizeChanges([change('type'), change('added'), change('removed'), change('added')])).toBe(
    '2 fields added, 1 removed, 1 type changed',
  )
})

it('names the previous type, name and default of a field', () => {
  expect(changeLabel(change('type', 'int'))).toBe('was int')
  expect(changeLabel(change('renamed', 'total'))).toBe('was total')
  expect(changeLabel(change('default', '0'))).toBe('default was 0')
  expect(changeLabel(change('default'))).toBe('default added')
})

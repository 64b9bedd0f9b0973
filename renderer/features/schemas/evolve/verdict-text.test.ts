import { describe, expect, it } from 'vitest'
import {
  CompatibilityLevel,
  type CompatibilityProblem,
  type DraftCheck,
  type SchemaVersion,
} from '#contract/schemas'
import type { Evolution } from './use-evolution.ts'
import { problemsAtEffectiveLevel, reasonOf, shortReason, verdictOf, versionsOf } from './verdict-text.ts'

const draft = { type: 'AVRO', text: '"int"', references: [] } as const
const latest: SchemaVersion = { ...draft, references: [], version: 2, id: 7, isDeleted: false }

const problem = (version: number, message: string): CompatibilityProblem => ({
  version,
  direction: 'backward',
  kind: 'TYPE_MISMATCH',
  path: '/',
  position: { line: 1, column: 1 },
  message,
  fix: null,
})

const valid = (
  problems: readonly CompatibilityProblem[],
  sameAsVersion: number | null = null,
): DraftCheck => ({
  type: 'valid',
  sameAsVersion,
  changes: [],
  levels: CompatibilityLevel.options.map((level) => {
    const ofLevel = level === 'BACKWARD' ? [...problems] : []
    return { level, problemCount: ofLevel.length, problems: ofLevel }
  }),
})

const evolution = (result: DraftCheck, changes: Partial<Evolution> = {}): Evolution => ({
  draft: { ...draft, references: [] },
  isStored: true,
  setText: () => {},
  discard: () => {},
  nextVersion: 3,
  latest,
  level: 'BACKWARD',
  check: { draft: { ...draft, references: [] }, result },
  isCurrent: true,
  error: null,
  retry: () => {},
  ...changes,
})

describe('verdictOf', () => {
  it('says whether the registry accepts the draft', () => {
    expect(verdictOf(evolution(valid([])))).toMatchObject({
      tone: 'good',
      title: 'Version 3 can be registered',
    })
    expect(verdictOf(evolution(valid([problem(2, 'No.')])))).toMatchObject({
      tone: 'bad',
      title: 'Version 3 breaks Backward',
    })
    expect(verdictOf(evolution(valid([problem(2, 'No.')]), { level: 'FORWARD' }))).toMatchObject({
      tone: 'good',
    })
  })

  it('explains invalid, unchanged and first schemas', () => {
    const invalid: DraftCheck = { type: 'invalid', message: 'A comma is missing.', position: null }
    expect(verdictOf(evolution(invalid))).toMatchObject({ tone: 'bad', text: 'A comma is missing.' })
    expect(verdictOf(evolution(valid([], 1))).title).toBe('Same schema as version 1')
    expect(verdictOf(evolution(valid([], 2), { isStored: false })).title).toBe('No changes yet')
    expect(verdictOf(evolution(valid([]), { latest: undefined }))).toMatchObject({ title: 'Valid schema' })
  })
})

it('problemsAtEffectiveLevel reports a problem once if several versions share it', () => {
  const problems = [problem(2, 'Same.'), problem(1, 'Same.'), problem(1, 'Other.')]
  expect(problemsAtEffectiveLevel(evolution(valid(problems))).map(({ message }) => message)).toEqual([
    'Same.',
    'Other.',
  ])
})

it.each([
  ['The field customerId has no default, and the data does not contain it.', 'customerId has no default'],
  ['The property zip is new and required, but has no default value.', 'zip is new and required'],
  ['int cannot read data of the type string.', 'int cannot read data of the type string'],
])('shortReason shortens %j', (message, expected) => {
  expect(shortReason(message)).toBe(expected)
})

it('reasonOf counts distinct reasons, or all problems if the list is truncated', () => {
  const problems = [problem(2, 'A is new.'), problem(1, 'A is new.'), problem(1, 'B is new.')]
  expect(reasonOf({ level: 'FULL', problemCount: 3, problems })).toBe('A is new (+1)')
  expect(reasonOf({ level: 'FULL', problemCount: 250, problems })).toBe('A is new (+249)')
})

it('versionsOf lists short sets of versions, and shows only a count for longer ones', () => {
  expect(versionsOf([problem(2, ''), problem(1, ''), problem(2, '')])).toBe('1, 2')
  expect(versionsOf([1, 2, 3, 4].map((version) => problem(version, '')))).toBe('4 versions')
})

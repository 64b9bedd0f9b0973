import { describe, expect, it } from 'vitest'
import {
  CompatibilityLevel,
  type CompatibilityProblem,
  type DraftCheck,
  type SchemaVersion,
} from '#contract/kafka/schemas'
import type { DraftState } from './use-draft-state.ts'
import {
  getVerdict,
  incompatibleVersionsText,
  problemsAtEffectiveLevel,
  shortenReason,
  violationSummary,
} from './verdict-text.ts'

const draft = { type: 'AVRO', text: '"int"', references: [] } as const
const latestVersion: SchemaVersion = { ...draft, references: [], version: 2, id: 7, isDeleted: false }

const problem = (version: number, message: string): CompatibilityProblem => ({
  version,
  direction: 'backward',
  kind: 'TYPE_MISMATCH',
  path: '/',
  position: { line: 1, column: 1 },
  message,
  fix: null,
})

const validCheck = (
  problems: readonly CompatibilityProblem[],
  sameAsVersion: number | null = null,
): Extract<DraftCheck, { type: 'valid' }> => ({
  type: 'valid',
  objections: [],
  level: 'BACKWARD',
  verdict: { isAccepted: problems.length === 0, reasons: [] },
  sameAsVersion,
  changes: [],
  levels: CompatibilityLevel.options.map((level) => {
    const levelProblems = level === 'BACKWARD' ? [...problems] : []
    return {
      level,
      problemCount: levelProblems.length,
      problems: levelProblems,
      warningCount: 0,
      warnings: [],
    }
  }),
})

const createDraftState = (result: DraftCheck, overrides: Partial<DraftState> = {}): DraftState => ({
  draft: { ...draft, references: [] },
  hasSavedDraft: true,
  setReferences: () => {},
  setText: () => {},
  discard: () => {},
  nextVersion: 3,
  latestVersion,
  level: 'BACKWARD',
  check: { draft: { ...draft, references: [] }, result },
  isCheckCurrent: true,
  error: null,
  retry: () => {},
  ...overrides,
})

describe('getVerdict', () => {
  it('says whether the registry accepts the draft', () => {
    expect(getVerdict(createDraftState(validCheck([])))).toMatchObject({
      tone: 'good',
      title: 'Version 3 can be registered',
    })
    expect(getVerdict(createDraftState(validCheck([problem(2, 'No.')])))).toMatchObject({
      tone: 'bad',
      title: 'Version 3 breaks Backward',
    })
    const accepted = { ...validCheck([problem(2, 'No.')]), verdict: { isAccepted: true, reasons: [] } }
    expect(getVerdict(createDraftState(accepted, { level: 'FORWARD' })).tone).toBe('good')
  })

  it.each([
    [[], { isAccepted: false, reasons: ['A rule says no.'] }, 'bad', 'A rule says no.'],
    [[problem(2, 'No.')], { isAccepted: true, reasons: [] }, 'notice', 'The registry accepts the draft, but'],
    [[], null, 'unknown', 'The registry decides when you register.'],
  ])('follows the registry, and not its own findings: %j, %j', (problems, verdict, tone, text) => {
    expect(getVerdict(createDraftState({ ...validCheck(problems), verdict }))).toMatchObject({
      tone,
      text: expect.stringContaining(text),
    })
  })

  it('explains an invalid schema, an unchanged schema, and the first version of a subject', () => {
    const invalidCheck: DraftCheck = { type: 'invalid', message: 'A comma is missing.', position: null }
    expect(getVerdict(createDraftState(invalidCheck))).toMatchObject({
      tone: 'bad',
      text: 'A comma is missing.',
    })
    expect(getVerdict(createDraftState(validCheck([], 1))).title).toBe('Same schema as version 1')
    expect(getVerdict(createDraftState(validCheck([], 2), { hasSavedDraft: false })).title).toBe(
      'No changes yet',
    )
    expect(getVerdict(createDraftState(validCheck([]), { latestVersion: undefined }))).toMatchObject({
      title: 'Valid schema',
    })
  })
})

it('problemsAtEffectiveLevel reports a problem once if it occurs for several versions', () => {
  const problems = [problem(2, 'Same.'), problem(1, 'Same.'), problem(1, 'Other.')]
  expect(
    problemsAtEffectiveLevel(createDraftState(validCheck(problems))).map(({ message }) => message),
  ).toEqual(['Same.', 'Other.'])
})

it.each([
  [
    'The field customerId has no default value, and it is missing from the old schema.',
    'customerId has no default value',
  ],
  [
    'The property zip is only in the new schema, and is required without a default value.',
    'zip is only in the new schema',
  ],
  ['int cannot read data of the type string.', 'int cannot read data of the type string'],
])('`shortenReason` shortens %j', (message, expected) => {
  expect(shortenReason(message)).toBe(expected)
})

it('violationSummary counts distinct reasons, or all problems if the list is truncated', () => {
  const problems = [problem(2, 'A is new.'), problem(1, 'A is new.'), problem(1, 'B is new.')]
  expect(violationSummary({ problemCount: 3, problems })).toBe('A is new (+1)')
  expect(violationSummary({ problemCount: 250, problems })).toBe('A is new (+249)')
})

it('incompatibleVersionsText lists a few versions by number, and shows only a count for many', () => {
  expect(incompatibleVersionsText([problem(2, ''), problem(1, ''), problem(2, '')])).toBe('1, 2')
  expect(incompatibleVersionsText([1, 2, 3, 4].map((version) => problem(version, '')))).toBe('4 versions')
})

/** Builds the messages that explain whether the registry would accept the schema being edited (the draft). */
import {
  type CompatibilityLevelCheck,
  type CompatibilityProblem,
  MAX_PROBLEMS_PER_LEVEL,
} from '#contract/kafka/schemas'
import type { StateTone } from '../../../ui/badge.tsx'
import { LEVEL_EXPLANATIONS, LEVEL_LABELS, violationText } from '../schema-text.ts'
import type { DraftState } from './use-draft-state.ts'

export interface Verdict {
  readonly tone: StateTone
  readonly title: string
  readonly text: string
}

export function getVerdict(draftState: DraftState): Verdict {
  const { check, level, latestVersion, nextVersion, hasSavedDraft } = draftState
  if (!hasSavedDraft) {
    const text = 'Edit the schema to see the effect of a new version. Your draft is saved locally.'
    return { tone: 'unknown', title: 'No changes yet', text }
  }
  if (check === undefined) return { tone: 'busy', title: 'Checking the draft', text: '' }
  const { result } = check
  if (result.type === 'invalid') return { tone: 'bad', title: 'Not a valid schema', text: result.message }
  if (result.sameAsVersion !== null) {
    return {
      tone: 'unknown',
      title: `Same schema as version ${result.sameAsVersion}`,
      text: 'The registry would not add a version.',
    }
  }
  const { verdict } = result
  const version = `Version ${nextVersion}`
  const problemCount = result.levels.find((levelCheck) => levelCheck.level === level)?.problemCount ?? 0
  const isViolation = level !== null && problemCount > 0
  if (verdict?.isAccepted === false && !isViolation) {
    const text = `${verdict.reasons[0] ?? 'The registry gives no reason.'} The table shows only Loupe’s own check.`
    return { tone: 'bad', title: `The registry refuses version ${nextVersion}`, text }
  }
  if (latestVersion === undefined) {
    const text = 'No registered version to compare with. Later versions will be compared with this version.'
    return { tone: 'good', title: 'Valid schema', text }
  }
  if (verdict === null) {
    const finding =
      level === null
        ? 'You do not have permission to read the compatibility level.'
        : `According to Loupe’s own check, the draft ${isViolation ? 'violates' : 'satisfies'} ${LEVEL_LABELS[level]}.`
    return {
      tone: isViolation ? 'notice' : 'unknown',
      title: 'Valid schema',
      text: `${finding} The registry decides when you register.`,
    }
  }
  if (isViolation && verdict.isAccepted) {
    const text = `The registry accepts the draft, but according to Loupe’s own check it violates ${LEVEL_LABELS[level]}. ${violationText(level)}`
    return { tone: 'notice', title: `${version} can be registered`, text }
  }
  if (isViolation) {
    const text = `${violationText(level)} The registry would reject this version.`
    return { tone: 'bad', title: `${version} breaks ${LEVEL_LABELS[level]}`, text }
  }
  if (listWarnings(draftState).length > 0) {
    const text = 'The registry accepts the draft, but the draft may break consumers.'
    return { tone: 'notice', title: `${version} can be registered`, text }
  }
  const text = level === null ? 'The registry accepts it.' : LEVEL_EXPLANATIONS[level]
  return { tone: 'good', title: `${version} can be registered`, text }
}

const MAX_LISTED_WARNINGS = 5

/** Returns the first warnings of the effective level, or of both directions if the level is unknown. */
export function listWarnings({ check, level, hasSavedDraft }: DraftState): readonly string[] {
  if (!hasSavedDraft || check?.result.type !== 'valid') return []
  const { warnings = [], warningCount = 0 } =
    check.result.levels.find((levelCheck) => levelCheck.level === (level ?? 'FULL')) ?? {}
  const messages = [...new Set(warnings.map(({ message }) => message))].slice(0, MAX_LISTED_WARNINGS)
  const moreCount = warningCount - warnings.filter(({ message }) => messages.includes(message)).length
  return moreCount > 0
    ? [
        ...messages,
        `And ${moreCount} more. The command “loupe schemas check” lists up to ${MAX_PROBLEMS_PER_LEVEL}.`,
      ]
    : messages
}

/** Returns the violations of the effective compatibility level. Omits duplicates with the same position and message. */
export function problemsAtEffectiveLevel({ check, level }: DraftState): readonly CompatibilityProblem[] {
  if (check?.result.type !== 'valid') return []
  const problems = check.result.levels.find((levelCheck) => levelCheck.level === level)?.problems ?? []
  const firstProblemByKey = new Map<string, CompatibilityProblem>()
  for (const problem of problems) {
    const key = JSON.stringify([problem.position, problem.message])
    if (!firstProblemByKey.has(key)) firstProblemByKey.set(key, problem)
  }
  return [...firstProblemByKey.values()]
}

/**
 * Shortens a message for a narrow column. For example, `The field customerId has no default value, and it is
 * missing from the old schema.` becomes `customerId has no default value`.
 */
export function shortenReason(message: string): string {
  return message
    .replace(/^The (?:field|property|name|enum) /, '')
    .replace(/(?:, and |, but |\. ).*$|\.$/s, '')
}

/** Returns the first reason why a draft violates a compatibility level, followed by the number of other problems. */
export function violationSummary({
  problems,
  problemCount,
}: Pick<CompatibilityLevelCheck, 'problems' | 'problemCount'>): string {
  const reasons = new Set(problems.map(({ message }) => shortenReason(message)))
  const [firstReason = ''] = reasons
  // If `problems` is not truncated, count only distinct reasons, because the draft often has the same conflict with
  // several versions.
  const moreCount = problemCount > problems.length ? problemCount - 1 : reasons.size - 1
  return moreCount > 0 ? `${firstReason} (+${moreCount})` : firstReason
}

/** Returns the versions that a draft is incompatible with, for example `1, 2` or `12 versions`. */
export function incompatibleVersionsText(problems: readonly CompatibilityProblem[]): string {
  const versions = [...new Set(problems.map(({ version }) => version))].sort((a, b) => a - b)
  return versions.length <= MAX_LISTED_VERSIONS ? versions.join(', ') : `${versions.length} versions`
}

const MAX_LISTED_VERSIONS = 3

/** Texts that explain whether the registry would accept a draft. */
import type { CompatibilityProblem, LevelCheck } from '#contract/schemas'
import type { StateTone } from '../../../ui/badge.tsx'
import { breakText, LEVEL_EXPLANATIONS, LEVEL_LABELS } from '../schema-text.ts'
import type { Evolution } from './use-evolution.ts'

export interface Verdict {
  readonly tone: StateTone
  readonly title: string
  readonly text: string
}

export function verdictOf(evolution: Evolution): Verdict {
  const { check, level, latest, nextVersion, isStored } = evolution
  if (!isStored) {
    const text = 'Edit the schema to see the effect of a new version. The draft stays on this machine.'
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
  if (latest === undefined) {
    const text = 'No registered version to compare with. Later versions are compared with this one.'
    return { tone: 'good', title: 'Valid schema', text }
  }
  const problemCount = result.levels.find((one) => one.level === level)?.problemCount ?? 0
  const version = `Version ${nextVersion}`
  if (problemCount > 0) {
    const text = `${breakText(level)} The registry refuses this version.`
    return { tone: 'bad', title: `${version} breaks ${LEVEL_LABELS[level]}`, text }
  }
  return { tone: 'good', title: `${version} can be registered`, text: LEVEL_EXPLANATIONS[level] }
}

/** Returns the problems of the effective compatibility level, one for each position and reason. */
export function problemsAtEffectiveLevel({ check, level }: Evolution): readonly CompatibilityProblem[] {
  if (check?.result.type !== 'valid') return []
  const problems = check.result.levels.find((one) => one.level === level)?.problems ?? []
  const first = new Map<string, CompatibilityProblem>()
  for (const problem of problems) {
    const key = JSON.stringify([problem.position, problem.message])
    if (!first.has(key)) first.set(key, problem)
  }
  return [...first.values()]
}

/**
 * Returns the most important part of a message, for a narrow column: `customerId has no default` for
 * `The field customerId has no default, and the data does not contain it.`
 */
export function shortReason(message: string): string {
  return message
    .replace(/^The (?:field|property|name|enum) /, '')
    .replace(/(?:, and |, but |\. ).*$|\.$/s, '')
}

/** Returns the reason why a draft breaks a level, and the number of further problems. */
export function reasonOf({ problems, problemCount }: LevelCheck): string {
  const reasons = new Set(problems.map(({ message }) => shortReason(message)))
  const [first = ''] = reasons
  // Several versions often have the same problem.
  const moreCount = problemCount > problems.length ? problemCount - 1 : reasons.size - 1
  return moreCount > 0 ? `${first} (+${moreCount})` : first
}

/** Returns the versions that a draft is incompatible with, for example `1, 2` or `12 versions`. */
export function versionsOf(problems: readonly CompatibilityProblem[]): string {
  const versions = [...new Set(problems.map(({ version }) => version))].sort((a, b) => a - b)
  return versions.length <= MAX_LISTED_VERSIONS ? versions.join(', ') : `${versions.length} versions`
}

const MAX_LISTED_VERSIONS = 3

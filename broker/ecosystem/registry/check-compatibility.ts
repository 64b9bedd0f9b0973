/** Checks a new schema against the existing versions of a subject, according to a compatibility level. */
import type { Incompatibility } from './formats/schema-format.ts'
import type { CompatibilityLevel } from './registry-types.ts'

/** A reason why the new schema is incompatible with one of the existing versions. */
export interface VersionProblem extends Incompatibility {
  readonly version: number
  /** `backwardProblems`: the new schema cannot read old data. `forwardProblems`: old consumers cannot read new data. */
  readonly direction: 'backward' | 'forward'
}

/** Returns the reasons why data written with `previous` cannot be read with `next`. */
export type CompareSchemas<Schema> = (previous: Schema, next: Schema) => readonly Incompatibility[]

/**
 * Returns the incompatibilities of the new schema. `versions` must be ordered from oldest to latest. Non-transitive
 * levels check only the latest version.
 */
export function checkCompatibility<Schema>(
  compare: CompareSchemas<Schema>,
  next: Schema,
  {
    level,
    versions,
  }: {
    readonly level: CompatibilityLevel
    readonly versions: readonly (Schema & { readonly version: number })[]
  },
): readonly VersionProblem[] {
  if (level === 'NONE') return []
  const versionsToCheck = level.endsWith('_TRANSITIVE') ? versions.toReversed() : versions.slice(-1)
  const checksBackward = level.startsWith('BACKWARD') || level.startsWith('FULL')
  const checksForward = level.startsWith('FORWARD') || level.startsWith('FULL')
  return versionsToCheck.flatMap((previous): readonly VersionProblem[] => {
    const { version } = previous
    const backwardProblems = checksBackward ? compare(previous, next) : []
    const forwardProblems = checksForward ? compare(next, previous) : []
    return [
      ...backwardProblems.map((problem) => ({ ...problem, version, direction: 'backward' as const })),
      ...forwardProblems.map((problem) => ({ ...problem, version, direction: 'forward' as const })),
    ]
  })
}

/** Checks a new schema against the existing versions of a subject, according to a compatibility level. */
import type { Incompatibility } from './formats/schema-format.ts'
import type { CompatibilityLevel } from './registry-types.ts'

/** A reason why the new schema is incompatible with one of the existing versions. */
export interface VersionProblem extends Incompatibility {
  readonly version: number
  /** `backward`: the new schema cannot read old data. `forward`: old consumers cannot read new data. */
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
  const isBackward = level.startsWith('BACKWARD') || level.startsWith('FULL')
  const isForward = level.startsWith('FORWARD') || level.startsWith('FULL')
  return versionsToCheck.flatMap((previous): readonly VersionProblem[] => {
    const { version } = previous
    const backward = isBackward ? compare(previous, next) : []
    const forward = isForward ? compare(next, previous) : []
    return [
      ...backward.map((problem) => ({ ...problem, version, direction: 'backward' as const })),
      ...forward.map((problem) => ({ ...problem, version, direction: 'forward' as const })),
    ]
  })
}

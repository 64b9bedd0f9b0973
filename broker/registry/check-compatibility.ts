/** Applies a compatibility level to the versions of a subject. */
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

/** `versions` are ordered from the oldest to the latest. Levels without TRANSITIVE check only the latest. */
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
  const checked = level.endsWith('_TRANSITIVE') ? versions.toReversed() : versions.slice(-1)
  const isBackward = level.startsWith('BACKWARD') || level.startsWith('FULL')
  const isForward = level.startsWith('FORWARD') || level.startsWith('FULL')
  return checked.flatMap((previous): readonly VersionProblem[] => {
    const { version } = previous
    const backward = isBackward ? compare(previous, next) : []
    const forward = isForward ? compare(next, previous) : []
    return [
      ...backward.map((problem) => ({ ...problem, version, direction: 'backward' as const })),
      ...forward.map((problem) => ({ ...problem, version, direction: 'forward' as const })),
    ]
  })
}

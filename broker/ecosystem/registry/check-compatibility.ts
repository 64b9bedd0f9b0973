/** Checks a new schema against the existing versions of a subject, according to a compatibility level. */

import type { CompatibilityLevel } from '../../model/index.ts'
import type { Incompatibility } from './formats/schema-format.ts'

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
    const check = (direction: VersionProblem['direction'], writer: Schema, reader: Schema) =>
      compare(writer, reader).map((problem) => ({
        ...nameSchemas(problem, direction),
        version: previous.version,
        direction,
      }))
    return [
      ...(checksBackward ? check('backward', previous, next) : []),
      ...(checksForward ? check('forward', next, previous) : []),
    ]
  })
}

/** Says which of the writer and the reader is the new schema. */
function nameSchemas(problem: Incompatibility, direction: VersionProblem['direction']): Incompatibility {
  const newRole = direction === 'backward' ? 'reader' : 'writer'
  return {
    ...problem,
    message: problem.message.replace(/(?<=[Tt]he )(?:reader|writer)(?= schema)/g, (role) =>
      role === newRole ? 'new' : 'old',
    ),
    ...(problem.causes && { causes: problem.causes.map((cause) => nameSchemas(cause, direction)) }),
  }
}

/** Names the settings of a registry that belong to no version, and that therefore move with no schema. */

import {
  DEFAULT_CONTEXT,
  haveSameFields,
  MAX_PARALLEL_SUBJECTS,
  NO_SETTINGS,
  parseSubject,
  type RegistryClient,
  SubjectBatch,
} from '#broker/client'
import { formatNames } from '#broker/data'
import { nullIfStatus } from '#broker/system'
import { inParallel } from '../../runtime/in-parallel.ts'

interface Selection {
  /** The subjects that move. They inherit from their contexts. */
  readonly subjects: readonly string[]
  /** Subjects without a version. A registry lists only those that have had one. */
  readonly emptySubjects?: readonly string[]
  readonly signal?: AbortSignal
}

/** Returns a sentence for the contexts, and one for the subjects without a version, if some have settings. */
export async function describeLeftSettings(
  client: RegistryClient,
  { subjects, emptySubjects = [], signal }: Selection,
): Promise<string[]> {
  const describe = async (kind: string, names: readonly string[]) => {
    const batch = new SubjectBatch(client, { subjects: names, latestOnly: true, signal })
    const settings = await inParallel(names, MAX_PARALLEL_SUBJECTS, (subject) =>
      nullIfStatus([403], batch.settings(subject)),
    )
    const leftNames = names.filter((_, index) => !haveSameFields(settings[index] ?? NO_SETTINGS, NO_SETTINGS))
    return leftNames.length === 0
      ? []
      : [`The settings of ${kind} are left out: ${formatNames(leftNames.sort())}.`]
  }
  const contexts = new Set(subjects.map((subject) => parseSubject(subject).context))
  contexts.delete(DEFAULT_CONTEXT)
  return [
    ...(await describe(
      'contexts',
      [...contexts].map((context) => `:${context}:`),
    )),
    ...(await describe('subjects without a version', emptySubjects)),
  ]
}

import {
  formerSubjectOf,
  parseSubject,
  qualifySubject,
  RETIRED_SUBJECT,
  type Reference,
} from '../../client/index.ts'
import type { RegistryState } from './registry-state.ts'

/**
 * A serializer remembers the versions of its imports, also over the reset of a test cluster. If a reset has removed the
 * version that `reference` names, this returns the place where its schema is now.
 */
export function followRetiredReference(
  state: RegistryState,
  reference: Reference,
  context: string,
): Reference {
  const subject = qualifySubject(reference.subject, context)
  const find = (name: string) =>
    state.versions(name, { withDeleted: true }).find(({ version }) => version === reference.version)
  const former = find(subject) === undefined ? find(formerSubjectOf(subject)) : undefined
  if (former === undefined) return reference
  const homes = [...state.versionsInContext(parseSubject(subject).context)].filter(
    ({ id, subject: name }) => id === former.id && !parseSubject(name).name.startsWith(`${RETIRED_SUBJECT}.`),
  )
  const home = homes.find(({ subject: name }) => parseSubject(name).name === RETIRED_SUBJECT) ?? homes[0]
  return home === undefined ? reference : { ...reference, subject: home.subject, version: home.version }
}

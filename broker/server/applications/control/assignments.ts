/** The user's corrections of the applications. */

import { type Assignment, FaultError, toApplicationName } from '../../../model/index.ts'
import type { Applications } from '../ledger/applications.ts'

const MAX_ASSIGNMENTS = 1_000

/** Returns the assignments after a change. @throws FaultError if it would mix logins, or names an unknown part, or undoes an unknown name. */
export function applyAssignment(
  before: ReadonlyMap<string, string>,
  { application, clients = [], parts = [] }: Assignment,
  applications: Applications,
): Map<string, string> {
  const partsOf = (name: string) => [...(applications.get(name)?.parts.keys() ?? [])]
  for (const name of parts)
    if (!applications.parts.has(name) && !before.has(name))
      throw new FaultError('not-found', `No application has a part named ${name}.`)
  if (application === null) {
    const known = new Set([...before].flat())
    for (const name of clients)
      if (applications.find(name).length === 0 && !known.has(name) && !known.has(toApplicationName(name)))
        throw new FaultError('not-found', `No application or assignment is named ${name}.`)
  }
  // A name that is no application is a client id, perhaps of a program that has not started yet.
  const names = [
    ...parts,
    ...clients.flatMap((name) => (applications.get(name) ? partsOf(name) : toApplicationName(name))),
  ]
  const isNamed = (...keys: readonly string[]) => keys.some((key) => names.includes(key))
  const moved = [...applications.parts.values()].filter(({ identity }) =>
    isNamed(identity.part, identity.name),
  )
  const after = new Map(before)
  if (application === null) {
    for (const [key, target] of before)
      if (
        isNamed(key) ||
        clients.includes(target) ||
        moved.some(({ identity }) => [identity.name, identity.part].includes(key))
      )
        after.delete(key)
    return after
  }
  const joined = [...moved, ...partsOf(application).flatMap((name) => applications.parts.get(name) ?? [])]
  if (joined.some(({ identity }) => identity.isOwn))
    throw new FaultError('invalid-input', 'The clients of Loupe cannot be assigned.')
  const logins = [...new Set(joined.flatMap(({ identity }) => identity.login ?? []))]
  if (logins.length > 1)
    throw new FaultError(
      'invalid-input',
      `These clients log in as ${logins.join(' and as ')}. An application has one login, so that its permissions stay its own.`,
    )
  // Otherwise, the rules would join the remaining parts with the moved ones again.
  for (const { application: earlier } of joined)
    for (const [name, { identity }] of earlier?.parts ?? [])
      if (earlier !== null && identity.login !== null && !isNamed(name, identity.name))
        after.set(name, earlier.name)
  for (const { identity } of moved) after.delete(identity.part)
  for (const name of names) after.set(name, application)
  if (after.size > MAX_ASSIGNMENTS)
    throw new FaultError(
      'cluster-error',
      `A cluster has at most ${MAX_ASSIGNMENTS} assignments. Undo some first.`,
    )
  return after
}

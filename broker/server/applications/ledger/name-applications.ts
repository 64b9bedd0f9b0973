import { ANONYMOUS_LOGIN } from '../../../model/index.ts'
import type { JoinedPart } from './join-parts.ts'

const MIN_PREFIX_LENGTH = 3

/** What tells applications of one name apart, in the order in which it is tried. */
const QUALIFIERS: readonly ((parts: readonly JoinedPart[]) => string)[] = [
  ([first]) => {
    const login = first?.part.identity.login ?? null
    return login === null || login === ANONYMOUS_LOGIN ? 'no login' : login
  },
  (parts) => parts.flatMap(({ part }) => [...part.memberships.keys()]).sort()[0] ?? 'no group',
  ([first]) => first?.part.identity.software.split(' ')[0] || 'unknown software',
  ([first]) => first?.part.identity.host ?? '',
]

/** Gives each application a name of its own. A name does not depend on the order in which the parts have connected. */
export function nameApplications(applications: readonly JoinedPart[][]): Map<string, JoinedPart[]> {
  const names = new Map<string, JoinedPart[]>()
  const drafts = applications.map((parts) => {
    const loggedIn = parts.filter(({ part }) => part.identity.login !== null)
    const main = loggedIn.length > 0 ? loggedIn : parts
    return { parts, main, base: chooseName(main) }
  })
  // The user's names come first, so that no other application takes one, such as `rdkafka (billing)`.
  const isAssigned = ({ main }: (typeof drafts)[number]) => main.some(({ assignedTo }) => assignedTo)
  drafts.sort((a, b) => Number(isAssigned(b)) - Number(isAssigned(a)))
  for (const namesakes of Map.groupBy(drafts, ({ base }) => base).values())
    for (const draft of namesakes) {
      const words: string[] = []
      let rivals = namesakes
      for (const qualify of QUALIFIERS) {
        const word = qualify(draft.main)
        const alike = rivals.filter(({ main }) => qualify(main) === word)
        if (alike.length < rivals.length) words.push(word)
        rivals = alike
      }
      const name = words.length === 0 ? draft.base : `${draft.base} (${words.join(', ')})`
      let unique = name
      for (let number = 2; names.has(unique); number += 1) unique = `${name} (${number})`
      names.set(unique, draft.parts)
    }
  return names
}

function chooseName(parts: readonly JoinedPart[]): string {
  const list = (nameOf: (entry: JoinedPart) => string | null | undefined) =>
    [...new Set(parts.flatMap((entry) => nameOf(entry) ?? []))].sort(
      (a, b) => a.length - b.length || (a < b ? -1 : 1),
    )
  const [assigned] = list(({ assignedTo }) => assignedTo)
  if (assigned !== undefined) return assigned
  const ids = list(({ part }) => part.identity.name)
  if (ids.length === 1) return ids[0] ?? ''
  const chosen = list(({ meaning }) => (meaning.isGroup ? null : meaning.stem))
  const stems = chosen.length > 0 ? chosen : list(({ meaning }) => meaning.stem)
  const [login] = list(({ part: { identity } }) =>
    identity.isSuperUser || identity.login === ANONYMOUS_LOGIN ? null : identity.login,
  )
  const isConnect = parts.some(({ meaning }) => meaning.framework === 'Kafka Connect')
  return (
    (stems.length === 1 ? stems[0] : findPrefix(stems)) ??
    login ??
    stems[0] ??
    (isConnect ? 'connect' : undefined) ??
    list(({ part }) => [...part.memberships.keys()][0])[0] ??
    ids[0] ??
    ''
  )
}

/** Returns the words with which all names begin. */
function findPrefix(names: readonly string[]): string | undefined {
  const [shortest = ''] = names
  for (let length = shortest.length; length >= MIN_PREFIX_LENGTH; length -= 1) {
    const prefix = shortest.slice(0, length)
    if (names.every((name) => name.startsWith(prefix) && /^([._-]|$)/.test(name.slice(length)))) return prefix
  }
  return undefined
}

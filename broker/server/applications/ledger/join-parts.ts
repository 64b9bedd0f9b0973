/**
 * Decides which parts are one application. Each part starts alone, and each rule then joins some applications. The order
 * of the rules matters, because a part keeps the first reason, and the last rules place only what is still alone.
 *
 * Nothing is remembered between two calls, so a later fact can also undo a join.
 * Parts with different logins, or that the user has assigned to different applications, are never joined.
 */

import { assert } from '../../../base/index.ts'
import { ANONYMOUS_LOGIN, type IdMeaning, isDefaultName } from '../../../model/index.ts'
import type { Part } from './part.ts'
import { readClientId } from './read-client-id.ts'

/** A part, with what the rules have found. */
export interface JoinedPart {
  readonly part: Part
  readonly meaning: IdMeaning
  /** The application that the user has chosen. */
  readonly assignedTo: string | undefined
  /** Why it was joined with another part. Empty if it is alone. */
  reason: string
  /** All parts of its application, itself included. The parts share this array. */
  together: JoinedPart[]
}

/** What overrides the rules. */
export interface Corrections {
  /** The application for the name of a part, or for a client id. */
  readonly assignments: ReadonlyMap<string, string>
  /** These parts stay together, because a run of faults is watching them. */
  readonly pinnedParts: ReadonlySet<string>
}

/** Returns the parts of each application. It leaves out parts that have only looked at the cluster and fit several. */
export function joinParts(parts: readonly Part[], { assignments, pinnedParts }: Corrections): JoinedPart[][] {
  const workerGroups = [...new Set(parts.flatMap(({ workerGroup }) => workerGroup ?? []))]
  const all = parts.map((part) => {
    const { identity } = part
    const entry: JoinedPart = {
      part,
      meaning: readClientId(part, workerGroups),
      assignedTo: identity.isOwn
        ? undefined
        : (assignments.get(identity.part) ?? assignments.get(identity.name)),
      reason: '',
      together: [],
    }
    entry.together.push(entry)
    return entry
  })
  const known = all.filter(({ part }) => part.identity.login !== null)
  const foreign = known.filter(({ part }) => !part.identity.isOwn)
  joinByAssignment(foreign)
  joinByName(known)
  joinByGroups(foreign)
  joinByTransactionalId(foreign)
  joinConnect(foreign)
  joinByLogin(foreign)
  joinPinned(foreign, pinnedParts)
  const withDefaultIds = foreign.filter(({ part }) => isDefaultName(part.identity.name))
  for (const family of Map.groupBy(withDefaultIds, ({ part }) => part.identity.origin).values())
    joinDefaultId(family)
  const strays = placeUnknownLogins(all)
  const applications = listApplications(all)
  assert(applications.flat().length === parts.length, 'each part is in exactly one application')
  for (const application of applications) {
    const logins = new Set(application.flatMap(({ part }) => part.identity.login ?? []))
    assert(logins.size <= 1, 'an application has one login', { count: logins.size })
  }
  return applications.filter((application) => !strays.has(application))
}

function joinByAssignment(entries: readonly JoinedPart[]): void {
  joinBy(entries, ({ assignedTo }) => (assignedTo === undefined ? [] : [[assignedTo, 'You assigned it']]))
}

function joinByName(entries: readonly JoinedPart[]): void {
  joinBy(entries, ({ meaning: { stem }, assignedTo }) => {
    const name = assignedTo ?? stem
    return name === null ? [] : [[name, 'Its client id has the name of the application']]
  })
}

/** An admin client names the transactional ids of other programs, for example to describe them. */
function joinByTransactionalId(entries: readonly JoinedPart[]): void {
  joinBy(entries, ({ part: { identity, transactionalIds } }) =>
    identity.name === 'adminclient' ? [] : [...transactionalIds].map((id) => [id, `Transactional id ${id}`]),
  )
}

/** Many programs can share the anonymous login, or that of a super user. */
function joinByLogin(entries: readonly JoinedPart[]): void {
  joinBy(entries, ({ part: { identity } }) =>
    identity.login === ANONYMOUS_LOGIN || identity.isSuperUser ? [] : [['', `Login ${identity.login}`]],
  )
}

function joinPinned(entries: readonly JoinedPart[], pinnedParts: ReadonlySet<string>): void {
  joinBy(entries, ({ part }) =>
    pinnedParts.has(part.identity.part) ? [['', 'It is in a run of faults']] : [],
  )
}

/**
 * A part has no login if its connections have not authenticated. It joins the application with the same client id, if there
 * is only one. Returns the applications that are not worth showing: they have done nothing, and could belong to several.
 */
function placeUnknownLogins(entries: readonly JoinedPart[]): Set<JoinedPart[]> {
  const strays = new Set<JoinedPart[]>()
  for (const namesakes of Map.groupBy(entries, ({ part }) => part.identity.name).values()) {
    const owners = listApplications(namesakes.filter(({ part }) => part.identity.login !== null))
    const owner = owners.length === 1 ? owners[0]?.[0] : undefined
    for (const entry of namesakes)
      if (owner !== undefined && entry.part.identity.login === null) merge(owner, entry, 'The same client id')
    // The group member of a Connect worker logs in without its client id, so a part without an id can belong to any worker.
    const isAmbiguous =
      owners.length > 1 || (owners.length === 0 && namesakes[0]?.part.identity.clientId === '')
    if (!isAmbiguous) continue
    for (const application of listApplications(namesakes))
      if (application.every(isStray)) strays.add(application)
  }
  return strays
}

function isStray({ part: { identity, isNotable }, assignedTo }: JoinedPart): boolean {
  const isAnonymous =
    identity.login === null || (identity.login === ANONYMOUS_LOGIN && isDefaultName(identity.name))
  return !isNotable && assignedTo === undefined && isAnonymous
}

/**
 * Members that subscribe to other topics are different programs that share a group by mistake. A member that has fetched
 * nothing can be a tool: kafkajs joins a group to set its offsets.
 */
function joinByGroups(entries: readonly JoinedPart[]): void {
  const members = entries.filter(
    ({ part }) => part.memberships.size > 0 && (part.hasFetched || isDefaultName(part.identity.name)),
  )
  const linkOf = ({ part: { memberships } }: JoinedPart) => {
    const subscriptions = [...memberships].map(([group, topics]) =>
      JSON.stringify([group, [...topics].sort()]),
    )
    return [subscriptions.sort().join(), `Group ${[...memberships.keys()].join(', ')}`] as const
  }
  joinBy(members, (member) => [linkOf(member)])
  for (const entry of entries)
    for (const group of entry.part.transactionGroups)
      for (const member of members)
        if (member.part.memberships.has(group)) join(member, entry, `Group ${group}`)
}

/** The client id of a connector does not name its worker. So connectors are joined only if their host runs at most one Connect cluster. */
function joinConnect(entries: readonly JoinedPart[]): void {
  for (const onHost of Map.groupBy(
    entries,
    ({ part }) => `${part.identity.host} ${part.identity.login}`,
  ).values()) {
    const clients = onHost.filter(({ meaning }) => meaning.framework === 'Kafka Connect')
    const [first] = clients
    if (first === undefined || new Set(clients.flatMap(({ meaning }) => meaning.stem ?? [])).size > 1)
      continue
    // A worker looks up the cluster id with a client of the default id.
    const lookups = onHost.filter(({ part }) => part.identity.name === 'adminclient' && !part.usesTopics)
    for (const entry of [...clients, ...lookups]) join(first, entry, 'A client of Kafka Connect')
  }
}

/**
 * Separates the programs that share a default client id. Each consumer group counts as one program. A connection outside a
 * group joins a program if only one fits; the remaining connections form one further program.
 */
function joinDefaultId(family: readonly JoinedPart[]): void {
  const members = family.filter(({ part }) => part.memberships.size > 0)
  const topicsOf = ({ part }: JoinedPart) => [...part.memberships.values()].flatMap((topics) => [...topics])
  const overlap = ({ part: a }: JoinedPart, { part: b }: JoinedPart) =>
    a.firstAtMs <= b.endAtMs && b.firstAtMs <= a.endAtMs
  // A program that is started again with a new group is still the same.
  for (const readers of Map.groupBy(members, (member) => JSON.stringify(topicsOf(member).sort())).values())
    if (readers.every((a) => readers.every((b) => a === b || !overlap(a, b))))
      joinBy(readers, () => [['', 'The same topics, in another group']])
  const unnamed = members.filter(({ together }) => together.every(({ meaning }) => meaning.stem === null))
  const rest: JoinedPart[] = []
  for (const entry of family) {
    const { part } = entry
    if (part.memberships.size > 0 || part.transactionGroups.size > 0) continue
    const readers = members.filter((member) =>
      topicsOf(member).some((topic) => part.identity.anchor === `reads ${topic}`),
    )
    const choices = readers.length > 0 ? [readers] : [unnamed, unnamed.filter((each) => overlap(each, entry))]
    const owner = choices.find((choice) => listApplications(choice).length === 1)?.[0]
    if (owner === undefined) rest.push(entry)
    else
      join(owner, entry, readers.length > 0 ? 'It reads a topic of the group' : 'The same default client id')
  }
  joinBy(
    rest.filter(({ together }) => !together.some(({ part }) => part.memberships.size > 0)),
    () => [['', 'The same default client id']],
  )
}

/** Joins the parts that have a link with the same key. */
function joinBy(
  entries: readonly JoinedPart[],
  linksOf: (entry: JoinedPart) => readonly (readonly [key: string, reason: string])[],
): void {
  const holders = new Map<string, JoinedPart>()
  for (const entry of entries)
    for (const [key, reason] of linksOf(entry)) {
      const scopedKey = `${entry.part.identity.login}\n${key}`
      const holder = holders.get(scopedKey)
      if (holder === undefined) holders.set(scopedKey, entry)
      else join(holder, entry, reason)
    }
}

function join(a: JoinedPart, b: JoinedPart, reason: string): void {
  if (a.together === b.together || a.part.identity.login !== b.part.identity.login) return
  const [first, second] = [a, b].map(({ together }) => together.find((each) => each.assignedTo)?.assignedTo)
  if (first !== undefined && second !== undefined && first !== second) return
  a.reason ||= reason
  merge(a, b, reason)
}

function merge({ together }: JoinedPart, entry: JoinedPart, reason: string): void {
  if (entry.together === together) return
  entry.reason ||= reason
  for (const each of entry.together) {
    together.push(each)
    each.together = together
  }
}

function listApplications(entries: readonly JoinedPart[]): JoinedPart[][] {
  return [...new Set(entries.map(({ together }) => together))]
}

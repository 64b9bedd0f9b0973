/** What can explain a failed test, but is normal for a correct application. A note is no finding, so it fails no check. */
import { countOf } from '../../../base/index.ts'
import type { ApplicationRecord } from '../ledger/application-record.ts'
import { listGroups } from '../ledger/deliveries.ts'
import type { Ledger } from '../ledger/ledger.ts'

/** Returns one text for each failed login, missing topic and late start. */
export function* listNotes(ledger: Ledger): Iterable<string> {
  const { all } = ledger.applications
  const isUsed = (topic: string) =>
    all.some(({ tallies }) => tallies.total('write', topic).count + tallies.total('read', topic).count > 0)
  for (const application of all.filter(({ isOwn }) => !isOwn)) {
    const { name, tallies, logins } = application
    const refusal = tallies.list('error').find(({ subject }) => subject.startsWith('Sasl'))
    if (refusal) yield `${name} failed to log in: ${refusal.detail}. Check its mechanism, user and password.`
    else if (logins.length === 0) yield `${name} connected, but never logged in. Check its security.protocol.`
    // A correct application can start before its topic. The finding `topic-typo` says the same.
    for (const { subject: topic, detail: similarName } of tallies.list('missingTopic'))
      if (!isUsed(topic) && !ledger.misspelledTopics.has(topic))
        yield `${name} asked for the topic ${topic}, which did not exist.${similarName && ` Did you mean ${similarName}?`}`
    yield* findLateStarts(application, ledger)
  }
}

/** A member has looked up the end of a partition and has fetched, and its group has no record or commit from before. */
function* findLateStarts({ tallies, parts }: ApplicationRecord, ledger: Ledger): Iterable<string> {
  const origins = new Set([...parts.values()].map(({ identity }) => identity.origin))
  const lookups = [...ledger.endLookups.values()].filter(({ origin }) => origins.has(origin))
  // A fetch names no group. If several groups share a default client id, their fetches form an application of their own.
  const fetchers = ledger.applications.all.filter(
    (each) =>
      listGroups(each).length === 0 &&
      [...each.parts.values()].some(({ identity }) => origins.has(identity.origin)),
  )
  for (const { subject: group, detail: topic, firstAtMs } of tallies.list('subscribed')) {
    const members = ledger.applications.all.filter((each) => listGroups(each).includes(group))
    // Tests often create a new group each. What was read before this group existed was read for another group.
    const createdAtMs = Math.min(
      ...members
        .flatMap((each) => [...each.tallies.list('member', group), ...each.tallies.list('commit', group)])
        .map((each) => each.firstAtMs),
    )
    const fetchedAtMs = Math.max(
      ...[tallies, ...fetchers.map((each) => each.tallies)].map((each) => each.total('read', topic).lastAtMs),
    )
    const count = lookups
      .filter((each) => each.topic === topic && each.atMs >= firstAtMs && each.atMs <= fetchedAtMs)
      .filter(({ partition, offset, atMs }) =>
        [...members, ...fetchers].every((peer) => {
          const first = peer.progress.findFirst(
            { topic, partition },
            listGroups(peer).length === 1 ? 0 : createdAtMs,
          )
          return first === undefined || (first.offset >= offset && first.atMs >= atMs)
        }),
      )
      .reduce((sum, { offset, logStartOffset }) => sum + offset - logStartOffset, 0)
    if (count > 0)
      yield `The group ${group} started at the end of ${topic}, after up to ${countOf(count, 'record')} that it never received. Set auto.offset.reset=earliest, or write after the group is assigned.`
  }
}

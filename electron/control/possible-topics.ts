/**
 * Finds the topics that a group may read although its coordinator does not know it. No request names both a group and
 * such a topic, so the link is the client id, which other clients can share. A wait must not end while one of these
 * topics has unread records; it asks for the group's topics instead.
 */

import type { ClusterMetadata, GroupDescription } from '#broker/client'
import { labOf } from '#broker/launch'
import { isDefaultName, type TopicLookup, toApplicationName } from '#broker/model'
import type { TaskResult } from '#broker/server'
import { listAssigned } from './group-facts.ts'
import { runOnBrokers, type TestCluster } from './test-cluster.ts'

/** librdkafka also asks by name while it follows a pattern. */
const LIBRDKAFKA = /rdkafka|confluent-kafka/i
/** Sarama always lists all topics, and has no patterns. */
const SARAMA = /sarama/i
/** The assignor of kafkajs, which resolves a pattern only once. */
const KAFKAJS_ASSIGNOR = 'RoundRobinAssigner'

export interface PossibleTopic {
  readonly name: string
  /** Why the group may read it, as the end of a sentence. */
  readonly cause: string
  readonly isFromPattern?: boolean
}

/** `known` are the topics that the group subscribes to or has committed. */
export async function listPossibleTopics(
  test: TestCluster,
  group: GroupDescription,
  {
    known,
    metadata,
    signal,
  }: { readonly known: readonly string[]; readonly metadata: ClusterMetadata; readonly signal: AbortSignal },
): Promise<PossibleTopic[]> {
  if (group.kind !== 'classic' && group.members.length > 0) return []
  const facts = await runOnBrokers(test.cluster, { name: 'list-readers', groupId: group.groupId })
  const { clients } = await labOf(test.cluster).clients.list()
  const written = clients
    .filter(({ groups }) => groups.includes(group.groupId))
    .flatMap(({ writes }) => writes.map(({ topic }) => topic))
  const topics =
    group.members.length === 0
      ? [
          ...(facts.members ?? [])
            .flatMap((member) => member.topics)
            .map((name) => ({ name, cause: 'a member that has left was reading it' })),
          ...(await listFetchedTopics(test, facts, { known, signal })),
        ]
      : group.members.flatMap(({ memberId, clientId, assignment }) => {
          const times = facts.members?.filter((each) => each.memberId === memberId) ?? []
          const joinedAtMs = Math.min(...times.map(({ firstAtMs }) => firstAtMs))
          const assignedAtMs = Math.max(...times.map(({ lastAtMs }) => lastAtMs))
          return (facts.lookups ?? [])
            .filter((lookup) => lookup.clientId === clientId && (lookup.closedAtMs ?? Infinity) >= joinedAtMs)
            .flatMap((lookup) => [
              ...listAskedTopics(
                lookup,
                assignment.map(({ topic }) => topic),
              ),
              ...((lookup.firstListing?.atMs ?? Infinity) <= assignedAtMs &&
              group.protocolName !== KAFKAJS_ASSIGNOR
                ? listUnseenTopics(lookup, metadata).filter(({ name }) =>
                    mayMatchPattern(name, { lookup, known, written }),
                  )
                : []),
            ])
        })
  return topics.filter(({ name }) => metadata.topics.has(name) && !known.includes(name))
}

export function askForTopics({ name, cause }: PossibleTopic): string {
  return `Loupe cannot know whether the group reads ${name}: ${cause}. Name the group's topics in "topics".`
}

/** A consumer asks for its whole subscription at once, so a request that lacks a topic of the member is another's. */
function listAskedTopics({ clientId, requests }: TopicLookup, assigned: readonly string[]): PossibleTopic[] {
  return requests
    .filter(({ names }) => assigned.every((name) => names.includes(name)))
    .flatMap(({ missing }) => missing)
    .map((name) => ({ name, cause: `the client ${clientId} asked for it before it existed` }))
}

function listUnseenTopics(
  { clientId, softwareName, firstListing, asksByName }: TopicLookup,
  { topics }: ClusterMetadata,
): PossibleTopic[] {
  if (SARAMA.test(`${softwareName} ${clientId}`) || (asksByName && !LIBRDKAFKA.test(softwareName))) return []
  const cause = `the client ${clientId} listed all topics before this one existed, as a consumer with a pattern does`
  return [...topics.keys()]
    .filter((name) => !name.startsWith('_') && !firstListing?.names.includes(name))
    .map((name) => ({ name, cause, isFromPattern: true }))
}

/**
 * Many applications list all topics once, as a health check, and no request tells them from a consumer with a pattern.
 * A pattern matches names that begin or end alike, or else all names, and it rarely matches the application's own output.
 * With a default client id, though, the writer of a topic can also be the test.
 */
function mayMatchPattern(
  name: string,
  {
    lookup,
    known,
    written,
  }: { readonly lookup: TopicLookup } & Readonly<Record<'known' | 'written', readonly string[]>>,
): boolean {
  const wordsOf = (topic: string) => topic.split(/[^a-z]+/i).filter(Boolean)
  const isAlike = (other: string) => [0, -1].some((end) => wordsOf(other).at(end) === wordsOf(name).at(end))
  if (known.length === 0 || known.some(isAlike))
    return !written.includes(name) || isDefaultName(toApplicationName(lookup.clientId))
  const readsAll = lookup.firstListing?.names.every((each) => each.startsWith('_') || known.includes(each))
  return readsAll === true && !written.includes(name)
}

/** A consumer that assigns its partitions itself is no member. It is one of those that fetch a committed topic. */
async function listFetchedTopics(
  { kafka: { admin } }: TestCluster,
  { readers }: TaskResult,
  { known, signal }: { readonly known: readonly string[]; readonly signal: AbortSignal },
): Promise<PossibleTopic[]> {
  const clients = readers.filter(({ isOwn }) => !isOwn)
  if (!clients.some(({ topic }) => known.includes(topic))) return []
  const groupIds = (await admin.listGroups({ signal })).groups.map(({ groupId }) => groupId)
  const places = (await admin.describeGroups(groupIds, { signal })).flatMap(listAssigned)
  const loners = clients.filter(({ clientId, topic, partition }) => {
    const isSame = (each: (typeof places)[number] | (typeof clients)[number]) =>
      each.clientId === clientId && each.topic === topic && each.partition === partition
    return clients.filter(isSame).length > places.filter(isSame).length
  })
  return loners
    .filter(({ clientId }) => loners.some((each) => each.clientId === clientId && known.includes(each.topic)))
    .map(({ topic, clientId }) => ({
      name: topic,
      cause: `the client ${clientId} fetches it without being a member`,
    }))
}

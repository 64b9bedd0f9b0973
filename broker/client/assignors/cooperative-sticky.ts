import { comparePrimitives, partitionKey } from '../../base/index.ts'
import { type Assignment, type Assignor, compareMembers, type GroupMember } from './assignor.ts'
import { findOwners } from './ownership.ts'

/**
 * Balances the number of partitions per member, and moves as few partitions as it can (KIP-54, KIP-429). Java's
 * CooperativeStickyAssignor and librdkafka use the same protocol name, so their consumers can share a group with this
 * one. Unlike them, it ignores racks.
 */
export const cooperativeStickyAssignor: Assignor = {
  name: 'cooperative-sticky',
  isCooperative: true,
  // A Java leader before Kafka 3.4 reads the generation from the user data.
  subscriptionUserData({ generationId }) {
    const userData = Buffer.alloc(4)
    userData.writeInt32BE(generationId)
    return userData
  },
  assign: (members, partitionCounts) => assignStickily(members, partitionCounts),
}

/** The partitions of one member during the assignment. */
interface Share {
  readonly member: GroupMember
  readonly topics: ReadonlySet<string>
  /** The partitions that the member owned come first, so they move last. */
  readonly partitionsByTopic: Map<string, number[]>
  count: number
}

/**
 * Leaves each partition with its owner, unless the balance requires a move. A partition without an owner goes to the
 * member with the fewest partitions, among the members for which `isPreferred` is true if there are any.
 */
export function assignStickily(
  members: readonly GroupMember[],
  partitionCounts: ReadonlyMap<string, number>,
  isPreferred: (member: GroupMember, partitionKey: string) => boolean = () => false,
): Map<string, Assignment> {
  const ownerByKey = findOwners(members)
  const shares = members
    .toSorted(compareMembers)
    .map(
      (member): Share => ({ member, topics: new Set(member.topics), partitionsByTopic: new Map(), count: 0 }),
    )
  const unowned: { readonly topic: string; readonly partition: number; readonly candidates: Share[] }[] = []
  for (const topic of [...partitionCounts.keys()].sort(comparePrimitives)) {
    const subscribers = shares.filter(({ topics }) => topics.has(topic))
    if (subscribers.length === 0) continue
    for (let partition = 0; partition < (partitionCounts.get(topic) ?? 0); partition += 1) {
      const key = partitionKey({ topic, partition })
      const owner = ownerByKey.get(key)
      const share = subscribers.find(({ member }) => member === owner)
      const preferred = subscribers.filter(({ member }) => isPreferred(member, key))
      if (share !== undefined) addPartition(share, topic, partition)
      else unowned.push({ topic, partition, candidates: preferred.length > 0 ? preferred : subscribers })
    }
  }
  // Partitions with few candidates come first, so that the others can even out the result.
  for (const { topic, partition, candidates } of unowned.sort(
    (a, b) => a.candidates.length - b.candidates.length,
  ))
    addPartition(
      candidates.reduce((least, share) => (share.count < least.count ? share : least)),
      topic,
      partition,
    )
  // Each move lowers the sum of the squared counts, so the loop ends.
  for (let hasMoved = true; hasMoved;) hasMoved = moveOnePartition(shares)
  return new Map(
    shares.map(({ member, partitionsByTopic }) => [
      member.memberId,
      new Map([...partitionsByTopic].map(([topic, partitions]) => [topic, partitions.sort((a, b) => a - b)])),
    ]),
  )
}

function addPartition(share: Share, topic: string, partition: number): void {
  share.partitionsByTopic.getOrInsert(topic, []).push(partition)
  share.count += 1
}

/** Moves a partition to a member that has at least two partitions fewer. Returns false if there is no such move. */
function moveOnePartition(shares: readonly Share[]): boolean {
  const leastFirst = shares.toSorted((a, b) => a.count - b.count)
  for (const source of leastFirst.toReversed()) {
    for (const target of leastFirst) {
      if (source.count - target.count < 2) break
      const [topic = '', partitions = []] =
        [...source.partitionsByTopic].findLast(([name]) => target.topics.has(name)) ?? []
      const partition = partitions.pop()
      if (partition === undefined) continue
      if (partitions.length === 0) source.partitionsByTopic.delete(topic)
      source.count -= 1
      addPartition(target, topic, partition)
      return true
    }
  }
  return false
}

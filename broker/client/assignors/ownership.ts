/** The rules by which the group leader ensures that no partition has two owners. Source: KIP-429. */

import { partitionKey } from '../../base/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import { type Assignment, type GroupMember, toPartitions } from './assignor.ts'

/**
 * Returns the owner of each claimed partition, by partition key. If several members claim a partition, the one with the
 * latest generation owns it. If their generations are equal, the owner is null.
 */
export function findOwners(members: readonly GroupMember[]): Map<string, GroupMember | null> {
  const ownerByKey = new Map<string, GroupMember | null>()
  const generationByKey = new Map<string, number>()
  for (const member of members) {
    const { ownedPartitions = new Map(), generationId = -1 } = member
    for (const key of new Set(toPartitions(ownedPartitions).map(partitionKey))) {
      const otherGenerationId = generationByKey.get(key) ?? Number.NEGATIVE_INFINITY
      if (generationId < otherGenerationId) continue
      ownerByKey.set(key, generationId === otherGenerationId ? null : member)
      generationByKey.set(key, generationId)
    }
  }
  return ownerByKey
}

/**
 * Returns the assignment of each member without the partitions that another member still owns. The owner revokes them
 * and rejoins, and the next rebalance assigns them.
 */
export function withholdOwnedPartitions(
  members: readonly GroupMember[],
  targets: ReadonlyMap<string, Assignment>,
): Map<string, Assignment> {
  const ownerByKey = findOwners(members)
  return new Map(
    members.map((member) => {
      const assignment = new Map<string, number[]>()
      for (const [topic, partitions] of targets.get(member.memberId) ?? []) {
        const availablePartitions = partitions.filter((partition) => {
          const owner = ownerByKey.get(partitionKey({ topic, partition }))
          return owner === undefined || owner === member
        })
        if (availablePartitions.length > 0) assignment.set(topic, availablePartitions)
      }
      return [member.memberId, assignment]
    }),
  )
}

/** @throws KafkaError INVALID_CONFIG if an assignor has assigned a partition twice, or to an unknown member. */
export function checkAssignments(
  assignorName: string,
  members: readonly GroupMember[],
  targets: ReadonlyMap<string, Assignment>,
): void {
  const invalidResult = (problem: string) =>
    new KafkaError('INVALID_CONFIG', `The assignor "${assignorName}" ${problem}`)
  const memberIds = new Set(members.map(({ memberId }) => memberId))
  const assignedKeys = new Set<string>()
  for (const [memberId, assignment] of targets) {
    if (!memberIds.has(memberId)) throw invalidResult(`returned the unknown member ${memberId}`)
    for (const partition of toPartitions(assignment)) {
      if (assignedKeys.has(partitionKey(partition)))
        throw invalidResult(`assigned ${partition.topic}-${partition.partition} twice`)
      assignedKeys.add(partitionKey(partition))
    }
  }
}

import { type Assignor, compareMembers } from './assignor.ts'

/**
 * Assigns consecutive partitions of each topic. If the partitions cannot be divided evenly, each of the first
 * members receives one additional partition.
 */
export const rangeAssignor: Assignor = {
  name: 'range',
  assign(members, partitionCounts) {
    const assignments = new Map(members.map(({ memberId }) => [memberId, new Map<string, number[]>()]))
    const sortedMembers = [...members].sort(compareMembers)
    for (const [topic, partitionCount] of partitionCounts) {
      const subscribers = sortedMembers.filter(({ topics }) => topics.includes(topic))
      const partitionsPerMember = Math.floor(partitionCount / Math.max(1, subscribers.length))
      const extra = partitionCount % Math.max(1, subscribers.length)
      let next = 0
      for (const [index, { memberId }] of subscribers.entries()) {
        const count = partitionsPerMember + (index < extra ? 1 : 0)
        const partitions = Array.from({ length: count }, (_, step) => next + step)
        next += count
        if (count > 0) assignments.get(memberId)?.set(topic, partitions)
      }
    }
    return assignments
  },
}

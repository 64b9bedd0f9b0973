import { type Assignor, compareMembers } from './assignor.ts'

/**
 * For each topic, assigns a range of consecutive partitions to each subscribed member. If the partitions do not divide
 * evenly, the first members each receive one extra partition.
 */
export const rangeAssignor: Assignor = {
  name: 'range',
  assign(members, partitionCounts) {
    const assignments = new Map(members.map(({ memberId }) => [memberId, new Map<string, number[]>()]))
    const sortedMembers = [...members].sort(compareMembers)
    for (const [topic, partitionCount] of partitionCounts) {
      const subscribers = sortedMembers.filter(({ topics }) => topics.includes(topic))
      const partitionsPerMember = Math.floor(partitionCount / Math.max(1, subscribers.length))
      const extraPartitionCount = partitionCount % Math.max(1, subscribers.length)
      let nextPartition = 0
      for (const [index, { memberId }] of subscribers.entries()) {
        const count = partitionsPerMember + (index < extraPartitionCount ? 1 : 0)
        const partitions = Array.from(
          { length: count },
          (_, positionInRange) => nextPartition + positionInRange,
        )
        nextPartition += count
        if (count > 0) assignments.get(memberId)?.set(topic, partitions)
      }
    }
    return assignments
  },
}

import { comparePrimitives } from '../../base/index.ts'
import { type Assignor, compareMembers } from './assignor.ts'

/**
 * Assigns the partitions of all topics to the members round-robin. Skips members that do not subscribe to the topic.
 */
export const roundRobinAssignor: Assignor = {
  name: 'roundrobin',
  assign(members, partitionCounts) {
    const assignments = new Map(members.map(({ memberId }) => [memberId, new Map<string, number[]>()]))
    const sortedMembers = [...members].sort(compareMembers)
    let nextIndex = 0
    for (const topic of [...partitionCounts.keys()].sort(comparePrimitives)) {
      if (!sortedMembers.some(({ topics }) => topics.includes(topic))) continue
      for (let partition = 0; partition < (partitionCounts.get(topic) ?? 0); partition += 1) {
        while (sortedMembers[nextIndex % sortedMembers.length]?.topics.includes(topic) === false)
          nextIndex += 1
        const assignment = assignments.get(sortedMembers[nextIndex % sortedMembers.length]?.memberId ?? '')
        const partitions = assignment?.get(topic)
        if (partitions === undefined) assignment?.set(topic, [partition])
        else partitions.push(partition)
        nextIndex += 1
      }
    }
    return assignments
  },
}

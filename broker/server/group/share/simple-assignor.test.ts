import { describe, expect, it } from 'vitest'
import { SeededRandom } from '../../../base/random.ts'
import { listSeeds } from '../../../testing/case-counts.ts'
import {
  type Assignment,
  assignmentFromList,
  NO_PARTITIONS,
  partitionCount,
  union,
} from '../modern/assignment.ts'
import { type AssignorMember, assignSharePartitions } from './simple-assignor.ts'

const ORDERS = 'ordersAAAAAAAAAAAAAAAA'
const CLICKS = 'clicksAAAAAAAAAAAAAAAA'

const createAssignment = (partitionCounts: Readonly<Record<string, number>>): Assignment =>
  assignmentFromList(
    Object.entries(partitionCounts).map(([topicId, count]) => ({
      topicId,
      partitions: Array.from({ length: count }, (_, index) => index),
    })),
  )

const createMember = (
  memberId: string,
  topics = [ORDERS],
  previousAssignment: Assignment = NO_PARTITIONS,
): AssignorMember => ({
  memberId,
  topicIds: new Set(topics),
  previousAssignment,
})

const partitionCountsByMember = (targetAssignments: ReadonlyMap<string, Assignment>) =>
  [...targetAssignments].map(([memberId, target]) => [memberId, partitionCount(target)])

describe('the simple assignor', () => {
  it('assigns all partitions to a single member', () => {
    expect(assignSharePartitions([createMember('a')], createAssignment({ [ORDERS]: 3 })).get('a')).toEqual(
      createAssignment({ [ORDERS]: 3 }),
    )
  })

  it('distributes partitions evenly', () => {
    const members = ['a', 'b', 'c'].map((id) => createMember(id))
    expect(
      partitionCountsByMember(assignSharePartitions(members, createAssignment({ [ORDERS]: 7 }))),
    ).toEqual([
      ['a', 3],
      ['b', 2],
      ['c', 2],
    ])
  })

  it('assigns a partition to several members when there are more members than partitions', () => {
    const members = ['a', 'b', 'c', 'd', 'e'].map((id) => createMember(id))
    const targetAssignments = assignSharePartitions(members, createAssignment({ [ORDERS]: 2 }))
    expect(partitionCountsByMember(targetAssignments).map(([, count]) => count)).toEqual([1, 1, 1, 1, 1])
    const partitionZeroAssignments = [...targetAssignments.values()].filter((target) =>
      target.get(ORDERS)?.has(0),
    )
    expect([2, 3]).toContain(partitionZeroAssignments.length)
  })

  it('moves as few partitions as possible when a member joins', () => {
    const partitions = createAssignment({ [ORDERS]: 4 })
    const previousTargets = assignSharePartitions([createMember('a'), createMember('b')], partitions)
    const members = ['a', 'b', 'c'].map((id) => createMember(id, [ORDERS], previousTargets.get(id)))
    const newTargets = assignSharePartitions(members, partitions)
    const keptPartitions = ['a', 'b'].flatMap((id) =>
      [...(newTargets.get(id)?.get(ORDERS) ?? [])].filter((partition) =>
        previousTargets.get(id)?.get(ORDERS)?.has(partition),
      ),
    )
    expect(keptPartitions).toHaveLength(3)
  })

  it('assigns only subscribed topics', () => {
    const members = [createMember('a', [ORDERS]), createMember('b', [CLICKS]), createMember('c', [])]
    const targetAssignments = assignSharePartitions(members, createAssignment({ [ORDERS]: 2, [CLICKS]: 1 }))
    expect(targetAssignments.get('a')).toEqual(createAssignment({ [ORDERS]: 2 }))
    expect(targetAssignments.get('b')).toEqual(createAssignment({ [CLICKS]: 1 }))
    expect(targetAssignments.get('c')).toEqual(NO_PARTITIONS)
  })

  it.each(listSeeds(40))(
    'assigns every partition, and gives each member at least one partition (seed %i)',
    (seed) => {
      const random = new SeededRandom(seed)
      const partitions = createAssignment({ [ORDERS]: 1 + random.below(8), [CLICKS]: random.below(5) })
      const hasSameSubscriptions = random.below(2) === 0
      let previousTargets = new Map<string, Assignment>()
      for (let round = 0; round < 5; round += 1) {
        const memberIds = Array.from({ length: 1 + random.below(12) }, (_, index) => `m${index}`)
        const members = memberIds.map((id) =>
          createMember(
            id,
            hasSameSubscriptions || random.below(2) === 0 ? [ORDERS, CLICKS] : [ORDERS],
            previousTargets.get(id),
          ),
        )
        const targetAssignments = assignSharePartitions(members, partitions)
        let allTargets: Assignment = NO_PARTITIONS
        for (const target of targetAssignments.values()) allTargets = union(allTargets, target)
        const subscribedTopics = new Set(members.flatMap(({ topicIds }) => [...topicIds]))
        const subscribedPartitions = assignmentFromList(
          [...partitions]
            .filter(([topicId]) => subscribedTopics.has(topicId))
            .map(([topicId, indexes]) => ({ topicId, partitions: [...indexes] })),
        )
        expect(partitionCount(allTargets)).toBe(partitionCount(subscribedPartitions))
        const counts = [...targetAssignments.values()].map(partitionCount)
        expect(Math.min(...counts)).toBeGreaterThan(0)
        if (hasSameSubscriptions) expect(Math.max(...counts) - Math.min(...counts)).toBeLessThanOrEqual(1)
        previousTargets = new Map(targetAssignments)
      }
    },
  )
})

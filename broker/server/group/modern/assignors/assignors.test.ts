import { describe, expect, it } from 'vitest'
import { SeededRandom } from '../../../../base/random.ts'
import type { Uuid } from '../../../../protocol/reader.ts'
import { caseCount, listSeeds } from '../../../../testing/case-counts.ts'
import { type Assignment, hasPartition, NO_PARTITIONS, partitionCount } from '../assignment.ts'
import type { Assignor, AssignorInput, AssignorMember } from './assignor.ts'
import { assignRanges } from './range.ts'
import { assignUniformly } from './uniform.ts'

const ASSIGNORS: readonly (readonly [string, Assignor])[] = [
  ['uniform', assignUniformly],
  ['range', assignRanges],
]

function createMember(topicIds: readonly Uuid[], options: Partial<AssignorMember> = {}): AssignorMember {
  return { instanceId: null, topicIds: new Set(topicIds), previousAssignment: NO_PARTITIONS, ...options }
}

function createInput(
  members: Readonly<Record<string, AssignorMember>>,
  partitionCounts: Readonly<Record<Uuid, number>>,
): AssignorInput {
  return {
    members: new Map(Object.entries(members)),
    partitionCount: (topicId) => partitionCounts[topicId] ?? 0,
  }
}

/** Converts assignments to plain objects: member id, then topic id, then a list of partitions. */
function toPartitionLists(
  assignments: ReadonlyMap<string, Assignment>,
): Record<string, Record<string, number[]>> {
  return Object.fromEntries(
    [...assignments].map(([memberId, assignment]) => [
      memberId,
      Object.fromEntries([...assignment].map(([topicId, partitions]) => [topicId, [...partitions]])),
    ]),
  )
}

function partitionCountsByMember(assignments: ReadonlyMap<string, Assignment>): number[] {
  return [...assignments.values()].map(partitionCount)
}

/** Counts the partitions that moved to another member although their previous owner is still in the group. */
function countMovedPartitions(
  previousAssignments: ReadonlyMap<string, Assignment>,
  newAssignments: ReadonlyMap<string, Assignment>,
): number {
  let count = 0
  for (const [memberId, previousAssignment] of previousAssignments) {
    const newAssignment = newAssignments.get(memberId)
    if (newAssignment === undefined) continue
    for (const [topicId, partitions] of previousAssignment) {
      for (const partition of partitions) if (!hasPartition(newAssignment, topicId, partition)) count += 1
    }
  }
  return count
}

/** Checks that every subscribed partition is assigned to exactly one subscriber. */
function checkAllPartitionsAssigned(
  input: AssignorInput,
  assignments: ReadonlyMap<string, Assignment>,
): void {
  const owners = new Map<string, string>()
  for (const [memberId, assignment] of assignments) {
    const groupMember = input.members.get(memberId)
    expect(groupMember).toBeDefined()
    for (const [topicId, partitions] of assignment) {
      expect(groupMember?.topicIds.has(topicId)).toBe(true)
      for (const partition of partitions) {
        expect(partition).toBeLessThan(input.partitionCount(topicId))
        const key = `${topicId}:${partition}`
        expect(owners.get(key)).toBeUndefined()
        owners.set(key, memberId)
      }
    }
  }
  const topicIds = new Set([...input.members.values()].flatMap((groupMember) => [...groupMember.topicIds]))
  let expectedCount = 0
  for (const topicId of topicIds) expectedCount += input.partitionCount(topicId)
  expect(owners.size).toBe(expectedCount)
}

describe('the range assignor', () => {
  it('co-partitions topics that have the same partition count, and assigns partitions to static members first', () => {
    const input = createInput(
      {
        b: createMember(['t1', 't2']),
        a: createMember(['t1', 't2']),
        z: createMember(['t1', 't2'], { instanceId: 'i' }),
      },
      { t1: 4, t2: 4 },
    )
    expect(toPartitionLists(assignRanges(input))).toEqual({
      z: { t1: [0, 1], t2: [0, 1] },
      a: { t1: [2], t2: [2] },
      b: { t1: [3], t2: [3] },
    })
  })

  it('divides the partitions of each topic among the subscribers of the topic', () => {
    const input = createInput({ a: createMember(['t1']), b: createMember(['t1', 't2']) }, { t1: 3, t2: 2 })
    expect(toPartitionLists(assignRanges(input))).toEqual({ a: { t1: [0, 1] }, b: { t1: [2], t2: [0, 1] } })
  })

  it('leaves some members without partitions when there are more members than partitions', () => {
    const input = createInput(
      { a: createMember(['t']), b: createMember(['t']), c: createMember(['t']) },
      { t: 2 },
    )
    expect(partitionCountsByMember(assignRanges(input))).toEqual([1, 1, 0])
  })
})

describe('the uniform assignor', () => {
  it('revokes partitions only from members that have too many partitions', () => {
    const previousAssignment = new Map([['t', new Set([0, 1, 2, 3])]])
    const input = createInput(
      { a: createMember(['t'], { previousAssignment }), b: createMember(['t']) },
      { t: 4 },
    )
    expect(toPartitionLists(assignUniformly(input))).toEqual({ a: { t: [0, 1] }, b: { t: [2, 3] } })
  })

  it('leaves the extra partition with its current owner if the partitions cannot be divided evenly', () => {
    const input = createInput(
      {
        a: createMember(['t'], { previousAssignment: new Map([['t', new Set([0])]]) }),
        b: createMember(['t'], { previousAssignment: new Map([['t', new Set([1, 2])]]) }),
      },
      { t: 3 },
    )
    expect(toPartitionLists(assignUniformly(input))).toEqual({ a: { t: [0] }, b: { t: [1, 2] } })
  })

  it('balances members with different subscriptions', () => {
    const input = createInput({ a: createMember(['t1', 't2']), b: createMember(['t2']) }, { t1: 2, t2: 4 })
    expect(partitionCountsByMember(assignUniformly(input))).toEqual([3, 3])
  })

  it('ignores deleted partitions and topics', () => {
    const previousAssignment = new Map([
      ['gone', new Set([0])],
      ['t', new Set([0, 7])],
    ])
    const input = createInput({ a: createMember(['t'], { previousAssignment }) }, { t: 1 })
    expect(toPartitionLists(assignUniformly(input))).toEqual({ a: { t: [0] } })
  })
})

describe.each(ASSIGNORS)('%s under random changes', (_, assign) => {
  const seeds = listSeeds(caseCount(40))

  it.each(seeds)(
    'assigns each partition exactly once, and moves no partition when it runs again on its own result (seed %i)',
    (seed) => {
      const random = new SeededRandom(seed)
      const hasDifferentSubscriptions = seed % 2 === 0
      const partitionCounts: Record<Uuid, number> = {}
      for (let index = 0; index < 6; index += 1) partitionCounts[`t${index}`] = 1 + random.below(12)
      const topicIds = Object.keys(partitionCounts)
      const pickTopics = () =>
        hasDifferentSubscriptions ? topicIds.filter(() => random.below(2) === 0) : topicIds
      const members = new Map<string, { topicIds: readonly Uuid[]; instanceId: string | null }>()
      let previousAssignments: ReadonlyMap<string, Assignment> = new Map()
      for (let step = 0; step < 30; step += 1) {
        const memberId = `m${random.below(8)}`
        if (members.has(memberId) && random.below(2) === 0) members.delete(memberId)
        else
          members.set(memberId, {
            topicIds: pickTopics(),
            instanceId: random.below(3) === 0 ? `i-${memberId}` : null,
          })
        if (random.below(4) === 0) {
          const topicId = topicIds[random.below(topicIds.length)] ?? ''
          partitionCounts[topicId] = (partitionCounts[topicId] ?? 0) + random.below(3)
        }
        const input: AssignorInput = {
          members: new Map(
            [...members].map(([id, groupMember]) => [
              id,
              {
                instanceId: groupMember.instanceId,
                topicIds: new Set(groupMember.topicIds),
                previousAssignment: previousAssignments.get(id) ?? NO_PARTITIONS,
              },
            ]),
          ),
          partitionCount: (topicId) => partitionCounts[topicId] ?? 0,
        }
        const newAssignments = assign(input)
        checkAllPartitionsAssigned(input, newAssignments)
        const repeatedAssignments = assign({
          ...input,
          members: new Map(
            [...input.members].map(([id, groupMember]) => [
              id,
              { ...groupMember, previousAssignment: newAssignments.get(id) ?? NO_PARTITIONS },
            ]),
          ),
        })
        expect(countMovedPartitions(newAssignments, repeatedAssignments)).toBe(0)
        if (assign === assignUniformly) checkBalanced(input, newAssignments)
        previousAssignments = newAssignments
      }
    },
  )
})

/** Checks that the owner of a partition has at most one partition more than any other subscriber of that topic. */
function checkBalanced(input: AssignorInput, assignments: ReadonlyMap<string, Assignment>): void {
  for (const [memberId, assignment] of assignments) {
    const ownedPartitionCount = partitionCount(assignment)
    for (const topicId of assignment.keys()) {
      for (const [otherId, otherMember] of input.members) {
        if (otherId === memberId || !otherMember.topicIds.has(topicId)) continue
        expect(partitionCount(assignments.get(otherId) ?? NO_PARTITIONS)).toBeGreaterThanOrEqual(
          ownedPartitionCount - 1,
        )
      }
    }
  }
}

describe('the uniform assignor with random groups', () => {
  it.each(listSeeds(caseCount(30)))('moves only the partitions that a new member needs (seed %i)', (seed) => {
    const random = new SeededRandom(seed)
    const partitionCounts: Record<Uuid, number> = { t1: 1 + random.below(30), t2: 1 + random.below(30) }
    const totalCount = (partitionCounts['t1'] ?? 0) + (partitionCounts['t2'] ?? 0)
    const memberIds = Array.from({ length: 2 + random.below(6) }, (_, index) => `m${index}`)
    const topics = ['t1', 't2']
    const initialAssignments = assignUniformly(
      createInput(Object.fromEntries(memberIds.map((id) => [id, createMember(topics)])), partitionCounts),
    )
    const largerGroup = Object.fromEntries(
      [...memberIds, `n${random.below(100)}`].map((id) => [
        id,
        createMember(topics, { previousAssignment: initialAssignments.get(id) ?? NO_PARTITIONS }),
      ]),
    )
    const assignmentsAfterJoin = assignUniformly(createInput(largerGroup, partitionCounts))
    expect(countMovedPartitions(initialAssignments, assignmentsAfterJoin)).toBeLessThanOrEqual(
      Math.ceil(totalCount / (memberIds.length + 1)),
    )
  })
})

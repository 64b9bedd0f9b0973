import { describe, expect, it } from 'vitest'
import { SeededRandom } from '../../../base/random.ts'
import { testSeeds } from '../../../testing/run-counts.ts'
import type { Uuid } from '../../../wire/reader.ts'
import { type Assignment, hasPartition, NO_PARTITIONS, partitionCount } from '../assignment.ts'
import type { AssignedMember, Assignor, AssignorInput } from './assignor.ts'
import { assignRanges } from './range.ts'
import { assignUniformly } from './uniform.ts'

const ASSIGNORS: readonly (readonly [string, Assignor])[] = [
  ['uniform', assignUniformly],
  ['range', assignRanges],
]

function member(topicIds: readonly Uuid[], options: Partial<AssignedMember> = {}): AssignedMember {
  return { instanceId: null, topicIds: new Set(topicIds), last: NO_PARTITIONS, ...options }
}

function inputOf(
  members: Readonly<Record<string, AssignedMember>>,
  counts: Readonly<Record<Uuid, number>>,
): AssignorInput {
  return { members: new Map(Object.entries(members)), partitionCount: (topicId) => counts[topicId] ?? 0 }
}

/** Converts assignments to lists of partitions by member and topic. */
function asLists(assignments: ReadonlyMap<string, Assignment>): Record<string, Record<string, number[]>> {
  return Object.fromEntries(
    [...assignments].map(([memberId, assignment]) => [
      memberId,
      Object.fromEntries([...assignment].map(([topicId, partitions]) => [topicId, [...partitions]])),
    ]),
  )
}

function loadsOf(assignments: ReadonlyMap<string, Assignment>): number[] {
  return [...assignments.values()].map(partitionCount)
}

/** Number of partitions that moved to another member although the previous member is still in the group. */
function movedCount(
  previousAssignments: ReadonlyMap<string, Assignment>,
  newAssignments: ReadonlyMap<string, Assignment>,
): number {
  let count = 0
  for (const [memberId, last] of previousAssignments) {
    const newAssignment = newAssignments.get(memberId)
    if (newAssignment === undefined) continue
    for (const [topicId, partitions] of last) {
      for (const partition of partitions) if (!hasPartition(newAssignment, topicId, partition)) count += 1
    }
  }
  return count
}

/** Checks that every subscribed partition is assigned to exactly one subscriber. */
function checkComplete(input: AssignorInput, assignments: ReadonlyMap<string, Assignment>): void {
  const owners = new Map<string, string>()
  for (const [memberId, assignment] of assignments) {
    const assignedMember = input.members.get(memberId)
    expect(assignedMember).toBeDefined()
    for (const [topicId, partitions] of assignment) {
      expect(assignedMember?.topicIds.has(topicId)).toBe(true)
      for (const partition of partitions) {
        expect(partition).toBeLessThan(input.partitionCount(topicId))
        const key = `${topicId}:${partition}`
        expect(owners.get(key)).toBeUndefined()
        owners.set(key, memberId)
      }
    }
  }
  const topicIds = new Set(
    [...input.members.values()].flatMap((assignedMember) => [...assignedMember.topicIds]),
  )
  let expected = 0
  for (const topicId of topicIds) expected += input.partitionCount(topicId)
  expect(owners.size).toBe(expected)
}

describe('range', () => {
  it('divides topics with equal partition counts in the same way, and assigns to static members first', () => {
    const input = inputOf(
      { b: member(['t1', 't2']), a: member(['t1', 't2']), z: member(['t1', 't2'], { instanceId: 'i' }) },
      { t1: 4, t2: 4 },
    )
    expect(asLists(assignRanges(input))).toEqual({
      z: { t1: [0, 1], t2: [0, 1] },
      a: { t1: [2], t2: [2] },
      b: { t1: [3], t2: [3] },
    })
  })

  it('divides the partitions of each topic among the subscribers of the topic', () => {
    const input = inputOf({ a: member(['t1']), b: member(['t1', 't2']) }, { t1: 3, t2: 2 })
    expect(asLists(assignRanges(input))).toEqual({ a: { t1: [0, 1] }, b: { t1: [2], t2: [0, 1] } })
  })

  it('leaves some members without partitions when there are more members than partitions', () => {
    const input = inputOf({ a: member(['t']), b: member(['t']), c: member(['t']) }, { t: 2 })
    expect(loadsOf(assignRanges(input))).toEqual([1, 1, 0])
  })
})

describe('uniform', () => {
  it('revokes partitions only from members that have too many partitions', () => {
    const last = new Map([['t', new Set([0, 1, 2, 3])]])
    const input = inputOf({ a: member(['t'], { last }), b: member(['t']) }, { t: 4 })
    expect(asLists(assignUniformly(input))).toEqual({ a: { t: [0, 1] }, b: { t: [2, 3] } })
  })

  it('keeps the extra partition on the same member', () => {
    const input = inputOf(
      {
        a: member(['t'], { last: new Map([['t', new Set([0])]]) }),
        b: member(['t'], { last: new Map([['t', new Set([1, 2])]]) }),
      },
      { t: 3 },
    )
    expect(asLists(assignUniformly(input))).toEqual({ a: { t: [0] }, b: { t: [1, 2] } })
  })

  it('balances members with different subscriptions', () => {
    const input = inputOf({ a: member(['t1', 't2']), b: member(['t2']) }, { t1: 2, t2: 4 })
    expect(loadsOf(assignUniformly(input))).toEqual([3, 3])
  })

  it('ignores deleted partitions and topics', () => {
    const last = new Map([
      ['gone', new Set([0])],
      ['t', new Set([0, 7])],
    ])
    const input = inputOf({ a: member(['t'], { last }) }, { t: 1 })
    expect(asLists(assignUniformly(input))).toEqual({ a: { t: [0] } })
  })
})

describe.each(ASSIGNORS)('%s under random changes', (_, assign) => {
  const seeds = testSeeds(40)

  it.each(seeds)('assigns each partition once, evenly, and becomes stable (seed %i)', (seed) => {
    const random = new SeededRandom(seed)
    const isMixed = seed % 2 === 0
    const counts: Record<Uuid, number> = {}
    for (let index = 0; index < 6; index += 1) counts[`t${index}`] = 1 + random.below(12)
    const topicIds = Object.keys(counts)
    const pick = () => (isMixed ? topicIds.filter(() => random.below(2) === 0) : topicIds)
    const members = new Map<string, { topicIds: readonly Uuid[]; instanceId: string | null }>()
    let last: ReadonlyMap<string, Assignment> = new Map()
    for (let step = 0; step < 30; step += 1) {
      const memberId = `m${random.below(8)}`
      if (members.has(memberId) && random.below(2) === 0) members.delete(memberId)
      else
        members.set(memberId, {
          topicIds: pick(),
          instanceId: random.below(3) === 0 ? `i-${memberId}` : null,
        })
      if (random.below(4) === 0) {
        const topicId = topicIds[random.below(topicIds.length)] ?? ''
        counts[topicId] = (counts[topicId] ?? 0) + random.below(3)
      }
      const input: AssignorInput = {
        members: new Map(
          [...members].map(([id, assignedMember]) => [
            id,
            {
              instanceId: assignedMember.instanceId,
              topicIds: new Set(assignedMember.topicIds),
              last: last.get(id) ?? NO_PARTITIONS,
            },
          ]),
        ),
        partitionCount: (topicId) => counts[topicId] ?? 0,
      }
      const next = assign(input)
      checkComplete(input, next)
      const repeatedAssignments = assign({
        ...input,
        members: new Map(
          [...input.members].map(([id, assignedMember]) => [
            id,
            { ...assignedMember, last: next.get(id) ?? NO_PARTITIONS },
          ]),
        ),
      })
      expect(movedCount(next, repeatedAssignments)).toBe(0)
      if (assign === assignUniformly) checkEven(input, next)
      last = next
    }
  })
})

/** Checks that no partition can move to a member with at least two partitions fewer. */
function checkEven(input: AssignorInput, assignments: ReadonlyMap<string, Assignment>): void {
  for (const [memberId, assignment] of assignments) {
    const load = partitionCount(assignment)
    for (const topicId of assignment.keys()) {
      for (const [otherId, otherMember] of input.members) {
        if (otherId === memberId || !otherMember.topicIds.has(topicId)) continue
        expect(partitionCount(assignments.get(otherId) ?? NO_PARTITIONS)).toBeGreaterThanOrEqual(load - 1)
      }
    }
  }
}

describe('the uniform assignor', () => {
  it.each(testSeeds(30))('moves only the partitions that a new member needs (seed %i)', (seed) => {
    const random = new SeededRandom(seed)
    const counts: Record<Uuid, number> = { t1: 1 + random.below(30), t2: 1 + random.below(30) }
    const totalCount = (counts['t1'] ?? 0) + (counts['t2'] ?? 0)
    const ids = Array.from({ length: 2 + random.below(6) }, (_, index) => `m${index}`)
    const topics = ['t1', 't2']
    const first = assignUniformly(inputOf(Object.fromEntries(ids.map((id) => [id, member(topics)])), counts))
    const largerGroup = Object.fromEntries(
      [...ids, `n${random.below(100)}`].map((id) => [
        id,
        member(topics, { last: first.get(id) ?? NO_PARTITIONS }),
      ]),
    )
    const second = assignUniformly(inputOf(largerGroup, counts))
    expect(movedCount(first, second)).toBeLessThanOrEqual(Math.ceil(totalCount / (ids.length + 1)))
  })
})

import { describe, expect, it } from 'vitest'
import { partitionKey } from '../../base/partition-key.ts'
import { SeededRandom } from '../../base/random.ts'
import { pickSeed } from '../../testing/case-counts.ts'
import { type Assignment, type Assignor, type GroupMember, toPartitions } from './assignor.ts'
import { cooperativeStickyAssignor } from './cooperative-sticky.ts'
import { checkAssignments, withholdOwnedPartitions } from './ownership.ts'
import { createTaskAssignor } from './task-assignor.ts'

const createMember = (memberId: string, details: Partial<GroupMember> = {}): GroupMember => ({
  memberId,
  groupInstanceId: null,
  topics: ['a', 'b'],
  ...details,
})
const keysOf = ({ ownedPartitions }: GroupMember) =>
  toPartitions(ownedPartitions ?? new Map()).map(partitionKey)
const owning = (partitions: Record<string, number[]>, generationId = 1) => ({
  ownedPartitions: new Map(Object.entries(partitions)),
  generationId,
})

/** Runs one rebalance. Returns the members with the partitions that they own afterwards. */
function rebalance(
  assignor: Assignor,
  members: readonly GroupMember[],
  counts: Record<string, number>,
): GroupMember[] {
  const targets = assignor.assign(members, new Map(Object.entries(counts)))
  checkAssignments(assignor.name, members, targets)
  const assignments = withholdOwnedPartitions(members, targets)
  return members.map((member) => ({
    ...member,
    ownedPartitions: assignments.get(member.memberId) ?? new Map(),
    generationId: 1,
  }))
}

describe('cooperative-sticky', () => {
  it.each([true, false])(
    'hands over partitions safely under random changes (same subscriptions: %s)',
    (isUniform) => {
      const random = new SeededRandom(pickSeed(7))
      const counts = { a: 17, b: 6 }
      let members = [createMember('anchor')]
      for (let step = 0; step < 150; step += 1) {
        if (members.length > 1 && random.below(2) === 0)
          members.splice(1 + random.below(members.length - 1), 1)
        else
          members.push(
            createMember(
              `m${step}`,
              isUniform ? {} : { topics: [['a'], ['b'], ['a', 'b']][random.below(3)] ?? [] },
            ),
          )
        const countsBefore = members.map((member) => keysOf(member).length)
        const keysBefore = members.map(keysOf)
        for (let round = 0; round < (isUniform ? 2 : 4); round += 1) {
          const ownerByKey = new Map(
            members.flatMap((member) => keysOf(member).map((key) => [key, member.memberId])),
          )
          members = rebalance(cooperativeStickyAssignor, members, counts)
          const takenKeys = members.flatMap((member) =>
            keysOf(member).filter((key) => (ownerByKey.get(key) ?? member.memberId) !== member.memberId),
          )
          expect(takenKeys).toEqual([])
        }
        expect(members.flatMap(keysOf)).toHaveLength(23)
        expect(
          members.every((member) => keysOf(member).every((key) => member.topics.includes(key.charAt(0)))),
        ).toBe(true)
        if (!isUniform) continue
        const sizes = members.map((member) => keysOf(member).length)
        expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThanOrEqual(1)
        // A member keeps as many of its partitions as its share allows.
        const keptCounts = members.map(
          (member, index) => keysOf(member).filter((key) => keysBefore[index]?.includes(key)).length,
        )
        expect(keptCounts).toEqual(sizes.map((size, index) => Math.min(size, countsBefore[index] ?? 0)))
      }
    },
  )

  it('prefers the claim of the later generation, and withholds a partition with two equal claims', () => {
    const members = [
      createMember('old', owning({ a: [0] }, 1)),
      createMember('x', owning({ a: [0, 1] }, 2)),
      createMember('y', owning({ a: [1] }, 2)),
    ]
    expect(rebalance(cooperativeStickyAssignor, members, { a: 2 }).map(keysOf)).toEqual([[], ['a/0'], []])
  })
})

describe('the task assignor', () => {
  const coPartitionedTopics = [['a', 'b']]
  const withState = (partition: number) => ({
    userData:
      createTaskAssignor({
        coPartitionedTopics,
        partitionsWithState: () => [{ topic: 'b', partition }],
      }).subscriptionUserData?.({ topics: [], generationId: -1 }) ?? null,
  })

  it('keeps a task together, and gives it to the member that has its state', () => {
    const members = [
      createMember('x', withState(1)),
      createMember('y', withState(0)),
      createMember('partial', { topics: ['a'] }),
    ]
    expect(
      rebalance(createTaskAssignor({ coPartitionedTopics }), members, { a: 2, b: 2 }).map(keysOf),
    ).toEqual([['a/1', 'b/1'], ['a/0', 'b/0'], []])
  })

  it('leaves a task with its owner, and rejects overlapping sets', () => {
    const members = [createMember('x', owning({ a: [0], b: [0] })), createMember('y', withState(0))]
    expect(
      rebalance(createTaskAssignor({ coPartitionedTopics }), members, { a: 1, b: 2 }).map(keysOf),
    ).toEqual([['a/0', 'b/0'], ['b/1']])
    expect(() => createTaskAssignor({ coPartitionedTopics: [['a'], ['a', 'b']] })).toThrow('more than once')
  })
})

it('rejects the result of an assignor that assigns a partition twice or to an unknown member', () => {
  const assignment: Assignment = new Map([['a', [0]]])
  const check = (...memberIds: string[]) =>
    checkAssignments(
      'mine',
      [createMember('x'), createMember('y')],
      new Map(memberIds.map((id) => [id, assignment])),
    )
  expect(() => check('x', 'y')).toThrow('"mine" assigned a-0 twice')
  expect(() => check('z')).toThrow('unknown member z')
})

import { describe, expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { listSeeds } from '../../testing/case-counts.ts'
import type { Assignor, GroupMember } from './assignor.ts'
import { rangeAssignor } from './range.ts'
import { roundRobinAssignor } from './round-robin.ts'

const createMember = (
  memberId: string,
  topics: readonly string[],
  groupInstanceId: string | null = null,
): GroupMember => ({
  memberId,
  groupInstanceId,
  topics,
})

const assignAsPlainObject = (
  assignor: Assignor,
  members: readonly GroupMember[],
  partitionCounts: Record<string, number>,
) =>
  Object.fromEntries(
    [...assignor.assign(members, new Map(Object.entries(partitionCounts)))].map(([id, topics]) => [
      id,
      Object.fromEntries(topics),
    ]),
  )

describe('range', () => {
  it('assigns the extra partitions to the first members if the partitions do not divide evenly', () => {
    const members = [createMember('b', ['t', 'u']), createMember('a', ['t', 'u'])]
    expect(assignAsPlainObject(rangeAssignor, members, { t: 3, u: 3 })).toEqual({
      a: { t: [0, 1], u: [0, 1] },
      b: { t: [2], u: [2] },
    })
  })

  it('sorts static members by instance id, and dynamic members after them', () => {
    const members = [createMember('a', ['t']), createMember('z', ['t'], 'i2'), createMember('y', ['t'], 'i1')]
    expect(assignAsPlainObject(rangeAssignor, members, { t: 3 })).toEqual({
      y: { t: [0] },
      z: { t: [1] },
      a: { t: [2] },
    })
  })

  it('leaves some members without partitions if there are more members than partitions', () => {
    expect(
      assignAsPlainObject(rangeAssignor, [createMember('a', ['t']), createMember('b', ['t'])], { t: 1 }),
    ).toEqual({
      a: { t: [0] },
      b: {},
    })
  })
})

describe('round robin', () => {
  it('assigns partitions of all topics in turn', () => {
    const members = [createMember('a', ['t', 'u']), createMember('b', ['t', 'u'])]
    expect(assignAsPlainObject(roundRobinAssignor, members, { u: 3, t: 3 })).toEqual({
      a: { t: [0, 2], u: [1] },
      b: { t: [1], u: [0, 2] },
    })
  })

  it('skips members that do not subscribe to the topic', () => {
    const members = [createMember('a', ['t']), createMember('b', ['t', 'u']), createMember('c', ['t', 'u'])]
    expect(assignAsPlainObject(roundRobinAssignor, members, { t: 1, u: 2 })).toEqual({
      a: { t: [0] },
      b: { u: [0] },
      c: { u: [1] },
    })
  })
})

describe.each([rangeAssignor, roundRobinAssignor])('$name', (assignor) => {
  it('assigns every partition of a subscribed topic to exactly one subscriber', () => {
    for (const seed of listSeeds(200)) {
      const random = new SeededRandom(seed)
      const topics = ['t', 'u', 'v']
      const members = Array.from({ length: 1 + random.below(6) }, (_, index) =>
        createMember(
          `m${index}`,
          topics.filter(() => random.below(2) === 1),
        ),
      )
      const partitionCounts = new Map(topics.map((topic) => [topic, random.below(9)]))
      const assignedPartitions = [...assignor.assign(members, partitionCounts)].flatMap(([id, assignment]) =>
        [...assignment].flatMap(([topic, partitions]) => {
          expect(members.find(({ memberId }) => memberId === id)?.topics, `seed ${seed}`).toContain(topic)
          return partitions.map((partition) => `${topic}-${partition}`)
        }),
      )
      const expected = topics
        .filter((topic) => members.some((groupMember) => groupMember.topics.includes(topic)))
        .flatMap((topic) =>
          Array.from({ length: partitionCounts.get(topic) ?? 0 }, (_, index) => `${topic}-${index}`),
        )
      expect(assignedPartitions.sort(), `seed ${seed}`).toEqual(expected.sort())
    }
  })
})

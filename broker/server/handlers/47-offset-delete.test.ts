import { describe, expect, it } from 'vitest'
import { offsetDelete } from '../../protocol/generated/offset-delete.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { encodeSubscription, GroupFixture } from '../../testing/group-fixture.ts'
import { offsetDeleteHandler } from './47-offset-delete.ts'

function deleteOffsets(fixture: GroupFixture, groupId: string) {
  const topics = [
    { name: 'orders', partitions: [{ partitionIndex: 0 }, { partitionIndex: 9 }] },
    { name: 'missing', partitions: [{ partitionIndex: 0 }] },
    { name: 'clicks', partitions: [{ partitionIndex: 1 }] },
  ]
  return fixture.call(offsetDeleteHandler, offsetDelete, { version: 0, request: { groupId, topics } })
}

describe('OffsetDelete', () => {
  it('deletes only the offsets of topics that the group is not subscribed to, and returns a result for each partition', async () => {
    const fixture = new GroupFixture()
    const { a, generation } = await fixture.createStableGroupOfTwo()
    fixture.commit({ memberId: a, generationId: generation, topic: 'clicks', partition: 1, offset: 4 })
    await fixture.settle()
    const { errorCode, topics } = await deleteOffsets(fixture, 'shop')
    expect(errorCode).toBe(0)
    expect(
      topics.map(({ partitions }) => partitions.map((partition) => errorNameOf(partition.errorCode))),
    ).toEqual([
      ['GROUP_SUBSCRIBED_TO_TOPIC', 'UNKNOWN_TOPIC_OR_PARTITION'],
      ['UNKNOWN_TOPIC_OR_PARTITION'],
      ['NONE'],
    ])
    expect(await fixture.committedOffset(1, 'clicks')).toBe(-1)
  })

  it('decodes a v1 subscription that lacks the last field of that version', async () => {
    const fixture = new GroupFixture()
    const metadata = Buffer.concat([Buffer.from([0, 1]), encodeSubscription(['orders']).subarray(2, -4)])
    fixture.join({ protocols: [{ name: 'range', metadata }] })
    await fixture.advance(3_000)
    const { errorCode, topics } = await deleteOffsets(fixture, 'shop')
    expect(errorCode).toBe(0)
    expect(
      topics.map(({ partitions }) => partitions.map((partition) => errorNameOf(partition.errorCode))),
    ).toEqual([
      ['GROUP_SUBSCRIBED_TO_TOPIC', 'UNKNOWN_TOPIC_OR_PARTITION'],
      ['UNKNOWN_TOPIC_OR_PARTITION'],
      ['NONE'],
    ])
  })

  it('keeps the offsets if it cannot decode the subscription of a member', async () => {
    const fixture = new GroupFixture()
    fixture.join({ protocols: [{ name: 'range', metadata: Buffer.from('x') }] })
    await fixture.advance(3_000)
    const { errorCode, topics } = await deleteOffsets(fixture, 'shop')
    expect(errorCode).toBe(0)
    expect(topics.at(-1)?.partitions.map((partition) => errorNameOf(partition.errorCode))).toEqual([
      'GROUP_SUBSCRIBED_TO_TOPIC',
    ])
  })

  it('returns a top-level GROUP_ID_NOT_FOUND if the group does not exist', async () => {
    const { errorCode, topics } = await deleteOffsets(new GroupFixture(), 'missing')
    expect([errorNameOf(errorCode), topics]).toEqual(['GROUP_ID_NOT_FOUND', []])
  })
})

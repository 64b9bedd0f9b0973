import { describe, expect, it } from 'vitest'
import { type OffsetFetchResponse, offsetFetch } from '../../protocol/generated/offset-fetch.ts'
import { errorCode } from '../../protocol/kafka-error.ts'
import { GroupFixture, testTopicId } from '../../testing/group-fixture.ts'
import { offsetFetchHandler } from './09-offset-fetch.ts'

const VERSIONS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]

function createRequest(
  version: number,
  partitions: readonly number[] | null,
  groups: readonly string[] = ['shop'],
) {
  const topic = version >= 10 ? { topicId: testTopicId('orders') } : { name: 'orders' }
  const topics = partitions === null ? null : [{ ...topic, name: 'orders', partitionIndexes: partitions }]
  if (version < 8) return { groupId: groups[0] ?? '', topics }
  return { groups: groups.map((groupId) => ({ groupId, topics })), requireStable: true }
}

function getCommittedOffsets(response: OffsetFetchResponse, version: number) {
  const topics = version < 8 ? response.topics : (response.groups[0]?.topics ?? [])
  return topics.flatMap(({ partitions }) => partitions.map(({ committedOffset }) => committedOffset))
}

async function fixtureWithCommittedOffset(): Promise<GroupFixture> {
  const fixture = new GroupFixture()
  fixture.commit({ partition: 1, offset: 42 })
  await fixture.settle()
  return fixture
}

describe('OffsetFetch', () => {
  it.each(VERSIONS)(
    'returns committed offsets, and -1 for partitions without a committed offset, in v%i',
    async (version) => {
      const fixture = await fixtureWithCommittedOffset()
      const response = await fixture.call(offsetFetchHandler, offsetFetch, {
        version,
        request: createRequest(version, [1, 0]),
      })
      expect(getCommittedOffsets(response, version)).toEqual([42, -1])
    },
  )

  it.each(VERSIONS.filter((version) => version >= 2))(
    'returns all committed offsets if `topics` is null in v%i',
    async (version) => {
      const fixture = await fixtureWithCommittedOffset()
      const response = await fixture.call(offsetFetchHandler, offsetFetch, {
        version,
        request: createRequest(version, null),
      })
      expect(getCommittedOffsets(response, version)).toEqual([42])
    },
  )

  it('returns a separate result for each group', async () => {
    const fixture = await fixtureWithCommittedOffset()
    const call = { version: 9, request: createRequest(9, [1], ['shop', 'other']) }
    const response = await fixture.call(offsetFetchHandler, offsetFetch, call)
    expect(
      response.groups.map(({ groupId, topics }) => [groupId, topics[0]?.partitions[0]?.committedOffset]),
    ).toEqual([
      ['shop', 42],
      ['other', -1],
    ])
  })

  it('rejects unknown topic ids', async () => {
    const fixture = await fixtureWithCommittedOffset()
    const topics = [
      { topicId: testTopicId('missing'), partitionIndexes: [0] },
      { topicId: testTopicId('orders'), partitionIndexes: [1] },
    ]
    const response = await fixture.call(offsetFetchHandler, offsetFetch, {
      version: 10,
      request: { groups: [{ groupId: 'shop', topics }] },
    })
    expect(response.groups[0]?.topics.map(({ partitions }) => partitions[0])).toMatchObject([
      { errorCode: errorCode('UNKNOWN_TOPIC_ID'), committedOffset: -1 },
      { errorCode: 0, committedOffset: 42 },
    ])
  })

  it('returns a group-level error in the correct field for each version', async () => {
    const fixture = await fixtureWithCommittedOffset()
    fixture.moveCoordinator({ leaderId: 2, leaderEpoch: 1, partitionEpoch: 1 })
    const notCoordinatorCode = errorCode('NOT_COORDINATOR')
    const call = (version: number) =>
      fixture.call(offsetFetchHandler, offsetFetch, { version, request: createRequest(version, [1]) })
    expect((await call(1)).topics[0]?.partitions[0]).toMatchObject({
      errorCode: notCoordinatorCode,
      committedOffset: -1,
    })
    expect(await call(7)).toMatchObject({ errorCode: notCoordinatorCode, topics: [] })
    expect((await call(8)).groups).toMatchObject([
      { groupId: 'shop', errorCode: notCoordinatorCode, topics: [] },
    ])
  })
})

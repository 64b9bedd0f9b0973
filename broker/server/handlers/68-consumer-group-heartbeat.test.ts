import { describe, expect, it } from 'vitest'
import { consumerGroupDescribe } from '../../protocol/generated/consumer-group-describe.ts'
import { consumerGroupHeartbeat } from '../../protocol/generated/consumer-group-heartbeat.ts'
import { describeGroups } from '../../protocol/generated/describe-groups.ts'
import { listGroups } from '../../protocol/generated/list-groups.ts'
import { offsetFetch } from '../../protocol/generated/offset-fetch.ts'
import { GroupFixture, responseErrorName, testTopicId } from '../../testing/group-fixture.ts'
import { offsetFetchHandler } from './09-offset-fetch.ts'
import { describeGroupsHandler } from './15-describe-groups.ts'
import { listGroupsHandler } from './16-list-groups.ts'
import { consumerGroupHeartbeatHandler } from './68-consumer-group-heartbeat.ts'
import { consumerGroupDescribeHandler } from './69-consumer-group-describe.ts'

const AUTHORIZED_OPERATIONS_OMITTED = -2_147_483_648
const VERSIONS = [0, 1]

const joinRequest = {
  groupId: 'shop',
  memberId: 'a',
  memberEpoch: 0,
  rebalanceTimeoutMs: 60_000,
  subscribedTopicNames: ['orders'],
  topicPartitions: [],
}

async function fixtureWithMember(version = 1): Promise<GroupFixture> {
  const fixture = new GroupFixture()
  const response = await fixture.call(consumerGroupHeartbeatHandler, consumerGroupHeartbeat, {
    version,
    request: joinRequest,
  })
  expect(response).toMatchObject({
    errorCode: 0,
    memberId: 'a',
    memberEpoch: 2,
    heartbeatIntervalMs: 5_000,
    assignment: { topicPartitions: [{ topicId: testTopicId('orders'), partitions: [0, 1, 2] }] },
  })
  return fixture
}

describe('ConsumerGroupHeartbeat', () => {
  it.each(VERSIONS)('adds a member in v%i', async (version) => {
    await fixtureWithMember(version)
  })

  it('returns an error for an invalid request', async () => {
    const response = await new GroupFixture().call(consumerGroupHeartbeatHandler, consumerGroupHeartbeat, {
      version: 1,
      request: { ...joinRequest, topicPartitions: null },
    })
    expect(responseErrorName(response)).toBe('INVALID_REQUEST')
    expect(response.errorMessage).toBe('TopicPartitions must be empty when (re-)joining.')
  })
})

describe('ConsumerGroupDescribe', () => {
  it.each(VERSIONS)(
    'returns the current and target assignment of each member, and an error for missing groups, in v%i',
    async (version) => {
      const fixture = await fixtureWithMember()
      const { groups } = await fixture.call(consumerGroupDescribeHandler, consumerGroupDescribe, {
        version,
        request: { groupIds: ['shop', 'other', ''], includeAuthorizedOperations: true },
      })
      const assignment = {
        topicPartitions: [{ topicId: testTopicId('orders'), topicName: 'orders', partitions: [0, 1, 2] }],
      }
      expect(groups[0]).toMatchObject({
        errorCode: 0,
        groupState: 'Stable',
        groupEpoch: 2,
        assignmentEpoch: 2,
        assignorName: 'uniform',
        authorizedOperations: 3_400,
        members: [
          {
            memberId: 'a',
            memberEpoch: 2,
            clientId: 'app',
            clientHost: '/10.0.0.1',
            subscribedTopicNames: ['orders'],
            subscribedTopicRegex: '',
            assignment,
            targetAssignment: assignment,
            memberType: version === 0 ? -1 : 1,
          },
        ],
      })
      expect(
        groups
          .slice(1)
          .map((group) => [responseErrorName(group), group.errorMessage, group.authorizedOperations]),
      ).toEqual([
        ['GROUP_ID_NOT_FOUND', 'Group other not found.', AUTHORIZED_OPERATIONS_OMITTED],
        ['INVALID_GROUP_ID', 'The group id is empty or not allowed.', AUTHORIZED_OPERATIONS_OMITTED],
      ])
    },
  )
})

describe('a KIP-848 consumer group in the older group APIs', () => {
  it('is listed with its group type in ListGroups', async () => {
    const fixture = await fixtureWithMember()
    const listGroupsOfType = async (typesFilter: string[]) => {
      const request = { statesFilter: [], typesFilter }
      return (await fixture.call(listGroupsHandler, listGroups, { version: 5, request })).groups
    }
    expect(await listGroupsOfType([])).toEqual([
      { groupId: 'shop', protocolType: 'consumer', groupState: 'Stable', groupType: 'consumer' },
    ])
    expect(await listGroupsOfType(['Consumer'])).toHaveLength(1)
    expect(await listGroupsOfType(['classic', 'share'])).toEqual([])
  })

  it.each([
    [5, 'NONE', null],
    [6, 'GROUP_ID_NOT_FOUND', 'Group shop is not a classic group.'],
  ])('is reported as `Dead` in DescribeGroups v%i', async (version, error, message) => {
    const fixture = await fixtureWithMember()
    const request = { groups: ['shop'], includeAuthorizedOperations: false }
    const { groups } = await fixture.call(describeGroupsHandler, describeGroups, { version, request })
    expect(responseErrorName(groups[0])).toBe(error)
    expect(groups[0]).toMatchObject({ errorMessage: message, groupState: 'Dead', members: [] })
  })

  it('accepts OffsetFetch only with the current member epoch', async () => {
    const fixture = await fixtureWithMember()
    const offsetFetchError = async (memberEpoch: number) => {
      const group = { groupId: 'shop', memberId: 'a', memberEpoch, topics: null }
      const { groups } = await fixture.call(offsetFetchHandler, offsetFetch, {
        version: 9,
        request: { groups: [group] },
      })
      return responseErrorName(groups[0])
    }
    expect(await offsetFetchError(2)).toBe('NONE')
    expect(await offsetFetchError(0)).toBe('STALE_MEMBER_EPOCH')
  })
})

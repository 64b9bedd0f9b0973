import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { ClusterFixture } from '../testing/cluster-fixture.ts'
import { addRaftVoter } from '../wire/generated/add-raft-voter.ts'
import { removeRaftVoter } from '../wire/generated/remove-raft-voter.ts'
import { streamsGroupDescribe } from '../wire/generated/streams-group-describe.ts'
import { streamsGroupHeartbeat } from '../wire/generated/streams-group-heartbeat.ts'
import { errorNameOf } from '../wire/kafka-error.ts'
import { ZERO_UUID } from '../wire/reader.ts'

describe('a broker with disabled features', () => {
  let cluster: ClusterFixture
  beforeAll(async () => {
    cluster = await ClusterFixture.start()
  })
  afterAll(() => cluster.stop())

  it('rejects AddRaftVoter and RemoveRaftVoter', async () => {
    const voter = { clusterId: null, voterId: 102, voterDirectoryId: ZERO_UUID }
    const addResponse = await cluster.call(
      addRaftVoter,
      { ...voter, timeoutMs: 1_000, listeners: [{ name: 'CONTROLLER', host: 'h', port: 1 }] },
      { version: 1 },
    )
    const removeResponse = await cluster.call(removeRaftVoter, voter, { version: 0 })
    for (const response of [addResponse, removeResponse]) {
      expect(errorNameOf(response.errorCode)).toBe('UNSUPPORTED_VERSION')
      expect(response.errorMessage).toContain('kraft.version 0')
    }
  })

  it('rejects StreamsGroupHeartbeat and StreamsGroupDescribe', async () => {
    const heartbeatResponse = await cluster.call(
      streamsGroupHeartbeat,
      {
        groupId: 'app',
        memberId: 'm',
        memberEpoch: 0,
        endpointInformationEpoch: 0,
        topology: { epoch: 0, subtopologies: [] },
        activeTasks: [],
        userEndpoint: { host: 'h', port: 65_535 },
      },
      { version: 0 },
    )
    expect([errorNameOf(heartbeatResponse.errorCode), heartbeatResponse.memberId]).toEqual([
      'UNSUPPORTED_VERSION',
      '',
    ])
    const { groups } = await cluster.call(
      streamsGroupDescribe,
      { groupIds: ['app', 'other'], includeAuthorizedOperations: false },
      { version: 0 },
    )
    expect(groups.map(({ groupId, errorCode }) => [groupId, errorNameOf(errorCode)])).toEqual([
      ['app', 'UNSUPPORTED_VERSION'],
      ['other', 'UNSUPPORTED_VERSION'],
    ])
  })
})

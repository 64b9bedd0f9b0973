import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { addRaftVoter } from '../../protocol/generated/add-raft-voter.ts'
import { removeRaftVoter } from '../../protocol/generated/remove-raft-voter.ts'
import { unregisterController } from '../../protocol/generated/unregister-controller.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ZERO_UUID } from '../../protocol/reader.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'

describe('a broker with disabled features', () => {
  let cluster: ClusterFixture
  beforeAll(async () => {
    cluster = await ClusterFixture.start()
  })
  afterAll(() => cluster.stop())

  it('rejects AddRaftVoter and RemoveRaftVoter', async () => {
    const voter = { clusterId: null, voterId: 102, voterDirectoryId: 'AAAAAAAAAAAAAAAAAAAAZQ' }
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
    const incomplete = await cluster.call(
      removeRaftVoter,
      { ...voter, voterDirectoryId: ZERO_UUID },
      { version: 0 },
    )
    expect(errorNameOf(incomplete.errorCode)).toBe('INVALID_REQUEST')
  })

  it('has no controller to unregister', async () => {
    const { errorCode } = await cluster.call(unregisterController, { controllerId: 101 }, { version: 0 })
    expect(errorNameOf(errorCode)).toBe('CONTROLLER_ID_NOT_REGISTERED')
  })
})

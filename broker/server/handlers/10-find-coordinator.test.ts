import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { findCoordinator } from '../../protocol/generated/find-coordinator.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'

const KEY_TYPE_GROUP = 0
const KEY_TYPE_TRANSACTION = 1
const KEY_TYPE_SHARE = 2

describe('FindCoordinator', () => {
  let cluster: ClusterFixture
  beforeAll(async () => {
    cluster = await ClusterFixture.start({ brokers: 2 })
  })
  afterAll(() => cluster.stop())

  const findSingleCoordinator = (key: string, version: number, keyType = KEY_TYPE_GROUP) =>
    cluster.call(findCoordinator, { key, ...(version > 0 ? { keyType } : {}) }, { version })

  it('creates `__consumer_offsets` on the first request and then returns a live broker', async () => {
    const firstResponse = await findSingleCoordinator('g', 3)
    expect(errorNameOf(firstResponse.errorCode)).toBe('COORDINATOR_NOT_AVAILABLE')
    await expect.poll(async () => (await findSingleCoordinator('g', 3)).errorCode).toBe(0)
  })

  it.each([0, 1, 2, 3])('returns the same coordinator from every broker in v%i', async (version) => {
    await expect.poll(async () => (await findSingleCoordinator('g', version)).errorCode).toBe(0)
    const firstResponse = await findSingleCoordinator('g', version)
    const otherBrokerResponse = await cluster.call(findCoordinator, { key: 'g' }, { version, broker: 2 })
    expect([firstResponse.nodeId, firstResponse.port]).toEqual([
      otherBrokerResponse.nodeId,
      cluster.portOf(firstResponse.nodeId),
    ])
  })

  it.each([4, 5, 6])('returns a result for every key of a request in v%i', async (version) => {
    const { coordinators } = await cluster.call(
      findCoordinator,
      { keyType: KEY_TYPE_GROUP, coordinatorKeys: ['a', 'b', 'c', ''] },
      { version },
    )
    expect(coordinators.map(({ key, errorCode }) => [key, errorCode])).toEqual([
      ['a', 0],
      ['b', 0],
      ['c', 0],
      ['', 0],
    ])
  })

  it('creates `__transaction_state` on the first request for a transactional id', async () => {
    await expect
      .poll(async () => (await findSingleCoordinator('t', 2, KEY_TYPE_TRANSACTION)).errorCode)
      .toBe(0)
  })

  it('returns the coordinators of share partitions in v6 and later', async () => {
    const validKey = 'g:AAECAwQFBgcICQoLDA0ODw:0'
    const findShareCoordinatorErrors = async (version: number) => {
      const { coordinators } = await cluster.call(
        findCoordinator,
        { keyType: KEY_TYPE_SHARE, coordinatorKeys: [validKey, 'g'] },
        { version },
      )
      return coordinators.map(({ errorCode }) => errorNameOf(errorCode))
    }
    await expect.poll(() => findShareCoordinatorErrors(6)).toEqual(['NONE', 'INVALID_REQUEST'])
    expect(await findShareCoordinatorErrors(5)).toEqual(['INVALID_REQUEST', 'INVALID_REQUEST'])
    expect(errorNameOf((await findSingleCoordinator(validKey, 3, KEY_TYPE_SHARE)).errorCode)).toBe(
      'INVALID_REQUEST',
    )
  })

  it('rejects unsupported key types', async () => {
    expect(errorNameOf((await findSingleCoordinator('t', 2, 77)).errorCode)).toBe('INVALID_REQUEST')
  })
})

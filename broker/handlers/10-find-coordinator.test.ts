import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { ClusterFixture } from '../testing/cluster-fixture.ts'
import { findCoordinator } from '../wire/generated/find-coordinator.ts'
import { errorNameOf } from '../wire/kafka-error.ts'

const GROUP = 0
const TRANSACTION = 1
const SHARE = 2

describe('FindCoordinator', () => {
  let cluster: ClusterFixture
  beforeAll(async () => {
    cluster = await ClusterFixture.start({ brokers: 2 })
  })
  afterAll(() => cluster.stop())

  const single = (key: string, version: number, keyType = GROUP) =>
    cluster.call(findCoordinator, { key, ...(version > 0 ? { keyType } : {}) }, { version })

  it('creates the internal topic on the first request and then returns a live broker', async () => {
    const first = await single('g', 3)
    expect(errorNameOf(first.errorCode)).toBe('COORDINATOR_NOT_AVAILABLE')
    await expect.poll(async () => (await single('g', 3)).errorCode).toBe(0)
  })

  it.each([0, 1, 2, 3])('returns the same coordinator from every broker in v%i', async (version) => {
    await expect.poll(async () => (await single('g', version)).errorCode).toBe(0)
    const firstResponse = await single('g', version)
    const otherBrokerResponse = await cluster.call(findCoordinator, { key: 'g' }, { version, broker: 2 })
    expect([firstResponse.nodeId, firstResponse.port]).toEqual([
      otherBrokerResponse.nodeId,
      cluster.portOf(firstResponse.nodeId),
    ])
  })

  it.each([4, 5, 6])('returns a result for every key of a request in v%i', async (version) => {
    const { coordinators } = await cluster.call(
      findCoordinator,
      { keyType: GROUP, coordinatorKeys: ['a', 'b', 'c', ''] },
      { version },
    )
    expect(coordinators.map(({ key, errorCode }) => [key, errorCode])).toEqual([
      ['a', 0],
      ['b', 0],
      ['c', 0],
      ['', 0],
    ])
  })

  it('creates the transaction topic on the first request', async () => {
    await expect.poll(async () => (await single('t', 2, TRANSACTION)).errorCode).toBe(0)
  })

  it('returns the coordinators of share partitions from v6 onwards', async () => {
    const validKey = 'g:AAECAwQFBgcICQoLDA0ODw:0'
    const send = async (version: number) => {
      const { coordinators } = await cluster.call(
        findCoordinator,
        { keyType: SHARE, coordinatorKeys: [validKey, 'g'] },
        { version },
      )
      return coordinators.map(({ errorCode }) => errorNameOf(errorCode))
    }
    await expect.poll(() => send(6)).toEqual(['NONE', 'INVALID_REQUEST'])
    expect(await send(5)).toEqual(['INVALID_REQUEST', 'INVALID_REQUEST'])
    expect(errorNameOf((await single(validKey, 3, SHARE)).errorCode)).toBe('INVALID_REQUEST')
  })

  it('rejects unsupported key types', async () => {
    expect(errorNameOf((await single('t', 2, 77)).errorCode)).toBe('INVALID_REQUEST')
  })
})

import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { initProducerId } from '../../protocol/generated/init-producer-id.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'

describe('InitProducerId', () => {
  let cluster: ClusterFixture
  beforeAll(async () => {
    cluster = await ClusterFixture.start({ brokers: 2 })
  })
  afterAll(() => cluster.stop())

  const sendInitProducerId = (request: object, version: number, broker = 1) =>
    cluster.call(
      initProducerId,
      { transactionalId: null, transactionTimeoutMs: 60_000, ...request },
      { version, broker },
    )

  it.each([0, 1, 2, 3, 4, 5])('returns a producer id with epoch 0 in v%i', async (version) => {
    const response = await sendInitProducerId({}, version)
    expect(response).toMatchObject({ errorCode: 0, producerEpoch: 0 })
    expect(response.producerId).toBeGreaterThanOrEqual(0)
  })

  it('returns ids that are unique across brokers', async () => {
    const responses = await Promise.all(
      Array.from({ length: 40 }, (_, index) => sendInitProducerId({}, 4, 1 + (index % 2))),
    )
    expect(new Set(responses.map(({ producerId }) => producerId)).size).toBe(40)
  })

  it('returns a new producer id to an idempotent producer that sends its current id and epoch (KIP-360)', async () => {
    const firstResponse = await sendInitProducerId({}, 3)
    const secondResponse = await sendInitProducerId(
      { producerId: firstResponse.producerId, producerEpoch: firstResponse.producerEpoch },
      3,
    )
    expect(secondResponse).toMatchObject({ errorCode: 0, producerEpoch: 0 })
    expect(secondResponse.producerId).not.toBe(firstResponse.producerId)
  })

  it('ignores the transaction timeout if there is no transactional id', async () => {
    expect((await sendInitProducerId({ transactionTimeoutMs: 2_147_483_647 }, 4)).errorCode).toBe(0)
  })

  it('rejects a producer id without an epoch', async () => {
    const requestWithoutEpoch = { transactionalId: 'tx', producerId: 5 }
    expect(errorNameOf((await sendInitProducerId(requestWithoutEpoch, 4)).errorCode)).toBe('INVALID_REQUEST')
  })

  it('rejects an empty transactional id, and returns no producer id while the transaction coordinator is unavailable', async () => {
    expect(errorNameOf((await sendInitProducerId({ transactionalId: '' }, 4)).errorCode)).toBe(
      'INVALID_REQUEST',
    )
    expect(await sendInitProducerId({ transactionalId: 'tx' }, 4)).toMatchObject({
      producerId: -1,
      producerEpoch: -1,
    })
  })
})

import { describe, expect, it } from 'vitest'
import { KafkaError } from '../../protocol/kafka-error.ts'
import {
  createTopic,
  openController,
  registerAndUnfenceBroker,
  SESSION_TIMEOUT_MS,
  sendHeartbeat,
} from '../../testing/controller-fixture.ts'
import { NO_LEADER } from '../metadata/topics.ts'
import { allocateProducerIds, PRODUCER_ID_BLOCK_SIZE } from './producer-id-commands.ts'

const getErrorName = (error: unknown) => (error instanceof KafkaError ? error.errorName : String(error))

describe('a controller', () => {
  it('keeps a broker fenced until it has replayed its own registration', async () => {
    const { controller } = await openController()
    const epoch = await registerAndUnfenceBroker(controller, 1)
    expect(controller.image.brokers.get(1)).toMatchObject({ brokerEpoch: epoch, isFenced: false })
    const laggingHeartbeatResponse = await sendHeartbeat(controller, 1, {
      brokerEpoch: epoch,
      metadataOffset: 0,
    })
    expect(laggingHeartbeatResponse).toMatchObject({ isCaughtUp: false, isFenced: false })
  })

  it('gives each incarnation of a broker a higher broker epoch and rejects the previous epoch', async () => {
    const { controller } = await openController()
    const first = await registerAndUnfenceBroker(controller, 1, 'a')
    const second = await registerAndUnfenceBroker(controller, 1, 'b')
    expect(second).toBeGreaterThan(first)
    await expect(sendHeartbeat(controller, 1, { brokerEpoch: first }).catch(getErrorName)).resolves.toBe(
      'STALE_BROKER_EPOCH',
    )
  })

  it('rejects a second broker with the same id while the first broker is running', async () => {
    const { controller } = await openController()
    const epoch = await registerAndUnfenceBroker(controller, 1, 'a')
    controller.sessions.recordHeartbeat(1, epoch, new AbortController().signal)
    await expect(registerAndUnfenceBroker(controller, 1, 'b').catch(getErrorName)).resolves.toBe(
      'DUPLICATE_BROKER_REGISTRATION',
    )
  })

  it('accepts a new incarnation of a killed broker after the old connection has closed', async () => {
    const { controller } = await openController()
    const connection = new AbortController()
    controller.sessions.recordHeartbeat(
      1,
      await registerAndUnfenceBroker(controller, 1, 'a'),
      connection.signal,
    )
    connection.abort()
    await expect(registerAndUnfenceBroker(controller, 1, 'b')).resolves.toBeGreaterThan(0)
  })

  it('rejects heartbeats of an unregistered broker', async () => {
    const { controller } = await openController()
    await expect(sendHeartbeat(controller, 5, { brokerEpoch: 1 }).catch(getErrorName)).resolves.toBe(
      'BROKER_ID_NOT_REGISTERED',
    )
  })

  it('fences a broker whose session has expired, and removes that broker from partition leadership', async () => {
    const fixture = await openController()
    const { controller, clock } = fixture
    controller.sessions.recordHeartbeat(
      1,
      await registerAndUnfenceBroker(controller, 1),
      new AbortController().signal,
    )
    await createTopic(fixture, { name: 'orders' })
    const leaderEpochBefore = controller.image.topics.get('orders')?.partitions[0]?.leaderEpoch ?? -1
    clock.advance(SESSION_TIMEOUT_MS + 1_000)
    await controller.submit(() => ({ records: [], response: null }))
    expect(controller.image.brokers.get(1)?.isFenced).toBe(true)
    const partition = controller.image.topics.get('orders')?.partitions[0]
    expect(partition).toMatchObject({
      leaderId: NO_LEADER,
      inSyncReplicas: [],
      eligibleLeaderReplicas: [1],
      leaderEpoch: leaderEpochBefore + 1,
    })
  })

  it('re-elects the only in-sync replica when it comes back online', async () => {
    const fixture = await openController()
    const { controller } = fixture
    const epoch = await registerAndUnfenceBroker(controller, 1, 'a')
    await createTopic(fixture, { name: 'orders' })
    await sendHeartbeat(controller, 1, { brokerEpoch: epoch, wantShutDown: true })
    expect(controller.image.topics.get('orders')?.partitions[0]?.leaderId).toBe(NO_LEADER)
    await registerAndUnfenceBroker(controller, 1, 'b')
    expect(controller.image.topics.get('orders')?.partitions[0]).toMatchObject({
      leaderId: 1,
      leaderEpoch: 2,
    })
  })

  it('fences a broker that requests a controlled shutdown, and allows it to shut down', async () => {
    const { controller } = await openController()
    const epoch = await registerAndUnfenceBroker(controller, 1)
    await expect(
      sendHeartbeat(controller, 1, { brokerEpoch: epoch, wantShutDown: true }),
    ).resolves.toMatchObject({
      shouldShutDown: true,
    })
    expect(controller.image.brokers.get(1)).toMatchObject({ isFenced: true, isInControlledShutdown: true })
  })

  it('does not reuse producer ids after a restart', async () => {
    const first = await openController()
    const epoch = await registerAndUnfenceBroker(first.controller, 1)
    const allocateBlock = (controller: typeof first.controller, brokerEpoch: number) =>
      controller.submit((image) => allocateProducerIds(image, { brokerId: 1, brokerEpoch }))
    const firstBlock = await allocateBlock(first.controller, epoch)
    const second = await openController({ disk: first.disk, clock: first.clock })
    const secondBlock = await allocateBlock(second.controller, epoch)
    expect(secondBlock.firstProducerId).toBe(firstBlock.firstProducerId + PRODUCER_ID_BLOCK_SIZE)
  })

  it('rebuilds the metadata image from the log after a restart', async () => {
    const first = await openController()
    await registerAndUnfenceBroker(first.controller, 1)
    await registerAndUnfenceBroker(first.controller, 2)
    await createTopic(first, { name: 'orders', partitions: 4, configs: { 'retention.ms': '1000' } })
    const second = await openController({ disk: first.disk, clock: first.clock })
    expect(second.controller.quorum.epoch).toBe(first.controller.quorum.epoch + 1)
    const imageBeforeRestart = first.controller.image
    const imageAfterRestart = second.controller.image
    expect([...imageAfterRestart.topics.all()]).toEqual([...imageBeforeRestart.topics.all()])
    expect([...imageAfterRestart.brokers]).toEqual([...imageBeforeRestart.brokers])
    expect(imageAfterRestart.configs.get(2, 'orders')).toEqual(imageBeforeRestart.configs.get(2, 'orders'))
    expect(imageAfterRestart.features).toEqual(imageBeforeRestart.features)
  })

  it('runs commands one after another', async () => {
    const { controller } = await openController()
    const completionOrder: number[] = []
    await Promise.all(
      [1, 2, 3].map((value) =>
        controller
          .submit(() => ({ records: [], response: value }))
          .then((result) => completionOrder.push(result)),
      ),
    )
    expect(completionOrder).toEqual([1, 2, 3])
  })

  it('runs later commands after a command has failed', async () => {
    const fixture = await openController()
    await registerAndUnfenceBroker(fixture.controller, 1)
    await expect(sendHeartbeat(fixture.controller, 9, { brokerEpoch: 0 })).rejects.toBeInstanceOf(KafkaError)
    const [result] = await createTopic(fixture, { name: 'orders' })
    expect(result?.errorCode).toBe(0)
  })
})

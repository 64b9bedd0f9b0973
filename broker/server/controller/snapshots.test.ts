import { describe, expect, it } from 'vitest'
import { silentLogger } from '../../base/logger.ts'
import { SeededRandom } from '../../base/random.ts'
import { KafkaError } from '../../protocol/kafka-error.ts'
import { ZERO_UUID } from '../../protocol/reader.ts'
import { caseCount, listSeeds } from '../../testing/case-counts.ts'
import {
  type ControllerFixture,
  createTopic,
  openController,
  registerAndUnfenceBroker,
} from '../../testing/controller-fixture.ts'
import type { MemoryDisk } from '../../testing/memory-disk.ts'
import { ClusterImage, ImageChanges } from '../metadata/cluster-image.ts'
import { imageToRecords } from '../metadata/image-records.ts'
import { loadSnapshot } from '../metadata/load-snapshot.ts'
import { decodeSnapshot, encodeSnapshot } from '../metadata/snapshot-format.ts'
import { allocateProducerIds } from './producer-id-commands.ts'
import { SnapshotStore, snapshotFileName } from './snapshot-store.ts'
import { deleteTopics } from './topic-commands.ts'

const DIRECTORY = '/data/__cluster_metadata-0'

/** Returns the content of an image as plain objects, for comparisons. */
function toComparableImage(image: ClusterImage) {
  return {
    brokers: [...image.brokers.values()],
    topics: [...image.topics.all()],
    configs: [...image.configs.entries()],
    features: [...image.features],
    nextProducerId: image.nextProducerId,
    lastOffset: image.lastOffset,
    lastEpoch: image.lastEpoch,
  }
}

async function openControllerWithTopics(): Promise<ControllerFixture> {
  const fixture = await openController()
  const brokerEpoch = await registerAndUnfenceBroker(fixture.controller, 1)
  await registerAndUnfenceBroker(fixture.controller, 2)
  await createTopic(fixture, {
    name: 'orders',
    partitions: 3,
    replicas: 2,
    configs: { 'retention.ms': '5000' },
  })
  await createTopic(fixture, { name: 'gone' })
  await fixture.controller.submit((image) => allocateProducerIds(image, { brokerId: 1, brokerEpoch }))
  await fixture.controller.submit((image) =>
    deleteTopics(image, { topics: [{ name: 'gone', topicId: ZERO_UUID }], topicNames: [], timeoutMs: 1_000 }),
  )
  return fixture
}

const SNAPSHOT_LIMITS = { maxBytesBetweenSnapshots: 2_000, maxIntervalMs: 0 }

const listFileNames = (disk: MemoryDisk) => disk.list(DIRECTORY).map(({ name }) => name)
const listSnapshotFileNames = (disk: MemoryDisk) =>
  listFileNames(disk).filter((name) => name.endsWith('.checkpoint'))

/** Creates up to `count` topics and stops at the first error. Returns the names of the created topics. */
async function createTopicsUntilError(fixture: ControllerFixture, count: number): Promise<string[]> {
  const createdTopicNames: string[] = []
  for (let index = 0; index < count; index += 1) {
    const name = `topic-${index}`
    try {
      const results = await createTopic(fixture, { name, configs: { 'retention.ms': String(1_000 + index) } })
      if (results[0]?.errorCode !== 0) break
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      break
    }
    createdTopicNames.push(name)
  }
  return createdTopicNames
}

describe('a snapshot', () => {
  it('restores the same image as the log', async () => {
    const { controller } = await openControllerWithTopics()
    const { image } = controller
    const id = { endOffset: image.lastOffset + 1, epoch: image.lastEpoch }
    const bytes = encodeSnapshot(id, {
      records: imageToRecords(image),
      nowMs: 5,
      lastContainedLogTimestampMs: 4,
    })
    const restoredImage = new ClusterImage()
    loadSnapshot(restoredImage, { records: decodeSnapshot(bytes), ...id }, new ImageChanges())
    expect(toComparableImage(restoredImage)).toEqual(toComparableImage(image))
  })

  it('reports all image changes when it is loaded into an older image', async () => {
    const { controller } = await openControllerWithTopics()
    const updatedImage = new ClusterImage()
    const before = await openController()
    await registerAndUnfenceBroker(before.controller, 3)
    // Test topic ids are sequential, so these topics get ids that the snapshot uses for other topics.
    for (const name of ['first', 'second']) await createTopic(before, { name })
    await createTopic(before, { name: 'older', configs: { 'retention.ms': '1' } })
    const olderImage = before.controller.image
    loadSnapshot(
      updatedImage,
      { records: imageToRecords(olderImage), endOffset: olderImage.lastOffset + 1, epoch: 1 },
      new ImageChanges(),
    )
    const changes = new ImageChanges()
    const { image } = controller
    loadSnapshot(updatedImage, { records: imageToRecords(image), endOffset: 900, epoch: 2 }, changes)
    expect([...changes.topics]).toEqual([image.topics.get('orders')?.topicId])
    expect([...changes.removedTopics.values()].map(({ name }) => name)).toEqual(['second', 'older'])
    expect([...changes.brokers].sort((a, b) => a - b)).toEqual([1, 2, 3])
    expect(changes.configResources.map(({ name }) => name)).toEqual(['older', 'orders'])
    expect(updatedImage.lastOffset).toBe(899)
  })

  it.each([
    ['an incomplete snapshot', (bytes: Buffer) => bytes.subarray(0, bytes.length - 1)],
    ['a snapshot without its last batch', (bytes: Buffer) => bytes.subarray(0, bytes.length - 75)],
    ['an empty snapshot', () => Buffer.alloc(0)],
    [
      'a snapshot with one changed bit',
      (bytes: Buffer) => {
        const copy = Buffer.from(bytes)
        copy[200] = (copy[200] ?? 0) ^ 1
        return copy
      },
    ],
  ])('rejects %s', async (_what, corrupt) => {
    const { controller } = await openControllerWithTopics()
    const bytes = encodeSnapshot(
      { endOffset: 10, epoch: 1 },
      { records: imageToRecords(controller.image), nowMs: 5, lastContainedLogTimestampMs: 4 },
    )
    expect(() => decodeSnapshot(corrupt(bytes))).toThrow(KafkaError)
  })

  it('has the same file name as in Kafka', () => {
    expect(snapshotFileName({ endOffset: 1234, epoch: 7 })).toBe('00000000000000001234-0000000007.checkpoint')
  })
})

describe('a controller with metadata snapshots', () => {
  it('deletes old metadata log segments after a snapshot, and can open the log again', async () => {
    const first = await openController({ snapshots: SNAPSHOT_LIMITS })
    await registerAndUnfenceBroker(first.controller, 1)
    await createTopicsUntilError(first, 60)
    const { log } = first.controller.quorum
    expect(listSnapshotFileNames(first.disk)).toHaveLength(2)
    expect(log.logStartOffset).toBe(first.controller.quorum.snapshotStore.earliest?.endOffset)
    expect(listFileNames(first.disk)).not.toContain('00000000000000000000.log')
    const second = await openController({
      disk: first.disk.clone(),
      clock: first.clock,
      snapshots: SNAPSHOT_LIMITS,
    })
    const { lastEpoch: _, lastOffset, ...before } = toComparableImage(first.controller.image)
    const contentAfterRestart = toComparableImage(second.controller.image)
    expect(contentAfterRestart).toMatchObject(before)
    expect(contentAfterRestart.lastOffset).toBeGreaterThan(lastOffset) // The restarted controller has appended the first record of its new epoch.
    expect(await createTopicsUntilError(second, 1)).toEqual([])
    expect((await createTopic(second, { name: 'another' }))[0]?.errorCode).toBe(0)
  })

  it('writes a snapshot when it stops after many changes, and offers it to a starting broker', async () => {
    const fixture = await openController()
    const { quorum } = fixture.controller
    await registerAndUnfenceBroker(fixture.controller, 1)
    for (let index = 0; index < 100; index += 1)
      await createTopic(fixture, { name: `t${index}`, partitions: 40 })
    expect(listSnapshotFileNames(fixture.disk)).toEqual([])
    await quorum.stop()
    expect(quorum.checkFetchPosition({ fetchOffset: 0, lastFetchedEpoch: -1 })).toMatchObject({
      type: 'snapshot',
      endOffset: quorum.highWatermark,
    })
  })

  it('writes a snapshot after the maximum interval if the metadata log has changed', async () => {
    const { controller, clock, disk } = await openController({
      snapshots: { maxBytesBetweenSnapshots: 1e9, maxIntervalMs: 60_000 },
    })
    await registerAndUnfenceBroker(controller, 1)
    clock.advance(60_000)
    await controller.submit(() => ({ records: [], response: null }))
    const [name] = listSnapshotFileNames(disk)
    expect(name).toMatch(/^\d{20}-0000000001\.checkpoint$/)
  })

  it('still accepts records when a snapshot cannot be written', async () => {
    const fixture = await openController({ snapshots: SNAPSHOT_LIMITS })
    await registerAndUnfenceBroker(fixture.controller, 1)
    fixture.disk.shouldFailWrite = (path) => path.endsWith('.checkpoint')
    expect(await createTopicsUntilError(fixture, 30)).toHaveLength(30)
    expect(listSnapshotFileNames(fixture.disk)).toEqual([])
    expect(fixture.controller.quorum.log.logStartOffset).toBe(0)
    fixture.disk.shouldFailWrite = () => false
    for (let index = 30; index < 60; index += 1) await createTopic(fixture, { name: `topic-${index}` })
    expect(listSnapshotFileNames(fixture.disk).length).toBeGreaterThan(0)
  })

  it('opens the metadata log with the older snapshot if the newest snapshot is corrupt', async () => {
    const first = await openController({ snapshots: SNAPSHOT_LIMITS })
    await registerAndUnfenceBroker(first.controller, 1)
    await createTopicsUntilError(first, 60)
    const disk = first.disk.clone()
    disk.overwrite(`${DIRECTORY}/${listSnapshotFileNames(disk)[1]}`, Buffer.from('nothing'))
    const second = await openController({ disk, clock: first.clock })
    expect([...second.controller.image.topics.all()]).toEqual([...first.controller.image.topics.all()])
  })

  it('fails to start if the start of the metadata log was deleted and no snapshot exists', async () => {
    const first = await openController({ snapshots: SNAPSHOT_LIMITS })
    await registerAndUnfenceBroker(first.controller, 1)
    await createTopicsUntilError(first, 60)
    const disk = first.disk.clone()
    for (const name of listSnapshotFileNames(disk)) disk.removeFile(`${DIRECTORY}/${name}`)
    await expect(openController({ disk, clock: first.clock })).rejects.toThrow('has no snapshot')
  })

  it.each(listSeeds(caseCount(40)))(
    'keeps all acknowledged records when the process is killed (seed %i)',
    async (seed) => {
      const random = new SeededRandom(seed)
      const fixture = await openController({ snapshots: SNAPSHOT_LIMITS })
      await registerAndUnfenceBroker(fixture.controller, 1)
      if (seed % 2 === 0) fixture.disk.bytesUntilKill = 3_000 + random.below(30_000)
      else fixture.disk.fileChangesUntilKill = 1 + random.below(30)
      const createdTopicNames = await createTopicsUntilError(fixture, 80)
      const restartedFixture = await openController({ disk: fixture.disk.clone(), clock: fixture.clock })
      await restartedFixture.controller.submit(() => ({ records: [], response: null }))
      const names = [...restartedFixture.controller.image.topics.all()].map(({ name }) => name)
      for (const name of createdTopicNames) expect(names).toContain(name)
      expect(restartedFixture.controller.quorum.log.logStartOffset).toBeLessThanOrEqual(
        restartedFixture.controller.quorum.snapshotStore.latest?.endOffset ?? 0,
      )
    },
  )

  it.each(listSeeds(caseCount(40)))(
    'recovers a prefix of the metadata log after a power failure, at least up to the newest snapshot (seed %i)',
    async (seed) => {
      const random = new SeededRandom(seed)
      const fixture = await openController({ snapshots: SNAPSHOT_LIMITS })
      await registerAndUnfenceBroker(fixture.controller, 1)
      const createdTopicNames = await createTopicsUntilError(fixture, 20 + random.below(50))
      const disk = fixture.disk.afterPowerLoss(random)
      const newestSnapshot = new SnapshotStore(disk, DIRECTORY).load(silentLogger)
      const restartedFixture = await openController({ disk, clock: fixture.clock })
      await restartedFixture.controller.submit(() => ({ records: [], response: null }))
      const names = [...restartedFixture.controller.image.topics.all()].map(({ name }) => name)
      expect(names).toEqual(createdTopicNames.slice(0, names.length))
      expect(restartedFixture.controller.image.lastOffset).toBeGreaterThanOrEqual(
        (newestSnapshot?.id.endOffset ?? 0) - 1,
      )
    },
  )
})

/** Tests moving replicas between the log directories of a broker, in an in-memory cluster. */
import { afterEach, describe, expect, it } from 'vitest'
import { alterReplicaLogDirs } from '../../protocol/generated/alter-replica-log-dirs.ts'
import { describeLogDirs } from '../../protocol/generated/describe-log-dirs.ts'
import { offsetForLeaderEpoch } from '../../protocol/generated/offset-for-leader-epoch.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { splitBatches } from '../../protocol/record-batch.ts'
import { systemClock } from '../../system/runtime/system-clock.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'

const [FIRST_DIRECTORY, SECOND_DIRECTORY] = ['/node-1', '/node-1.dir-2'] as const

const batch = (valueBytes: number) => ({
  records: [{ timestampMs: 1_700_000_000_000, key: null, value: Buffer.alloc(valueBytes) }],
})

describe('AlterReplicaLogDirs', () => {
  let cluster: ClusterFixture
  afterEach(() => cluster.stop())

  const startClusterWithTopic = async (configs: Readonly<Record<string, string>> = {}) => {
    cluster = await ClusterFixture.start({ logDirs: 2, configs })
    await cluster.topic('t', { partitions: 1 })
  }

  const requestMove = async (path: string, topic = 't', version = 2) => {
    const dirs = [{ path, topics: [{ name: topic, partitions: [0] }] }]
    const { results } = await cluster.call(alterReplicaLogDirs, { dirs }, { version })
    return errorNameOf(results[0]?.partitions[0]?.errorCode ?? -1)
  }

  const describeReplicas = async (topic: string) => {
    const request = { topics: [{ topic, partitions: [0] }] }
    const { results } = await cluster.call(describeLogDirs, request, { version: 4 })
    return results.flatMap(({ logDir, topics }) =>
      topics.flatMap(({ partitions }) =>
        partitions.map(({ isFutureKey, offsetLag, partitionSize }) => ({
          logDir,
          isFutureKey,
          offsetLag,
          partitionSize,
        })),
      ),
    )
  }

  const createIsInDirectoryCheck = (path: string) => async () => {
    const replicas = await describeReplicas('t')
    return replicas.length === 1 && replicas[0]?.logDir === path && !replicas[0].isFutureKey
  }

  const fetchAllOffsets = async () => {
    const fetchedOffsets: number[] = []
    for (let offset = 0; ;) {
      const { records } = await cluster.fetch('t', offset)
      if (records === null || records.length === 0) return fetchedOffsets
      for (const header of splitBatches(records, 'tolerant')) {
        fetchedOffsets.push(header.baseOffset)
        offset = header.lastOffset + 1
      }
    }
  }

  it.each([1, 2])(
    'moves a replica to another directory and back while records are written (request version %i)',
    async (version) => {
      await startClusterWithTopic()
      for (let count = 0; count < 20; count += 1) await cluster.produce('t', batch(30_000))
      const [currentReplica] = await describeReplicas('t')
      const targetDirectory = currentReplica?.logDir === FIRST_DIRECTORY ? SECOND_DIRECTORY : FIRST_DIRECTORY
      for (const path of [targetDirectory, currentReplica?.logDir ?? FIRST_DIRECTORY, targetDirectory]) {
        expect(await requestMove(path, 't', version)).toBe('NONE')
        await cluster.until(async () => {
          expect((await cluster.produce('t', batch(100))).errorCode).toBe(0)
          return createIsInDirectoryCheck(path)()
        })
      }
      const fetchedOffsets = await fetchAllOffsets()
      expect(fetchedOffsets).toEqual(fetchedOffsets.map((_, index) => index))
      await cluster.restart(1)
      expect(await createIsInDirectoryCheck(targetDirectory)()).toBe(true)
      expect(await fetchAllOffsets()).toEqual(fetchedOffsets)
      expect((await cluster.produce('t', batch(1))).baseOffset).toBe(fetchedOffsets.length)
    },
  )

  it('throttles a move, reports the future replica and its lag, and resumes the move after a restart', async () => {
    await startClusterWithTopic({ 'replica.alter.log.dirs.io.max.bytes.per.second': '1000' })
    for (let count = 0; count < 20; count += 1) await cluster.produce('t', batch(30_000))
    const [currentReplica] = await describeReplicas('t')
    const targetDirectory = currentReplica?.logDir === FIRST_DIRECTORY ? SECOND_DIRECTORY : FIRST_DIRECTORY
    expect(await requestMove(targetDirectory)).toBe('NONE')
    await cluster.until(async () =>
      (await describeReplicas('t')).some((replica) => replica.isFutureKey && replica.partitionSize > 0),
    )
    const findFutureReplica = async () => (await describeReplicas('t')).find(({ isFutureKey }) => isFutureKey)
    const futureReplica = await findFutureReplica()
    expect(futureReplica).toMatchObject({ logDir: targetDirectory })
    expect(futureReplica?.offsetLag).toBeGreaterThan(0)
    await cluster.restart(1)
    expect(await findFutureReplica()).toMatchObject({ logDir: targetDirectory, isFutureKey: true })
    // A request to move the replica to its current directory cancels the active move.
    expect(await requestMove(currentReplica?.logDir ?? FIRST_DIRECTORY)).toBe('NONE')
    expect(await findFutureReplica()).toBeUndefined()
    expect((await fetchAllOffsets()).length).toBe(20)
  })

  it('still knows a leader epoch without records after a move', async () => {
    await startClusterWithTopic()
    const targetDirectory =
      (await describeReplicas('t'))[0]?.logDir === FIRST_DIRECTORY ? SECOND_DIRECTORY : FIRST_DIRECTORY
    expect(await requestMove(targetDirectory)).toBe('NONE')
    await cluster.until(createIsInDirectoryCheck(targetDirectory))
    const partitions = [{ partition: 0, currentLeaderEpoch: -1, leaderEpoch: 0 }]
    const request = { replicaId: -1, topics: [{ topic: 't', partitions }] }
    const { topics } = await cluster.call(offsetForLeaderEpoch, request, { version: 4 })
    expect(topics[0]?.partitions).toMatchObject([{ errorCode: 0, leaderEpoch: 0, endOffset: 0 }])
  })

  it('rejects a move if the directory is unknown or has failed, or if the topic is unknown, as Kafka does', async () => {
    await startClusterWithTopic()
    expect(await requestMove('/elsewhere')).toBe('LOG_DIR_NOT_FOUND')
    expect(await requestMove(SECOND_DIRECTORY, 'nowhere')).toBe('UNKNOWN_TOPIC_OR_PARTITION')
    const disk = cluster.disks.get(1)
    if (disk === undefined) throw new TypeError('the broker has no disk')
    const targetDirectory =
      (await describeReplicas('t'))[0]?.logDir === FIRST_DIRECTORY ? SECOND_DIRECTORY : FIRST_DIRECTORY
    disk.shouldFailWrite = (file) => file.startsWith(`${targetDirectory}/`)
    expect(await requestMove(targetDirectory)).toBe('KAFKA_STORAGE_ERROR')
    await new Promise<void>((resolve) => systemClock.after(5, resolve))
    expect(await requestMove(targetDirectory)).toBe('KAFKA_STORAGE_ERROR')
    expect((await cluster.produce('t', batch(1))).errorCode).toBe(0)
  })

  it('returns REPLICA_NOT_AVAILABLE for a partition that the broker does not host', async () => {
    cluster = await ClusterFixture.start({ logDirs: 2, brokers: 2 })
    await cluster.topic('t', { assignment: [2] })
    expect(await requestMove(SECOND_DIRECTORY)).toBe('REPLICA_NOT_AVAILABLE')
  })
})

/** Tests a broker with several log directories in an in-memory cluster. One of the directories fails under load. */
import { afterEach, describe, expect, it } from 'vitest'
import { describeLogDirs } from '../../protocol/generated/describe-log-dirs.ts'
import { errorCode } from '../../protocol/kafka-error.ts'
import { splitBatches } from '../../protocol/record-batch.ts'
import { forEachRecord } from '../../protocol/record-batch-records.ts'
import { systemClock } from '../../system/runtime/system-clock.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'

const STORAGE_ERROR = errorCode('KAFKA_STORAGE_ERROR')
const PARTITIONS = [0, 1, 2, 3]

/**
 * Yields to the event loop. The in-memory network responds without delay, so a request loop would otherwise starve
 * timers.
 */
const yieldToEventLoop = () => new Promise<void>((resolve) => systemClock.after(1, resolve))

const batch = (value: string) => ({
  records: [{ timestampMs: 1_700_000_000_000, key: null, value: Buffer.from(value) }],
})

describe('a broker with several log directories', () => {
  let cluster: ClusterFixture
  afterEach(() => cluster.stop())

  const startCluster = async (brokerCount: number) => {
    cluster = await ClusterFixture.start({
      brokers: brokerCount,
      logDirs: 2,
      configs: {
        'broker.heartbeat.interval.ms': '200',
        'replica.lag.time.max.ms': '1000',
        'replica.high.watermark.checkpoint.interval.ms': '100',
      },
    })
    const replicas = Array.from({ length: brokerCount }, (_, index) => index + 1)
    await cluster.topic('t', {
      assignment: PARTITIONS.map(() => replicas),
      configs: { 'min.insync.replicas': String(Math.min(2, brokerCount)) },
    })
  }

  const describeDirectories = async (broker: number) => {
    const { results } = await cluster.call(describeLogDirs, { topics: null }, { version: 4, broker })
    return results.map(({ errorCode: code, logDir, topics }) => ({
      code,
      logDir,
      partitions: topics.flatMap(({ partitions }) => partitions.map((partition) => partition.partitionIndex)),
    }))
  }

  const brokerDisk = (broker: number) => {
    const memoryDisk = cluster.disks.get(broker)
    if (memoryDisk === undefined) throw new TypeError('the broker has no disk')
    return memoryDisk
  }

  const breakDirectory = (broker: number, path: string) => {
    brokerDisk(broker).shouldFailWrite = (file) => file.startsWith(`${path}/`)
  }

  /**
   * Starts producing to all partitions. The result contains the acknowledged values and a function that stops the
   * producers.
   */
  const startProducing = () => {
    const acknowledgedValues = PARTITIONS.map(() => new Set<string>())
    let isStopped = false
    const producerLoops = PARTITIONS.map(async (partition) => {
      for (let count = 0; !isStopped; count += 1) {
        const value = `${partition}/${count}`
        for (let isAcknowledged = false; !isAcknowledged && !isStopped;) {
          const { leaderId } = await cluster.partition('t', partition, 3)
          await yieldToEventLoop()
          if (leaderId < 0) continue
          const { errorCode: code } = await cluster.produce('t', batch(value), {
            partition,
            broker: leaderId,
          })
          isAcknowledged = code === 0
          if (isAcknowledged) acknowledgedValues[partition]?.add(value)
        }
      }
    })
    const stop = async () => {
      isStopped = true
      await Promise.all(producerLoops)
      return acknowledgedValues
    }
    return { acknowledged: acknowledgedValues, end: stop }
  }

  it('assigns the same number of partitions to each directory', async () => {
    await startCluster(1)
    expect((await describeDirectories(1)).map(({ partitions }) => partitions.length)).toEqual([2, 2])
    expect((await describeDirectories(1)).map(({ logDir }) => logDir)).toEqual(['/node-1', '/node-1.dir-2'])
  })

  it('loses no acknowledged record after one directory fails, and keeps the other directory online', async () => {
    await startCluster(3)
    const failedDirectory = '/node-1.dir-2'
    const initialDirectories = await describeDirectories(1)
    const onlinePartitions =
      initialDirectories.find(({ logDir }) => logDir !== failedDirectory)?.partitions ?? []
    const offlinePartitions =
      initialDirectories.find(({ logDir }) => logDir === failedDirectory)?.partitions ?? []
    expect(onlinePartitions.length).toBe(2)
    expect(offlinePartitions.length).toBe(2)
    const producers = startProducing()
    await cluster.until(() => producers.acknowledged.every(({ size }) => size >= 20))
    breakDirectory(1, failedDirectory)
    await cluster.until(async () => {
      const partitionStates = await Promise.all(
        offlinePartitions.map((partition) => cluster.partition('t', partition, 2)),
      )
      return partitionStates.every(
        ({ leaderId, offlineReplicas }) => leaderId > 1 && offlineReplicas.includes(1),
      )
    })
    const acknowledgedCounts = producers.acknowledged.map(({ size }) => size)
    await cluster.until(() =>
      producers.acknowledged.every(({ size }, index) => size >= (acknowledgedCounts[index] ?? 0) + 20),
    )
    const acknowledgedValues = await producers.end()
    for (const partition of onlinePartitions) {
      expect(await cluster.partition('t', partition, 2)).toMatchObject({ leaderId: 1, leaderEpoch: 0 })
    }
    expect(await describeDirectories(1)).toContainEqual({
      code: STORAGE_ERROR,
      logDir: failedDirectory,
      partitions: [],
    })
    const response = await cluster.produce('t', batch('x'), {
      partition: offlinePartitions[0] ?? 0,
      broker: 1,
    })
    expect(response.errorCode).toBe(STORAGE_ERROR)
    await expectAllReadable(acknowledgedValues)
    brokerDisk(1).shouldFailWrite = () => false
    await cluster.restart(1)
    await cluster.until(async () => {
      const partitionStates = await Promise.all(
        PARTITIONS.map((partition) => cluster.partition('t', partition, 2)),
      )
      return partitionStates.every(
        ({ isrNodes, offlineReplicas }) => isrNodes.length === 3 && offlineReplicas.length === 0,
      )
    })
    expect(await describeDirectories(1)).toEqual(initialDirectories)
  })

  it('starts even if one directory has failed, and stops if all directories have failed', async () => {
    await startCluster(3)
    const [onlinePartitions, offlinePartitions] = (await describeDirectories(1)).map(
      ({ partitions }) => partitions,
    )
    brokerDisk(1).shouldFailRead = (file) => file.startsWith('/node-1.dir-2/')
    await cluster.restart(1)
    expect((await describeDirectories(1)).map(({ code }) => code)).toEqual([0, STORAGE_ERROR])
    await cluster.until(async () => {
      const partitionStates = await Promise.all(
        (offlinePartitions ?? []).map((partition) => cluster.partition('t', partition, 2)),
      )
      return partitionStates.every(({ isrNodes, leaderId }) => leaderId > 1 && !isrNodes.includes(1))
    })
    expect(cluster.nodesWithoutStorage.has(1)).toBe(false)
    breakDirectory(1, '/node-1')
    const partition = onlinePartitions?.[0] ?? 0
    const { leaderId } = await cluster.partition('t', partition, 2)
    const { errorCode } = await cluster.produce('t', batch('x'), { partition, broker: leaderId, acks: 1 })
    expect(errorCode).toBe(leaderId === 1 ? STORAGE_ERROR : 0)
    await cluster.until(() => cluster.nodesWithoutStorage.has(1))
  })

  it('takes a directory offline when the disk is full, unless it is the last online directory', async () => {
    await startCluster(3)
    const [onlineDirectory, fullDirectory] = ['/node-1', '/node-1.dir-2']
    const initialDirectories = await describeDirectories(1)
    const partitionsIn = (path: string) =>
      initialDirectories.find(({ logDir }) => logDir === path)?.partitions ?? []
    const [affectedPartition] = partitionsIn(fullDirectory)
    const [onlinePartition] = partitionsIn(onlineDirectory)
    if (affectedPartition === undefined || onlinePartition === undefined)
      throw new TypeError('a directory has no partitions')
    brokerDisk(1).isFullAt = (file) => file.startsWith(fullDirectory)
    expect((await cluster.produce('t', batch('x'), { partition: affectedPartition })).errorCode).toBe(
      STORAGE_ERROR,
    )
    await cluster.until(async () => {
      const partitionStates = await Promise.all(
        partitionsIn(fullDirectory).map((partition) => cluster.partition('t', partition, 2)),
      )
      return partitionStates.every(
        ({ leaderId, isrNodes, offlineReplicas }) =>
          leaderId > 1 && !isrNodes.includes(1) && offlineReplicas.includes(1),
      )
    })
    const { leaderId } = await cluster.partition('t', affectedPartition, 2)
    expect(
      (await cluster.produce('t', batch('y'), { partition: affectedPartition, broker: leaderId })).errorCode,
    ).toBe(0)
    expect(await describeDirectories(1)).toContainEqual({
      code: STORAGE_ERROR,
      logDir: fullDirectory,
      partitions: [],
    })
    expect(cluster.logs).toContainEqual(
      expect.objectContaining({
        fields: expect.objectContaining({ path: fullDirectory, reason: 'the disk is full' }),
      }),
    )
    brokerDisk(1).freeBytes = 0
    for (let attempt = 0; attempt < 3; attempt += 1) {
      expect((await cluster.produce('t', batch('x'), { partition: onlinePartition })).errorCode).toBe(
        STORAGE_ERROR,
      )
      await yieldToEventLoop()
    }
    brokerDisk(1).freeBytes = Number.POSITIVE_INFINITY
    expect((await cluster.produce('t', batch('z'), { partition: onlinePartition })).errorCode).toBe(0)
    expect(await cluster.partition('t', onlinePartition, 2)).toMatchObject({ leaderId: 1, leaderEpoch: 0 })
    expect(cluster.nodesWithoutStorage.has(1)).toBe(false)
  })

  it('keeps a directory online when the disk is full and no other replica is in sync', async () => {
    await startCluster(1)
    const affectedPartition = (await describeDirectories(1))[1]?.partitions[0] ?? 0
    brokerDisk(1).freeBytes = 0
    expect((await cluster.produce('t', batch('x'), { partition: affectedPartition })).errorCode).toBe(
      STORAGE_ERROR,
    )
    await yieldToEventLoop()
    brokerDisk(1).freeBytes = Number.POSITIVE_INFINITY
    expect((await cluster.produce('t', batch('x'), { partition: affectedPartition })).errorCode).toBe(0)
    expect((await describeDirectories(1)).map(({ code }) => code)).toEqual([0, 0])
  })

  it.each(['nothing', 'a plain file', 'an empty mount point'])(
    'detects that a directory with open files was deleted and replaced by %s',
    async (replacement) => {
      await startCluster(3)
      const deletedDirectory = '/node-1.dir-2'
      const affectedPartitions =
        (await describeDirectories(1)).find(({ logDir }) => logDir === deletedDirectory)?.partitions ?? []
      const producers = startProducing()
      await cluster.until(() => producers.acknowledged.every(({ size }) => size >= 5))
      brokerDisk(1).hasWindowsRules = false
      brokerDisk(1).rename(deletedDirectory, '/elsewhere')
      if (replacement === 'a plain file') brokerDisk(1).replaceFile(deletedDirectory, Buffer.from('x'))
      if (replacement === 'an empty mount point') brokerDisk(1).makeDirectory(deletedDirectory)
      await cluster.until(async () => {
        const partitionStates = await Promise.all(
          affectedPartitions.map((partition) => cluster.partition('t', partition, 2)),
        )
        return partitionStates.every(
          ({ leaderId, offlineReplicas }) => leaderId > 1 && offlineReplicas.includes(1),
        )
      })
      const acknowledgedValues = await producers.end()
      expect(await describeDirectories(1)).toContainEqual({
        code: STORAGE_ERROR,
        logDir: deletedDirectory,
        partitions: [],
      })
      await expectAllReadable(acknowledgedValues)
      expect(cluster.nodesWithoutStorage.has(1)).toBe(false)
    },
  )

  /** Polls until all acknowledged values are readable, because a new leader's high watermark needs time to catch up. */
  const expectAllReadable = async (acknowledgedValues: readonly ReadonlySet<string>[]) => {
    for (const partition of PARTITIONS) {
      await expect
        .poll(async () => {
          const { leaderId } = await cluster.partition('t', partition, 2)
          return fetchAllValues(partition, leaderId)
        })
        .toEqual(expect.arrayContaining([...(acknowledgedValues[partition] ?? [])]))
    }
  }

  const fetchAllValues = async (partition: number, broker: number): Promise<string[]> => {
    const values: string[] = []
    for (let offset = 0; ;) {
      const { records, highWatermark } = await cluster.fetch('t', offset, { partition, broker })
      if (records === null || records.length === 0 || offset >= highWatermark) return values
      for (const header of splitBatches(records, 'tolerant')) {
        forEachRecord(records, header, (view) => void values.push(view.value()?.toString() ?? ''))
        offset = header.lastOffset + 1
      }
    }
  }
})

/** Tests a broker with several log directories in an in-memory cluster. One of the directories fails under load. */
import { afterEach, describe, expect, it } from 'vitest'
import { systemClock } from '../node/system-clock.ts'
import { ClusterFixture } from '../testing/cluster-fixture.ts'
import { describeLogDirs } from '../wire/generated/describe-log-dirs.ts'
import { errorCode } from '../wire/kafka-error.ts'
import { splitBatches } from '../wire/record-batch.ts'
import { forEachRecord } from '../wire/record-batch-records.ts'

const STORAGE_ERROR = errorCode('KAFKA_STORAGE_ERROR')
const PARTITIONS = [0, 1, 2, 3]

/** Gives other tasks time to run. Needed because the in-memory network responds without delay. */
const pause = () => new Promise<void>((resolve) => systemClock.after(1, resolve))

const batch = (value: string) => ({
  records: [{ timestampMs: 1_700_000_000_000, key: null, value: Buffer.from(value) }],
})

describe('a broker with several log directories', () => {
  let cluster: ClusterFixture
  afterEach(() => cluster.stop())

  const startCluster = async (brokers: number) => {
    cluster = await ClusterFixture.start({
      brokers,
      logDirs: 2,
      configs: {
        'broker.heartbeat.interval.ms': '200',
        'replica.lag.time.max.ms': '1000',
        'replica.high.watermark.checkpoint.interval.ms': '100',
      },
    })
    const replicas = Array.from({ length: brokers }, (_, index) => index + 1)
    await cluster.topic('t', {
      assignment: PARTITIONS.map(() => replicas),
      configs: { 'min.insync.replicas': String(Math.min(2, brokers)) },
    })
  }

  const directories = async (broker: number) => {
    const { results } = await cluster.call(describeLogDirs, { topics: null }, { version: 4, broker })
    return results.map(({ errorCode: code, logDir, topics }) => ({
      code,
      logDir,
      partitions: topics.flatMap(({ partitions }) => partitions.map((partition) => partition.partitionIndex)),
    }))
  }

  const disk = (broker: number) => {
    const memoryDisk = cluster.disks.get(broker)
    if (memoryDisk === undefined) throw new TypeError('the broker has no disk')
    return memoryDisk
  }

  const breakDirectory = (broker: number, path: string) => {
    disk(broker).failWriteOf = (file) => file.startsWith(`${path}/`)
  }

  /** Produces to all partitions until it is stopped. Returns the acknowledged records. */
  const startProducing = () => {
    const acknowledgedValues = PARTITIONS.map(() => new Set<string>())
    let isOver = false
    const workers = PARTITIONS.map(async (partition) => {
      for (let count = 0; !isOver; count += 1) {
        const value = `${partition}/${count}`
        for (let isDone = false; !isDone && !isOver; ) {
          const { leaderId } = await cluster.partition('t', partition, 3)
          await pause()
          if (leaderId < 0) continue
          const { errorCode: code } = await cluster.produce('t', batch(value), {
            partition,
            broker: leaderId,
          })
          isDone = code === 0
          if (isDone) acknowledgedValues[partition]?.add(value)
        }
      }
    })
    const end = async () => {
      isOver = true
      await Promise.all(workers)
      return acknowledgedValues
    }
    return { acknowledged: acknowledgedValues, end }
  }

  it('assigns the same number of partitions to each directory', async () => {
    await startCluster(1)
    expect((await directories(1)).map(({ partitions }) => partitions.length)).toEqual([2, 2])
    expect((await directories(1)).map(({ logDir }) => logDir)).toEqual(['/node-1', '/node-1.dir-2'])
  })

  it('loses no acknowledged record after one directory fails, and keeps the other directory online', async () => {
    await startCluster(3)
    const failedDirectory = '/node-1.dir-2'
    const previousDirectories = await directories(1)
    const onlinePartitions =
      previousDirectories.find(({ logDir }) => logDir !== failedDirectory)?.partitions ?? []
    const lostPartitions =
      previousDirectories.find(({ logDir }) => logDir === failedDirectory)?.partitions ?? []
    expect(onlinePartitions.length).toBe(2)
    expect(lostPartitions.length).toBe(2)
    const production = startProducing()
    await cluster.until(() => production.acknowledged.every(({ size }) => size >= 20))
    breakDirectory(1, failedDirectory)
    await cluster.until(async () => {
      const states = await Promise.all(
        lostPartitions.map((partition) => cluster.partition('t', partition, 2)),
      )
      return states.every(({ leaderId, offlineReplicas }) => leaderId > 1 && offlineReplicas.includes(1))
    })
    const sizes = production.acknowledged.map(({ size }) => size)
    await cluster.until(() =>
      production.acknowledged.every(({ size }, index) => size >= (sizes[index] ?? 0) + 20),
    )
    const acknowledgedValues = await production.end()
    for (const partition of onlinePartitions) {
      expect(await cluster.partition('t', partition, 2)).toMatchObject({ leaderId: 1, leaderEpoch: 0 })
    }
    expect(await directories(1)).toContainEqual({
      code: STORAGE_ERROR,
      logDir: failedDirectory,
      partitions: [],
    })
    const response = await cluster.produce('t', batch('x'), {
      partition: lostPartitions[0] ?? 0,
      broker: 1,
    })
    expect(response.errorCode).toBe(STORAGE_ERROR)
    await expectAll(acknowledgedValues)
    disk(1).failWriteOf = () => false
    await cluster.restart(1)
    await cluster.until(async () => {
      const states = await Promise.all(PARTITIONS.map((partition) => cluster.partition('t', partition, 2)))
      return states.every(
        ({ isrNodes, offlineReplicas }) => isrNodes.length === 3 && offlineReplicas.length === 0,
      )
    })
    expect(await directories(1)).toEqual(previousDirectories)
  })

  it('ignores a failed directory at startup, and stops if all directories have failed', async () => {
    await startCluster(3)
    const [onlinePartitions, lostPartitions] = (await directories(1)).map(({ partitions }) => partitions)
    disk(1).failReadOf = (file) => file.startsWith('/node-1.dir-2/')
    await cluster.restart(1)
    expect((await directories(1)).map(({ code }) => code)).toEqual([0, STORAGE_ERROR])
    await cluster.until(async () => {
      const states = await Promise.all(
        (lostPartitions ?? []).map((partition) => cluster.partition('t', partition, 2)),
      )
      return states.every(({ isrNodes, leaderId }) => leaderId > 1 && !isrNodes.includes(1))
    })
    expect(cluster.storageLost.has(1)).toBe(false)
    breakDirectory(1, '/node-1')
    const partition = onlinePartitions?.[0] ?? 0
    await cluster.until(async () => {
      const { leaderId } = await cluster.partition('t', partition, 2)
      await cluster.produce('t', batch('x'), { partition, broker: leaderId, acks: 1 }).catch(() => {})
      return cluster.storageLost.has(1)
    })
  })

  it('takes a directory offline when the disk is full, except the last directory', async () => {
    await startCluster(3)
    const [onlineDirectory, fullDirectory] = ['/node-1', '/node-1.dir-2']
    const previousDirectories = await directories(1)
    const partitionsIn = (path: string) =>
      previousDirectories.find(({ logDir }) => logDir === path)?.partitions ?? []
    const [lostPartition] = partitionsIn(fullDirectory)
    const [onlinePartition] = partitionsIn(onlineDirectory)
    if (lostPartition === undefined || onlinePartition === undefined)
      throw new TypeError('a directory has no partitions')
    disk(1).isFullAt = (file) => file.startsWith(fullDirectory)
    expect((await cluster.produce('t', batch('x'), { partition: lostPartition })).errorCode).toBe(
      STORAGE_ERROR,
    )
    await cluster.until(async () => {
      const states = await Promise.all(
        partitionsIn(fullDirectory).map((partition) => cluster.partition('t', partition, 2)),
      )
      return states.every(
        ({ leaderId, isrNodes, offlineReplicas }) =>
          leaderId > 1 && !isrNodes.includes(1) && offlineReplicas.includes(1),
      )
    })
    const { leaderId } = await cluster.partition('t', lostPartition, 2)
    expect(
      (await cluster.produce('t', batch('y'), { partition: lostPartition, broker: leaderId })).errorCode,
    ).toBe(0)
    expect(await directories(1)).toContainEqual({
      code: STORAGE_ERROR,
      logDir: fullDirectory,
      partitions: [],
    })
    expect(cluster.logs).toContainEqual(
      expect.objectContaining({
        fields: expect.objectContaining({ path: fullDirectory, reason: 'the disk is full' }),
      }),
    )
    disk(1).freeBytes = 0
    for (let attempt = 0; attempt < 3; attempt += 1) {
      expect((await cluster.produce('t', batch('x'), { partition: onlinePartition })).errorCode).toBe(
        STORAGE_ERROR,
      )
      await pause()
    }
    disk(1).freeBytes = Number.POSITIVE_INFINITY
    expect((await cluster.produce('t', batch('z'), { partition: onlinePartition })).errorCode).toBe(0)
    expect(await cluster.partition('t', onlinePartition, 2)).toMatchObject({ leaderId: 1, leaderEpoch: 0 })
    expect(cluster.storageLost.has(1)).toBe(false)
  })

  it('keeps a directory online when the disk is full and no other replica is in sync', async () => {
    await startCluster(1)
    const lostPartition = (await directories(1))[1]?.partitions[0] ?? 0
    disk(1).freeBytes = 0
    expect((await cluster.produce('t', batch('x'), { partition: lostPartition })).errorCode).toBe(
      STORAGE_ERROR,
    )
    await pause()
    disk(1).freeBytes = Number.POSITIVE_INFINITY
    expect((await cluster.produce('t', batch('x'), { partition: lostPartition })).errorCode).toBe(0)
    expect((await directories(1)).map(({ code }) => code)).toEqual([0, 0])
  })

  it.each(['nothing', 'a plain file', 'an empty mount point'])(
    'detects that a directory with open files was deleted and replaced by %s',
    async (replacement) => {
      await startCluster(3)
      const deletedDirectory = '/node-1.dir-2'
      const lostPartition =
        (await directories(1)).find(({ logDir }) => logDir === deletedDirectory)?.partitions ?? []
      const production = startProducing()
      await cluster.until(() => production.acknowledged.every(({ size }) => size >= 5))
      disk(1).rename(deletedDirectory, '/elsewhere')
      if (replacement === 'a plain file') disk(1).replaceFile(deletedDirectory, Buffer.from('x'))
      if (replacement === 'an empty mount point') disk(1).makeDirectory(deletedDirectory)
      await cluster.until(async () => {
        const states = await Promise.all(
          lostPartition.map((partition) => cluster.partition('t', partition, 2)),
        )
        return states.every(({ leaderId, offlineReplicas }) => leaderId > 1 && offlineReplicas.includes(1))
      })
      const acknowledgedValues = await production.end()
      expect(await directories(1)).toContainEqual({
        code: STORAGE_ERROR,
        logDir: deletedDirectory,
        partitions: [],
      })
      await expectAll(acknowledgedValues)
      expect(cluster.storageLost.has(1)).toBe(false)
    },
  )

  /** Polls until all acknowledged values are readable, because a new leader's high watermark needs time to catch up. */
  const expectAll = async (acknowledgedValues: readonly ReadonlySet<string>[]) => {
    for (const partition of PARTITIONS) {
      await expect
        .poll(async () => {
          const { leaderId } = await cluster.partition('t', partition, 2)
          return valuesOf(partition, leaderId)
        })
        .toEqual(expect.arrayContaining([...(acknowledgedValues[partition] ?? [])]))
    }
  }

  const valuesOf = async (partition: number, broker: number): Promise<string[]> => {
    const values: string[] = []
    for (let offset = 0; ; ) {
      const { records, highWatermark } = await cluster.fetch('t', offset, { partition, broker })
      if (records === null || records.length === 0 || offset >= highWatermark) return values
      for (const header of splitBatches(records, 'tolerant')) {
        forEachRecord(records, header, (view) => void values.push(view.value()?.toString() ?? ''))
        offset = header.lastOffset + 1
      }
    }
  }
})

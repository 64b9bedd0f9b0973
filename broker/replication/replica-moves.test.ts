/** Tests moves of replicas between the log directories of a broker, in an in-memory cluster. */
import { afterEach, describe, expect, it } from 'vitest'
import { systemClock } from '../node/system-clock.ts'
import { ClusterFixture } from '../testing/cluster-fixture.ts'
import { alterReplicaLogDirs } from '../wire/generated/alter-replica-log-dirs.ts'
import { describeLogDirs } from '../wire/generated/describe-log-dirs.ts'
import { errorNameOf } from '../wire/kafka-error.ts'
import { splitBatches } from '../wire/record-batch.ts'

const [FIRST, SECOND] = ['/node-1', '/node-1.dir-2'] as const

const batch = (valueBytes: number) => ({
  records: [{ timestampMs: 1_700_000_000_000, key: null, value: Buffer.alloc(valueBytes) }],
})

describe('AlterReplicaLogDirs', () => {
  let cluster: ClusterFixture
  afterEach(() => cluster.stop())

  const begin = async (configs: Readonly<Record<string, string>> = {}) => {
    cluster = await ClusterFixture.start({ logDirs: 2, configs })
    await cluster.topic('t', { partitions: 1 })
  }

  const move = async (path: string, topic = 't', version = 2) => {
    const dirs = [{ path, topics: [{ name: topic, partitions: [0] }] }]
    const { results } = await cluster.call(alterReplicaLogDirs, { dirs }, { version })
    return errorNameOf(results[0]?.partitions[0]?.errorCode ?? -1)
  }

  const locationsOf = async (topic: string) => {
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

  const isAt = (path: string) => async () => {
    const directories = await locationsOf('t')
    return directories.length === 1 && directories[0]?.logDir === path && !directories[0].isFutureKey
  }

  const offsets = async () => {
    const fetchedOffsets: number[] = []
    for (let offset = 0; ; ) {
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
      await begin()
      for (let count = 0; count < 20; count += 1) await cluster.produce('t', batch(30_000))
      const [currentDirectory] = await locationsOf('t')
      const target = currentDirectory?.logDir === FIRST ? SECOND : FIRST
      for (const path of [target, currentDirectory?.logDir ?? FIRST, target]) {
        expect(await move(path, 't', version)).toBe('NONE')
        await cluster.until(async () => {
          expect((await cluster.produce('t', batch(100))).errorCode).toBe(0)
          return isAt(path)()
        })
      }
      const fetchedOffsets = await offsets()
      expect(fetchedOffsets).toEqual(fetchedOffsets.map((_, index) => index))
      await cluster.restart(1)
      expect(await isAt(target)()).toBe(true)
      expect(await offsets()).toEqual(fetchedOffsets)
      expect((await cluster.produce('t', batch(1))).baseOffset).toBe(fetchedOffsets.length)
    },
  )

  it('limits the rate, returns the future replica with its lag, and continues after a restart', async () => {
    await begin({ 'replica.alter.log.dirs.io.max.bytes.per.second': '1000' })
    for (let count = 0; count < 20; count += 1) await cluster.produce('t', batch(30_000))
    const [currentDirectory] = await locationsOf('t')
    const target = currentDirectory?.logDir === FIRST ? SECOND : FIRST
    expect(await move(target)).toBe('NONE')
    await cluster.until(async () =>
      (await locationsOf('t')).some((replica) => replica.isFutureKey && replica.partitionSize > 0),
    )
    const copy = async () => (await locationsOf('t')).find(({ isFutureKey }) => isFutureKey)
    const previousCopy = await copy()
    expect(previousCopy).toMatchObject({ logDir: target })
    expect(previousCopy?.offsetLag).toBeGreaterThan(0)
    await cluster.restart(1)
    expect(await copy()).toMatchObject({ logDir: target, isFutureKey: true })
    // A move to the current directory cancels the active move.
    expect(await move(currentDirectory?.logDir ?? FIRST)).toBe('NONE')
    expect(await copy()).toBeUndefined()
    expect((await offsets()).length).toBe(20)
  })

  it('rejects the same requests as Kafka', async () => {
    await begin()
    expect(await move('/elsewhere')).toBe('LOG_DIR_NOT_FOUND')
    expect(await move(SECOND, 'nowhere')).toBe('UNKNOWN_TOPIC_OR_PARTITION')
    const disk = cluster.disks.get(1)
    if (disk === undefined) throw new TypeError('the broker has no disk')
    const target = (await locationsOf('t'))[0]?.logDir === FIRST ? SECOND : FIRST
    disk.failWriteOf = (file) => file.startsWith(`${target}/`)
    expect(await move(target)).toBe('KAFKA_STORAGE_ERROR')
    await new Promise<void>((resolve) => systemClock.after(5, resolve))
    expect(await move(target)).toBe('KAFKA_STORAGE_ERROR')
    expect((await cluster.produce('t', batch(1))).errorCode).toBe(0)
  })

  it('returns REPLICA_NOT_AVAILABLE for a partition that the broker does not host', async () => {
    cluster = await ClusterFixture.start({ logDirs: 2, brokers: 2 })
    await cluster.topic('t', { assignment: [2] })
    expect(await move(SECOND)).toBe('REPLICA_NOT_AVAILABLE')
  })
})

import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { describeLogDirs } from '../../protocol/generated/describe-log-dirs.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'

describe('DescribeLogDirs', () => {
  let cluster: ClusterFixture
  beforeAll(async () => {
    cluster = await ClusterFixture.start({ brokers: 2 })
    await cluster.topic('t', { assignment: [1, 2, 1] })
    await cluster.produce('t', {
      records: [{ timestampMs: 1_700_000_000_000, key: null, value: Buffer.alloc(500) }],
    })
  })
  afterAll(() => cluster.stop())

  const sendDescribeLogDirs = async (
    topics: { topic: string; partitions: number[] }[] | null,
    version: number,
  ) => {
    const { results } = await cluster.call(describeLogDirs, { topics }, { version })
    expect(results).toHaveLength(1)
    return results[0]
  }

  it.each([1, 2, 3, 4, 5])('returns the size of the broker’s replicas in v%i', async (version) => {
    const directory = await sendDescribeLogDirs([{ topic: 't', partitions: [0, 1, 2] }], version)
    expect(directory).toMatchObject({ errorCode: 0, logDir: '/node-1' })
    const partitions = directory?.topics[0]?.partitions ?? []
    expect(partitions.map(({ partitionIndex }) => partitionIndex)).toEqual([0, 2])
    expect(partitions[0]?.partitionSize).toBeGreaterThan(500)
    expect(partitions[1]).toMatchObject({ partitionSize: 0, offsetLag: 0, isFutureKey: false })
  })

  it('returns all replicas if `topics` is null, and no replicas for missing partitions', async () => {
    expect((await sendDescribeLogDirs(null, 4))?.topics.map(({ name }) => name)).toEqual(['t'])
    expect((await sendDescribeLogDirs([], 4))?.topics).toEqual([])
    expect(
      (
        await sendDescribeLogDirs(
          [
            { topic: 'nowhere', partitions: [0] },
            { topic: 't', partitions: [-1, 9] },
          ],
          4,
        )
      )?.topics,
    ).toEqual([])
  })

  it('returns the total disk space in v4 and later', async () => {
    const directory = await sendDescribeLogDirs(null, 4)
    expect(directory?.totalBytes).toBeGreaterThan(0)
    expect((await sendDescribeLogDirs(null, 3))?.totalBytes).toBe(-1)
  })
})

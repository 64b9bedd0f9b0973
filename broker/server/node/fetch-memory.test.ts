/**
 * Tests fetches over TCP with pooled memory. Responses must contain the same bytes as the log, and all memory
 * must be released.
 */

import { afterEach, describe, expect, it } from 'vitest'
import { silentLogger } from '../../base/logger.ts'
import { SeededRandom } from '../../base/random.ts'
import type { NetworkConnection } from '../../base/runtime/network.ts'
import { KIB, MIB } from '../../base/units.ts'
import { NEWEST_RELEASE } from '../../model/kafka-releases.ts'
import { FrameAssembler, withLengthPrefix } from '../../protocol/frame.ts'
import { fetch } from '../../protocol/generated/fetch.ts'
import { decodeResponseHeader, encodeRequestHeader } from '../../protocol/header.ts'
import { Reader } from '../../protocol/reader.ts'
import { splitBatches } from '../../protocol/record-batch.ts'
import { encodeBatch } from '../../protocol/record-batch-records.ts'
import { type BufferLease, BufferPool } from '../../protocol/values/buffer-pool.ts'
import { Writer } from '../../protocol/writer.ts'
import { tcpNetwork } from '../../system/runtime/node-network.ts'
import { systemClock } from '../../system/runtime/system-clock.ts'
import { caseCount, pickSeed } from '../../testing/case-counts.ts'
import { partitionImage } from '../../testing/group-fixture.ts'
import { openTestLog, TEST_TOPIC_ID } from '../../testing/log-fixture.ts'
import { standaloneServices } from '../../testing/replica-fixture.ts'
import { WAIT_TIMEOUT_MS } from '../../testing/time-limits.ts'
import { fetchHandler } from '../handlers/01-fetch.ts'
import { FetchSessionCache } from '../handlers/fetch/sessions.ts'
import type { BrokerServices } from '../handlers/services.ts'
import { ClusterImage } from '../metadata/cluster-image.ts'
import { Listener } from '../net/listener.ts'
import { Partition } from '../replication/partition.ts'
import { Purgatory } from '../replication/purgatory.ts'
import { ReplicaMetrics } from '../replication/replica-metrics.ts'
import { RequestLoop } from './request-loop.ts'

const SEED = pickSeed(20_260_214)
const ROUND_COUNT = caseCount(4)
const FETCH_VERSION = 11
const OVERWRITE_BYTE = 0xee
const TIMESTAMP_MS = 1_700_000_000_000

/** Overwrites released memory, so that a test fails if the broker sends a buffer after releasing it. */
class OverwritingPool extends BufferPool {
  override lease(): BufferLease {
    const innerLease = super.lease()
    const leasedBuffers: Buffer[] = []
    return {
      allocate: (sizeBytes) => {
        const buffer = innerLease.allocate(sizeBytes)
        leasedBuffers.push(buffer)
        return buffer
      },
      release: () => {
        for (const buffer of leasedBuffers) buffer.fill(OVERWRITE_BYTE)
        innerLease.release()
      },
    }
  }
}

/** Creates a partition whose log is filled with random batches. */
function createFilledPartition(
  partition: number,
  options: { readonly bytes: number; readonly random: SeededRandom },
) {
  const { log } = openTestLog()
  while (log.sizeBytes < options.bytes) {
    const value = options.random.bytes(1 + options.random.below(48 * KIB))
    const batch = encodeBatch({ records: [{ timestampMs: TIMESTAMP_MS, key: null, value }] })
    log.appendAsLeader(batch, { leaderEpoch: 0, origin: 'client' })
  }
  log.advanceHighWatermark(log.logEndOffset)
  return new Partition({
    topic: 'orders',
    topicId: TEST_TOPIC_ID,
    brokerId: 1,
    image: partitionImage(partition, { leaderId: 1, inSyncReplicas: [1] }),
    log,
    settings: { minInSyncReplicas: 1, isThrottledAsLeader: false, isThrottledAsFollower: false },
    services: standaloneServices(systemClock),
  })
}

/** Starts a broker that supports only Fetch. */
async function startFetchOnlyBroker(partitions: readonly Partition[], pool: BufferPool) {
  const purgatory = new Purgatory(systemClock)
  const services = {
    replicas: {
      metrics: new ReplicaMetrics(systemClock),
      get: (_topic: string, partition: number) => partitions[partition],
      wait: (
        operation: Parameters<Purgatory['wait']>[0],
        {
          partitions: watchedPartitions,
          ...waitOptions
        }: { partitions: readonly Partition[]; maxWaitMs: number },
      ) =>
        purgatory.wait(operation, {
          ...waitOptions,
          watchLists: watchedPartitions.map(({ watchers }) => watchers),
        }),
    },
    configs: { broker: { fetchMaxBytes: 55 * MIB } },
    image: new ClusterImage(),
    quotas: { isActive: false },
    runtime: { clock: systemClock },
    fetchSessions: new FetchSessionCache({ clock: systemClock, random: new SeededRandom(1) }, 10),
  } as unknown as BrokerServices // a successful fetch uses only these services
  const listener = new Listener({ clock: systemClock, network: tcpNetwork }, silentLogger, {
    host: '127.0.0.1',
    port: 0,
    maxRequestBytes: MIB,
    maxIdleMs: 60_000,
    limits: () => ({
      maxConnections: 100,
      maxConnectionsPerIp: 100,
      maxConnectionsPerIpOverrides: new Map(),
    }),
    processor: new RequestLoop({
      release: NEWEST_RELEASE,
      handlers: new Map([[fetch.key, fetchHandler]]),
      listener: 'PLAINTEXT',
      services,
      logger: silentLogger,
      ready: Promise.resolve(),
      onFatal: (error) => {
        throw error
      },
      buffers: pool,
    }),
  })
  return { listener, purgatory, port: await listener.open() }
}

interface FetchInput {
  readonly partition: number
  readonly fetchOffset: number
  readonly maxBytes: number
  readonly minBytes?: number
  readonly maxWaitMs?: number
}

function encodeFetchFrame(input: FetchInput): Uint8Array[] {
  const writer = new Writer()
  encodeRequestHeader(writer, fetch, { apiVersion: FETCH_VERSION, correlationId: 1, clientId: 'test' })
  const request = {
    maxWaitMs: input.maxWaitMs ?? 0,
    minBytes: input.minBytes ?? 1,
    maxBytes: 55 * MIB,
    sessionEpoch: -1,
    topics: [
      {
        topic: 'orders',
        partitions: [
          { partition: input.partition, fetchOffset: input.fetchOffset, partitionMaxBytes: input.maxBytes },
        ],
      },
    ],
  }
  fetch.request.encode(writer, request, FETCH_VERSION)
  return withLengthPrefix(writer.finish())
}

function decodeFetchedRecords(frame: Buffer): Buffer {
  const reader = new Reader(frame)
  decodeResponseHeader(reader, fetch, FETCH_VERSION)
  const response = fetch.response.decode(reader, FETCH_VERSION)
  return response.responses[0]?.partitions[0]?.records ?? Buffer.alloc(0)
}

/** Returns a copy of the log bytes that the fetch is expected to return. */
function expectedRecords({ log }: Partition, { fetchOffset, maxBytes }: FetchInput): Buffer {
  return Buffer.from(
    log.read({ fetchOffset, maxBytes, upperBoundOffset: log.logEndOffset, minOneMessage: true }).records,
  )
}

const nextEventLoopTurn = () => new Promise<void>((resolve) => void setImmediate(resolve))

/**
 * Sends all requests at once, then reads the responses with pauses. Disconnects after it has received
 * `disconnectAfterBytes` bytes. Returns the complete responses.
 */
async function fetchAll(
  port: number,
  inputs: readonly FetchInput[],
  { random, disconnectAfterBytes }: { readonly random: SeededRandom; readonly disconnectAfterBytes: number },
): Promise<Buffer[]> {
  const connection: NetworkConnection = await tcpNetwork.connect({
    host: '127.0.0.1',
    port,
    timeoutMs: WAIT_TIMEOUT_MS,
  })
  const assembler = new FrameAssembler({ maxFrameBytes: 64 * MIB })
  const frames: Buffer[] = []
  const allFrames = Promise.withResolvers<Buffer[]>()
  let receivedBytes = 0
  connection.setHandler({
    onData: (chunk) => {
      receivedBytes += chunk.length
      assembler.push(chunk, (frame) => frames.push(frame))
      if (receivedBytes >= disconnectAfterBytes || frames.length === inputs.length) connection.destroy()
      else if (random.below(4) === 0) void pauseReading(connection, 1 + random.below(20))
    },
    onDrain: () => {},
    onClose: () => allFrames.resolve(frames),
  })
  for (const input of inputs) connection.write(encodeFetchFrame(input))
  return allFrames.promise
}

async function pauseReading(connection: NetworkConnection, turnCount: number): Promise<void> {
  connection.pause()
  for (let count = 0; count < turnCount; count += 1) await nextEventLoopTurn()
  connection.resume()
}

const openListeners: Listener[] = []
afterEach(async () => {
  for (const listener of openListeners.splice(0)) await listener.close()
})

describe('Fetch responses in pooled memory', () => {
  it(`match the log and release all memory, even if clients are slow or disconnect, seed ${SEED}`, async () => {
    const random = new SeededRandom(SEED)
    const partitions = [
      createFilledPartition(0, { bytes: 12 * MIB, random }),
      createFilledPartition(1, { bytes: 6 * MIB, random }),
    ]
    const pool = new OverwritingPool(8 * MIB)
    const { listener, port } = await startFetchOnlyBroker(partitions, pool)
    openListeners.push(listener)
    let comparedCount = 0
    for (let round = 0; round < ROUND_COUNT; round += 1) {
      const clientTasks = Array.from({ length: 12 }, async (_, index) => {
        const inputs = Array.from({ length: 1 + random.below(12) }, (): FetchInput => {
          const partition = random.below(2)
          const fetchOffset = random.below(partitions[partition]?.log.logEndOffset ?? 1)
          return { partition, fetchOffset, maxBytes: 64 * KIB + random.below(3 * MIB) }
        })
        const disconnectAfterBytes = index % 3 === 0 ? random.below(4 * MIB) : Number.POSITIVE_INFINITY
        const frames = await fetchAll(port, inputs, { random, disconnectAfterBytes })
        if (disconnectAfterBytes === Number.POSITIVE_INFINITY) expect(frames.length).toBe(inputs.length)
        for (const [frameIndex, frame] of frames.entries()) {
          const input = inputs[frameIndex]
          const partition = partitions[input?.partition ?? -1]
          if (input === undefined || partition === undefined) continue
          // Compare with `equals`, because a failed `toEqual` would print megabytes of differences.
          expect(decodeFetchedRecords(frame).equals(expectedRecords(partition, input))).toBe(true)
          comparedCount += 1
        }
      })
      await Promise.all(clientTasks)
    }
    expect(comparedCount).toBeGreaterThan(25 * ROUND_COUNT)
    await expect.poll(() => listener.connectionCount).toBe(0)
    await expect.poll(() => pool.openLeaseCount).toBe(0)
    expect(pool).toMatchObject({ openLeaseCount: 0, leasedBytes: 0 })
    expect(pool.freeBytes).toBeGreaterThan(0)
  })

  it('use no memory while the fetch waits for records, and contain the records that are appended in the meantime', async () => {
    const partition = createFilledPartition(0, { bytes: 64 * KIB, random: new SeededRandom(3) })
    const pool = new OverwritingPool()
    const { listener, purgatory, port } = await startFetchOnlyBroker([partition], pool)
    openListeners.push(listener)
    const input = {
      partition: 0,
      fetchOffset: 0,
      maxBytes: MIB,
      minBytes: partition.log.sizeBytes + 100_000,
      maxWaitMs: 60_000,
    }
    const responsesPromise = fetchAll(port, [input], {
      random: new SeededRandom(4),
      disconnectAfterBytes: Number.POSITIVE_INFINITY,
    })
    await expect.poll(() => purgatory.waitingCount).toBe(1)
    expect(pool.openLeaseCount).toBe(0)
    for (let count = 0; count < 4; count += 1) {
      const value = Buffer.alloc(30_000, count)
      const batch = encodeBatch({ records: [{ timestampMs: TIMESTAMP_MS, key: null, value }] })
      partition.append(batch, { acks: 1, origin: 'client' })
      purgatory.wake(partition.watchers)
      if (count < 3) expect(pool.openLeaseCount).toBe(0)
    }
    const [frame] = await responsesPromise
    const records = decodeFetchedRecords(frame ?? Buffer.alloc(0))
    expect(records.equals(expectedRecords(partition, input))).toBe(true)
    expect(splitBatches(records, 'tolerant').at(-1)?.lastOffset).toBe(partition.log.logEndOffset - 1)
    await expect.poll(() => pool.openLeaseCount).toBe(0)
  })

  it('are cancelled when the client disconnects', async () => {
    const partition = createFilledPartition(0, { bytes: 64 * KIB, random: new SeededRandom(5) })
    const pool = new OverwritingPool()
    const { listener, purgatory, port } = await startFetchOnlyBroker([partition], pool)
    openListeners.push(listener)
    const connection = await tcpNetwork.connect({ host: '127.0.0.1', port, timeoutMs: WAIT_TIMEOUT_MS })
    connection.setHandler({ onData: () => {}, onDrain: () => {}, onClose: () => {} })
    connection.write(
      encodeFetchFrame({
        partition: 0,
        fetchOffset: 0,
        maxBytes: MIB,
        minBytes: 10 * MIB,
        maxWaitMs: 60_000,
      }),
    )
    await expect.poll(() => purgatory.waitingCount).toBe(1)
    connection.destroy()
    await expect.poll(() => purgatory.waitingCount).toBe(0)
    await expect.poll(() => pool.openLeaseCount).toBe(0)
    expect(pool.leasedBytes).toBe(0)
  })
})

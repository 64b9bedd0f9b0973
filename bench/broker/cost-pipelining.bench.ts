/** A producer's longest delay while another client sends 1,000 fetches without waiting for the responses. */
import { once } from 'node:events'
import net from 'node:net'
import { withLengthPrefix } from '#broker/protocol/frame'
import { fetch } from '#broker/protocol/generated/fetch'
import { encodeRequestHeader } from '#broker/protocol/header'
import { Writer } from '#broker/protocol/writer'
import { withBuild, withLoupe } from '../loupe-process.ts'
import type { Metric } from '../metric.ts'
import { measureLongestDelayMs } from './produce-delay.ts'

const FETCH_COUNT = 1_000
const FETCH_VERSION = 11
/** Each partition contains one record. Large responses fill the socket, and wide requests keep the broker computing. */
const SHAPES = [
  { name: 'large', partitionCount: 1, valueBytes: 1_000_000 },
  { name: 'wide', partitionCount: 100, valueBytes: 100 },
] as const

export function run(): Promise<readonly Metric[] | null> {
  return withBuild((build) =>
    withLoupe(build, 'cluster --port 0 --brokers 1', async ({ bootstrap, openClient }) => {
      const client = openClient()
      await client.admin.createTopics(
        [...SHAPES, { name: 'busy', partitionCount: 1 }].map((topic) => ({ ...topic, replicationFactor: 1 })),
      )
      const producer = client.producer({ lingerMs: 0 })
      const metrics: Metric[] = []
      for (const { name, partitionCount, valueBytes } of SHAPES) {
        const partitions = Array.from({ length: partitionCount }, (_, index) => index)
        await producer.sendBatch(
          name,
          partitions.map((partition) => ({ partition, key: null, value: Buffer.alloc(valueBytes) })),
        )
        const value = await measureLongestDelayMs(client, () =>
          pipeline(Number(bootstrap.split(':')[1]), encodeFetch(name, partitions)),
        )
        metrics.push({
          metric: `longest delay beside 1,000 fetches of ${partitionCount} × ${valueBytes} B`,
          unit: 'ms',
          value,
          budget: 50,
        })
      }
      return metrics
    }),
  )
}

function encodeFetch(topic: string, partitionIds: readonly number[]): Buffer {
  const writer = new Writer()
  const partitions = partitionIds.map((partition) => ({
    partition,
    fetchOffset: 0,
    partitionMaxBytes: 1 << 20,
  }))
  encodeRequestHeader(writer, fetch, { apiVersion: FETCH_VERSION, correlationId: 1, clientId: 'pipeline' })
  fetch.request.encode(writer, { maxWaitMs: 0, minBytes: 1, topics: [{ topic, partitions }] }, FETCH_VERSION)
  return Buffer.concat(withLengthPrefix(writer.finish()))
}

/** Resolves when all responses have arrived. They have the same size. */
async function pipeline(port: number, request: Buffer): Promise<void> {
  const buffer = Buffer.alloc(1 << 20)
  let remainingBytes: number | null = null
  const callback = (sizeBytes: number) => {
    remainingBytes = (remainingBytes ?? FETCH_COUNT * (4 + buffer.readInt32BE(0))) - sizeBytes
    if (remainingBytes <= 0) socket.destroy()
    return true
  }
  const socket = net.connect({ port, host: '127.0.0.1', onread: { buffer, callback } })
  socket.write(Buffer.alloc(FETCH_COUNT * request.length, request))
  await once(socket, 'close')
  if (remainingBytes !== 0) throw new TypeError('The broker did not answer every fetch')
}

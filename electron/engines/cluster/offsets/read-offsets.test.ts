import { expect, it } from 'vitest'
import type { KafkaClient } from '#broker/client'
import { readEndOffsets, readOffsets, readStartAndEndOffsets } from './read-offsets.ts'

/**
 * Returns a fake client that logs its requests in the given arrays. In topic `t`, partition 0 has leader 1, and
 * partition 1 has no leader. ListOffsets always returns 42.
 */
function createFakeClient(requestedPartitions: string[], metadataRequests: string[] = []): KafkaClient {
  const partition = (index: number, leaderId: number) => ({ partition: index, leaderId })
  const topics = new Map([['t', { name: 't', error: null, partitions: [partition(0, 1), partition(1, -1)] }]])
  const client = {
    metadata: () => {
      metadataRequests.push('metadata')
      return Promise.resolve({ topics })
    },
    admin: {
      listOffsets: (requests: readonly { topic: string; partition: number }[]) => {
        requestedPartitions.push(...requests.map((request) => `${request.topic}-${request.partition}`))
        return Promise.resolve(
          requests.map((request) => ({
            ...request,
            offset: 42,
            timestampMs: -1,
            leaderEpoch: 0,
            error: null,
          })),
        )
      },
    },
  }
  // The cast is safe, because the tested code uses only these two methods of the client.
  return client as unknown as KafkaClient
}

it('requests offsets only for partitions that have a leader, and returns results in the requested order', async () => {
  const requestedPartitions: string[] = []
  const requests = [
    { topic: 't', partition: 1, timestampMs: -1 },
    { topic: 't', partition: 0, timestampMs: -1 },
    { topic: 't', partition: 9, timestampMs: -1 },
    { topic: 'gone', partition: 0, timestampMs: -1 },
  ]
  const offsetResults = await readOffsets(
    createFakeClient(requestedPartitions),
    requests,
    new AbortController().signal,
  )
  expect(requestedPartitions).toEqual(['t-0'])
  expect(
    offsetResults.map(({ partition, offset, error }) => [partition, error?.errorName ?? offset]),
  ).toEqual([
    [1, 'LEADER_NOT_AVAILABLE'],
    [0, 42],
    [9, 'UNKNOWN_TOPIC_OR_PARTITION'],
    [0, 'UNKNOWN_TOPIC_OR_PARTITION'],
  ])
})

it('reads start and end offsets with one metadata request', async () => {
  const metadataRequests: string[] = []
  const partitions = [0, 1].map((partition) => ({ topic: 't', partition }))
  const startAndEndOffsets = await readStartAndEndOffsets(
    createFakeClient([], metadataRequests),
    partitions,
    new AbortController().signal,
  )
  expect(metadataRequests).toEqual(['metadata'])
  expect(startAndEndOffsets.map(({ start, end }) => [start?.offset, end?.offset])).toEqual([
    [42, 42],
    [-1, -1],
  ])
  expect(startAndEndOffsets[1]?.end?.error?.errorName).toBe('LEADER_NOT_AVAILABLE')
})

it('requests the end offset only once for a partition that is listed twice, and omits failed partitions', async () => {
  const requestedPartitions: string[] = []
  const partitions = [0, 0, 1].map((partition) => ({ topic: 't', partition }))
  const endOffsets = await readEndOffsets(
    createFakeClient(requestedPartitions),
    partitions,
    new AbortController().signal,
  )
  expect(requestedPartitions).toEqual(['t-0'])
  expect([...endOffsets]).toEqual([['t/0', 42]])
})

it('sends no request for an empty list', async () => {
  const metadataRequests: string[] = []
  const client = createFakeClient([], metadataRequests)
  const { signal } = new AbortController()
  expect(await readOffsets(client, [], signal)).toEqual([])
  expect(await readStartAndEndOffsets(client, [], signal)).toEqual([])
  expect((await readEndOffsets(client, [], signal)).size).toBe(0)
  expect(metadataRequests).toEqual([])
})

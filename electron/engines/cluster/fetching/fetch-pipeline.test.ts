import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { MIB } from '#broker/base/units'
import type { FetchedPartition, FetchQuery } from '#broker/client'
import { KafkaError } from '#broker/protocol'
import { FetchPipeline, type PartitionFetch } from './fetch-pipeline.ts'

function openPipeline() {
  const clock = new ManualClock()
  const requests: (FetchQuery & {
    signal?: AbortSignal
    response: PromiseWithResolvers<FetchedPartition[]>
  })[] = []
  const pipeline = new FetchPipeline(
    {
      fetchBatches: (query) => {
        const response = Promise.withResolvers<FetchedPartition[]>()
        requests.push({ ...query, response })
        // All requests share one connection.
        query.signal?.addEventListener('abort', () => {
          for (const each of requests) each.response.reject(new KafkaError('NETWORK_EXCEPTION'))
        })
        return response.promise
      },
    },
    clock,
  )
  const fetch = (topic: string, changes: Partial<PartitionFetch> = {}) =>
    pipeline
      .fetch({
        broker: 1,
        target: { topic, partition: 0, fetchOffset: 0, maxBytes: MIB },
        isolation: 'readCommitted',
        expectedBytes: 1_000,
        maxWaitMs: 0,
        timeoutMs: 1_000,
        signal: new AbortController().signal,
        ...changes,
      })
      .catch((error: unknown) => error)
  const listRequests = async () => {
    await nextTurn()
    await nextTurn()
    return requests.map(({ partitions }) => partitions.map(({ topic }) => topic).join(''))
  }
  return { clock, requests, fetch, listRequests }
}

it('puts together only what one request can hold', async () => {
  const { fetch, listRequests } = openPipeline()
  for (const topic of 'aab') void fetch(topic)
  void fetch('c', { isFirst: true })
  void fetch('d', { isolation: 'readUncommitted' })
  void fetch('e', { expectedBytes: MIB })
  void fetch('f')
  void fetch('g', { broker: 2 })
  expect(await listRequests()).toEqual(['abe', 'af', 'c', 'd', 'g'])
})

it('sends one request at a time to a broker that throttles', async () => {
  const { requests, fetch, listRequests } = openPipeline()
  const result = fetch('a')
  await listRequests()
  requests[0]?.response.resolve([])
  expect(await result).toBeNull()
  for (const topic of 'bc') void fetch(topic, { isFirst: true })
  expect(await listRequests()).toEqual(['a', 'b'])
})

it('gives up a request that nobody waits for, and sends those behind it again', async () => {
  const { clock, fetch, listRequests } = openPipeline()
  const controller = new AbortController()
  const cancelled = fetch('a', { signal: controller.signal })
  await listRequests()
  void fetch('b')
  controller.abort()
  expect(await cancelled).toBe(controller.signal.reason)
  expect(await listRequests()).toEqual(['a', 'b'])
  clock.advance(1_000)
  expect(await listRequests()).toEqual(['a', 'b', 'b'])
})

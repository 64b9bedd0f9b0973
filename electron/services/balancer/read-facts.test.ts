import { expect, it } from 'vitest'
import type { KafkaClient } from '#broker/client'
import { checkStop } from './read-facts.ts'

it('does not call a stop safe because a cut-off broker counts itself as in sync', async () => {
  const admin = {
    describePlacement: async ({ broker }: { broker: number | 'any' }) => {
      const partitions = [{ partition: 0, replicas: [1, 2], inSyncReplicas: broker === 2 ? [2] : [1, 2] }]
      return { brokers: [{ brokerId: 2 }], topics: new Map([['orders', { name: 'orders', partitions }]]) }
    },
    describeConfigs: async () => [],
  }
  const client = { admin } as unknown as KafkaClient // the check uses only these two methods
  expect(await checkStop(client, 2, new AbortController().signal)).toMatchObject([{ isOffline: true }])
})

it('asks for a majority of the replicas if the cluster has no min.insync.replicas', async () => {
  const partitions = [
    { partition: 0, replicas: [1, 2, 3], inSyncReplicas: [1, 2] },
    { partition: 1, replicas: [1, 2, 3], inSyncReplicas: [1, 2, 3] },
  ]
  const admin = {
    describePlacement: async () => ({
      brokers: [{ brokerId: 2 }],
      topics: new Map([['orders', { name: 'orders', partitions }]]),
    }),
    describeConfigs: async () => [{ name: 'orders', error: null, configs: [] }],
  }
  const client = { admin } as unknown as KafkaClient // the check uses only these two methods
  expect(await checkStop(client, 2, new AbortController().signal)).toMatchObject([
    { partition: 0, minInSyncCount: 2 },
  ])
})

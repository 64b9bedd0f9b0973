/**
 * Tests controller and leader elections with the `fast` timing profile. `npm run bench -- failover` measures how long they take.
 */
import { describe, expect, it } from 'vitest'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { nullIfUnavailable } from '#broker/testing/retry-on'
import { scaleTimeout } from '#broker/testing/time-limits'
import { uniqueName, useCluster } from '../clients/wire-cluster.ts'

const { bootstrap, cluster } = useCluster({ brokers: 3, controllers: 3, profile: 'fast' })
const TEST_TIMEOUT_MS = scaleTimeout(60_000)
/** The timeout is long, because the machine can be busy. */
const POLL_OPTIONS = { timeout: scaleTimeout(30_000), interval: 20 }

const waitUntil = (isDone: () => Promise<boolean>) => expect.poll(isDone, POLL_OPTIONS).toBe(true)

const createClient = (bootstrapServers: string) =>
  new KafkaClient({
    bootstrapServers: bootstrapServers.split(','),
    clientId: 'takeover',
    runtime: systemRuntime,
  })

describe('a cluster with the fast profile', () => {
  it('elects a new controller after the active controller was killed', {
    timeout: TEST_TIMEOUT_MS,
  }, async () => {
    const client = createClient(bootstrap())
    const { leaderId, leaderEpoch } = await client.admin.describeQuorum()
    await cluster().supervisor.act(leaderId, 'kill')
    await waitUntil(async () => {
      const currentState = await client.admin.describeQuorum().catch(nullIfUnavailable)
      return (
        currentState !== null && currentState.leaderId !== leaderId && currentState.leaderEpoch > leaderEpoch
      )
    })
    const name = uniqueName('after')
    const [createResult] = await client.admin.createTopics([
      { name, partitionCount: 1, replicationFactor: 3 },
    ])
    expect(createResult?.error).toBeNull()
    await cluster().supervisor.act(leaderId, 'start')
    await waitUntil(async () => {
      const { voters, highWatermark } = await client.admin.describeQuorum()
      return voters.every(({ logEndOffset }) => logEndOffset >= highWatermark)
    })
    await client.close()
  })

  it('elects a new leader after the leader of a partition was killed, and adds the restarted broker to the ISR', {
    timeout: TEST_TIMEOUT_MS,
  }, async () => {
    const name = uniqueName('led')
    const allBrokersClient = createClient(bootstrap())
    await allBrokersClient.admin.createTopics([{ name, partitionCount: 1, replicationFactor: 3 }])
    const readPartition = async (client: KafkaClient) => {
      const placement = await client.admin.describePlacement({ broker: 'any' }).catch(nullIfUnavailable)
      return placement?.topics.get(name)?.partitions[0] ?? null
    }
    await waitUntil(async () => ((await readPartition(allBrokersClient))?.leaderId ?? -1) >= 0)
    const oldLeaderId = (await readPartition(allBrokersClient))?.leaderId ?? -1
    const followers = cluster().supervisor.brokers.filter(({ nodeId }) => nodeId !== oldLeaderId)
    const client = createClient(followers.map(({ port }) => `127.0.0.1:${port}`).join(','))
    await cluster().supervisor.act(oldLeaderId, 'kill')
    await waitUntil(async () => {
      const currentState = await readPartition(client)
      return currentState !== null && currentState.leaderId >= 0 && currentState.leaderId !== oldLeaderId
    })
    const producer = client.producer()
    await expect(producer.send({ topic: name, key: null, value: Buffer.from('x') })).resolves.toMatchObject({
      offset: 0,
    })
    await producer.close()
    await cluster().supervisor.act(oldLeaderId, 'start')
    await waitUntil(async () => (await readPartition(client))?.inSyncReplicas.length === 3)
    await client.close()
    await allBrokersClient.close()
  })
})

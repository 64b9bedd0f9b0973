import { expect, it } from 'vitest'
import { describeConfigs } from '../../protocol/generated/describe-configs.ts'
import { FakeBroker } from '../../testing/fake-broker.ts'
import { createTestClient, serveMetadata } from '../testing/client-fixture.ts'
import type { ThrottleSetting } from './storage-types.ts'

const TOPIC_CONFIG_SOURCE = 1

it('throttles the current and the added replicas of a reassignment, and keeps earlier throttles', async () => {
  const brokers = [1, 2].map((brokerId) => new FakeBroker({ brokerId }))
  serveMetadata(brokers, { t: [1, 1] })
  const config = {
    name: 'follower.replication.throttled.replicas',
    value: '5:7',
    configSource: TOPIC_CONFIG_SOURCE,
    readOnly: false,
    isSensitive: false,
    synonyms: [],
  }
  for (const broker of brokers) {
    broker.on(describeConfigs, ({ resources }) => ({
      results: resources.map(({ resourceType, resourceName }) => ({
        errorCode: 0,
        resourceType,
        resourceName,
        configs: resourceName === 't' ? [config] : [],
      })),
    }))
  }
  const { client, runWithClock } = createTestClient(brokers)
  const reassignments = [
    { topic: 't', partition: 0, replicas: [2] },
    { topic: 't', partition: 1, replicas: [1] },
  ]
  const plan = await runWithClock(client.admin.planThrottles({ reassignments, bytesPerSecond: 100 }))
  const format = ({ resource, name, value }: ThrottleSetting) => `${resource.name} ${name}=${value}`
  expect(plan.throttled.map(format)).toEqual([
    't leader.replication.throttled.replicas=0:1',
    't follower.replication.throttled.replicas=5:7,0:2',
    '1 leader.replication.throttled.rate=100',
    '1 follower.replication.throttled.rate=100',
    '2 leader.replication.throttled.rate=100',
    '2 follower.replication.throttled.rate=100',
  ])
  expect(plan.previous.map(({ value }) => value)).toEqual([null, '5:7', null, null, null, null])
  await client.close()
})

/** Starts a cluster with the value 2^63-1 for every config of type LONG. */
import { describe, expect, it } from 'vitest'
import { describeConfigs } from '#broker/protocol/generated/describe-configs'
import { brokerConfigs } from '#broker/server/config/broker-configs'
import { type ConfigCatalogue, MAX_LONG } from '#broker/server/config/definition'
import { topicConfigs } from '#broker/server/config/topic-configs'
import { createRecord, createTopic, responseErrorName, sendFetch, sendProduce } from '../clients/raw-calls.ts'
import { RawClient } from '../clients/raw-client.ts'
import { useCluster } from '../clients/wire-cluster.ts'

const maxBrokerConfigs = longConfigsAtMaximum(brokerConfigs)
const maxTopicConfigs = longConfigsAtMaximum(topicConfigs)

const { bootstrap, cluster } = useCluster({ brokers: 1, configs: maxBrokerConfigs })

describe('a cluster with the maximum value for every LONG config', () => {
  it('accepts records, and returns the exact config values', async () => {
    expect(Object.keys(maxBrokerConfigs).length).toBeGreaterThan(10)
    expect(Object.keys(maxTopicConfigs).length).toBeGreaterThan(8)
    const client = await RawClient.connect(bootstrap())
    const configs = { ...maxTopicConfigs, 'cleanup.policy': 'compact,delete' }
    const topic = await createTopic(client, 'no-limits', { configs })
    for (const timestampMs of [0, Date.now(), 1_700_000_000_000_000_000n]) {
      const records = [{ ...createRecord('v', 'k'), timestampMs }]
      expect(responseErrorName(await sendProduce(client, topic, { records }))).toBe('NONE')
    }
    expect((await sendFetch(client, topic, 0)).highWatermark).toBe(3)
    const resources = [
      { resourceType: 2, resourceName: topic.name, configurationKeys: Object.keys(maxTopicConfigs) },
      { resourceType: 4, resourceName: '1', configurationKeys: Object.keys(maxBrokerConfigs) },
    ]
    const { results } = await client.call(describeConfigs, { resources }, 4)
    for (const { configs: descriptions } of results) {
      expect(descriptions.filter(({ value }) => value !== MAX_LONG)).toEqual([])
      expect(descriptions.length).toBeGreaterThan(0)
    }
    await cluster().supervisor.act(1, 'restart')
    const newClient = await RawClient.connect(bootstrap())
    expect((await sendFetch(newClient, topic, 0)).logStartOffset).toBe(0)
    client.close()
    newClient.close()
  })
})

/** Maps the name of every LONG config that accepts 2^63-1 to that value. */
function longConfigsAtMaximum(catalogue: ConfigCatalogue): Record<string, string> {
  const longConfigs = [...catalogue.values()].filter(
    ({ type, findProblem }) => type === 'LONG' && findProblem(MAX_LONG) === null,
  )
  return Object.fromEntries(longConfigs.map(({ name }) => [name, MAX_LONG]))
}

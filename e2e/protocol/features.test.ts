/**
 * Tests feature levels on a running cluster: a client updates them, brokers report them, and transactional producers
 * use the protocol that `transaction.version` selects. With Kafka's jars in LOUPE_KAFKA_CLASSPATH,
 * `kafka-features` is tested too.
 */
import { spawnSync } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import { KafkaClient } from '#broker/client'
import { updateFeatures } from '#broker/protocol/generated/update-features'
import { errorNameOf } from '#broker/protocol/kafka-error'
import { systemRuntime } from '#broker/system'
import { nullIfUnavailable } from '#broker/testing/retry-on'
import { scaleTimeout } from '#broker/testing/time-limits'
import { JAVA_FLAGS, REQUIRES_JAVA } from '../clients/external-clients.ts'
import { uniqueName, useCluster } from '../clients/wire-cluster.ts'

const { bootstrap, cluster } = useCluster({ brokers: 2, controllers: 1, profile: 'fast' })
const POLL_OPTIONS = { timeout: scaleTimeout(15_000), interval: 20 }

const UPGRADE = 1
const SAFE_DOWNGRADE = 2

const createClient = () =>
  new KafkaClient({
    bootstrapServers: bootstrap().split(','),
    clientId: 'features',
    runtime: systemRuntime,
  })

async function withClient<Result>(use: (client: KafkaClient) => Promise<Result>): Promise<Result> {
  const client = createClient()
  try {
    return await use(client)
  } finally {
    await client.close()
  }
}

const readFeatureLevel = (name: string) =>
  withClient(async ({ admin }) => {
    const { features } = await admin.describeQuorum()
    return features.find((feature) => feature.name === name)?.level
  })

async function updateFeatureLevel(name: string, level: number, upgradeType: number): Promise<string> {
  const response = await withClient((client) =>
    client.send(
      updateFeatures,
      { timeoutMs: 5_000, featureUpdates: [{ feature: name, maxVersionLevel: level, upgradeType }] },
      { broker: 'any' },
    ),
  )
  return errorNameOf(response.errorCode)
}

/**
 * Runs three transactions (commit, abort, commit). Returns the values that a `read_committed` consumer reads, and the
 * producer epoch after each transaction.
 */
async function runTransactions(topic: string): Promise<{ values: string[]; epochs: number[] }> {
  return withClient(async (client) => {
    const id = uniqueName('tx')
    const producer = client.transactionalProducer({ transactionalId: id })
    const epochs: number[] = []
    for (const [value, outcome] of [
      ['kept', 'commit'],
      ['dropped', 'abort'],
      ['last', 'commit'],
    ] as const) {
      await producer.begin()
      await producer.send({ topic, partition: 0, key: null, value: Buffer.from(value) })
      if (outcome === 'commit') await producer.commit()
      else await producer.abort()
      const { transactions } = await client.admin.listTransactions()
      epochs.push(transactions.find(({ transactionalId }) => transactionalId === id)?.producerEpoch ?? -1)
    }
    await producer.close()
    const consumer = client.consumer({ isolation: 'readCommitted' })
    const values: string[] = []
    consumer.assign([{ topic, partition: 0, offset: 0 }])
    while (values.length < 2) {
      for (const { value } of await consumer.poll({ timeoutMs: 5_000 })) values.push(String(value))
    }
    await consumer.close()
    return { values, epochs }
  })
}

describe('a cluster with feature levels', () => {
  it('starts with the latest supported feature levels', async () => {
    expect(await readFeatureLevel('metadata.version')).toBe(33)
    expect(await readFeatureLevel('transaction.version')).toBe(2)
  })

  it.each([
    // With levels 0 and 1, the epoch changes only when the producer requests a new epoch after an abort.
    [0, SAFE_DOWNGRADE, [0, 0, 1]],
    [1, UPGRADE, [0, 0, 1]],
    [2, UPGRADE, [1, 2, 3]],
  ])('supports transactions with transaction.version %i', async (level, upgradeType, epochs) => {
    expect(await updateFeatureLevel('transaction.version', level, upgradeType)).toBe('NONE')
    await expect.poll(() => readFeatureLevel('transaction.version'), POLL_OPTIONS).toBe(level)
    const topic = uniqueName('levels')
    await withClient(({ admin }) =>
      admin.createTopics([{ name: topic, partitionCount: 1, replicationFactor: 2 }]),
    )
    expect(await runTransactions(topic)).toEqual({ values: ['kept', 'last'], epochs })
  })

  it('keeps the feature levels, including level 0 (disabled), after the controller restarts', async () => {
    expect(await updateFeatureLevel('share.version', 0, SAFE_DOWNGRADE)).toBe('NONE')
    await cluster().supervisor.act(101, 'restart')
    await expect.poll(() => readFeatureLevel('share.version').catch(nullIfUnavailable), POLL_OPTIONS).toBe(0)
    expect(await readFeatureLevel('group.version')).toBe(1)
    expect(await updateFeatureLevel('share.version', 1, UPGRADE)).toBe('NONE')
  })

  it('lets the kafka-features tool describe and update the levels', {
    ...REQUIRES_JAVA,
    timeout: scaleTimeout(60_000),
  }, () => {
    const runFeaturesTool = (...args: string[]) => {
      const { stdout, status } = spawnSync(
        'java',
        [...JAVA_FLAGS, 'org.apache.kafka.tools.FeatureCommand', '--bootstrap-server', bootstrap(), ...args],
        { encoding: 'utf8' },
      )
      return { text: stdout, status }
    }
    expect(runFeaturesTool('describe').text).toMatch(/metadata\.version.*FinalizedVersionLevel: 4\.4/)
    expect(runFeaturesTool('downgrade', '--feature', 'transaction.version=1').status).toBe(0)
    expect(runFeaturesTool('describe').text).toMatch(/transaction\.version.*FinalizedVersionLevel: 1/)
    expect(runFeaturesTool('upgrade', '--feature', 'transaction.version=2').status).toBe(0)
    const rejection = runFeaturesTool('upgrade', '--feature', 'transaction.version=9')
    expect(rejection.status).toBe(1)
    expect(rejection.text).toContain('only supports versions 0-2')
  })
})

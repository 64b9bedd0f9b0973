/** Tests the first write to `_schemas`, which creates the topic. */
import { expect, it, onTestFinished, vi } from 'vitest'
import { silentLogger } from '../../base/logger.ts'
import { KafkaClient, systemRuntime } from '../../index.ts'
import { startTestCluster } from '../../testing/start-test-cluster.ts'
import { SCHEMAS_TOPIC, SchemaLog } from './schema-log.ts'

it('writes the first change in one attempt if a broker does not know the new topic yet', async () => {
  const cluster = await startTestCluster({ brokers: 1 })
  onTestFinished(() => cluster.stop())
  const options = { bootstrapServers: cluster.bootstrap.split(','), runtime: systemRuntime }
  const client = new KafkaClient({ ...options, clientId: 'test' })
  const staleMetadata = await client.metadata({ topics: [SCHEMAS_TOPIC] })
  await client.close()
  expect(staleMetadata.topics.get(SCHEMAS_TOPIC)?.error?.errorName).toBe('UNKNOWN_TOPIC_OR_PARTITION')
  const metadata = vi.spyOn(KafkaClient.prototype, 'metadata').mockResolvedValueOnce(staleMetadata)
  onTestFinished(() => metadata.mockRestore())
  const schemaLog = new SchemaLog({ ...options, logger: silentLogger })
  onTestFinished(() => schemaLog.stop())

  const computeChanges = vi.fn(() => ({
    result: null,
    changes: [{ type: 'mode', subject: null, value: 'READONLY' } as const],
  }))
  await schemaLog.write(computeChanges)

  expect(schemaLog.state.mode(null)).toBe('READONLY')
  expect(computeChanges).toHaveBeenCalledOnce()
})

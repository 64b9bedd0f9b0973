/** Tests the first write to `_schemas`, which creates the topic, and writes that share a transaction. */
import { expect, it, onTestFinished, vi } from 'vitest'
import { silentLogger } from '../../base/logger.ts'
import { MIB } from '../../base/units.ts'
import { KafkaClient } from '../../client/index.ts'
import { systemRuntime } from '../../system/index.ts'
import { startTestCluster } from '../../testing/start-test-cluster.ts'
import { RegistryError } from './registry-error.ts'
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

it('commits concurrent versions together, shows none before, and fails only the writes that are at fault', async () => {
  const cluster = await startTestCluster({ brokers: 1 })
  onTestFinished(() => cluster.stop())
  const options = { bootstrapServers: cluster.bootstrap.split(','), runtime: systemRuntime }
  const schemaLog = new SchemaLog({ ...options, logger: silentLogger })
  onTestFinished(() => schemaLog.stop())
  const { state } = schemaLog
  const nextIdsBeforeCommit = new Set<number>()
  const add = (schema = '"int"') =>
    schemaLog
      .write(() => {
        queueMicrotask(() => nextIdsBeforeCommit.add(state.nextId('.')))
        if (schema === '') throw new RegistryError(42201, 'Empty')
        const place = { subject: 'a', version: state.nextVersion('a') }
        const value = {
          ...place,
          id: state.nextId('.'),
          schema,
          schemaType: 'AVRO' as const,
          references: [],
          metadata: null,
          ruleSet: null,
          deleted: false,
        }
        return { result: value.id, changes: [{ type: 'schema', ...place, value }] }
      })
      .catch(String)

  expect(await Promise.all([add(), add(''), add(), add()])).toEqual([
    1,
    expect.stringContaining('Empty'),
    2,
    3,
  ])
  expect([...nextIdsBeforeCommit]).toEqual([1])

  expect(await Promise.all([add(), add('x'.repeat(9 * MIB)), add()])).toEqual([
    4,
    expect.stringContaining('max.message.bytes'),
    5,
  ])
  expect(state.versions('a', { withDeleted: true }).map(({ version, id }) => [version, id])).toEqual(
    [1, 2, 3, 4, 5].map((number) => [number, number]),
  )
})

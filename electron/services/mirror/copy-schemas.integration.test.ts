import { expect, it, onTestFinished } from 'vitest'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { openRegistry } from '../../engines/decode/open-registry.ts'
import { copySchemas } from './copy-schemas.ts'

async function startRegistry() {
  const cluster = await startTestCluster({ brokers: 1, port: 0, schemaRegistry: true })
  onTestFinished(() => cluster.stop())
  return openRegistry({ url: cluster.schemaRegistry ?? '', authorization: null })
}

const record = (name: string, type: string) =>
  ({ type: 'AVRO', text: JSON.stringify({ type: 'record', name, fields: [{ name: 'a', type }] }) }) as const

it('copies schemas with their ids and references, and refuses an id that is taken', async () => {
  const [source, target] = await Promise.all([startRegistry(), startRegistry()])
  await target.register('own', record('Own', 'int'))
  const taken = await source.register('other', record('Other', 'int'))
  await source.register('money', record('Money', 'long'))
  const { id } = await source.register('orders-value', {
    ...record('Order', 'Money'),
    references: [{ name: 'Money', subject: 'money', version: 1 }],
  })
  await expect(copySchemas([id, taken.id], { source, target }, systemRuntime)).rejects.toMatchObject({
    code: 'invalid-input',
    message: expect.stringContaining('id 1.'),
  })
  expect(await copySchemas([id], { source, target }, systemRuntime)).toEqual({
    versionCount: 2,
    caveats: [],
  })
  expect(await target.fetchSchema(id)).toEqual(await source.fetchSchema(id))
  expect(await copySchemas([id], { source, target }, systemRuntime)).toEqual({
    versionCount: 0,
    caveats: [],
  })
  expect((await target.register('money', record('Money', 'double'))).id).toBeGreaterThan(id)
})

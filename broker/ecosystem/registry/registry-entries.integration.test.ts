import { expect, it, onTestFinished } from 'vitest'
import { startTestCluster } from '../../testing/start-test-cluster.ts'
import { createTemporaryFolder } from '../../testing/temporary-folder.ts'

const KEKS = '/dek-registry/v1/keks'
const KEK = { name: 'k', kmsType: 'local-kms', kmsKeyId: 'own' }
const associate = (resourceId: string, more: object) => ({
  resourceId,
  resourceName: 't',
  resourceNamespace: 'c',
  associations: [{ subject: 's', ...more }],
})

it('protects keys and associations, and keeps them over a restart', async () => {
  const dataDir = createTemporaryFolder()
  const start = () => startTestCluster({ brokers: 1, port: 0, schemaRegistry: true, dataDir })
  let cluster = await start()
  onTestFinished(() => cluster.stop())
  const call = async (line: string, status: number, body?: object) => {
    const [method = '', route] = line.split(' ')
    const response = await fetch(`${cluster.schemaRegistry}${route}`, {
      method,
      headers: { 'content-type': 'application/json' },
      body: body ? JSON.stringify(body) : null,
    })
    expect([line, response.status]).toEqual([line, status])
    return status === 204 ? null : response.json()
  }
  await call(`POST ${KEKS}`, 422, { ...KEK, shared: true })
  await call(`POST ${KEKS}/k/deks/s`, 404, { encryptedKeyMaterial: 'a' })
  await call(`POST ${KEKS}`, 200, KEK)
  await call(`POST ${KEKS}/k/deks`, 200, { subject: 's', version: 2, encryptedKeyMaterial: 'b' })
  await call(`POST ${KEKS}/k/deks/s`, 200, { encryptedKeyMaterial: 'a' })
  await call(`DELETE ${KEKS}/k`, 422)
  await call(`DELETE ${KEKS}/k/deks/s?permanent=true`, 422)
  await call(`DELETE ${KEKS}/k/deks/s`, 204)
  await call(`POST ${KEKS}/k/deks/s`, 409, { encryptedKeyMaterial: 'c' })
  await call('POST /associations', 404, associate('1', {}))
  await call(
    'POST /associations',
    200,
    associate('1', { lifecycle: 'STRONG', frozen: true, schema: { schema: '"int"' } }),
  )
  await cluster.stop()
  cluster = await start()
  await call(`GET ${KEKS}/k/deks/s`, 404)
  await call(`POST ${KEKS}/k/deks/s/undelete`, 204)
  expect(await call(`GET ${KEKS}/k/deks/s/versions/-1`, 200)).toMatchObject({ encryptedKeyMaterial: 'b' })
  await call(`GET ${KEKS}/k/deks/s?algorithm=AES256_SIV`, 404)
  expect(await call('GET /associations/resources/-/t', 200)).toMatchObject([{ subject: 's' }])
  for (const rest of ['other/t', 'c/t?associationType=key'])
    expect(await call(`GET /associations/resources/${rest}`, 200)).toEqual([])
  await call('POST /associations', 409, associate('2', {}))
  await call('PUT /associations', 409, associate('1', {}))
  await call('POST /subjects/s/versions', 422, { schema: '"long"' })
  await call('DELETE /subjects/s', 409)
  await call('DELETE /associations/resources/1?cascadeLifecycle=true', 204)
  expect(await call('GET /subjects', 200)).toEqual([])
})

/** Tests schema, compatibility and mode changes against a real schema registry. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import type { HostedService } from '#broker/ecosystem/service'
import type { RunningCluster } from '#broker/launch'
import { startRegistry } from '#broker/launch/start-services'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import type { ChangeResult, ClusterChange } from '#contract/kafka/changes'
import { ConnectionId } from '#contract/values'
import { StagedChangesStore } from '../../../store/staged-changes-store.ts'
import {
  createConnections,
  PLAINTEXT_SETTINGS,
  saveConnection,
} from '../../../testing/connections-fixture.ts'
import { createChangesService } from '../changes-service.ts'

const dataDirectory = createTemporaryFolder()
const context = () => ({ signal: new AbortController().signal })
const connections = createConnections(dataDirectory)
const service = createChangesService(connections, {
  plans: new StagedChangesStore(dataDirectory, silentLogger),
  clock: systemRuntime.clock,
  // `mcp.integration.test.ts` has the real check.
  runners: { checkSchema: async () => ({ type: 'invalid', message: 'not checked', position: null }) },
})

let cluster: RunningCluster
let registry: HostedService
let connectionId: ConnectionId

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1 })
  registry = await startRegistry({ bootstrapServers: cluster.bootstrap.split(','), port: 0 })
  const savedProfile = await connections.service.save(
    {
      name: 'with registry',
      bootstrapServers: cluster.bootstrap,
      color: 1,
      environment: 'development',
      guard: 'open',
      ...PLAINTEXT_SETTINGS,
      schemaRegistry: registry.url,
    },
    context(),
  )
  connectionId = ConnectionId.parse(savedProfile.id)
})
afterAll(async () => {
  await connections.dispose()
  await registry.stop()
  await cluster.stop()
})

/** Returns a change that registers an Avro record schema with one `int` field for each name in `fields`. */
const registerSchemaChange = (subject: string, fields: readonly string[]): ClusterChange => {
  const text = JSON.stringify({
    type: 'record',
    name: 'Order',
    fields: fields.map((name) => ({ name, type: 'int' })),
  })
  return { type: 'registerSchema', subject, schema: { type: 'AVRO', text, references: [] } }
}

const preview = async (change: ClusterChange) =>
  (await service.preview({ connectionId, changes: [change] }, context()))[0]

async function apply(...changes: readonly ClusterChange[]): Promise<readonly ChangeResult[]> {
  return service.apply({ connectionId, changes: changes.map((change) => ({ change })) }, context())
}

async function fetchVersions(subject: string): Promise<unknown> {
  return (await fetch(`${registry.url}/subjects/${encodeURIComponent(subject)}/versions`)).json()
}

describe('schema registry changes', () => {
  it('say so if the check for misread data has failed', async () => {
    await apply(registerSchemaChange('unchecked', ['id', 'total']))
    expect((await preview(registerSchemaChange('unchecked', ['id'])))?.caveats).toMatchObject([
      { code: 'risk', message: expect.stringMatching(/^unchecked: /) },
    ])
  })

  it('register, delete and restore versions', async () => {
    const subject = 'shop/orders-värde'
    const firstRegistration = registerSchemaChange(subject, ['id', 'total'])
    await expect(preview(firstRegistration)).resolves.toMatchObject({
      before: null,
      after: 'version 1',
      problem: null,
    })
    const [registrationResult] = await apply(firstRegistration)
    const deletion = { type: 'deleteSchema', subject, version: 1, isPermanent: false } as const
    expect(registrationResult).toMatchObject({ state: 'done', undo: deletion })
    await expect(preview(firstRegistration)).resolves.toMatchObject({
      problem: 'Version 1 already has this schema.',
    })
    const [deletionResult] = await apply(deletion)
    const restoration: ClusterChange = { type: 'restoreSchema', subject, versions: [1] }
    expect(deletionResult).toMatchObject({ state: 'done', undo: restoration })
    await expect(preview(deletion)).resolves.toMatchObject({
      problem: `Version 1 of ${subject} is already deleted.`,
    })
    await expect(apply(restoration)).resolves.toMatchObject([{ state: 'done' }])
    await expect(fetchVersions(subject)).resolves.toEqual([2])
  })

  it('explain why a schema is incompatible, and accept it after the compatibility level is relaxed', async () => {
    const subject = 'carts-value'
    await apply(registerSchemaChange(subject, ['id']))
    const incompatibleRegistration = registerSchemaChange(subject, ['id', 'total'])
    await expect(preview(incompatibleRegistration)).resolves.toMatchObject({
      problem: expect.stringContaining('total'),
    })
    const levelChange = { type: 'schemaCompatibility', subject, level: 'NONE' } as const
    await expect(preview(levelChange)).resolves.toMatchObject({ before: 'default, BACKWARD', after: 'NONE' })
    const [levelChangeResult] = await apply(levelChange)
    expect(levelChangeResult).toMatchObject({ state: 'done', undo: { ...levelChange, level: null } })
    await expect(apply(incompatibleRegistration)).resolves.toMatchObject([{ state: 'done', error: null }])
    await expect(apply({ ...levelChange, level: null })).resolves.toMatchObject([
      { state: 'done', undo: levelChange },
    ])
  })

  it('register an incompatible schema if an earlier change in the same plan relaxes the compatibility level', async () => {
    const subject = 'planned-value'
    await apply(registerSchemaChange(subject, ['id']))
    const levelChange = { type: 'schemaCompatibility', subject, level: 'NONE' } as const
    await expect(apply(levelChange, registerSchemaChange(subject, ['id', 'total']))).resolves.toMatchObject([
      { state: 'done' },
      { state: 'done', undo: { type: 'deleteSchema', version: 2 } },
    ])
  })

  it('make a subject read-only, and refuse to delete versions that other schemas reference', async () => {
    const subject = 'address'
    await apply(registerSchemaChange(subject, ['zip']))
    const references = [{ name: 'Order', subject, version: 1 }]
    const text = '{"type":"record","name":"Customer","fields":[{"name":"home","type":"Order"}]}'
    const schema = { type: 'AVRO', text, references } as const
    await apply({ type: 'registerSchema', subject: 'customer', schema: { ...schema, references } })
    const deletion = { type: 'deleteSchema', subject, version: null, isPermanent: false } as const
    await expect(preview(deletion)).resolves.toMatchObject({
      problem: expect.stringMatching(/version 1: id \d+\.$/),
    })
    const modeChange = { type: 'schemaMode', subject, mode: 'READONLY' } as const
    await expect(preview(modeChange)).resolves.toMatchObject({
      before: 'default, READWRITE',
      after: 'READONLY',
    })
    await expect(apply(modeChange)).resolves.toMatchObject([
      { state: 'done', undo: { ...modeChange, mode: null } },
    ])
    await expect(apply(registerSchemaChange(subject, []))).resolves.toMatchObject([
      { state: 'failed', error: expect.stringContaining('read-only') },
    ])
    await expect(apply({ ...modeChange, mode: null })).resolves.toMatchObject([{ state: 'done' }])
  })

  it('delete a subject permanently only after a soft delete', async () => {
    const subject = 'old-value'
    await apply(registerSchemaChange(subject, ['id']))
    const permanentDeletion = { type: 'deleteSchema', subject, version: null, isPermanent: true } as const
    await expect(apply(permanentDeletion)).resolves.toMatchObject([
      {
        state: 'failed',
        error: expect.stringMatching(`${subject} .*active`),
      },
    ])
    await apply({ ...permanentDeletion, isPermanent: false })
    await expect(apply(permanentDeletion)).resolves.toMatchObject([{ state: 'done', undo: null }])
    await expect(preview(permanentDeletion)).resolves.toMatchObject({
      problem: `Subject ${subject} does not exist.`,
    })
  })

  it('report that the connection has no schema registry, and do not block other kinds of changes', async () => {
    const connectionWithoutRegistry = await saveConnection(connections, cluster.bootstrap)
    await connections
      .client(connectionWithoutRegistry)
      .admin.createTopics([{ name: 'carts', partitionCount: 1, replicationFactor: 1 }])
    const changes = [
      registerSchemaChange('orders-value', ['id']),
      { type: 'deleteTopic', topic: 'carts' } as const,
    ]
    await expect(
      service.preview({ connectionId: connectionWithoutRegistry, changes }, context()),
    ).resolves.toMatchObject([{ problem: expect.stringContaining('no schema registry') }, { problem: null }])
  })
})

/**
 * Tests ACLs, SCRAM users and quotas on a secured cluster, and checks that Loupe's authorization decisions match the
 * broker's.
 */

import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import type { RunningCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { type GuardMode, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import type { Acl } from '#contract/kafka/acls'
import type { ClusterChange } from '#contract/kafka/changes'
import { ConnectionId } from '#contract/values'
import { protectServices } from '../../electron/engines/change/write-protection.ts'
import type { NewActivityEntry } from '../../electron/engines/cluster/view/cluster-access.ts'
import { createAclsService } from '../../electron/services/acls/acls-service.ts'
import { createChangesService } from '../../electron/services/changes/changes-service.ts'
import { createQuotasService } from '../../electron/services/quotas/quotas-service.ts'
import { createUsersService } from '../../electron/services/users/users-service.ts'
import { StagedChangesStore } from '../../electron/store/staged-changes-store.ts'
import { createConnections, PLAINTEXT_SETTINGS } from '../../electron/testing/connections-fixture.ts'

const dataDirectory = createTemporaryFolder()
const activityEntries: NewActivityEntry[] = []
const connections = createConnections(dataDirectory, (entry) => activityEntries.push(entry))
const context = () => ({ signal: new AbortController().signal })
const aclsService = createAclsService(connections)
const changesService = protectServices(connections, {
  changes: createChangesService(connections, {
    plans: new StagedChangesStore(dataDirectory, silentLogger),
    clock: systemRuntime.clock,
  }),
}).changes

let cluster: RunningCluster
let adminConnectionId: ConnectionId
/** A connection without a client certificate. Its principal is `User:ANONYMOUS`. */
let anonymousConnectionId: ConnectionId

async function saveConnection(
  name: string,
  settings: Partial<Parameters<typeof connections.service.save>[0]>,
  guard: GuardMode = 'open',
): Promise<ConnectionId> {
  const savedProfile = await connections.service.save(
    {
      name,
      bootstrapServers: cluster.bootstrap,
      color: 1,
      environment: 'production',
      guard,
      ...PLAINTEXT_SETTINGS,
      ...settings,
    },
    context(),
  )
  return ConnectionId.parse(savedProfile.id)
}

beforeAll(async () => {
  cluster = await startTestCluster({
    brokers: 1,
    security: 'sasl_ssl',
    listeners: [{ name: 'CERTIFICATE', protocol: 'SSL' }],
    configs: { 'ssl.client.auth': 'requested' },
  })
  if (cluster.client === undefined) throw new TypeError('the cluster is secured')
  const { authority, username, password } = cluster.client
  const security = { ...NO_CONNECTION_SECURITY, trustStore: authority }
  adminConnectionId = await saveConnection('admin', {
    security: { ...security, protocol: 'SASL_SSL', mechanism: 'SCRAM-SHA-512', username },
    secrets: { password },
  })
  anonymousConnectionId = await saveConnection('anonymous', {
    bootstrapServers: cluster.listeners['CERTIFICATE'] ?? '',
    security: { ...security, protocol: 'SSL' },
  })
})
afterAll(async () => {
  await connections.dispose()
  await cluster.stop()
})

const acl = (overrides: Partial<Acl>): Acl => ({
  principal: 'User:ANONYMOUS',
  host: '*',
  permission: 'ALLOW',
  operation: 'DESCRIBE',
  resourceType: 'TOPIC',
  pattern: 'PREFIXED',
  resourceName: 'orders',
  ...overrides,
})
const clusterAcl = acl({ resourceType: 'CLUSTER', pattern: 'LITERAL', resourceName: 'kafka-cluster' })

const listAcls = (connectionId: ConnectionId) => aclsService.list({ connectionId }, context())
const apply = (...changesToApply: readonly ClusterChange[]) =>
  changesService.apply(
    { connectionId: adminConnectionId, changes: changesToApply.map((change) => ({ change })) },
    context(),
  )

describe('the list of ACLs', () => {
  it('contains the ACLs, the super users and the value of `allow.everyone.if.no.acl.found`', async () => {
    await apply({ type: 'createAcl', acl: acl({ permission: 'DENY' }) })
    expect(await listAcls(adminConnectionId)).toEqual({
      state: 'listed',
      acls: [acl({ permission: 'DENY' })],
      caveats: [],
      superUsers: ['User:admin'],
      allowsWithoutAcl: false,
    })
    await apply({ type: 'deleteAcl', acl: acl({ permission: 'DENY' }) })
  })

  it('requires the Describe permission on the cluster', async () => {
    expect(await listAcls(anonymousConnectionId)).toEqual({ state: 'denied' })
    await apply({ type: 'createAcl', acl: clusterAcl })
    // Poll, because the new ACL takes effect only after the broker has fetched it from the controller.
    await expect
      .poll(() => listAcls(anonymousConnectionId))
      .toMatchObject({ acls: [clusterAcl], superUsers: null })
    await apply({ type: 'deleteAcl', acl: clusterAcl })
  })

  it('has the state `no-authorizer` if the cluster has no authorizer', async () => {
    const unsecuredCluster = await startTestCluster({ brokers: 1 })
    try {
      const id = await saveConnection('open', { bootstrapServers: unsecuredCluster.bootstrap })
      expect(await listAcls(id)).toEqual({ state: 'no-authorizer' })
      const [preview] = await changesService.preview(
        { connectionId: id, changes: [{ type: 'createAcl', acl: clusterAcl }] },
        context(),
      )
      expect(preview?.problem).toMatch(/No authorizer is configured/)
    } finally {
      await unsecuredCluster.stop()
    }
  })
})

describe('ACL changes', () => {
  it('show the equivalent kafka-acls command, and can be undone', async () => {
    const creation = {
      type: 'createAcl',
      acl: acl({ operation: 'DESCRIBE_CONFIGS', host: '10.0.0.4' }),
    } as const
    const [preview] = await changesService.preview(
      { connectionId: adminConnectionId, changes: [creation] },
      context(),
    )
    expect(preview).toMatchObject({ before: null, after: 'Allow', problem: null })
    expect(preview?.command.replace(cluster.bootstrap, 'HOST')).toBe(
      'kafka-acls.sh --bootstrap-server HOST --command-config ./client.properties --add --allow-principal User:ANONYMOUS --allow-host 10.0.0.4 ' +
        '--operation DescribeConfigs --topic orders --resource-pattern-type prefixed',
    )
    const [creationResult] = await apply(creation)
    expect(creationResult).toMatchObject({ state: 'done', undo: { type: 'deleteAcl' } })
    await expect
      .poll(() => changesService.preview({ connectionId: adminConnectionId, changes: [creation] }, context()))
      .toMatchObject([{ before: 'Allow' }])
    expect(await apply(creation)).toMatchObject([{ error: expect.stringContaining('exists') }])
    const deletion = { type: 'deleteAcl', acl: creation.acl } as const
    expect(
      await changesService.preview({ connectionId: adminConnectionId, changes: [deletion] }, context()),
    ).toMatchObject([
      { property: 'DescribeConfigs on topics orders* from 10.0.0.4', before: 'Allow', after: 'none' },
    ])
    const [undoResult] = creationResult?.undo ? await apply(creationResult.undo) : []
    expect(undoResult).toMatchObject({ state: 'done', undo: creation })
    await expect.poll(() => listAcls(adminConnectionId)).toMatchObject({ acls: [] })
  })

  it('can create, delete and create the same ACL in one plan', async () => {
    const types = ['createAcl', 'deleteAcl', 'createAcl', 'deleteAcl'] as const
    const results = await apply(...types.map((type) => ({ type, acl: acl({ resourceName: 'stepped' }) })))
    expect(results.map(({ error }) => error)).toEqual([null, null, null, null])
    await expect.poll(() => listAcls(adminConnectionId)).toMatchObject({ acls: [] })
  })

  it('are all created, even if the first locks out the login', async () => {
    const own: Acl = { ...clusterAcl, operation: 'ALTER' }
    await apply({ type: 'createAcl', acl: own })
    await expect.poll(() => listAcls(anonymousConnectionId)).toMatchObject({ acls: [own] })
    const acls: Acl[] = [
      { ...own, permission: 'DENY' },
      ...['a', 'b', 'c'].map((resourceName) => acl({ resourceName })),
    ]
    const changes = acls.map((each) => ({ change: { type: 'createAcl', acl: each } as const }))
    const results = await changesService.apply({ connectionId: anonymousConnectionId, changes }, context())
    expect(results.map(({ error }) => error)).toEqual([null, null, null, null])
    await expect.poll(() => listAcls(adminConnectionId)).toHaveProperty('acls.length', 5)
    await apply(...[own, ...acls].map((each) => ({ type: 'deleteAcl', acl: each }) as const))
    await expect.poll(() => listAcls(adminConnectionId)).toMatchObject({ acls: [] })
  })

  it('require a confirmation on a protected connection', async () => {
    const { authority, username, password } = cluster.client ?? { authority: '', username: '', password: '' }
    const security = {
      ...NO_CONNECTION_SECURITY,
      protocol: 'SASL_SSL',
      mechanism: 'SCRAM-SHA-512',
      username,
      trustStore: authority,
    } as const
    const id = await saveConnection('typed', { security, secrets: { password } }, 'typed')
    const applyWithConfirmation = (confirmation: string) =>
      changesService.apply(
        { connectionId: id, changes: [{ change: { type: 'createAcl', acl: clusterAcl } }], confirmation },
        context(),
      )
    await expect((async () => applyWithConfirmation('User:other'))()).rejects.toMatchObject({
      code: 'confirmation-required',
    })
    expect(await listAcls(adminConnectionId)).toMatchObject({ acls: [] })
  })
})

it('makes the same authorization decisions as the broker', async () => {
  const { admin } = connections.client(adminConnectionId)
  await admin.createTopics(
    ['orders.eu', 'orders.us'].map((name) => ({ name, partitionCount: 1, replicationFactor: 1 })),
  )
  await apply(
    { type: 'createAcl', acl: acl({ operation: 'READ' }) },
    { type: 'createAcl', acl: acl({ permission: 'DENY', pattern: 'LITERAL', resourceName: 'orders.us' }) },
  )
  const checkDescribeAccess = async (resourceName: string) =>
    aclsService.checkAccess(
      {
        connectionId: adminConnectionId,
        question: {
          principal: 'User:ANONYMOUS',
          host: '127.0.0.1',
          operation: 'DESCRIBE',
          resourceType: 'TOPIC',
          resourceName,
        },
      },
      context(),
    )
  const listVisibleTopics = async () => [
    ...(
      await connections.client(anonymousConnectionId).metadata({ fresh: true, signal: context().signal })
    ).topics.keys(),
  ]
  await expect.poll(listVisibleTopics).toEqual(['orders.eu'])
  expect(await checkDescribeAccess('orders.eu')).toMatchObject({ isAllowed: true, decidedBy: 'allow' })
  expect(await checkDescribeAccess('orders.us')).toMatchObject({ isAllowed: false, decidedBy: 'deny' })
})

it('sets the password of a user, replaces it and deletes the user', async () => {
  const usersService = createUsersService(connections)
  const user = 'alice'
  const mechanism = 'SCRAM-SHA-256'
  let loginCount = 0
  const tryLogin = async (password: string) => {
    loginCount += 1
    const security = {
      ...NO_CONNECTION_SECURITY,
      protocol: 'SASL_SSL',
      mechanism,
      username: 'alice',
      trustStore: cluster.client?.authority ?? '',
    } as const
    const id = await saveConnection(`login ${loginCount}`, { security, secrets: { password } })
    return connections
      .client(id)
      .metadata({ signal: context().signal })
      .then(
        () => 'accepted',
        () => 'rejected',
      )
  }
  const listUserNames = async () =>
    (await usersService.list({ connectionId: adminConnectionId }, context()))?.map(({ name }) => name)

  const change = { type: 'setPassword', user, mechanism } as const
  await changesService.stage(
    { connectionId: adminConnectionId, changes: [{ ...change, password: 'first-secret' }] },
    context(),
  )
  expect(new StagedChangesStore(dataDirectory, silentLogger).get(adminConnectionId)).toEqual([change])
  expect(await apply(change)).toMatchObject([{ state: 'done', undo: { type: 'deleteUser', user } }])
  await expect.poll(() => tryLogin('first-secret')).toBe('accepted')
  expect(await usersService.list({ connectionId: adminConnectionId }, context())).toContainEqual({
    name: 'alice',
    mechanisms: [mechanism],
  })
  expect(await apply(change)).toMatchObject([{ error: expect.stringContaining('Enter the password again') }])
  await apply({ ...change, password: 'second-secret' })
  await expect.poll(() => tryLogin('first-secret')).toBe('rejected')
  expect(await tryLogin('second-secret')).toBe('accepted')

  await apply({ type: 'deleteUser', user })
  await expect.poll(listUserNames).not.toContain('alice')
  expect(await tryLogin('second-secret')).toBe('rejected')
  expect(activityEntries.filter(({ objectName }) => objectName === 'alice')).toHaveLength(4)
  expect(JSON.stringify(activityEntries)).not.toContain('-secret')
  expect(await usersService.list({ connectionId: anonymousConnectionId }, context())).toBeNull()
})

it('sets a quota and undoes the change', async () => {
  const listQuotas = async () =>
    (await createQuotasService(connections).list({ connectionId: adminConnectionId }, context())).entities
  const entity = { user: 'billing', 'client-id': null }
  const change = { type: 'quota', entity, quota: 'producer_byte_rate', value: 1_024 } as const
  const undo = { ...change, value: null }
  expect(await apply(change)).toMatchObject([{ state: 'done', undo }])
  expect(activityEntries.at(-1)?.command).toContain(
    '--entity-type users --entity-name billing --entity-type clients --entity-default --add-config producer_byte_rate=1024',
  )
  await expect.poll(listQuotas).toEqual([{ entity, values: { producer_byte_rate: 1_024 } }])
  expect(await apply({ ...change, entity: { ip: null } })).toMatchObject([{ state: 'failed' }])
  await apply(undo)
  await expect.poll(listQuotas).toEqual([])
})

it('names the missing permission when a call is denied', async () => {
  const name = 'guarded'
  await connections
    .client(adminConnectionId)
    .admin.createTopics([{ name, partitionCount: 1, replicationFactor: 1, configs: new Map() }])
  await apply({ type: 'createAcl', acl: acl({ resourceName: name }) })
  const client = connections.client(anonymousConnectionId)
  await expect.poll(async () => (await client.metadata({ fresh: true })).topics.has(name)).toBe(true)
  const [configs] = await client.admin.describeConfigs([{ type: 'topic', name }])
  expect(configs?.error?.message).toContain('DescribeConfigs on the topic')
  expect((await client.admin.deleteTopics([name]))[0]?.error?.message).toContain('Delete on the topic')
  await expect(client.admin.listQuotas()).rejects.toMatchObject({
    errorName: 'CLUSTER_AUTHORIZATION_FAILED',
    message: expect.stringMatching(/DescribeConfigs .*cluster/),
  })
  await expect(client.producer().send({ topic: name, key: null, value: null })).rejects.toMatchObject({
    errorName: 'TOPIC_AUTHORIZATION_FAILED',
    message: expect.stringMatching(/Write .*topic/),
  })
})

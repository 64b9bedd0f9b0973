/** Pruning and promoting must not lock a connection out. The brokers are real, and the token endpoint is a mock. */
import { once } from 'node:events'
import http from 'node:http'
import path from 'node:path'
import { UnsecuredJWT } from 'jose'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { z } from 'zod'
import type { RunningCluster } from '#broker/launch'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { scaleTimeout, WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { ConnectionInput, type ConnectionSecurity } from '#contract/app/connections'
import { listMessages } from '#contract/caveat'
import type { Acl } from '#contract/kafka/acls'
import { type ClusterChange, getChangedObjectName } from '#contract/kafka/changes'
import type { ObjectScope } from '#contract/kafka/config-files'
import { ConnectionId } from '#contract/values'
import { toLocalSettings } from '../../electron/cli/connection/select-connection.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import type { App } from '../../electron/wiring/create-app.ts'

const SCOPES: ObjectScope[] = [
  { kind: 'user', pattern: '*' },
  { kind: 'role', pattern: '*' },
]
const NAMES = ['User:*', 'User:ANONYMOUS', 'User:admin', 'User:robot', 'admins']
const context = { signal: new AbortController().signal }
const loupe = createCommandFixture()
const tokenServer = http.createServer((_, response) =>
  response.end(
    JSON.stringify({ access_token: new UnsecuredJWT({ sub: 'robot' }).setExpirationTime('1h').encode() }),
  ),
)
let app: App
let source: RunningCluster
let target: RunningCluster
let sourceId: ConnectionId
let adminId: ConnectionId
let connectionCount = 0

async function connect(
  cluster: RunningCluster,
  security: Partial<ConnectionSecurity> = {},
  bootstrapServers = cluster.bootstrap,
) {
  const { propertiesFile, password } = cluster.client ?? {}
  const settings = toLocalSettings({ bootstrapServers, schemaRegistry: null, propertiesFile })
  connectionCount += 1
  const input = ConnectionInput.parse({
    ...settings,
    security: { ...settings.security, ...security },
    secrets: { password, keyStorePassword: password },
    name: `connection ${connectionCount}`,
    color: 1,
    environment: 'staging',
    guard: 'open',
  })
  return ConnectionId.parse((await app.services.connections.save(input, context)).id)
}

function plan(connectionId: ConnectionId, prune = SCOPES, user = 'nobody') {
  const text = `{apiVersion: kafka.strimzi.io/v1, kind: KafkaUser, metadata: {name: ${user}}, spec: {}}`
  return app.services.configFiles.plan({ connectionId, files: [{ name: 'f', text }], prune }, context)
}

const listKept = (steps: readonly { change: ClusterChange | null }[]) =>
  NAMES.filter((name) => !steps.some(({ change }) => change && getChangedObjectName(change) === name))

/** Returns the warnings of the plan, and those of the comparison. */
async function expectKept(connectionId: ConnectionId, names: readonly string[]): Promise<string[]> {
  const { steps, caveats: ofPlan } = await plan(connectionId)
  const { differences, caveats: ofComparison } = await app.services.configFiles.compare(
    { sourceId, connectionId, scopes: SCOPES },
    context,
  )
  expect([listKept(steps), listKept(differences)]).toEqual([names, names])
  const changes = differences.flatMap(({ change }) => change ?? [])
  const previews = await app.services.changes.preview({ connectionId, changes }, context)
  return [
    listMessages([...ofPlan, ...steps.flatMap(({ preview }) => preview.caveats)]).join(),
    listMessages([...ofComparison, ...previews.flatMap(({ caveats }) => caveats)]).join(),
  ]
}

beforeAll(async () => {
  await once(tokenServer.listen(0, '127.0.0.1'), 'listening')
  source = await startTestCluster({ brokers: 1, security: 'sasl_plaintext' })
  target = await startTestCluster({
    brokers: 1,
    security: 'sasl_plaintext',
    listeners: [
      { name: 'CERTIFICATE', protocol: 'SSL' },
      { name: 'OPEN', protocol: 'PLAINTEXT' },
    ],
    configs: { 'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER' },
  })
  app = await loupe.startApp()
  sourceId = await connect(source)
  adminId = await connect(target)
  const allow = (user: string, fields: Partial<Acl> = {}): ClusterChange => ({
    type: 'createAcl',
    acl: {
      principal: `User:${user}`,
      resourceType: 'CLUSTER',
      resourceName: 'kafka-cluster',
      pattern: 'LITERAL',
      operation: 'ALL',
      host: '*',
      permission: 'ALLOW',
      ...fields,
    },
  })
  const changes: ClusterChange[] = [
    ...['admin', 'robot', 'ANONYMOUS'].map((user) => allow(user)),
    allow('*', { resourceType: 'TOPIC', resourceName: '*' }),
    {
      type: 'role',
      role: 'admins',
      definition: {
        permissions: { CLUSTER: ['ALTER'] },
        bindings: [{ principal: 'User:admin', patterns: {} }],
      },
    },
  ]
  const results = await app.services.changes.apply(
    { connectionId: adminId, changes: changes.map((change) => ({ change })) },
    context,
  )
  expect(results.flatMap(({ error }) => error ?? [])).toEqual([])
  await vi.waitFor(
    async () =>
      expect(await app.services.acls.list({ connectionId: adminId }, context)).toHaveProperty(
        'acls.length',
        changes.length,
      ),
    WAIT_TIMEOUT_MS,
  )
}, scaleTimeout(120_000))
afterAll(async () => {
  await app.dispose()
  await Promise.all([source.stop(), target.stop()])
  tokenServer.close()
  loupe.remove()
})

it.each(['admin.pem', 'admin.p12'])('keeps the ACLs and the role of the certificate in %s', async (name) => {
  const keyStore = path.join(path.dirname(target.client?.propertiesFile ?? ''), name)
  const id = await connect(target, { protocol: 'SSL', keyStore }, target.listeners?.['CERTIFICATE'])
  expect((await expectKept(id, ['User:admin', 'admins'])).join()).not.toContain('cannot reliably determine')
})

it('keeps the subject of an OAuth token, and not its client id', async () => {
  const { port } = z.object({ port: z.number() }).parse(tokenServer.address())
  const id = await connect(target, { mechanism: 'OAUTHBEARER', tokenUrl: `http://127.0.0.1:${port}` })
  expect((await expectKept(id, ['User:robot'])).join()).not.toContain('cannot reliably determine')
})

it('keeps ANONYMOUS for a connection without a login, and warns about the ACLs of all users', async () => {
  const id = await connect(target, { protocol: 'PLAINTEXT' }, target.listeners?.['OPEN'])
  for (const text of await expectKept(id, ['User:ANONYMOUS'])) expect(text).toMatch(/User:\*.*lock/)
})

it('warns if a file takes ACLs from the principal of the connection', async () => {
  expect(await plan(adminId, [], 'admin')).toMatchObject({
    steps: [
      {
        change: { type: 'deleteAcl' },
        preview: {
          caveats: expect.arrayContaining([
            expect.objectContaining({ message: expect.stringMatching(/User:admin.*lock/) }),
          ]),
        },
      },
    ],
    problems: [expect.stringContaining('could still log in')],
  })
})

it('warns if the brokers name principals in their own way, but only if access is removed', async () => {
  const custom = await startTestCluster({
    brokers: 1,
    security: 'sasl_plaintext',
    configs: { 'principal.builder.class': 'org.example.Builder' },
  })
  try {
    const connectionId = await connect(custom)
    const change = { type: 'setPassword', user: 'old', mechanism: 'SCRAM-SHA-512', password: 'x' } as const
    await app.services.changes.apply({ connectionId, changes: [{ change }] }, context)
    const warning = /cannot reliably determine.*org.example.Builder/
    await expect
      .poll(async () => listMessages((await plan(connectionId)).caveats).join(), { timeout: WAIT_TIMEOUT_MS })
      .toMatch(warning)
    expect(
      await app.services.configFiles.compare({ sourceId, connectionId, scopes: SCOPES }, context),
    ).toMatchObject({ caveats: [{ message: expect.stringMatching(warning) }] })
    expect((await plan(connectionId, [])).caveats).toEqual([])
  } finally {
    await custom.stop()
  }
})

it('says so if a connection may not read the broker configs', async () => {
  const change = {
    type: 'setPassword',
    user: 'guest',
    mechanism: 'SCRAM-SHA-512',
    password: source.client?.password,
  } as const
  await app.services.changes.apply({ connectionId: sourceId, changes: [{ change }] }, context)
  const connectionId = await connect(source, { username: change.user, mechanism: change.mechanism })
  await expect
    .poll(
      async () =>
        (await app.services.configFiles.compare({ sourceId, connectionId, scopes: [] }, context)).caveats
          .map(({ message }) => message)
          .join(),
      { timeout: WAIT_TIMEOUT_MS },
    )
    .toMatch(/Broker configs are left out.*CLUSTER_AUTHORIZATION_FAILED/)
})

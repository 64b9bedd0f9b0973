/** A secured cluster starts from files. It is then changed, compared with the local cluster of the app, and copied. */
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { scaleTimeout, WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { ConnectionInput, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { aclText } from '#contract/kafka/acls'
import { BalanceRequest } from '#contract/kafka/balancer'
import type { ClusterChange } from '#contract/kafka/changes'
import { fillPlaceholders, type ObjectScope } from '#contract/kafka/config-files'
import { ConnectionId, LOCAL_CONNECTION_ID as LOCAL } from '#contract/values'
import { DEFAULT_PACE, toReassignChange } from '#logic/changes/reassignment'
import { toLocalSettings } from '../../electron/cli/connection/select-connection.ts'
import { type RunningCluster, startCluster } from '../../electron/library.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import type { App } from '../../electron/wiring/create-app.ts'

const context = { signal: new AbortController().signal }
const loupe = createCommandFixture()
const file = path.join(loupe.dataDirectory, 'shop.yaml')
let app: App
let cluster: RunningCluster
let shop: ConnectionId

const resource = (kind: string, name: string, spec: object) =>
  `---\n${JSON.stringify({ apiVersion: kind.startsWith('Kafka') ? 'kafka.strimzi.io/v1' : 'loupe/v1', kind, metadata: { name }, spec })}\n`
const avro = (name: string, fields: Record<string, unknown>) =>
  JSON.stringify({
    type: 'record',
    name,
    fields: Object.entries(fields).map(([field, type]) => ({ name: field, type })),
  })
const role = (name: string, ...topics: string[]) =>
  resource('Role', name, { permissions: { topic: ['Read'] }, bindings: [{ principal: 'billing', topics }] })
const readExample = (page: string, kind: string) =>
  fs
    .readFileSync(path.join(import.meta.dirname, '../../docs', page), 'utf8')
    .split(/```(?:yaml)?/)
    .find((text) => text.includes(`kind: ${kind}`)) ?? ''

const plan = (text: string, connectionId = shop, prune: ObjectScope[] = []) =>
  app.services.configFiles.plan({ connectionId, files: [{ name: 'f', text }], prune }, context)
const compare = (scopes: ObjectScope[] = []) =>
  app.services.configFiles.compare({ sourceId: LOCAL, connectionId: shop, scopes }, context)
const change = (one: ClusterChange, connectionId = shop) =>
  app.services.changes.apply({ connectionId, changes: [{ change: one }] }, context)
const applyPlan = ({ steps }: Awaited<ReturnType<typeof plan>>, connectionId = shop) =>
  app.services.changes.apply(
    {
      connectionId,
      changes: steps.map((step) => ({ change: step.change, expectedBefore: step.preview.before })),
    },
    context,
  )

async function apply(text: string, connectionId = shop, prune: ObjectScope[] = []): Promise<string[]> {
  const planned = await plan(text, connectionId, prune)
  expect(planned.problems).toEqual([])
  expect((await applyPlan(planned, connectionId)).flatMap(({ error }) => error ?? [])).toEqual([])
  await expect.poll(() => plan(text, connectionId, prune)).toMatchObject({ steps: [], problems: [] })
  return planned.steps.map(({ preview }) => `${preview.action} ${preview.objectName}`)
}

async function expectStableExport(connectionId: ConnectionId, part: string): Promise<void> {
  const { text } = await app.services.configFiles.export({ connectionId, scopes: [] }, context)
  expect(text).toContain(part)
  expect(await plan(text, connectionId)).toMatchObject({ steps: [], problems: [] })
}

async function run(line: string, input?: string) {
  const result = await loupe.run(line.split(' '), input)
  expect(result.status, result.stderr).toBe(0)
  return result
}

async function listAcls() {
  const listing = await app.services.acls.list({ connectionId: shop }, context)
  return listing.state === 'listed'
    ? listing.acls.filter(({ principal }) => principal === 'User:billing')
    : []
}

beforeAll(async () => {
  fs.writeFileSync(
    file,
    [
      resource('Kafka', 'shop', {
        kafka: { replicas: 2, config: { 'num.partitions': 2, 'default.replication.factor': 3 } },
      }),
      resource('KafkaTopic', 'customers', { replicas: 3, config: { 'min.insync.replicas': 2 } }),
      resource('KafkaUser', 'billing', { authentication: { type: 'scram-sha-512' } }),
      resource('Schema', 'customers-value', {
        compatibility: 'NONE',
        schema: avro('Customer', {
          id: 'long',
          email: 'string',
          address: JSON.parse(avro('Address', { zip: 'int' })),
        }),
      }),
    ].join(''),
  )
  cluster = await startCluster({ apply: file, security: 'sasl_plaintext', connect: true })
  app = await loupe.startApp()
  await app.startLocalCluster()
  const settings = toLocalSettings({
    bootstrapServers: cluster.bootstrap,
    schemaRegistry: cluster.schemaRegistry ?? null,
    connect: cluster.connect,
    propertiesFile: cluster.client?.propertiesFile,
  })
  const input = ConnectionInput.parse({
    ...settings,
    name: 'shop',
    color: 1,
    environment: 'staging',
    guard: 'open',
  })
  shop = ConnectionId.parse((await app.services.connections.save(input, context)).id)
})
afterAll(async () => {
  await app.dispose()
  await cluster.stop()
  loupe.remove()
})

it('starts with the brokers, configs, topics and users of the files', async () => {
  expect(await app.services.topics.list({ connectionId: shop }, context)).toContainEqual(
    expect.objectContaining({ name: 'customers', partitionCount: 2, replicationFactor: 2 }),
  )
  expect(fs.readFileSync(cluster.passwordsFile ?? '', 'utf8')).toMatch(/BILLING_PASSWORD=\S{32}/)
  await expect(startCluster({ apply: [`${file}x`] })).rejects.toThrow('no such file')
})

it('does not save over the change of another program', async () => {
  const [opened] = await app.services.configFiles.open({ path: `"${file}"` }, context)
  fs.writeFileSync(file, '# theirs')
  await expect(
    app.services.configFiles.save({ path: file, hash: opened?.hash ?? '', text: '' }, context),
  ).rejects.toThrow('Another program')
  expect(fs.readFileSync(file, 'utf8')).toBe('# theirs')
})

it('updates the ACLs of a role, and loses none that moves to a user or another role', async () => {
  const user = (...names: string[]) =>
    resource('KafkaUser', 'billing', {
      authentication: { type: 'scram-sha-512' },
      authorization: {
        acls: names.map((name) => ({ resource: { type: 'topic', name }, operations: ['Read'] })),
      },
    })
  await apply(readExample('guides/acls.md', 'Role') + user())
  expect(await listAcls()).toHaveLength(5)
  await expectStableExport(shop, 'kind: Role')
  const text = role('consumer', 'a') + role('other', 'orders.*') + user('payments')
  await apply(text)
  const acls = await listAcls()
  expect(acls.map(({ resourceName }) => resourceName)).toEqual(['a', 'payments', 'orders.'])
  for (const acl of acls.slice(0, 1)) await change({ type: 'deleteAcl', acl })
  expect(await apply(text)).toEqual(['Change role consumer'])
  await apply(user(), shop, [{ kind: 'role', pattern: '*' }])
  expect(await listAcls()).toEqual([])
})

it('keeps the user of the connection when it prunes or promotes', async () => {
  const scopes: ObjectScope[] = [{ kind: 'user', pattern: 'adm*' }]
  expect(await plan(resource('KafkaUser', 'nobody', {}), shop, scopes)).toMatchObject({
    steps: [],
    caveats: [{ message: expect.stringContaining('admin is not deleted') }],
  })
  expect(
    await app.services.configFiles.compare({ sourceId: LOCAL, connectionId: shop, scopes }, context),
  ).toMatchObject({ differences: [{ name: 'admin', change: null }] })
})

it('counts an ACL that two roles of one plan share once', async () => {
  const text = role('first', 'shared') + role('second', 'shared')
  const prune: ObjectScope[] = [{ kind: 'role', pattern: '*' }]
  const listEffects = async (...input: Parameters<typeof plan>) =>
    (await plan(...input)).steps.map(({ preview }) => preview.consequence.match(/\d+/g)?.join())
  expect(await listEffects(text)).toEqual(['1,0', '0,0'])
  await apply(text)
  const user = resource('KafkaUser', 'billing', { authentication: { type: 'scram-sha-512' } })
  expect(await listEffects(user, shop, prune)).toEqual(['0,0', '0,1'])
  await apply(user, shop, prune)
})

it('gives two users no common password because their names are alike', async () => {
  const user = (name: string) => resource('KafkaUser', name, { authentication: { type: 'scram-sha-512' } })
  expect((await plan(user('shop-api') + user('shop.api') + user('other'))).problems).toEqual([
    expect.stringMatching(/shop-api .*password.* shop\.api/),
    expect.stringMatching(/shop\.api .*password.* shop-api/),
  ])
})

it('promotes no min.insync.replicas above the replicas, and says what a scope misses', async () => {
  const topic = (spec: object) => resource('KafkaTopic', 'single', { partitions: 1, replicas: 1, ...spec })
  const strictTopic = topic({ config: { 'min.insync.replicas': 2 } })
  await apply(topic({}))
  await apply(topic({}), LOCAL)
  const strictness = [{ name: 'min.insync.replicas', value: '2', operation: 'set' }] as const
  const local = (await app.services.connections.list({}, context)).find(({ id }) => id === LOCAL)
  const client = new KafkaClient({
    bootstrapServers: local?.bootstrapServers.split(',') ?? [],
    clientId: 'other-tool',
    runtime: systemRuntime,
  })
  await client.admin.alterConfigs({ type: 'topic', name: 'single' }, strictness).finally(() => client.close())
  await expect.poll(() => plan(strictTopic, LOCAL)).toMatchObject({ steps: [] })
  expect((await plan(strictTopic)).problems).toEqual([expect.stringContaining('would be 2')])
  const patterns = ['single', 'singel', '_sch*']
  expect(await compare(patterns.map((pattern) => ({ kind: 'topic', pattern })))).toMatchObject({
    differences: [{ property: 'min.insync.replicas', change: null }],
    caveats: [
      { message: expect.stringContaining('topic:singel') },
      { message: expect.stringContaining('_schemas') },
    ],
  })
  for (const id of [shop, LOCAL]) await change({ type: 'deleteTopic', topic: 'single' }, id)
})

it('keeps tiered storage for a local cluster, but no config of a vendor', async () => {
  const configs = { 'remote.storage.enable': 'true', 'local.retention.ms': '60000' }
  const text = resource('KafkaTopic', 'clicks', { config: { ...configs, 'confluent.tier.enable': true } })
  const input = { connectionId: shop, files: [{ name: 'f', text }], prune: [], localBrokerCount: 2 }
  expect(await app.services.configFiles.plan(input, context)).toMatchObject({
    steps: [{ change: { configs } }],
    problems: [],
  })
})

const withSecret = (password: string) =>
  `${resource('KafkaUser', 'rotor', { authentication: { type: 'scram-sha-512' } })}---\n${JSON.stringify({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'rotor' }, stringData: { password } })}\n`

it('rotates a password that has changed in its Secret', async () => {
  expect(await apply(withSecret('first'))).toEqual(['Add user rotor'])
  expect(await apply(withSecret('second'))).toEqual(['Change password rotor'])
  expect((await plan(withSecret('first'))).steps).toHaveLength(1)
  await change({ type: 'deleteUser', user: 'rotor' })
})

it('asks about a password that no login can compare, and refuses a kept password also at a start', async () => {
  await change({ type: 'setPassword', user: 'rotor', mechanism: 'SCRAM-SHA-512', password: 'first' }, LOCAL)
  const text = withSecret('second')
  const planWith = (input: object) =>
    app.services.configFiles.plan(
      { connectionId: LOCAL, files: [{ name: 'f', text }], prune: [], ...input },
      context,
    )
  await expect
    .poll(async () => (await planWith({ passwords: 'set' })).steps)
    .toMatchObject([{ preview: { action: 'Change password' }, change: { password: 'second' } }])
  expect((await planWith({ passwords: 'keep' })).steps).toEqual([])
  await expect(planWith({})).rejects.toMatchObject({
    code: 'refused',
    choices: [{ value: 'set' }, { value: 'keep' }],
  })
  const files = [{ name: 'f', text: resource('KafkaUser', 'rotor', {}) }]
  expect((await planWith({ files, localBrokerCount: 1 })).problems).toEqual([
    expect.stringContaining('could still log in'),
  ])
  await change({ type: 'deleteUser', user: 'rotor' }, LOCAL)
})

it('manages a role with commands, and undoes its deletion', async () => {
  for (const line of [
    'roles set writer --topic write',
    'roles bind writer billing --topic a*',
    'roles delete writer',
    'undo',
  ])
    await run(`${line} -c shop -y`)
  expect((await listAcls()).map((acl) => aclText(acl))).toEqual(['Write on topics a*, from any host'])
  expect(await change({ type: 'role', role: 'writer', definition: null, basedOn: 'older' })).toMatchObject([
    { error: expect.stringContaining('has changed in the meantime') },
  ])
})

it('refuses the line that has changed since the plan, and the other configs of its topic', async () => {
  const planned = await plan(
    resource('KafkaTopic', 'customers', {
      config: { 'min.insync.replicas': 2, 'retention.ms': 7_000_000, 'segment.ms': 8_000_000 },
    }),
  )
  await change({ type: 'topicConfig', topic: 'customers', config: 'retention.ms', value: '9000000' })
  expect(await applyPlan(planned)).toMatchObject([
    { state: 'failed', error: expect.stringContaining('Changed by another user') },
    { state: 'failed', error: expect.stringContaining('another config') },
  ])
})

it('makes a local copy with all schema versions and the newest records, masked and only once', async () => {
  await run(
    'produce customers -c shop -y --partition 0',
    [1, 2, 3].map((id) => `{"id":${id},"email":"me@example.org","address":{"zip":98765}}\n`).join(''),
  )
  await apply(
    resource('Schema', 'customers-value', {
      compatibility: 'NONE',
      schema: avro('Customer', { id: 'string' }),
    }),
  )
  await change({
    type: 'quota',
    entity: { 'client-id': 'batch' },
    quota: 'producer_byte_rate',
    value: 1_000_000,
  })
  expect((await run('local-copy shop --records 2 -y')).stderr).toMatch(
    /New topics: 1. New subjects: 1. .*quotas: 1. Masked records: 2/,
  )
  expect((await run('local-copy shop --records 2 -y')).stderr).toMatch(/New topics: 0.*Masked records: 0/)
  const { stdout } = await run('consume customers --from earliest')
  expect(stdout).toMatch(/id\W+2\W+email.*id\W+3\W+email/s)
  expect(stdout).not.toMatch(/example.org|zip\W+98765/)
  const { differences } = await app.services.configFiles.compare(
    { sourceId: shop, connectionId: LOCAL, scopes: [] },
    context,
  )
  expect(
    differences.filter(({ kind }) => kind !== 'user' && kind !== 'broker').map(({ property }) => property),
  ).toEqual(['replication factor', 'min.insync.replicas'])
  await expect(
    app.services.configFiles.copyToLocal(
      { sourceId: LOCAL, connectionId: shop, scopes: [], recordCount: 0 },
      context,
    ),
  ).rejects.toMatchObject({ code: 'invalid-input', message: expect.stringContaining('local cluster') })
})

it('promotes with the version numbers and the replicas of the target, and deletes nothing', async () => {
  await apply(
    resource('Schema', 'p-money', { schema: avro('Money', { a: 'int', b: 'int' }) }) +
      resource('KafkaTopic', 'p-old', {}),
  )
  await apply(
    resource('KafkaTopic', 'p-new', {}) +
      resource('Schema', 'p-money', { schema: avro('Money', { a: 'int' }) }) +
      resource('Schema', 'p-cost', {
        references: [{ name: 'Money', subject: 'p-money' }],
        schema: avro('Cost', { net: 'Money' }),
      }),
    LOCAL,
  )
  const sides = 'local shop --only topic:p-* --only schema:p-* --format json'
  await run(`promote ${sides} -y`)
  const { status, stdout } = await loupe.run(`compare ${sides} --exit-code`.split(' '))
  expect(status).toBe(4)
  expect(JSON.parse(stdout)).toMatchObject([
    { name: 'p-new', property: 'replication factor', source: '1', target: '2' },
    { name: 'p-old', source: null },
  ])
})

it('runs a KafkaMirrorMaker2 with a password, which neither an export nor a comparison shows', async () => {
  const password = 'hunter"22'
  await change({ type: 'setPassword', user: 'mirror', mechanism: 'SCRAM-SHA-512', password })
  await apply(
    resource('Role', 'mirror', {
      permissions: { topic: ['All'], group: ['All'], cluster: ['Describe'] },
      bindings: [{ principal: 'mirror', topics: ['*'], groups: ['*'] }],
    }),
  )
  const local = (await app.services.connections.list({}, context)).find(({ id }) => id === LOCAL)
  const authentication = {
    type: 'scram-sha-512',
    username: 'mirror',
    passwordSecret: { secretName: 'mirror', password: 'pw' },
  }
  const text = resource('KafkaMirrorMaker2', 'm', {
    target: { alias: 'home', bootstrapServers: local?.bootstrapServers },
    mirrors: [
      {
        source: { alias: 'shop', bootstrapServers: cluster.bootstrap, authentication },
        topicsPattern: 'customers',
        sourceConnector: {
          config: {
            'replication.factor': -1,
            'offset-syncs.topic.replication.factor': -1,
            'loupe.allow': 'unchecked',
          },
        },
      },
    ],
  })
  const planned = await plan(text, LOCAL)
  const steps = planned.steps.map((step) => ({
    ...step,
    change: fillPlaceholders(step.change, () => password),
  }))
  expect(await applyPlan({ ...planned, steps }, LOCAL)).toMatchObject([{ error: null }])
  await expect
    .poll(async () => (await loupe.run('consume shop.customers --from earliest'.split(' '))).stdout, {
      timeout: scaleTimeout(60_000),
    })
    .toContain('example.org')
  expect((await plan(text, LOCAL)).steps).toEqual([])
  await expectStableExport(LOCAL, 'sasl.jaas.config: ${env:LOUPE_SECRET_')
  const { differences } = await app.services.configFiles.compare(
    { sourceId: LOCAL, connectionId: shop, scopes: [{ kind: 'connector', pattern: '*' }] },
    context,
  )
  expect(differences).toMatchObject([
    { name: 'shop->home.MirrorSourceConnector', change: { createAs: 'STOPPED' } },
  ])
  expect(JSON.stringify(differences)).not.toMatch(/hunter|\{loupe:/)
})

it('lists a password that only the target has, also if the source knows the user', async () => {
  const user = 'reports'
  const expectRows = (rows: object[]) =>
    expect
      .poll(() => compare([{ kind: 'user', pattern: user }]), { timeout: WAIT_TIMEOUT_MS })
      .toMatchObject({ differences: rows })
  for (const id of [LOCAL, shop])
    await change({ type: 'quota', entity: { user }, quota: 'producer_byte_rate', value: 1_000 }, id)
  const password = { type: 'setPassword', user, password: 'secret' } as const
  await change({ ...password, mechanism: 'SCRAM-SHA-256' })
  await expectRows([{ name: user, source: null, target: 'SCRAM-SHA-256', change: { type: 'deleteUser' } }])
  for (const id of [LOCAL, shop]) await change({ ...password, mechanism: 'SCRAM-SHA-512' }, id)
  await expectRows([{ property: 'SCRAM-SHA-256', source: null, target: 'has a password', change: null }])
})

it('lists broker configs, and promotes the default compatibility level', async () => {
  await change({ type: 'schemaCompatibility', subject: null, level: 'FULL' }, LOCAL)
  const { differences } = await compare()
  const configs = differences.filter(({ kind }) => kind === 'broker')
  expect(configs).toContainEqual(
    expect.objectContaining({ property: 'num.partitions', target: '2', change: null }),
  )
  expect(configs.map(({ property }) => property).join()).not.toMatch(/listener|voters|log\.dir|store|secret/)
  const level = differences.find(({ kind }) => kind === 'registry')
  expect(level).toMatchObject({ source: 'FULL', target: 'BACKWARD' })
  if (level?.change) await change(level.change)
  expect((await compare()).differences.map(({ kind }) => kind)).not.toContain('registry')
})

it('says that it leaves out streaming SQL, once a side has any, and starts no server', async () => {
  expect(JSON.stringify((await compare()).caveats)).not.toContain('Streams')
  const sql = "CREATE STREAM taps (id INT) WITH (KAFKA_TOPIC = 'taps', VALUE_FORMAT = 'JSON');"
  const topic = resource('KafkaTopic', 'taps', {})
  await apply(topic + resource('StreamingSql', 'taps', { sql }), LOCAL)
  const { stderr } = await run('compare local shop')
  const { stdout } = await run('compare local shop --only sql:*')
  await apply(topic, LOCAL, [{ kind: 'sql', pattern: '*' }])
  expect(stderr).toMatch(/Streams and tables are left out.* on shop/)
  expect(stdout).toContain('TAPS')
  expect(JSON.stringify(await app.services.topics.list({ connectionId: shop }, context))).not.toContain(
    'ksql',
  )
})

it('creates, replaces, exports and drops streaming SQL in the order of its dependencies', async () => {
  const topic = resource('KafkaTopic', 'payments', {})
  const insert = resource('StreamingSql', 'i', {
    sql: 'insert into large_payments select * from payments where amount < 0',
  })
  const text = `${insert}---\n${readExample('reference/config-files.md', 'StreamingSql')}${topic}`
  expect(await apply(text, LOCAL)).toEqual([
    'Create topic payments',
    ...['PAYMENTS', 'LARGE_PAYMENTS', 'LARGE_PAYMENTS FROM PAYMENTS'].map(
      (name) => `Create SQL object ${name}`,
    ),
  ])
  expect(
    (await plan(text.replace('CREATE STREAM', 'create  or replace /* c */ stream'), LOCAL)).steps,
  ).toEqual([])
  expect((await plan(text.replace('amount >', 'amout >'), LOCAL)).problems).toEqual([
    expect.stringMatching(/^f:\d+: .*AMOUT/),
  ])
  expect(await apply(text.replace('1000', '2000'), LOCAL)).toEqual(['Replace SQL object LARGE_PAYMENTS'])
  await expectStableExport(LOCAL, 'amount > 2000')
  expect(await apply(topic, LOCAL, [{ kind: 'sql', pattern: '*' }])).toHaveLength(3)
})

it('neither plans nor starts the drain of a broker while topics can be hidden', async () => {
  const { balancer, connections } = app.services
  const password = 'password-of-mover'
  const acls = [{ type: 'cluster' }, { type: 'topic', name: 'seen' }].map((each) => ({
    resource: each,
    operations: ['All'],
  }))
  await change({ type: 'setPassword', user: 'mover', mechanism: 'SCRAM-SHA-512', password })
  await apply(
    resource('KafkaUser', 'mover', { authentication: { type: 'scram-sha-512' }, authorization: { acls } }) +
      resource('KafkaTopic', 'seen', { partitions: 2, replicas: 1 }),
  )
  const { id } = await connections.attach(
    {
      bootstrapServers: cluster.bootstrap,
      schemaRegistry: null,
      security: {
        ...NO_CONNECTION_SECURITY,
        protocol: 'SASL_PLAINTEXT',
        mechanism: 'SCRAM-SHA-512',
        username: 'mover',
      },
      secrets: { password },
      isLocal: false,
      isScratch: false,
    },
    context,
  )
  const connectionId = ConnectionId.parse(id)
  const request = BalanceRequest.parse({ task: { type: 'drain', brokerIds: [1] }, diskLimitPercent: 100 })
  const planTopics = (...topics: string[]) =>
    balancer.plan({ connectionId, request: { ...request, topics } }, context)
  await expect
    .poll(async () => (await planTopics('seen')).moves, { timeout: WAIT_TIMEOUT_MS })
    .toHaveLength(1)
  const refusal = expect.stringContaining('cannot empty a broker')
  expect(await planTopics()).toMatchObject({ moves: [], problems: [refusal] })
  const { moves } = await planTopics('seen')
  expect(await change(toReassignChange(request, moves, DEFAULT_PACE), connectionId)).toMatchObject([
    { error: refusal },
  ])
})

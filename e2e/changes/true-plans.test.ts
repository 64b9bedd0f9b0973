/** Plans, outcomes and undos in situations that the generated proofs do not create. */
import { once } from 'node:events'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import { buffer } from 'node:stream/consumers'
import { afterAll, beforeAll, beforeEach, expect, it, vi } from 'vitest'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import { ConnectionInput, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import type { ClusterChange } from '#contract/kafka/changes'
import type { ConnectionId } from '#contract/values'
import { toReviewedChange, toStagedChange } from '#logic/changes/change-batches'
import { CONNECTOR_MASK } from '#logic/connect/connector-secrets'
import { startOwnServices } from '../../electron/cli/connection/own-services.ts'
import { readLiveSchemas } from '../../electron/engines/config-files/read-live-schemas.ts'
import { CopiedSchemas } from '../../electron/engines/copy/exact/copied-schemas.ts'
import { openRegistry } from '../../electron/engines/decode/open-registry.ts'
import { RegistryReader } from '../../electron/engines/decode/registry-reader.ts'
import { inParallel } from '../../electron/runtime/in-parallel.ts'
import { callRegistry, readSubject } from '../../electron/testing/generated-subjects.ts'

const folder = createTemporaryFolder()
let cluster: Awaited<ReturnType<typeof startTestCluster>>
let backend: Awaited<ReturnType<typeof startOwnServices>>
let client: KafkaClient
let connectionId: ConnectionId
let gatewayUrl: string
/** What the gateway does instead of passing a request on. */
let intercept: (method: string, body: string) => 'sign-in' | 'lose-request' | 'lose-answer' | null

/** Stands in front of the registry and of Connect. */
const gateway = http.createServer((request, response) => {
  const relay = async () => {
    const { method = 'GET', url = '' } = request
    const body = await buffer(request)
    const fate = intercept(method, String(body))
    if (fate === 'sign-in') return void response.end('<html>Sign in</html>')
    if (fate === 'lose-request') return void request.socket.destroy()
    const base = url.startsWith('/connector') ? cluster.connect : cluster.schemaRegistry
    const headers = { 'content-type': 'application/json' }
    const reply = await fetch(`${base}${url}`, { method, headers, ...(body.length > 0 && { body }) })
    if (fate === 'lose-answer') return void request.socket.destroy()
    response.writeHead(reply.status, headers).end(await reply.text())
  }
  relay().catch(() => request.socket.destroy())
})

const attach = async (schemaRegistry: string, connectUrls = gatewayUrl) => {
  const security = { ...NO_CONNECTION_SECURITY, connectUrls }
  return (
    await backend.client.connections.attach({
      bootstrapServers: cluster.bootstrap,
      schemaRegistry,
      security,
      secrets: {},
    })
  ).id
}

beforeAll(async () => {
  cluster = await startTestCluster({
    brokers: 1,
    schemaRegistry: true,
    connect: { allowedFolders: [folder] },
  })
  backend = await startOwnServices(folder, 'change')
  client = new KafkaClient({
    bootstrapServers: [cluster.bootstrap],
    clientId: 'other',
    runtime: systemRuntime,
  })
  await once(gateway.listen(0, '127.0.0.1'), 'listening')
  // The cast is safe, because the server listens on a port.
  gatewayUrl = `http://127.0.0.1:${(gateway.address() as AddressInfo).port}`
  connectionId = await attach(gatewayUrl)
})
beforeEach(() => void (intercept = () => null))
afterAll(async () => {
  await Promise.all([backend.close(), client.close()])
  gateway.close()
  gateway.closeAllConnections()
  await cluster.stop()
})

type Change = ClusterChange | null | undefined

const preview = async (change: Change, id = connectionId) =>
  (await backend.client.changes.preview({ connectionId: id, changes: [change ?? expect.unreachable()] }))[0]
const apply = async (change: Change, seen?: Awaited<ReturnType<typeof preview>>) => {
  const changes = [toReviewedChange(change ?? expect.unreachable(), seen)]
  return (await backend.client.changes.apply({ connectionId, changes }))[0]
}
const toAvro = (field: string) =>
  JSON.stringify({ type: 'record', name: 'R', fields: [{ name: field, type: 'int' }] })
const put = (path: string, body: object) => callRegistry(`${cluster.schemaRegistry}/${path}`, 'PUT', body)
const register = (subject: string, field: string) =>
  callRegistry(`${cluster.schemaRegistry}/subjects/${subject}/versions`, 'POST', { schema: toAvro(field) })
const read = (subject: string) => readSubject(cluster.schemaRegistry ?? '', subject)
const toDeletion = (subject: string, version: number | null = null) =>
  ({ type: 'deleteSchema', subject, version, isPermanent: false }) as const
const toRegistration = (subject: string, text: string): ClusterChange => ({
  type: 'registerSchema',
  subject,
  schema: { type: 'AVRO', text, references: [] },
})
const createTopics = (...names: string[]) =>
  client.admin.createTopics(names.map((name) => ({ name, partitionCount: 1, replicationFactor: 1 })))

async function registerIncompatible(subject: string): Promise<void> {
  await put(`config/${subject}`, { compatibility: 'NONE' })
  for (const field of ['a', 'b']) await register(subject, field)
}

it.each(['FULL', null])('an undo restores versions that the level %s would refuse today', async (level) => {
  const subject = `history-${level}`
  await registerIncompatible(subject)
  await (level
    ? put(`config/${subject}`, { compatibility: level })
    : callRegistry(`${cluster.schemaRegistry}/config/${subject}`, 'DELETE'))
  const original = await read(subject)
  const deletion = await apply(toDeletion(subject))
  let lostCount = 0
  // The request that takes the level NONE back is lost once.
  intercept = (method, body) =>
    (method === 'DELETE' || body.includes('FULL')) && lostCount++ === 0 ? 'lose-request' : null
  expect(await apply(deletion?.undo)).toMatchObject({ state: 'done' })
  expect(lostCount).toBeGreaterThan(1)
  expect(await read(subject)).toEqual(original)
})

it('an undo asks before it makes an old schema the latest', async () => {
  await registerIncompatible('old')
  const undo = (await apply(toDeletion('old', 1)))?.undo
  const error = expect.stringMatching(/version 1 .*latest.* old.* version 2/)
  expect(await apply(undo)).toMatchObject({ state: 'failed', error })
  expect(await apply(undo, await preview(undo))).toMatchObject({ state: 'done' })
})

it('the sign-in page of a gateway does not pass for the answer to a change', async () => {
  await register('gated', 'a')
  const config = { 'connector.class': 'FileStreamSinkConnector', topics: 'none', file: 'out.txt' }
  await apply({ type: 'saveConnector', connector: 'gated', config, createAs: 'STOPPED' })
  intercept = (method) => (method === 'PUT' || method === 'DELETE' ? 'sign-in' : null)
  const results = await Promise.all([
    apply(toDeletion('gated')),
    apply({ type: 'schemaMode', subject: 'gated', mode: 'READONLY' }),
    apply({ type: 'deleteConnector', connector: 'gated' }),
  ])
  for (const result of results)
    expect(result).toMatchObject({ state: 'failed', error: expect.stringContaining('nothing has changed') })
})

it('an undo is bound to the address of its registry or Connect cluster', async () => {
  const config = { 'connector.class': 'FileStreamSinkConnector', topics: 'none', file: 'out.txt' }
  const results = [
    await apply({ type: 'schemaCompatibility', subject: 'moved', level: 'FULL' }),
    await apply(toRegistration('moved', toAvro('a'))),
    await apply({ type: 'saveConnector', connector: 'moved', config, createAs: 'STOPPED' }),
  ]
  const elsewhere = await attach(cluster.schemaRegistry ?? '', cluster.connect)
  const withSecondServer = await attach(`${cluster.schemaRegistry},${gatewayUrl}`)
  for (const result of results) {
    expect((await preview(result?.undo, elsewhere))?.problem).toContain(`its address was ${gatewayUrl}`)
    expect((await preview(result?.undo, withSecondServer))?.problem).toBeNull()
  }
})

it('a plan names the subject behind an alias', async () => {
  await register('real', 'a')
  await put('config/short', { alias: 'real' })
  expect((await apply(toDeletion('short')))?.error).toContain('the registry would delete real')
  expect((await preview(toRegistration('short', toAvro('b'))))?.consequence).toContain('under real')
})

it('a plan predicts the refusal of an invalid first version, and of a read-only subject', async () => {
  expect((await preview(toRegistration('first', '{"type":"recor"}')))?.problem).toContain('recor')
  await register('frozen', 'a')
  await put('mode/frozen', { mode: 'READONLY' })
  for (const change of [toDeletion('frozen'), toRegistration('frozen', toAvro('b'))])
    expect((await preview(change))?.problem).toContain('READONLY mode')
})

it('exports and copies name the settings of a context, and of a subject without a version', async () => {
  for (const subject of [':.team:left', 'left-value']) await register(subject, 'a')
  await apply(toDeletion('left-value'))
  for (const name of [':.team:', 'left-value', 'left-key'])
    await put(`config/${name}`, { compatibility: 'FULL' })
  const registry = openRegistry({ url: cluster.schemaRegistry ?? '', authorization: null })
  const { signal } = new AbortController()
  const isSelected = (subject: string) => subject.includes('left')
  expect(
    (await readLiveSchemas(new RegistryReader(registry, Date.now), { isSelected, signal })).leftOut,
  ).toEqual([expect.stringContaining(':.team:'), expect.stringContaining('left-value')])
  const notes = new Set<string>()
  await new CopiedSchemas(registry, notes).collect(['left'], signal)
  expect([...notes].join()).toContain('without a version are left out: left-key')
})

it('a topic that its plan has shown as empty is not deleted with records', async () => {
  await createTopics('filled')
  const change = { type: 'deleteTopic', topic: 'filled' } as const
  const seen = await preview(change)
  const producer = client.producer()
  await producer.send({ topic: 'filled', key: null, value: Buffer.from('v') }).finally(() => producer.close())
  expect(await apply(change, seen)).toMatchObject({
    isOutdated: true,
    error: expect.stringContaining('has 1 record now'),
  })
})

it('an undo can restore the other offsets of a group if one of its topics is gone', async () => {
  await createTopics('kept', 'gone')
  await client.admin.alterGroupOffsets(
    'billing',
    ['kept', 'gone'].map((topic) => ({ topic, partition: 0, offset: 0, metadata: '' })),
  )
  const offsets = ['kept', 'gone'].map((topic) => ({
    topic,
    partition: 0,
    offset: null,
    metadata: '',
    expectedOffset: 0,
  }))
  const undo = (await apply({ type: 'groupOffsets', groupId: 'billing', offsets }))?.undo
  await apply({ type: 'deleteTopic', topic: 'gone' })
  const seen = await preview(undo)
  expect(seen).toMatchObject({
    conflict: expect.stringContaining('gone-0'),
    after: 'kept-0=0',
  })
  expect(await apply(undo, seen)).toMatchObject({ state: 'done' })
  expect(await client.admin.listGroupOffsets(['billing'])).toMatchObject([
    { partitions: [{ topic: 'kept', offset: 0 }] },
  ])
})

it('an undo compares numbers as the broker reports them', async () => {
  await createTopics('signed')
  const result = await apply({
    type: 'topicConfig',
    topic: 'signed',
    config: 'segment.ms',
    value: '+0900000',
  })
  expect(await apply(result?.undo)).toMatchObject({ state: 'done' })
})

it('a plan warns of more partitions for the offsets of groups', async () => {
  await client.admin.listGroupOffsets(['any'])
  const seen = await preview({ type: 'addPartitions', topic: '__consumer_offsets', partitionCount: 99 })
  expect(seen?.consequence).toContain('may lose their offsets')
})

it('the plan of a deletion names the limit of Loupe for groups', async () => {
  await createTopics('busy', 'quiet')
  const groupIds = Array.from({ length: 1_001 }, (_, index) => `many${index}`)
  await inParallel(groupIds, 16, (groupId) =>
    client.admin.alterGroupOffsets(groupId, [{ topic: 'busy', partition: 0, offset: 0, metadata: '' }]),
  )
  expect((await preview({ type: 'deleteTopic', topic: 'quiet' }))?.use).toMatch(/1.000 .* 1.00\d groups/)
  await client.producer().send({
    topic: 'busy',
    key: null,
    value: Buffer.from('x'),
    partition: 0,
    timestampMs: Date.now() - 60_000,
  })
  const shorter = await preview({ type: 'topicConfig', topic: 'busy', config: 'retention.ms', value: '1000' })
  expect(shorter?.consequence).toMatch(/read by many.* all groups/)
})

it('the plan of a schema lists its changed fields', async () => {
  const register = (...fields: object[]): ClusterChange => ({
    type: 'registerSchema',
    subject: 'lines-value',
    schema: { type: 'AVRO', text: JSON.stringify({ type: 'record', name: 'Line', fields }), references: [] },
  })
  await apply(register({ name: 'id', type: 'int' }))
  const seen = await preview(
    register({ name: 'id', type: 'long' }, { name: 'zip', type: 'string', default: '' }),
  )
  expect(seen?.lines).toEqual([
    { property: 'schema', before: 'version 1', after: 'version 2' },
    { property: 'type of id', before: 'int', after: 'long' },
    { property: 'added field zip', before: null, after: 'string' },
  ])
})

/** Applies a plan as it was previewed, and returns its undo. */
async function applyPlan(changes: ClusterChange[]): Promise<ClusterChange[]> {
  const previews = await backend.client.changes.preview({ connectionId, changes })
  expect(previews.map(({ problem }) => problem)).toEqual(changes.map(() => null))
  const results = await backend.client.changes.apply({
    connectionId,
    changes: changes.map((change, index) => toReviewedChange(change, previews[index])),
  })
  expect(results.map(({ error }) => error)).toEqual(changes.map(() => null))
  return results.flatMap(({ undo }) => undo ?? []).reverse()
}

const SINK_CONFIG = { 'connector.class': 'FileStreamSinkConnector', topics: 'none', file: 'out.txt' }

it('several changes of the offsets of a group can be applied and undone together', async () => {
  await createTopics('stepped')
  const row = { topic: 'stepped', partition: 0, metadata: '' }
  await client.admin.alterGroupOffsets('stepped', [{ ...row, offset: 1, metadata: 'first' }])
  const move = (expectedOffset: number, offset: number | null): ClusterChange => ({
    type: 'groupOffsets',
    groupId: 'stepped',
    offsets: [{ ...row, offset, expectedOffset }],
  })
  await applyPlan(await applyPlan([move(1, 2), move(2, 3), move(3, null)]))
  expect(await client.admin.listGroupOffsets(['stepped'])).toMatchObject([
    { partitions: [{ offset: 1, metadata: 'first' }] },
  ])
})

it('each change of a connector meets it as the earlier changes of the plan leave it', async () => {
  const connector = 'stepped'
  const save = (file: string) =>
    ({ type: 'saveConnector', connector, config: { ...SINK_CONFIG, file } }) as const
  await apply({ ...save('first.txt'), createAs: 'PAUSED' })
  await applyPlan([
    { type: 'connectorState', connector, state: 'STOPPED' },
    { type: 'connectorOffsets', connector, offsets: null },
  ])
  const undos = await applyPlan([save('second.txt'), { type: 'deleteConnector', connector }])
  expect(undos[0]).toMatchObject({ config: { file: 'second.txt' }, createAs: 'STOPPED' })
  await applyPlan(undos)
  expect(await callRegistry(`${cluster.connect}/connectors/${connector}/config`)).toMatchObject({
    file: 'first.txt',
  })
  expect((await preview({ type: 'restartConnector', connector, tasks: 7 }))?.problem).toContain('no task 7')

  const changes = [save('/forbidden.txt'), { type: 'deleteConnector', connector } as const]
  expect(
    await backend.client.changes.apply({ connectionId, changes: changes.map((change) => ({ change })) }),
  ).toMatchObject([
    { state: 'failed' },
    { state: 'failed', error: expect.stringContaining('earlier change') },
  ])
})

const toSave = (connector: string, settings: Record<string, string>) =>
  ({ type: 'saveConnector', connector, config: { ...SINK_CONFIG, ...settings } }) as const
const putConnector = (connector: string, settings: Record<string, string>) =>
  callRegistry(`${cluster.connect}/connectors/${connector}/config`, 'PUT', { ...SINK_CONFIG, ...settings })

it('a lost answer is read back for a connector whose password is masked', async () => {
  await putConnector('masked', { 'db.password': 'one' })
  intercept = (method, body) => (method === 'PUT' && body.includes('lost.txt') ? 'lose-answer' : null)
  expect(await apply(toSave('masked', { 'db.password': CONNECTOR_MASK, file: 'lost.txt' }))).toMatchObject({
    state: 'done',
    undo: { config: { file: 'out.txt' } },
  })
})

it('a plan is bound to the config of a connector, and to the passwords that it overwrites', async () => {
  await putConnector('bound', { 'db.password': 'one' })
  const save = toSave('bound', { 'db.password': 'mine' })
  const pause = { type: 'connectorState', connector: 'bound', state: 'PAUSED' } as const
  const [savePlan, pausePlan] = [await preview(save), await preview(pause)]
  await putConnector('bound', { 'db.password': 'theirs' })
  expect(await apply(save, savePlan)).toMatchObject({ state: 'failed', isOutdated: true })
  const staged = toStagedChange(save, savePlan?.identity)
  expect((await preview(staged))?.problem).toBeNull()
  await putConnector('bound', { file: 'theirs.txt' })
  expect(await apply(pause, pausePlan)).toMatchObject({ state: 'failed', isOutdated: true })
  expect((await preview(staged))?.problem).toContain('config of bound')

  const deletion = { type: 'deleteConnector', connector: 'bound' } as const
  const [, deletionPlan] = await backend.client.changes.preview({ connectionId, changes: [save, deletion] })
  expect(await apply(deletion, deletionPlan)).toMatchObject({ state: 'done' })
})

it('a deletion does not take what a later change of the plan creates', async () => {
  const password = {
    type: 'setPassword',
    user: 'renewed',
    mechanism: 'SCRAM-SHA-512',
    password: 'p',
  } as const
  await apply(password)
  const changes = [{ type: 'deleteUser', user: 'renewed' } as const, password].map((change) => ({ change }))
  await expect.poll(() => client.admin.listScramUsers()).toMatchObject([{ name: 'renewed' }])
  expect(await backend.client.changes.apply({ connectionId, changes })).toMatchObject([
    { state: 'failed', error: expect.stringContaining('Apply the deletion alone first') },
    { state: 'done' },
  ])
})

it('a plan predicts a missing reference, and the refusal of the mode IMPORT', async () => {
  await register('part', 'a')
  const referring = (version: number): ClusterChange => ({
    type: 'registerSchema',
    subject: 'whole',
    schema: { type: 'AVRO', text: '["null", "R"]', references: [{ name: 'R', subject: 'part', version }] },
  })
  expect((await preview(referring(1)))?.problem).toBeNull()
  expect((await preview(referring(2)))?.problem).toContain('part, version 2')
  const toImport = (subject: string) => ({ type: 'schemaMode', subject, mode: 'IMPORT' }) as const
  expect((await preview(toImport('whole')))?.problem).toBeNull()
  expect((await preview(toImport('part')))?.problem).toContain('only an empty subject')
  expect(await apply(toImport('part'))).toMatchObject({ state: 'failed' })
})

it.each([
  ['listener.name.plaintext.max.connections', '100', 'does not apply it'],
  ['listener.name.plaintext.ssl.client.auth', 'required', 'does not apply it'],
  ['max.connections', '100', 'Applies immediately'],
])('the plan says whether the broker applies %s', async (config, value, text) => {
  const plan = await preview({ type: 'brokerConfig', brokerId: 1, config, value })
  expect(plan?.problem).toBeNull()
  expect(plan?.caveats[0]?.message ?? plan?.consequence).toContain(text)
})

it('a config of a listener can be set, although the broker does not list it', async () => {
  const change = { type: 'brokerConfig', brokerId: null, value: '100' } as const
  expect(
    (await preview({ ...change, config: 'listener.name.plaintext.max.connections' }))?.problem,
  ).toBeNull()
  expect((await preview({ ...change, config: 'listener.name.plaintext.typo' }))?.problem).toContain(
    'no broker config',
  )
})

it.each([
  ['renamed', { state: 'applied' }],
  ['protected', { state: 'failed', error: expect.stringContaining('read-only') }],
  ['replaced', { state: 'failed', error: expect.stringContaining('id was') }],
])('a reset that waits for an empty group ends if its connection or topic is %s', async (name, expected) => {
  const { connections, offsets } = backend.client
  const groupId = `waits-${name}`
  const settings = {
    name,
    bootstrapServers: cluster.bootstrap,
    color: 1,
    environment: 'development',
    guard: 'open',
  }
  const { id } = await connections.save(ConnectionInput.parse(settings))
  await createTopics(name)
  const consumer = client.consumer({ groupId })
  await consumer.subscribe([name])
  await vi.waitFor(async () => {
    await consumer.poll({ maxWaitMs: 100 })
    expect((await client.admin.describeGroups([groupId]))[0]?.members).toHaveLength(1)
  }, scaleTimeout(20_000))
  const group = { connectionId: id, groupId }
  const plan = { strategy: { type: 'earliest' as const }, topics: [name], selected: null, moved: [] }
  await offsets.applyWhenEmpty({ ...group, ...plan, reason: 'Earliest' })
  if (name === 'replaced') {
    await apply({ type: 'deleteTopic', topic: name })
    await createTopics(name)
  } else {
    const guard = name === 'protected' ? 'readOnly' : 'open'
    await connections.save(ConnectionInput.parse({ ...settings, id, name: `${name} again`, guard }))
  }
  await consumer.close()
  let end: object | undefined
  for await (const state of offsets.waiting(group)) {
    end = state
    if (state.state !== 'waiting') break
  }
  expect(end).toMatchObject(expected)
})

/** The `connect` service and its changes, against the built-in runtime. A saved connection reaches it as a remote worker. */
import fs from 'node:fs'
import path from 'node:path'
import { Client } from '@modelcontextprotocol/client'
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { ConnectionInput, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { ClusterChange } from '#contract/kafka/changes'
import { OWN_WORKER } from '#contract/kafka/connect'
import { ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'
import { CONNECTOR_MASK, withSettings } from '#logic/connect/connector-secrets'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { commandScript } from '../../electron/testing/command-script.ts'
import type { App } from '../../electron/wiring/create-app.ts'

const POLL = { timeout: WAIT_TIMEOUT_MS }
const fixture = createCommandFixture()
const context = { signal: new AbortController().signal }
const local = { connectionId: LOCAL_CONNECTION_ID }
const inFolder = (name: string) => path.join(fixture.dataDirectory, 'connect', 'files', name)
const source = {
  'connector.class': 'FileStreamSource',
  file: inFolder('in.txt'),
  topic: 'lines',
  'value.converter': 'StringConverter',
}
const sink = { 'connector.class': 'FileStreamSink', file: inFolder('out.txt'), topics: 'lines' }

let app: App
let url: string

async function apply(change: ClusterChange | null | undefined, connectionId = LOCAL_CONNECTION_ID) {
  const changes = [{ change: ClusterChange.parse(change) }]
  const [result] = await app.services.changes.apply({ connectionId, changes }, context)
  return { error: result?.error, undo: ClusterChange.nullable().parse(result?.undo) }
}

const describeConnector = (connector: string) =>
  app.services.connect.describe({ ...local, connector }, context)
const readWorkerConfig = async (name: string) => (await fetch(`${url}/connectors/${name}/config`)).json()

async function saveRemote(name: string, guard = 'open') {
  const [{ bootstrapServers } = {}] = await app.services.connections.list({}, context)
  const security = { ...NO_CONNECTION_SECURITY, connectUrls: url }
  const input = ConnectionInput.parse({
    name,
    bootstrapServers,
    color: 1,
    environment: 'staging',
    guard,
    security,
  })
  return { input, id: ConnectionId.parse((await app.services.connections.save(input, context)).id) }
}

beforeAll(async () => {
  app = await fixture.startApp()
  await app.startLocalCluster()
  url = (await app.services.connect.list(local, context)).worker.url
  fs.writeFileSync(source.file, '{"id":9007199254740993,"note":"a"}\n{"id":2,"note":"b"}\n')
  expect(await apply({ type: 'saveConnector', connector: 'in', config: source })).toMatchObject({
    error: null,
  })
  await vi.waitUntil(async () => (await describeConnector('in')).tasks[0]?.writtenCount === 2, POLL)
})
afterAll(async () => {
  await app.dispose()
  fixture.remove()
})

it('suggests the converter, and previews each transform with exact numbers', async () => {
  const config = {
    ...sink,
    transforms: 'trim',
    'transforms.trim.type': 'ReplaceField$Value',
    'transforms.trim.exclude': 'note',
  }
  const first = await app.services.connect.preview({ ...local, config }, context)
  expect(first.records[0]?.at(-1)?.outcome).toBe('failed')
  expect(first.suggestion?.label).toBe('The values are plain JSON.')
  const second = await app.services.connect.preview(
    { ...local, config: { ...config, ...first.suggestion?.settings } },
    context,
  )
  expect(second.suggestion).toBeNull()
  expect(second.caveats).toEqual([])
  expect(second.records.map((steps) => steps.at(-1)?.value)).toContain('{"id":9007199254740993}')
})

it('warns of a setting that Java ignores, until its fix is saved', async () => {
  const config = {
    ...sink,
    name: 'old',
    file: inFolder('old.txt'),
    'value.converter.schemas.enable': 'false',
    transforms: 't',
    'transforms.t.type': 'ReplaceField$Value',
    'transforms.t.blacklist': 'note',
  }
  fs.writeFileSync(inFolder('old.json'), JSON.stringify(config))
  const { stderr } = await fixture.run(['connectors', 'create', inFolder('old.json'), '--yes'])
  expect(stderr).toContain('On Java, the setting transforms.t.blacklist is ignored')
  expect(stderr).toContain('--set transforms.t.blacklist= --set transforms.t.exclude=note')
  await expect.poll(async () => (await describeConnector('old')).tasks[0]?.writtenCount, POLL).toBe(2)
  expect(fs.readFileSync(config.file, 'utf8')).not.toContain('note')
  const { caveats, fixes, config: saved } = await describeConnector('old')
  // The command has named the converter, so Java reads its setting.
  expect(saved['value.converter']).toBe('org.apache.kafka.connect.json.JsonConverter')
  expect(caveats.map(({ code }) => code)).toEqual(['differs'])
  const fixed = fixes.map(({ settings }) => settings).reduce(withSettings, saved)
  await apply({ type: 'saveConnector', connector: 'old', config: fixed })
  await expect.poll(async () => (await describeConnector('old')).caveats, POLL).toEqual([])
  await apply({ type: 'deleteConnector', connector: 'old' })
  const draft = {
    ...config,
    name: 'old',
    password: '${loupe:old.password.087eba215631-draft}',
    'db.password': CONNECTOR_MASK,
    url: `jdbc:a://db?password=${CONNECTOR_MASK}&sslpassword=${CONNECTOR_MASK}`,
  }
  expect((await app.services.connect.export({ ...local, config: draft }, context)).config).toMatchObject({
    'value.converter': 'org.apache.kafka.connect.json.JsonConverter',
    'transforms.t.exclude': 'note',
    password: '${env:OLD_PASSWORD}',
    'db.password': '${env:OLD_DB_PASSWORD}',
    url: 'jdbc:a://db?password=${env:OLD_URL_PASSWORD}&sslpassword=${env:OLD_URL_PASSWORD_4}',
  })
})

it('explains a failed task, and its fix lets the task continue', async () => {
  await apply({ type: 'saveConnector', connector: 'out', config: sink })
  await expect.poll(async () => (await describeConnector('out')).state, POLL).toBe('FAILED')
  const { failure, connectorState } = await describeConnector('out')
  expect(connectorState).toBe('RUNNING')
  expect(failure).toMatchObject({
    cause: expect.stringContaining('plain JSON'),
    record: { topic: 'lines', offset: 0 },
  })
  const { stdout, stderr } = await fixture.run(['connectors', 'describe', 'out', '--trace'])
  expect(stdout).toMatch(/WRITTEN +SKIPPED/)
  expect(stderr).toMatch(/^ +at /m)
  // Skipping would leave out every record, so it is not offered.
  const repairs = await app.services.connect.repairs({ ...local, connector: 'out' }, context)
  expect(repairs).toMatchObject([{ label: 'Use matching converters' }])
  await apply({
    type: 'saveConnector',
    connector: 'out',
    config: { ...sink, ...repairs[0]?.settings },
  })
  await expect.poll(async () => (await describeConnector('out')).tasks[0]?.writtenCount, POLL).toBe(2)
  await apply({ type: 'connectorState', connector: 'out', state: 'STOPPED' })
  expect(await describeConnector('out')).toMatchObject({ state: 'STOPPED', lag: { kind: 'exact', value: 0 } })
})

it('changes the offsets of a stopped connector exactly, and undoes a change and a deletion', async () => {
  const readOffsets = () => app.services.connect.offsets({ ...local, connector: 'in' }, context)
  const reset = { type: 'connectorOffsets', connector: 'in', offsets: null } as const
  expect((await apply(reset)).error).toMatch(/^Stop in before/)
  await apply({ type: 'connectorState', connector: 'in', state: 'STOPPED' })
  const before = await readOffsets()
  const offsets = before.map(({ partition }) => ({
    partition,
    offset: '{"position":0,"lsn":9007199254740993}',
  }))
  expect((await apply({ ...reset, offsets: [{ partition: '{}', offset: '1},{' }] })).error).toMatch(
    /not valid JSON/,
  )
  const { undo } = await apply({ ...reset, offsets })
  expect(await readOffsets()).toEqual(offsets)
  await apply(undo)
  await apply((await apply(reset)).undo)
  await apply((await apply({ type: 'deleteConnector', connector: 'in' })).undo)
  expect(await readOffsets()).toEqual(before)
  expect(before).toHaveLength(1)
  expect((await describeConnector('in')).state).toBe('STOPPED')
})

it('offers no converter whose records the sink would refuse', async () => {
  const config = {
    'connector.class': 'io.confluent.connect.jdbc.JdbcSinkConnector',
    topics: 'lines',
    'connection.url': 'jdbc:sqlite:rows.db',
    'auto.create': 'true',
  }
  expect((await apply({ type: 'saveConnector', connector: 'rows', config })).error).toBeNull()
  await expect.poll(async () => (await describeConnector('rows')).state, POLL).toBe('FAILED')
  expect(await app.services.connect.repairs({ ...local, connector: 'rows' }, context)).toEqual([])
  await apply({ type: 'deleteConnector', connector: 'rows' })
})

it('says in an export what the records of a sink do on Java', async () => {
  const inner = { field: 'place', type: 'struct', fields: [{ field: 'city', type: 'string' }] }
  const record = { schema: { type: 'struct', fields: [inner] }, payload: { place: { city: 'Oslo' } } }
  const file = inFolder('nested.txt')
  fs.writeFileSync(file, `${JSON.stringify(record)}\n`)
  await apply({ type: 'saveConnector', connector: 'nested-in', config: { ...source, file, topic: 'nested' } })
  const config = {
    name: 'nested',
    'connector.class': 'io.confluent.connect.jdbc.JdbcSinkConnector',
    topics: 'nested',
    'connection.url': 'jdbc:sqlite:nested.db',
    'auto.create': 'true',
  }
  const readNotes = async () =>
    JSON.stringify((await app.services.connect.export({ ...local, config }, context)).caveats)
  expect(await readNotes()).not.toContain('Flatten')
  await apply({ type: 'saveConnector', connector: 'nested', config })
  await expect.poll(readNotes, POLL).toContain('Flatten$Value')
  for (const connector of ['nested', 'nested-in']) await apply({ type: 'deleteConnector', connector })
})

it('runs connectors on this machine for a connection, until it becomes read-only', async () => {
  const { id, input } = await saveRemote('own worker')
  const cluster = { connectionId: id, connectUrl: OWN_WORKER }
  await app.services.javaPlugins.setOwnWorker({ connectionId: id, isOn: true }, context)
  expect(
    (
      await apply(
        {
          type: 'saveConnector',
          connector: 'mine',
          connectUrl: OWN_WORKER,
          config: { ...source, topic: 'mine' },
        },
        id,
      )
    ).error,
  ).toBeNull()
  const list = () => app.services.connect.list(cluster, context)
  await expect
    .poll(async () => (await list()).connectors, POLL)
    .toMatchObject([{ tasks: [{ writtenCount: 2 }] }])
  expect((await fetch((await list()).worker.url)).status).toBe(401)
  await app.services.connections.save({ ...input, id, guard: 'readOnly' }, context)
  await expect(list()).rejects.toThrow('no Kafka Connect URL')
})

it('keeps passwords out of results and files, and never saves a mask', async () => {
  const { id } = await saveRemote('remote')
  const save = (connector: string, password: string) =>
    ({
      type: 'saveConnector',
      connector,
      config: { ...source, topic: 'other', 'api.password': password },
    }) as const
  await apply(save('own', 'first-secret'))
  expect(await readWorkerConfig('own')).toMatchObject({
    'api.password': expect.stringMatching(/^\$\{loupe:own\./),
  })
  await app.services.changes.stage({ connectionId: id, changes: [save('far', 'second-secret')] }, context)
  await apply(save('far', 'second-secret'), id)
  expect((await describeConnector('far')).config['api.password']).toBe(CONNECTOR_MASK)
  expect((await apply(save('far', CONNECTOR_MASK), id)).error).toBeNull()
  expect((await apply(save('third', CONNECTOR_MASK), id)).error).toMatch(/Enter it again/)
  await app.services.changes.stage({ connectionId: id, changes: [save('far', 'third-secret')] }, context)
  const plan = fs.readFileSync(path.join(fixture.dataDirectory, 'staged-changes.json'), 'utf8')
  await apply((await apply(save('far', 'third-secret'), id)).undo, id)
  expect(await readWorkerConfig('far')).toMatchObject({ 'api.password': 'second-secret' })
  const { stdout } = await fixture.run(['activity', '--format', 'json'])
  for (const text of [plan, stdout]) {
    expect(text).toContain('api.password')
    expect(text).not.toContain('-secret')
  }
})

it('lets a stored password serve only the app, its connector and its server', async () => {
  const config = { ...source, topic: 'other', 'api.url': 'https://a.invalid/x', 'api.password': 'bound' }
  const save = async (connector: string, values: Record<string, string>) =>
    (await apply({ type: 'saveConnector', connector, config: values })).error
  const draft = await app.services.connect.storeSecrets(
    { ...local, config: { 'api.password': 'bound' } },
    context,
  )
  expect(await save('bound', { ...config, ...draft })).toBeNull()
  const saved = (await describeConnector('bound')).config
  expect(await save('twin', saved)).toMatch(/another connector or server/)
  expect(await save('bound', { ...saved, 'api.url': 'https://b.invalid/x' })).toMatch(
    /another connector or server/,
  )
  expect(await save('bound', { ...saved, topic: saved['api.password'] ?? '' })).toMatch(
    /another connector or server/,
  )
  expect(await save('bound', { ...saved, 'api.url': 'https://a.invalid/y' })).toBeNull()
  for (const [method, route, body, status] of [
    ['PUT', 'connectors/twin/config', { ...saved, name: 'twin' }, 403],
    ['PATCH', 'connectors/bound/config', { topic: 'x' }, 403],
    ['PUT', 'connectors/bound/stop', {}, 403],
    ['PUT', 'connector-plugins/FileStreamSource/config/validate', saved, 403],
    ['POST', 'loupe/preview', { config: saved }, 403],
    ['POST', 'loupe/inspect', { config: saved }, 403],
    ['PUT', 'loupe/secrets', { mine: 'x' }, 200],
    ['PUT', 'connectors/twin/config', { ...config, 'api.password': '${loupe:mine}' }, 201],
  ] as const) {
    const headers = { 'content-type': 'application/json' }
    expect(
      (await fetch(`${url}/${route}`, { method, headers, body: JSON.stringify(body) })).status,
      route,
    ).toBe(status)
  }
  const value = JSON.stringify({ properties: { ...saved, topic: 'edited' } })
  await fixture.run(['produce', 'connect-configs', '--key', 'connector-bound', '--yes'], value)
  await apply({ type: 'deleteConnector', connector: 'twin' }) // the worker reads its topic before a change
  await expect
    .poll(async () => (await describeConnector('bound')).failure?.trace, POLL)
    .toMatch(/has not saved it/)
  expect(await save('bound', saved)).toBeNull()
  expect((await describeConnector('bound')).connectorState).toBe('RUNNING')
})

it('applies a file once with the command, and refuses an invalid config', async () => {
  const run = (...args: string[]) =>
    fixture.run(['connectors', ...args, '--format', 'json'], JSON.stringify(source))
  const applyArgs = ['apply', '-', '--name', 'cli', '--yes']
  expect(await run(...applyArgs, '--set', 'tasks.max=many')).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('tasks.max'),
  })
  expect(await run(...applyArgs)).toMatchObject({ status: 0 })
  expect((await run(...applyArgs)).stderr).toContain('Nothing to do')
  expect(JSON.parse((await run('list')).stdout)).toContainEqual(
    expect.objectContaining({ connector: 'cli', type: 'source' }),
  )
})

it('lets an assistant preview and stage, but not reach a password', async () => {
  const { id } = await saveRemote('shared')
  await app.services.settings.update({ assistantAccess: { [id]: 'change' } }, context)
  const assistant = new Client({ name: 'test', version: '1' })
  const args = [commandScript('loupe'), 'mcp', '--data-dir', fixture.dataDirectory]
  await assistant.connect(new StdioClientTransport({ command: process.execPath, args }))
  onTestFinished(() => assistant.close())
  const call = async (name: string, input: object) =>
    JSON.stringify(await assistant.callTool({ name, arguments: { connection: 'shared', ...input } }))
  expect(await call('explain_connector', { connector: 'far' })).toContain(CONNECTOR_MASK)
  expect(await call('preview_connector', { settings: { topics: 'lines' } })).toContain('plain JSON')
  expect(
    await call('preview_connector', { settings: { 'transforms.a.static.value': '${loupe:x}' } }),
  ).toContain('without references')
  expect(await call('change_connector', { connector: 'far', action: 'pause' })).toContain('staged')
  expect(await call('change_connector', { connector: 'far', action: 'update', dryRun: true })).toContain(
    'not validated',
  )
  expect((await describeConnector('far')).connectorState).toBe('RUNNING')
})

it('tests the URL of a connection, and obeys its write protection', async () => {
  const { id, input } = await saveRemote('protected', 'readOnly')
  const steps = []
  for await (const step of app.services.connections.test(input, context)) steps.push(step)
  expect(steps.at(-1)).toMatchObject({ step: 'connectCluster', outcome: 'ok' })
  await expect(apply({ type: 'deleteConnector', connector: 'in' }, id)).rejects.toMatchObject({
    code: 'read-only',
  })
  await expect(
    app.services.connect.list({ connectionId: id, connectUrl: `${url}/other` }, context),
  ).rejects.toMatchObject({ code: 'not-found' })
})

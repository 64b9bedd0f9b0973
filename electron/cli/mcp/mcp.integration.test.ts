import { Client } from '@modelcontextprotocol/client'
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { z } from 'zod'
import type { RunningCluster } from '#broker/launch'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { scaleTimeout } from '#broker/testing/time-limits'
import { type Caveat, listMessages } from '#contract/caveat'
import { ConnectionId } from '#contract/values'
import { createCommandFixture } from '../../testing/command-fixture.ts'
import { commandScript } from '../../testing/command-script.ts'
import { PLAINTEXT_SETTINGS } from '../../testing/connections-fixture.ts'
import { CALL_CONTEXT } from '../../testing/sql-fixture.ts'
import type { App } from '../../wiring/create-app.ts'
import { MAX_RESULT_CHARACTERS } from './limit-result.ts'
import { TOOLS } from './server.ts'

const loupe = createCommandFixture()
const assistant = new Client({ name: 'test', version: '1' })
let cluster: RunningCluster

async function call(name: string, input: Record<string, unknown> = {}) {
  const [content] = (await assistant.callTool({ name, arguments: input })).content
  const text = content?.type === 'text' ? content.text : ''
  expect(text.length).toBeLessThanOrEqual(MAX_RESULT_CHARACTERS)
  return JSON.parse(text)
}

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1 })
  const args = [commandScript('loupe'), 'mcp', '--data-dir', loupe.dataDirectory]
  const env = { LOUPE_BUNDLED_WORKERS: process.env['LOUPE_BUNDLED_WORKERS'] ?? '' }
  await assistant.connect(new StdioClientTransport({ command: process.execPath, args, env }))
})
afterAll(async () => {
  await assistant.close()
  await cluster.stop()
  loupe.remove()
})

it('describes each tool, and marks those that only read', async () => {
  const { tools } = await assistant.listTools()
  expect(tools.filter(({ description = '' }) => description.length < 25)).toEqual([])
  const isReadOnly = Object.fromEntries(
    tools.map(({ name, annotations }) => [name, annotations?.readOnlyHint]),
  )
  expect(isReadOnly).toMatchObject({
    search_records: true,
    run_sql: true,
    delete_topic: false,
    break_broker: false,
  })
})

// The bundle builds its schemas at their first use, and this file has plain zod.
it('describes the input of each tool as zod does', async () => {
  const { tools } = await assistant.listTools()
  expect(tools.map(({ inputSchema }) => inputSchema)).toEqual(
    TOOLS.map(({ input }) => z.toJSONSchema(input, { io: 'input' })),
  )
})

it('starts, uses, breaks and stops a throw-away cluster without the app', async () => {
  const { connection } = await call('start_cluster', { brokers: 2 })
  const topic = { connection, topic: 'orders' }
  expect(await call('create_topic', { ...topic, replicationFactor: 2 })).toMatchObject({ state: 'applied' })
  const draft = (fields: string) => ({
    connection,
    subject: 'orders-value',
    schema: `{"type":"record","name":"O","fields":[${fields}]}`,
  })
  const field = '{"name":"email","type":"string"}'
  await call('register_schema', draft(field))
  expect(await call('check_schema', draft(`${field},{"name":"id","type":"long"}`))).toMatchObject({
    isCompatible: false,
    problems: [{ version: 1 }],
  })
  const uuidField = '{"name":"email","type":{"type":"string","logicalType":"uuid"}}'
  expect(await call('check_schema', draft(uuidField))).toMatchObject({
    isCompatible: true,
    warnings: [expect.stringContaining('misread as uuid')],
  })
  expect(await call('register_schema', { ...draft(uuidField), dryRun: true })).toMatchObject({
    caveats: [{ code: 'risk', message: expect.stringContaining('misread as uuid') }],
  })
  expect(await call('produce_records', { ...topic, records: [{ value: { email: 'a@b.c' } }] })).toMatchObject(
    { writtenCount: 1 },
  )
  const rounded = await call('produce_records', { ...topic, records: [{ value: { id: 2 ** 60 } }] })
  expect(rounded.error).toContain('as JSON text')
  expect(await call('get_record', { ...topic, partition: 0, offset: 0 })).toMatchObject({
    value: '{"email":"a@b.c"}',
  })
  expect((await call('search_records', { ...topic, from: '1h ago', to: '2h ago' })).error).toContain(
    'is after',
  )
  expect(listMessages((await call('search_records', { ...topic, filters: ['email:a'] })).caveats)).toEqual([
    expect.stringContaining('searched for as text'),
  ])
  await call('reset_group_offsets', { connection, group: 'billing', to: 'earliest', topics: ['orders'] })
  expect((await call('explain_group_lag', { connection, group: 'billing', seconds: 1 })).findings).toEqual([
    'Unknown. The lag is 1.',
    expect.stringMatching(/^Unknown in orders-0 \(offset 0\): has no members/),
    expect.stringContaining('the group committed 0.0 records/s'),
  ])
  await call('add_fault', { connection, fault: { match: { client: 'billing' }, effect: 'disconnect' } })
  expect(await call('list_clients', { connection })).toMatchObject({
    faults: [{ warning: 'billing has not connected yet.' }],
  })
  expect(await call('remove_faults', { connection })).toMatchObject({ faults: [] })
  await call('break_broker', { connection, brokerId: 2, action: 'stop' })
  await expect
    .poll(() => call('describe_topic', topic), { timeout: scaleTimeout(30_000) })
    .toMatchObject({ partitions: [{ inSync: [1] }] })
  await call('stop_cluster', { connection })
  expect((await call('list_connections')).connections).toEqual([])
})

describe('a remote cluster', () => {
  const topic = { connection: 'Shop', topic: 'people' }
  let app: App
  let connectionId: ConnectionId
  let lockedId: ConnectionId
  const allow = (access: 'read' | 'change') =>
    app.services.settings.update({ assistantAccess: { [connectionId]: access } }, CALL_CONTEXT)
  beforeAll(async () => {
    app = await loupe.startApp()
    const save = (name: string, guard: 'open' | 'readOnly' = 'open') =>
      app.services.connections.save(
        {
          ...PLAINTEXT_SETTINGS,
          name,
          bootstrapServers: cluster.bootstrap,
          schemaRegistry: null,
          guard,
          color: 1,
          environment: 'staging',
          secrets: { password: 'hunter2' },
        },
        CALL_CONTEXT,
      )
    connectionId = ConnectionId.parse((await save('Shop')).id)
    await save('Hidden')
    lockedId = ConnectionId.parse((await save('Locked', 'readOnly')).id)
    await loupe.run(['topics', 'create', 'people', '-c', 'Shop', '--yes'])
    const lines = Array.from({ length: 100 }, (_, id) =>
      JSON.stringify({ id, email: 'ann@example.org', bio: 'x '.repeat(900) }),
    )
    await loupe.run(['produce', 'people', '-c', 'Shop', '--yes'], lines.join('\n'))
  })
  afterAll(() => app.dispose())

  it('is hidden until the user allows it, and then read-only', async () => {
    expect((await call('list_topics', { connection: 'Shop' })).error).toContain(
      'No connection named Shop is available',
    )
    await allow('read')
    expect((await call('list_connections')).connections).toEqual([
      { name: 'Shop', environment: 'staging', access: 'read' },
    ])
    expect((await call('delete_topic', topic)).error).toContain('may only read Shop')
  })

  it('masks records and SQL, and keeps SQL from other connections and from files', async () => {
    const { records } = await call('search_records', { ...topic, filters: ['id = 7'] })
    expect(JSON.parse(records[0].value)).toMatchObject({ id: 7, email: expect.not.stringContaining('ann') })
    expect(
      listMessages((await call('search_records', { ...topic, filters: ['emial exists'] })).caveats),
    ).toEqual([
      expect.stringContaining('masked values'),
      'No record has the field emial. Did you mean email?',
    ])
    const query = (text: string) => call('run_sql', { connection: 'Shop', query: text })
    expect((await query('SELECT DISTINCT email FROM people')).rows).toEqual([
      [expect.stringMatching(/^••••/)],
    ])
    expect((await query('SELECT upper(email) FROM people')).error).toContain('Masking hides values of email')
    expect((await query('FROM Hidden.people')).error).toContain('does not exist')
    expect((await query('FROM Shop.people')).error).toContain('does not exist')
    expect((await query(`FROM read_text('${loupe.dataDirectory}/secrets.json')`)).error).toBeDefined()
  })

  it('says when it cuts a result', async () => {
    const { caveats, records } = await call('search_records', { ...topic, limit: 100 })
    expect(caveats.find(({ code }: Caveat) => code === 'limited').message).toContain(
      ` ${records.length} of 100 `,
    )
  })

  it('continues a search without a gap or a repetition, also after a page that was cut', async () => {
    const places: string[] = []
    let page = await call('search_records', { ...topic, limit: 100 })
    for (; ; page = await call('search_records', { ...topic, limit: 100, cursor: page.nextCursor })) {
      for (const { partition, offset } of page.records) places.push(`${partition}@${offset}`)
      if (page.nextCursor === undefined) break
    }
    const { rows } = await call('run_sql', { connection: 'Shop', query: 'SELECT count(*) FROM people' })
    expect([places.length, new Set(places).size]).toEqual([Number(rows[0][0]), places.length])
    expect((await call('search_records', { ...topic, cursor: 'x' })).error).toContain('nextCursor')
  })

  it('only stages changes, which the user then applies in the app', async () => {
    await allow('change')
    expect(await call('delete_topic', topic)).toMatchObject({ state: 'staged' })
    expect((await call('produce_records', { ...topic, records: [{ value: 'x' }] })).error).toContain(
      'cannot produce',
    )
    expect((await call('break_broker', { connection: 'Shop', brokerId: 1, action: 'kill' })).error).toContain(
      'throw-away',
    )
    expect((await call('list_topics', { connection: 'Shop' })).topics).toHaveLength(1)
    const { value } = await app.services.changes
      .plan({ connectionId }, CALL_CONTEXT)
      [Symbol.asyncIterator]()
      .next()
    const boundTo = { cluster: expect.any(String), 'topic people': expect.any(String) }
    expect(value).toEqual([{ type: 'deleteTopic', topic: 'people', boundTo }])
  })

  it('says when a change takes the place of a staged one', async () => {
    const stage = (value: string) => call('change_topic', { ...topic, configs: { 'segment.ms': value } })
    expect(await stage('900000')).not.toHaveProperty('caveats')
    expect(await stage('900000')).not.toHaveProperty('caveats')
    expect(listMessages((await stage('800000')).caveats).join()).toContain('people/segment.ms')
  })

  it('names the write protection if that forbids a change which assistants may make', async () => {
    await app.services.settings.update({ assistantAccess: { [lockedId]: 'change' } }, CALL_CONTEXT)
    const { error } = await call('delete_topic', { ...topic, connection: 'Locked' })
    expect(error).toContain('write protection')
    expect(error).not.toContain('Coding assistants')
  })
})

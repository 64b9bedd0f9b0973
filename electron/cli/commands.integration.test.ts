import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { KafkaClient } from '#broker/client'
import type { RunningCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { contract } from '#contract'
import { createClient } from '#contract/client'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { connectToHost } from '../host/web-socket-transport.ts'
import { readLocalAddress } from '../platform/local-address.ts'
import { createCommandFixture } from '../testing/command-fixture.ts'
import { CALL_CONTEXT } from '../testing/sql-fixture.ts'
import type { App } from '../wiring/create-app.ts'

const SCHEMA = '{"type":"record","name":"Order","fields":[{"name":"id","type":"long"}]}'

const loupe = createCommandFixture()
let cluster: RunningCluster
const run = (line: string, input?: string) =>
  loupe.call(
    [...line.split(' '), '-b', cluster.bootstrap, `--schema-registry=${cluster.schemaRegistry}`],
    input,
  )
async function runJson(line: string, input?: string) {
  const { status, stdout, stderr } = await run(`${line} --format json`, input)
  expect(status, stderr).toBe(0)
  return JSON.parse(stdout)
}

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
})
afterAll(async () => {
  await cluster.stop()
  loupe.remove()
})

it('shows and completes the flags of a subcommand whose name can be left out', async () => {
  expect((await loupe.run(['ksql', '--help'])).stdout).toMatch(
    /Options of run:\n {2}--file .*--yes.*\nExamples:/s,
  )
  expect((await loupe.run(['__complete', 'ksql', '=--fi'])).stdout).toBe('--file\n')
})

describe('without the app', () => {
  it('changes nothing in a dry run or without consent, and then creates the topic', async () => {
    expect(await runJson('topics create orders --partitions 2 --dry-run')).toMatchObject([
      { action: 'Create topic', after: '2' },
    ])
    expect(await run('topics create orders')).toMatchObject({
      status: 3,
      stdout: '',
      stderr: expect.stringContaining('Pass --yes'),
    })
    expect(await runJson('topics create orders --partitions 2 --yes')).toMatchObject([{ result: 'done' }])
    expect(await runJson('topics list')).toContainEqual({
      name: 'orders',
      owner: null,
      partitions: 2,
      replicationFactor: 1,
      underReplicated: 0,
      offline: 0,
    })
  })

  it('encodes lines with the schema, stops at a bad line, and reads exact numbers back', async () => {
    fs.writeFileSync(path.join(loupe.dataDirectory, 'order.avsc'), `\ufeff${SCHEMA}\r\n`)
    await runJson('schemas register orders-value order.avsc --yes')
    const lines = '\ufeffa|{"id":9007199254740993}\r\n\r\nb|{"id":2}\r\nc|{"id":"x"}\r\nd|{"id":4}'
    const { status, stderr } = await run('produce orders -K | -p 0 --yes', lines)
    expect(status).toBe(1)
    expect(stderr).toMatch(/Line 4: .* at id.* Written to orders: 2 records/)
    expect((await run('consume orders --format raw')).stdout).toBe('{"id":9007199254740993}\n{"id":2}\n')
    expect(await runJson('consume orders --filter id<3')).toMatchObject({
      key: 'b',
      offset: 1,
      value: { id: 2 },
    })
  })

  it('undoes a reset, but keeps a created topic that has records', async () => {
    await runJson('groups reset billing --to latest --topic orders --yes')
    expect(await runJson('groups reset billing --shift-by -2 --topic orders:0 --yes')).toMatchObject([
      { previousOffset: 2, committedOffset: 0 },
    ])
    await runJson('undo --yes')
    expect((await runJson('groups describe billing')).partitions[0]).toMatchObject({
      committedOffset: 2,
      lag: 0,
    })
    expect(await runJson('activity --search c*')).toEqual([])
    const entries = await runJson('activity')
    expect(
      entries.map(({ action, result }: Record<string, string>) => `${action}: ${result?.slice(0, 8)}`),
    ).toEqual([
      'Set offsets: done',
      'Reset offsets: undone',
      'Reset offsets: done',
      'Produce: The text',
      'Register schema: done',
      'Create topic: done',
    ])
    expect(await run(`undo ${entries.at(-1).id} --yes`)).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('may contain records'),
    })
  })

  it('finds a missing partition in a dry run', async () => {
    expect(await run('produce orders -p 2 --dry-run', '{"id":1}')).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('Line 1: Topic orders has no partition 2'),
    })
  })

  it.each([
    [
      'consume orders --filter id:2',
      0,
      'No record matches (2 records read). "id:2" was searched for as text',
    ],
    ['consume orders --from 1h --to 2h', 2, '--from 1h is after --to 2h.'],
    ['consume orders --from 2026-02-30', 2, 'is not a time'],
    ['consume orders --max-messages 1', 2, 'Use --limit.'],
  ])('explains why "%s" prints nothing', async (line, status, text) => {
    expect(await run(line)).toMatchObject({ status, stdout: '', stderr: expect.stringContaining(text) })
  })

  it('allows everything without an authorizer, and refuses ACLs that would match nothing', async () => {
    expect(await runJson('acls check --principal User:a --operation Read --topic orders')).toMatchObject({
      isAllowed: true,
      decidedBy: 'no-authorizer',
    })
    const { stderr } = await run('acls add --principal user:a --operation Read,Write --topic a*b --host web')
    for (const text of ['does not match User:a', 'is not an IP address', 'matches no topic'])
      expect(stderr).toContain(text)
  })

  it('applies the write protection of a saved connection, also to its address', async () => {
    await runJson('connections add Production --environment production')
    expect(await run('topics alter orders --config retention.ms=1000000 --yes')).toMatchObject({
      status: 3,
      stderr: expect.stringContaining('--confirm "orders"'),
    })
    const args = [
      '-c',
      'Production',
      'topics',
      'alter',
      'orders',
      '--config',
      'retention.ms=1000000',
      '--confirm',
      'orders',
    ]
    expect((await loupe.run(args)).status).toBe(0)
    expect((await loupe.run(['connections', 'remove', 'Production', '--confirm', 'Production'])).status).toBe(
      0,
    )
  })
})

describe('with the app', () => {
  let app: App
  beforeAll(async () => {
    app = await loupe.startApp()
    await app.startLocalCluster()
  })
  afterAll(() => app.dispose())

  it("changes the app's local cluster, and the app can undo the change", async () => {
    expect((await loupe.run(['topics', 'create', 'scratch', '--yes'])).status).toBe(0)
    await app.flushActivity()
    const filter = { connectionId: LOCAL_CONNECTION_ID, search: '', show: 'all', sinceMs: null } as const
    const { value } = await app.services.activity.watch(filter, CALL_CONTEXT)[Symbol.asyncIterator]().next()
    expect(value.entries).toMatchObject([
      { objectName: 'scratch', undo: { type: 'deleteTopic', onlyIfEmpty: true } },
    ])
  })

  it('accepts a listener as the address beside a file, and does not warn about the type of a store', async () => {
    const address = readLocalAddress(loupe.dataDirectory)?.bootstrapServers ?? expect.fail('no address')
    const file = `${loupe.dataDirectory}/listener.properties`
    fs.writeFileSync(file, 'security.protocol=PLAINTEXT\nssl.truststore.type=PEM\n')
    const args = ['topics', 'list', '-b', `SASL_SSL://${address}`]
    expect(await loupe.run([...args, '--command-config', file])).toMatchObject({ status: 0, stderr: '' })
    expect(await loupe.run(args)).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('add --command-config'),
    })
  })

  it('applies the protection of a saved connection that has the address of the local cluster', async () => {
    const address = readLocalAddress(loupe.dataDirectory)?.bootstrapServers ?? expect.fail('no address')
    await loupe.run(['connections', 'add', 'Frozen', '-b', address, '--writes', 'read-only'])
    expect(await loupe.run(['topics', 'create', 'a', '--yes', '-b', `PLAINTEXT://${address}`])).toMatchObject(
      {
        status: 3,
        stderr: expect.stringContaining('Frozen is read-only'),
      },
    )
  })

  it('needs the token, and withholds secrets and protections from programs that have it', async () => {
    const endpoint = readLocalAddress(loupe.dataDirectory)?.app ?? expect.fail('no endpoint')
    await expect(connectToHost({ ...endpoint, token: 'wrong' })).rejects.toThrow('401')
    const handle = createClient(contract, (await connectToHost(endpoint)) ?? expect.fail('not connected'))
    await expect(
      handle.client.connections.export({ folder: loupe.dataDirectory, passphrase: 'x' }),
    ).rejects.toThrow('Only the app')
    await expect(handle.client.settings.update({ assistantAccess: { local: 'change' } })).rejects.toThrow(
      'Only the app',
    )
    await expect(handle.client.localCluster.adminPassword({})).rejects.toThrow('Only the app')
    handle.close()
  })
})

it('checks a new import with only the registry and the new reference', async () => {
  const write = (name: string, body: string, ...imports: string[]) =>
    fs.writeFileSync(
      path.join(loupe.dataDirectory, `${name}.proto`),
      `syntax = "proto3"; ${imports.map((each) => `import "${each}.proto";`).join(' ')} ${body}`,
    )
  const read = (line: string) =>
    loupe.call([
      'schemas',
      ...line.split(' '),
      `--schema-registry=${cluster.schemaRegistry}`,
      '--format=json',
    ])
  write('money', 'message Money {}')
  write('tax', 'message Tax {}')
  write('bill', 'message Bill { Money net = 1; }', 'money')
  for (const line of [
    'money money.proto',
    'tax tax.proto',
    'bill bill.proto --reference money.proto=money:1',
  ])
    await runJson(`schemas register ${line} --yes`)
  write('bill', 'message Bill { Money net = 1; Tax tax = 2; }', 'money', 'tax')
  expect((await read('check bill bill.proto')).stderr).toContain('The import tax.proto has no reference')
  expect(
    JSON.parse((await read('check bill bill.proto --reference tax.proto=tax:latest')).stdout),
  ).toMatchObject({
    isCompatible: true,
    references: ['money', 'tax'].map((subject) => ({ subject, version: 1 })),
  })
  expect(await read('list')).toMatchObject({ status: 0, stdout: expect.stringContaining('orders-value') })
  // The brokers select the write protection.
  expect((await read('delete bill --yes')).stderr).toContain('requires --bootstrap')
})

it('shows the left-over offsets of a running group, and deletes only those', async () => {
  await using resources = new AsyncDisposableStack()
  const client = resources.adopt(
    new KafkaClient({ bootstrapServers: [cluster.bootstrap], clientId: 'notifier', runtime: systemRuntime }),
    (each) => each.close(),
  )
  const topics = ['refunds', 'shipments']
  await client.admin.createTopics(topics.map((name) => ({ name, partitionCount: 1, replicationFactor: 1 })))
  await client.admin.alterGroupOffsets(
    'notifier',
    topics.map((topic) => ({ topic, partition: 0, offset: 0, metadata: '' })),
  )
  const consumer = client.consumer({ groupId: 'notifier' })
  await consumer.subscribe(['shipments'])
  await expect
    .poll(
      async () => {
        await consumer.poll({ maxWaitMs: 100 })
        return (await client.admin.describeGroups(['notifier']))[0]?.state
      },
      { timeout: WAIT_TIMEOUT_MS },
    )
    .toBe('Stable')
  expect(await runJson('groups describe notifier')).toMatchObject({ leftOverTopics: ['refunds'] })
  expect(await run('groups delete notifier --topic refunds --topic shipments --yes')).toMatchObject({
    status: 1,
    stderr: expect.stringMatching(/shipments: .*member.*Nothing was changed/),
  })
  expect(await runJson('groups delete notifier --topic refunds --yes')).toEqual([
    { topic: 'refunds', partition: 0, previousOffset: 0, committedOffset: null, error: null },
  ])
  expect(await runJson('groups describe notifier')).toMatchObject({
    state: 'Stable',
    partitions: [{ topic: 'shipments', committedOffset: 0 }],
  })
})

import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type RunningCluster, startCluster } from '#broker'
import { contract } from '#contract'
import { createClient } from '#contract/client'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import type { App } from '../compose.ts'
import { connectToHost } from '../host/web-socket-transport.ts'
import { readLocalAddress } from '../platform/local-address.ts'
import { createCommandFixture } from '../testing/command-fixture.ts'
import { CALL_CONTEXT } from '../testing/sql-fixture.ts'

const SCHEMA = '{"type":"record","name":"Order","fields":[{"name":"id","type":"long"}]}'

const loupe = createCommandFixture()
let cluster: RunningCluster
const run = (line: string, input?: string) =>
  loupe.run(
    [...line.split(' '), '-b', cluster.bootstrap, `--schema-registry=${cluster.schemaRegistry}`],
    input,
  )
async function runJson(line: string, input?: string) {
  const { status, stdout, stderr } = await run(`${line} --format json`, input)
  expect(status, stderr).toBe(0)
  return JSON.parse(stdout)
}

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1, schemaRegistry: true })
})
afterAll(async () => {
  await cluster.stop()
  loupe.remove()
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
      stderr: expect.stringContaining('may have records'),
    })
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

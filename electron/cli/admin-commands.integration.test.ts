import { afterAll, beforeAll, expect, it } from 'vitest'
import { createCommandFixture } from '../testing/command-fixture.ts'
import type { App } from '../wiring/create-app.ts'

const loupe = createCommandFixture()
let app: App
const run = (line: string, input?: string) => loupe.call(line.split(' '), input)
async function runJson(line: string, input?: string) {
  const { status, stdout, stderr } = await run(`${line} --format json`, input)
  expect(status, stderr).toBe(0)
  return JSON.parse(stdout || 'null')
}

beforeAll(async () => {
  app = await loupe.startApp()
  await app.startLocalCluster()
  for (const topic of ['orders', 'orders-dlt']) await runJson(`topics create ${topic} --partitions 1 --yes`)
  await runJson('produce orders -K | --yes', 'a|{"n":1}\nb|{"n":2}\na|{"n":3}')
})
afterAll(async () => {
  await app.dispose()
  loupe.remove()
})

it('changes broker configs, users and quotas', async () => {
  await runJson('brokers alter default --config message.max.bytes=5000000 --yes')
  await runJson('users set-password billing --password-file - --yes', 'secret\r\n')
  await runJson('quotas alter --default user --client-id web --set producer_byte_rate=1024 --yes')
  expect(await runJson('brokers configs 1')).toContainEqual(
    expect.objectContaining({ value: '5000000', source: 'brokerDefault' }),
  )
  expect(await runJson('users list')).toEqual([{ name: 'billing', mechanisms: ['SCRAM-SHA-512'] }])
  expect(await runJson('quotas list')).toEqual([
    { entity: 'default user, client id web', quota: 'producer_byte_rate', value: 1_024 },
  ])
})

it('warns that the old password stays valid for another mechanism', async () => {
  const setPassword = (flags: string) =>
    run(`users set-password billing --password-file - --dry-run${flags}`, 'new')
  expect((await setPassword(' --mechanism SCRAM-SHA-256')).stderr).toContain(
    'old password still works with SCRAM-SHA-512',
  )
  expect(await setPassword('')).toMatchObject({
    status: 0,
    stderr: expect.not.stringContaining('still works'),
  })
  await runJson('users set-password legacy --mechanism SCRAM-SHA-256 --password-file - --yes', 'old')
  const { stdout, stderr } = await run('users set-password legacy --password-file - --yes', 'new')
  expect(stdout + stderr).toContain('SCRAM-SHA-256')
  expect(stderr).not.toContain('still works')
})

it('takes offsets from a file, names a mistyped group, and traces a key', async () => {
  await runJson('groups reset billing --from-file - --yes', '\ufeffTopic;Partition;Offset\r\norders;0;1\r\n')
  expect((await run('groups reset billing --from-file - --yes', 'orders,7,1')).stderr).toMatch(
    /orders-7: .*not exist/,
  )
  expect((await run('groups reset biling --topic orders --to 0 --dry-run')).stderr).toContain(
    'creates it. Did you mean billing?',
  )
  expect(await runJson('trace a')).toMatchObject([
    { offset: 0, key: 'a', passedBy: ['billing'] },
    { offset: 2, awaitedBy: ['billing'] },
  ])
  await runJson('topics create refunds --partitions 2 --yes')
  await runJson('produce refunds --partition 1 -K | --yes', 'r-1|{}')
  await runJson('groups reset refunding --topic refunds:0 --to earliest --yes')
  expect(await run('trace r-1 --topic refunds')).toMatchObject({
    status: 0,
    caveats: expect.arrayContaining([
      expect.objectContaining({ code: 'unknown', message: expect.stringContaining('refunding') }),
    ]),
  })
  expect(await runJson('topics statistics orders')).toMatchObject({
    recordCount: 3,
    keyCount: 2,
    fields: [{ field: 'n', count: 3 }],
  })
})

it('sends a dead letter back once', async () => {
  await runJson('produce orders-dlt --header kafka_dlt-original-topic=orders --yes', 'late')
  for (const sentCount of [1, 0])
    expect(await runJson('dead-letters send-back orders-dlt --yes')).toEqual({ sentCount })
  expect(await runJson('dead-letters list orders-dlt')).toMatchObject([{ sentTo: 'orders' }])
})

it('leaves out an ordinary event with a newer record only with --only-newest', async () => {
  for (const topic of ['clicks', 'clicks-dlt']) await runJson(`topics create ${topic} --partitions 1 --yes`)
  await runJson('produce clicks -K = --yes', 'k=old\nk=new')
  await runJson('produce clicks-dlt -K = -H original.topic=clicks --yes', 'k=old')
  expect(await runJson('dead-letters send-back clicks-dlt --only-newest --yes')).toMatchObject({
    sentCount: 0,
  })
  const { stdout, stderr } = await run('dead-letters send-back clicks-dlt --skip-outdated --yes')
  expect(stderr).toMatch(/1 letter .*newer.* clicks \(letter 0:0\)/)
  expect(stdout).toMatch(/\b1\b/)
})

it('finds the cause of a dead letter late in its message, and warns if that is too long', async () => {
  const search = async (length: number) => {
    await runJson(
      `produce orders-dlt -H original.topic=orders -H error.message=${'x'.repeat(length)}Late --yes`,
      'a',
    )
    return run('dead-letters list orders-dlt --cause Late --format json')
  }
  expect(JSON.parse((await search(400)).stdout)).toHaveLength(1)
  expect((await search(3_000)).stderr).toContain('--cause searched only the first')
})

it('deletes records, and gets them back from a snapshot', async () => {
  await runJson('snapshots save before --yes')
  expect(await runJson('topics delete-records orders --before 2 --yes')).toEqual([
    { partition: 0, startOffset: 2, error: null },
  ])
  await runJson('snapshots restore before --yes')
  expect(await runJson('consume orders --limit 1')).toMatchObject({ offset: 0 })
})

it('creates, stops and deletes a local cluster', async () => {
  await runJson('local-clusters create standby --port 0')
  expect(await runJson('local-clusters stop -c standby --yes')).toMatchObject([{ state: 'stopped' }])
  await runJson('local-clusters delete -c standby --yes')
  expect(await runJson('local-clusters list')).toHaveLength(1)
})

/** The remote tier of a local cluster, through the services of the app. The tests build on each other. */
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { skipUnless } from '#broker/testing/requirements'
import { SERVERS, startMinio } from '#broker/testing/storage-servers'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import type { RemoteTier } from '#contract/types/remote-tier'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import type { App } from '../../electron/wiring/create-app.ts'

const REQUIRES_MINIO = skipUnless(SERVERS !== undefined, 'LOUPE_STORAGE_SERVERS is not set')
const loupe = createCommandFixture()
const context = { signal: new AbortController().signal }
const folder = path.join(loupe.dataDirectory, 'cold')
const topic = 'clicks'
let app: App

const local = () => app.services.localCluster
const consume = () => loupe.run(['consume', topic])
const readValues = async () => (await consume()).stdout.match(/value-\w+/g)
const listFiles = (root: string) =>
  fs
    .readdirSync(root, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => path.join(parentPath, name))

async function finish(start: Promise<{ jobId: string }>) {
  const { jobId } = await start
  for await (const jobs of app.services.jobs.watch({}, context))
    for (const { id, state, result } of jobs) if (id === jobId && state !== 'running') return result
  return null
}

const setTier = (tier: RemoteTier, { secretAccessKey = '', copiesObjects = true } = {}) =>
  finish(local().setRemoteTier({ tier, secretAccessKey, copiesObjects }, context))

/** Resolves when the record has left the broker. */
async function writeRemote(value: string, bootstrap?: string): Promise<void> {
  const bootstrapServers = [bootstrap ?? (await local().status({}, context)).bootstrapServers]
  const client = new KafkaClient({ bootstrapServers, clientId: 'test', runtime: systemRuntime })
  const configs = new Map(Object.entries({ 'remote.storage.enable': 'true', 'local.retention.ms': '1' }))
  await client.admin.createTopics([{ name: topic, partitionCount: 1, replicationFactor: 1, configs }])
  const producer = client.producer({})
  const { offset } = await producer.send({ topic, key: null, value: Buffer.from(value) })
  await expect
    .poll(() => client.admin.listOffsets([{ topic, partition: 0, timestampMs: -4 }]), {
      timeout: WAIT_TIMEOUT_MS,
    })
    .toMatchObject([{ offset: offset + 1 }])
  await producer.close()
  await client.close()
}

async function startApp(): Promise<void> {
  app = await loupe.startApp()
  await app.startLocalCluster()
}

async function startClusterCommand(...flags: string[]) {
  const serviceFlags = ['--no-registry', '--no-connect', '--no-ksql', '--no-rest-proxy']
  const { child, output, result } = loupe.start([
    'cluster',
    '--brokers=1',
    '--port=0',
    '--profile=fast',
    ...serviceFlags,
    ...flags,
  ])
  const stop = async () => {
    child.kill()
    await result
  }
  onTestFinished(stop)
  await Promise.race([once(child.stdout, 'data'), result])
  return { child, output, stop, address: /"bootstrap":"([^"]+)"/.exec(output.stdout)?.[1] }
}

beforeAll(startApp)
afterAll(async () => {
  await app.dispose()
  loupe.remove()
})

it('refuses a folder that it cannot use', async () => {
  const { dataDirectory } = await local().status({}, context)
  fs.writeFileSync(`${folder}.txt`, '')
  await expect(setTier({ type: 'folder', folder: 'cold' })).rejects.toThrow('full path')
  await expect(setTier({ type: 'folder', folder: dataDirectory })).rejects.toThrow('outside')
  await expect(setTier({ type: 'folder', folder: `${folder}.txt` })).rejects.toThrow('was not changed')
})

it('takes the remote records along to another folder, and ignores those after a restored snapshot', async () => {
  await writeRemote('value-a')
  expect(await setTier({ type: 'folder', folder: `"${folder}"` })).toBe(
    `Tiered topics use the folder ${folder}.`,
  )
  await finish(local().saveSnapshot({ name: 'one' }, context))
  await writeRemote('value-x')
  const [snapshot] = await local().snapshots({}, context)
  await finish(local().restoreSnapshot({ snapshotId: snapshot?.id ?? '' }, context))
  await writeRemote('value-b')
  expect(await readValues()).toEqual(['value-a', 'value-b'])
})

it('does not copy from a folder that is gone', async () => {
  fs.renameSync(folder, `${folder}-away`)
  onTestFinished(() => fs.renameSync(`${folder}-away`, folder))
  await expect(setTier({ type: 'default' })).rejects.toThrow(`${folder} does not exist`)
})

it('does not copy from an empty mount point', async () => {
  await setTier({ type: 'folder', folder: `${folder}-empty` }, { copiesObjects: false })
  expect(await setTier({ type: 'folder', folder: `${folder}-new` })).toMatch(
    /not changed.*clicks-0 are not in/,
  )
})

it('loses nothing after a run with the wrong store', async () => {
  await loupe.run(['produce', topic, '--yes'], 'value-c')
  expect(await setTier({ type: 'folder', folder })).toBe(`Tiered topics use the folder ${folder}.`)
  expect(await readValues()).toEqual(['value-a', 'value-b', 'value-c'])
})

it('shares the chosen folder with `loupe cluster`, which refuses another one', async () => {
  await app.dispose()
  const refusal = await startClusterCommand(`--config=rsm.config.storage.root=${folder}-other`)
  await refusal.stop()
  const { address, stop } = await startClusterCommand()
  await writeRemote('value-d', address)
  const commandValues = await readValues()
  await stop()
  await startApp()
  expect(commandValues).toEqual(['value-a', 'value-b', 'value-c', 'value-d'])
  expect(await readValues()).toEqual(commandValues)
  expect(refusal.child.exitCode).toBe(1)
  expect(refusal.output.stderr).toContain(`the folder ${folder}, but rsm.config.storage.root names another`)
})

it('shows tiers in `loupe topics describe`, only for a tiered topic', async () => {
  const { stdout } = await loupe.run(['topics', 'describe', topic, '--format=json'])
  expect(JSON.parse(stdout)).toMatchObject({
    tiering: 'copying',
    partitions: [{ startOffset: 0, localStartOffset: 4, lastRemoteOffset: 3 }],
  })
  await loupe.run(['topics', 'create', 'plain', '--yes'])
  expect((await loupe.run(['topics', 'describe', 'plain'])).stdout).toMatch(
    /delete\n\nPARTITION.*SIZE-BYTES\n/,
  )
})

it(
  'uses a bucket in `loupe cluster` and after a restart of the app, and neither stores nor returns its secret as text',
  REQUIRES_MINIO,
  async () => {
    const { url: endpoint, login } = await startMinio()
    const tier = {
      type: 's3',
      endpoint,
      bucket: 'lake',
      region: 'us-east-1',
      accessKeyId: login.accessKeyId,
    } as const
    await expect(setTier(tier, { secretAccessKey: 'wrong' })).rejects.toThrow('SignatureDoesNotMatch')
    expect(await setTier(tier, login)).toContain('use the bucket lake')
    fs.rmSync(folder, { recursive: true })
    await expect(setTier({ ...tier, bucket: 'pond' })).rejects.toThrow('NoSuchBucket')
    await expect(setTier({ ...tier, endpoint: `${endpoint}/other` })).rejects.toThrow('Enter the secret')
    expect(JSON.stringify(await local().status({}, context))).not.toContain(login.secretAccessKey)
    await app.dispose()
    expect(
      listFiles(loupe.dataDirectory).filter((file) => fs.readFileSync(file).includes(login.secretAccessKey)),
    ).toEqual([])
    const { stop } = await startClusterCommand()
    const commandValues = await readValues()
    await stop()
    await startApp()
    expect(commandValues).toEqual(['value-a', 'value-b', 'value-c', 'value-d'])
    expect(await readValues()).toEqual(commandValues)
  },
)

it('keeps a bucket that is down, and ends a read from it with an error', REQUIRES_MINIO, async () => {
  expect(await setTier({ type: 'default' })).toMatch(/was not changed.*cannot be reached/)
  expect(await local().status({}, context)).toMatchObject({
    state: 'running',
    settings: { remoteTier: { type: 's3' } },
  })
  expect(await consume()).toMatchObject({ status: 1, stderr: expect.stringContaining('remote tier') })
})

it('ends a read at a missing object, and names its offset', async () => {
  await setTier({ type: 'default' }, { copiesObjects: false })
  expect(await consume()).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('value-a'),
    stderr: expect.stringContaining('offset 1 are damaged or missing'),
  })
})

it('does not call a range empty that it cannot read', async () => {
  for (const flag of ['--from=1', '--filter=value-b'])
    expect(await loupe.run(['consume', topic, flag])).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(/^loupe: Partition 0 was not read to its end.*\n$/),
    })
})

it('prints a failure of the store in the terminal of `loupe cluster`', async () => {
  const { output, address } = await startClusterCommand(
    '--ephemeral',
    `--config=rsm.config.storage.root=${folder}.txt`,
  )
  const bootstrap = `--bootstrap=${address}`
  await loupe.run([
    'topics',
    'create',
    topic,
    '--config=remote.storage.enable=true',
    '--config=local.retention.ms=1',
    '--yes',
    bootstrap,
  ])
  await loupe.run(['produce', topic, '--yes', bootstrap], 'value-a')
  await expect
    .poll(() => output.stderr, { timeout: WAIT_TIMEOUT_MS })
    .toMatch(/tiered storage failed.*cold\.txt/)
})

/** Tests `startCluster()`: its options, and which files it leaves behind after `stop()`. */
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { KafkaClient } from '#broker/client'
import { startCluster } from '#broker/launch/start-cluster'
import { systemRuntime } from '#broker/system'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { REQUIRES_BUILD, runTypeScriptProgram } from './typescript-project.ts'

describe('startCluster', () => {
  const temporaryFolder = createTemporaryFolder()
  const listTemporaryFolder = () => fs.readdirSync(temporaryFolder)
  beforeAll(() => void vi.stubEnv('TMPDIR', temporaryFolder))
  afterAll(() => {
    vi.unstubAllEnvs()
  })

  it('starts a cluster, and deletes its files when the cluster stops', async () => {
    const cluster = await startCluster({ brokers: 1, configs: { 'num.partitions': '2' } })
    expect(listTemporaryFolder()).toHaveLength(1)
    expect(cluster.bootstrap).toMatch(/^127\.0\.0\.1:\d+$/)
    await cluster.stop()
    expect(listTemporaryFolder()).toEqual([])
  })

  it('starts an ephemeral cluster in a missing or empty folder, but not in the folder of an existing cluster', async () => {
    const dataDir = path.join(temporaryFolder, 'kept')
    await (await startCluster({ brokers: 1, dataDir, ephemeral: true })).stop()
    expect(listTemporaryFolder()).toEqual([])
    fs.mkdirSync(dataDir)
    await (await startCluster({ brokers: 1, dataDir, ephemeral: true })).stop()
    const initialCluster = await startCluster({ brokers: 1, dataDir })
    await initialCluster.stop()
    const previousFiles = fs.readdirSync(dataDir, { recursive: true })
    await expect(startCluster({ brokers: 1, dataDir, ephemeral: true })).rejects.toMatchObject({
      name: 'KafkaError',
      errorName: 'INVALID_REQUEST',
      message: expect.stringContaining(`${dataDir} (cluster.json, node-1, node-101)`),
    })
    expect(fs.readdirSync(dataDir, { recursive: true })).toEqual(previousFiles)
    const restartedCluster = await startCluster({ brokers: 1, dataDir })
    expect(restartedCluster.clusterId).toBe(initialCluster.clusterId)
    await restartedCluster.stop()
    fs.rmSync(dataDir, { recursive: true })
  })

  it('does not delete files of other programs', async () => {
    const dataDir = path.join(temporaryFolder, 'foreign')
    fs.mkdirSync(dataDir)
    fs.writeFileSync(path.join(dataDir, 'thesis.txt'), 'years of work')
    await (await startCluster({ brokers: 1, dataDir, ephemeral: true })).stop()
    expect(fs.readdirSync(dataDir)).toEqual(['thesis.txt'])
    fs.mkdirSync(path.join(dataDir, 'node-7'))
    await expect(startCluster({ dataDir, ephemeral: true })).rejects.toThrow('(node-7)')
    expect(fs.readdirSync(dataDir)).toEqual(['node-7', 'thesis.txt'])
    fs.rmSync(dataDir, { recursive: true })
  })

  it('assigns racks, and accepts numbers and booleans as config values', async () => {
    const cluster = await startCluster({
      brokers: 2,
      racks: ['a', 'b'],
      configs: { 'num.partitions': 2, 'auto.create.topics.enable': false },
    })
    const client = new KafkaClient({
      bootstrapServers: cluster.bootstrap.split(','),
      clientId: 'library',
      runtime: systemRuntime,
    })
    const { brokers } = await client.admin.describeCluster()
    expect(brokers.map(({ brokerId, rack }) => [brokerId, rack])).toEqual([
      [1, 'a'],
      [2, 'b'],
    ])
    await client.close()
    await cluster.stop()
  })

  it('compiles and runs in a TypeScript project that has Loupe as a local dependency', REQUIRES_BUILD, () => {
    const programSource = `
      import { startCluster, type StartClusterOptions } from 'loupe'
      const options: StartClusterOptions = { brokers: 1 }
      const cluster = await startCluster(options)
      const bootstrap: string = cluster.bootstrap
      process.stdout.write(bootstrap)
      await cluster.stop()
      // @ts-expect-error The types do not allow a string.
      const refused: StartClusterOptions = { brokers: 'one' }`
    const programResult = runTypeScriptProgram(programSource)
    expect(programResult).toMatchObject({ status: 0, stderr: '' })
    expect(programResult.stdout).toMatch(/^127\.0\.0\.1:\d+$/)
  })

  it.each([
    ['an unknown config', { configs: { 'nope.x': '1' } }, 'nope.x'],
    ['a config with an impossible value', { configs: { 'num.partitions': 'abc' } }, 'num.partitions'],
    ['an invalid port', { port: 'abc' }, 'port'],
    ['no brokers', { brokers: 0 }, 'brokers'],
    ['ten brokers', { brokers: 10 }, 'brokers'],
    ['null', null, 'not null'],
    ['a number', 5, 'not 5'],
    ['a list of configs', { configs: [] }, 'not a list'],
  ])('rejects %s before it creates a file', async (_what, options, name) => {
    // JavaScript callers can pass values that the types do not allow.
    await expect(startCluster(options as Parameters<typeof startCluster>[0])).rejects.toMatchObject({
      name: 'KafkaError',
      message: expect.stringContaining(name),
    })
    expect(listTemporaryFolder()).toEqual([])
  })
})

import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { systemRuntime } from '#broker'
import { silentLogger } from '#broker/base/logger'
import { ClusterHost } from './cluster-host.ts'
import { RollingRestarts } from './rolling-restart.ts'

const CONTROLLER_ID = 101

let dataDirectory: string
let host: ClusterHost

beforeEach(() => {
  dataDirectory = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-host-'))
  host = new ClusterHost({
    clock: systemRuntime.clock,
    logger: silentLogger,
    dataDirectory,
    isEphemeral: false,
    port: 0,
    brokerCount: () => 2,
    startDemo: () => ({
      recordsPerSec: () => 0,
      error: () => null,
      delays: () => ({ delayedCount: 0, waitingCount: 0, lostCount: 0 }),
      stop: async () => {},
    }),
    isDemoEnabled: false,
  })
})

afterEach(async () => {
  await host.dispose()
  fs.rmSync(dataDirectory, { recursive: true, force: true })
})

const nodeOf = (id: number) => host.status().nodes.find((node) => node.id === id)

describe('the local cluster', () => {
  it('returns the configured number of brokers before the first start', () => {
    expect(host.status()).toMatchObject({ brokerCount: 2, nodes: [], readyMs: null })
  })

  it('keeps the start duration of the cluster when a single node restarts', async () => {
    await host.start()
    const { readyMs } = host.status()
    expect(readyMs).not.toBeNull()
    await host.act(1, 'restart')
    await host.act(2, 'stop')
    await host.start()
    expect(host.status().readyMs).toBe(readyMs)
  })

  it('distinguishes a killed node from a stopped one until it starts again', async () => {
    await host.start()
    await host.act(1, 'kill')
    await host.act(2, 'stop')
    expect(nodeOf(1)).toMatchObject({ state: 'stopped', isKilled: true })
    expect(nodeOf(2)).toMatchObject({ state: 'stopped', isKilled: false })
    expect(nodeOf(CONTROLLER_ID)).toMatchObject({ state: 'running', isKilled: false })
    await host.act(1, 'start')
    expect(nodeOf(1)).toMatchObject({ state: 'running', isKilled: false })
  })

  it('freezes a running node until it is unfrozen, and rejects a node that is down', async () => {
    await host.start()
    host.freeze(1, 600)
    expect(nodeOf(1)).toMatchObject({ state: 'frozen' })
    expect(host.status().state).toBe('degraded')
    await host.act(1, 'unfreeze')
    expect(nodeOf(1)).toMatchObject({ state: 'running' })
    await host.act(2, 'stop')
    expect(() => host.freeze(2, 1)).toThrow('is not running')
    expect(() => host.freeze(7, 1)).toThrow('Node 7 does not exist')
  })

  it('reports a fenced broker, and explains that no broker can be added while the controller is down', async () => {
    await host.start()
    await host.cutOff([[2], [1, CONTROLLER_ID]])
    expect(host.nodes.map(({ id, isCutOff }) => [id, isCutOff])).toContainEqual([2, true])
    expect(host.nodes.map(({ id, isCutOff }) => [id, isCutOff])).toContainEqual([1, false])
    await expect.poll(() => nodeOf(2)).toMatchObject({ state: 'running', isFenced: true })
    expect(nodeOf(1)?.isFenced).toBe(false)
    await host.cutOff([])
    await expect.poll(() => nodeOf(2)?.isFenced).toBe(false)
    await host.act(CONTROLLER_ID, 'kill')
    await expect(host.addBroker()).rejects.toThrow(`Controller ${CONTROLLER_ID} is down`)
    await host.stop()
    await expect(host.addBroker()).rejects.toThrow('while the cluster runs')
  })

  it('restarts its brokers one by one, and waits until all partitions are in sync', async () => {
    await host.start()
    const outOfSync = [0, 0, 0, 5, 3, 0, 0]
    const rolling = new RollingRestarts({
      clock: systemRuntime.clock,
      host,
      outOfSyncCount: async () => outOfSync.shift() ?? 0,
    })
    const starts = () => host.status().nodes.map(({ sinceMs }) => sinceMs)
    const [controllerStartBefore, firstStartBefore, secondStartBefore] = starts()
    rolling.start()
    expect(() => rolling.start()).toThrow('already running')
    await expect.poll(() => rolling.last?.state).toBe('done')
    expect(rolling.last).toMatchObject({ doneCount: 2, brokerCount: 2, outOfSyncCount: 0, error: null })
    const [controllerStartAfter, firstStartAfter = 0, secondStartAfter = 0] = starts()
    expect(controllerStartAfter).toBe(controllerStartBefore)
    expect(firstStartAfter).toBeGreaterThan(firstStartBefore ?? 0)
    expect(secondStartAfter).toBeGreaterThan(Math.max(firstStartAfter, secondStartBefore ?? 0))
  })

  it('cancels a rolling restart that is waiting for replicas, and rejects a rolling restart while a broker is down', async () => {
    await host.start()
    const rolling = new RollingRestarts({
      clock: systemRuntime.clock,
      host,
      outOfSyncCount: async () => 4,
    })
    rolling.start()
    await expect.poll(() => rolling.last?.outOfSyncCount).toBe(4)
    rolling.cancel()
    await expect.poll(() => rolling.last?.state).toBe('cancelled')
    expect(rolling.last?.doneCount).toBe(0)
    await host.act(1, 'stop')
    expect(() => rolling.start()).toThrow('possible only while all brokers are running')
  })
})

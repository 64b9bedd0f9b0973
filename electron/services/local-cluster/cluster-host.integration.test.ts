import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { createClusterSettings } from '../../testing/cluster-settings-fixture.ts'
import { ClusterHost } from './cluster-host.ts'
import { RollingRestartManager } from './rolling-restart.ts'

const CONTROLLER_ID = 101

let dataDirectory: string
let host: ClusterHost
let configs: Record<string, string>

beforeEach(() => {
  configs = {}
  dataDirectory = createTemporaryFolder()
  host = new ClusterHost({
    clock: systemRuntime.clock,
    logger: silentLogger,
    dataDirectory,
    isEphemeral: false,
    settings: createClusterSettings(2),
    startDemo: () => ({
      recordsPerSec: () => 0,
      error: () => null,
      delays: () => ({ delayedCount: 0, waitingCount: 0, lostCount: 0 }),
      stop: async () => {},
    }),
    isDemoEnabled: false,
    readConfigs: () => configs,
  })
})

afterEach(async () => {
  await host.dispose()
})

const nodeStatus = (id: number) => host.status().nodes.find((node) => node.id === id)

describe('the local cluster', () => {
  it('reports the configured number of brokers before the first start', () => {
    expect(host.status()).toMatchObject({ brokerCount: 2, nodes: [], readyMs: null })
  })

  it('does not change the reported startup time (`readyMs`) when a single node restarts', async () => {
    await host.start()
    const { readyMs } = host.status()
    expect(readyMs).not.toBeNull()
    await host.actions.act(1, 'restart')
    await host.actions.act(2, 'stop')
    await host.start()
    expect(host.status().readyMs).toBe(readyMs)
  })

  it('fences a killed broker although its session would last an hour', async () => {
    configs = { 'broker.session.timeout.ms': '3600000' }
    await host.start()
    await host.actions.act(2, 'kill')
    const bootstrapServers = host.status().bootstrapServers.split(',').slice(0, 1)
    const client = new KafkaClient({ bootstrapServers, clientId: 'test', runtime: systemRuntime })
    await expect
      .poll(async () => (await client.admin.describeCluster()).brokers)
      .toContainEqual(expect.objectContaining({ brokerId: 2, isFenced: true }))
    await client.close()
  })

  it('sets `isKilled` only for a killed node, and clears it when the node starts again', async () => {
    await host.start()
    await host.actions.act(1, 'kill')
    await host.actions.act(2, 'stop')
    expect(nodeStatus(1)).toMatchObject({ state: 'stopped', isKilled: true })
    expect(nodeStatus(2)).toMatchObject({ state: 'stopped', isKilled: false })
    expect(nodeStatus(CONTROLLER_ID)).toMatchObject({ state: 'running', isKilled: false })
    await host.actions.act(1, 'start')
    expect(nodeStatus(1)).toMatchObject({ state: 'running', isKilled: false })
  })

  it('freezes a running node until it is unfrozen, and refuses to freeze a node that is down', async () => {
    await host.start()
    host.actions.freeze(1, 600)
    expect(nodeStatus(1)).toMatchObject({ state: 'frozen' })
    expect(host.status().state).toBe('degraded')
    await host.actions.act(1, 'unfreeze')
    expect(nodeStatus(1)).toMatchObject({ state: 'running' })
    await host.actions.act(2, 'stop')
    expect(() => host.actions.freeze(2, 1)).toThrow('is not running')
    expect(() => host.actions.freeze(7, 1)).toThrow('Node 7 does not exist')
  })

  it('reports a fenced broker, and explains that no broker can be added while the controller is down', async () => {
    await host.start()
    await host.actions.cutOff([[2], [1, CONTROLLER_ID]])
    expect(host.nodes.map(({ id, isCutOff }) => [id, isCutOff])).toContainEqual([2, true])
    expect(host.nodes.map(({ id, isCutOff }) => [id, isCutOff])).toContainEqual([1, false])
    await expect.poll(() => nodeStatus(2)).toMatchObject({ state: 'running', isFenced: true })
    expect(nodeStatus(1)?.isFenced).toBe(false)
    await host.actions.cutOff([])
    await expect.poll(() => nodeStatus(2)?.isFenced).toBe(false)
    await host.actions.act(CONTROLLER_ID, 'kill')
    await expect(host.actions.addBroker()).rejects.toThrow(`Controller ${CONTROLLER_ID} is down`)
    await host.stop()
    await expect(host.actions.addBroker()).rejects.toThrow('while the cluster runs')
  })

  it('keeps the data of a left-out broker that fails to join again', async () => {
    await host.start()
    await host.stop()
    await host.start(1)
    await Promise.all([
      expect(host.actions.addBroker()).rejects.toMatchObject({ code: 'cluster-error' }),
      host.actions.act(2, 'kill'),
    ])
    expect(host.cluster?.directory.nodeIds()).toEqual([1, 2, CONTROLLER_ID])
  })

  it('removes no broker while another one is cut off, and reconnects it when all data is deleted', async () => {
    await host.start()
    await host.actions.cutOff([[1], [2, CONTROLLER_ID]])
    await expect(host.actions.removeBroker(2)).rejects.toThrow('Broker 1 is cut off')
    await host.reset()
    expect(host.status().isolatedNodeGroups).toEqual([])
  })

  it('restarts its brokers one by one, and waits until all partitions are in sync', async () => {
    await host.start()
    const outOfSyncCounts = [0, 0, 0, 5, 3, 0, 0]
    const rollingRestarts = new RollingRestartManager({
      clock: systemRuntime.clock,
      host,
      outOfSyncCount: async () => outOfSyncCounts.shift() ?? 0,
    })
    const readStartTimes = () => host.status().nodes.map(({ sinceMs }) => sinceMs)
    const [controllerStartMsBefore, broker1StartMsBefore, broker2StartMsBefore] = readStartTimes()
    rollingRestarts.start()
    expect(() => rollingRestarts.start()).toThrow('already running')
    await expect.poll(() => rollingRestarts.latestRestart?.state).not.toBe('running')
    expect(rollingRestarts.latestRestart?.error).toBeNull()
    expect(rollingRestarts.latestRestart).toMatchObject({
      state: 'done',
      doneCount: 2,
      brokerCount: 2,
      outOfSyncCount: 0,
    })
    const [controllerStartMsAfter, broker1StartMsAfter = 0, broker2StartMsAfter = 0] = readStartTimes()
    expect(controllerStartMsAfter).toBe(controllerStartMsBefore)
    expect(broker1StartMsAfter).toBeGreaterThan(broker1StartMsBefore ?? 0)
    expect(broker2StartMsAfter).toBeGreaterThan(Math.max(broker1StartMsAfter, broker2StartMsBefore ?? 0))
  })

  it('cancels a rolling restart that is waiting for replicas, and rejects a rolling restart while a broker is down', async () => {
    await host.start()
    const rollingRestarts = new RollingRestartManager({
      clock: systemRuntime.clock,
      host,
      outOfSyncCount: async () => 4,
    })
    rollingRestarts.start()
    await expect.poll(() => rollingRestarts.latestRestart?.outOfSyncCount).toBe(4)
    rollingRestarts.cancel()
    await expect.poll(() => rollingRestarts.latestRestart?.state).toBe('cancelled')
    expect(rollingRestarts.latestRestart?.doneCount).toBe(0)
    await host.actions.act(1, 'stop')
    expect(() => rollingRestarts.start()).toThrow(
      expect.objectContaining({ code: 'cluster-error', message: expect.stringContaining('all brokers') }),
    )
  })
})

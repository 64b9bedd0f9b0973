/**
 * Tests the supervisor with real threads, ports and folders: how it starts, stops and kills nodes, and how it handles
 * crashes.
 */
import fs from 'node:fs'
import net from 'node:net'
import path from 'node:path'
import type { Worker } from 'node:worker_threads'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { ClientConnection } from '#broker/client/connection/client-connection'
import { openLocalCluster } from '#broker/launch/start-cluster'
import { NEWEST_RELEASE } from '#broker/model'
import { createTopics } from '#broker/protocol/generated/create-topics'
import { metadata } from '#broker/protocol/generated/metadata'
import { FIRST_CONTROLLER_ID } from '#broker/server/cluster/controller-layout'
import { LocalCluster } from '#broker/server/cluster/local-cluster'
import { systemRuntime } from '#broker/system'
import type * as launching from '#broker/system/threads/launch'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'

const READY_TIMEOUT_MS = scaleTimeout(10_000)

/** All node threads that the supervisor has started. A test can terminate a thread directly to simulate a crash. */
const threads = vi.hoisted((): Worker[] => [])
vi.mock('#broker/system/threads/launch', async (importActual) => {
  const actual = await importActual<typeof launching>()
  return {
    ...actual,
    launchNodeThread: (...args: Parameters<typeof actual.launchNodeThread>) => {
      const thread = actual.launchNodeThread(...args)
      threads.push(thread)
      return thread
    },
  }
})

describe('the supervisor', () => {
  let parentFolder: string
  const openClusters: LocalCluster[] = []
  const portBlockingServers: net.Server[] = []
  beforeEach(() => {
    parentFolder = createTemporaryFolder()
  })
  afterEach(async () => {
    for (const cluster of openClusters.splice(0)) await cluster.dispose()
    for (const server of portBlockingServers.splice(0)) server.close()
  })

  const openCluster = (options: Partial<Parameters<typeof openLocalCluster>[0]> = {}): LocalCluster => {
    const cluster = openLocalCluster({
      brokers: 2,
      port: 0,
      isPortStrict: true,
      dataDir: path.join(parentFolder, 'daten für ☕'),
      ephemeral: false,
      profile: 'kafka',
      logLevel: 'warn',
      ...options,
    })
    openClusters.push(cluster)
    return cluster
  }
  const nodeStates = (cluster: LocalCluster) => cluster.nodes.map(({ state }) => state)
  const expectRunning = (cluster: LocalCluster) =>
    expect(nodeStates(cluster)).toEqual(cluster.nodes.map(() => 'running'))
  const waitUntilRunning = (cluster: LocalCluster) =>
    expect.poll(() => cluster.state, { timeout: READY_TIMEOUT_MS, interval: 5 }).toBe('running')

  /** Sends a Metadata request to the node `nodeId` and returns the broker ids in the response. */
  const brokerIdsInMetadata = async (cluster: LocalCluster, nodeId: number) => {
    const client = await connect(cluster, nodeId)
    try {
      const { brokers } = await client.send(metadata, { topics: [] }, { version: 9, timeoutMs: 3_000 })
      return brokers.map((broker) => broker.nodeId)
    } finally {
      client.close()
    }
  }
  const connect = (cluster: LocalCluster, nodeId: number) =>
    ClientConnection.open(systemRuntime, {
      host: '127.0.0.1',
      port: cluster.nodes.find((node) => node.nodeId === nodeId)?.port ?? 0,
      clientId: 'test',
      connectTimeoutMs: 2_000,
    })
  const createTopic = async (cluster: LocalCluster, name: string) => {
    const client = await connect(cluster, 1)
    const topic = { name, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }
    const { topics } = await client.send(
      createTopics,
      { topics: [topic], timeoutMs: READY_TIMEOUT_MS },
      { version: 7, timeoutMs: READY_TIMEOUT_MS },
    )
    client.close()
    return topics[0]?.errorCode
  }
  const occupyPort = (port: number) =>
    new Promise<number>((resolve) => {
      const server = net.createServer()
      portBlockingServers.push(server)
      server.listen({ port, host: '127.0.0.1' }, () => {
        const address = server.address()
        resolve(typeof address === 'object' && address !== null ? address.port : 0)
      })
    })

  it('reports state changes while the cluster starts, and keeps the ports and the cluster id after a restart', async () => {
    const cluster = openCluster()
    const states: string[] = []
    cluster.onChange(() => states.push(cluster.state))
    expect(cluster.state).toBe('stopped')
    await cluster.start()
    expectRunning(cluster)
    const { bootstrapServers, clusterId } = cluster
    expect(states).toContain('starting')
    expect(states).not.toContain('failed')
    expect(states.at(-1)).toBe('running')
    await cluster.stop()
    expect(nodeStates(cluster)).toEqual(['stopped', 'stopped', 'stopped'])
    await cluster.start()
    expect([cluster.bootstrapServers, cluster.clusterId]).toEqual([bootstrapServers, clusterId])
    expect(await brokerIdsInMetadata(cluster, 2)).toEqual([1, 2])
  })

  it('stops, kills and restarts a broker while the other broker continues to serve requests', async () => {
    const cluster = openCluster()
    await cluster.start()
    await cluster.act(2, 'stop')
    expect(cluster.state).toBe('degraded')
    await expect.poll(() => brokerIdsInMetadata(cluster, 1)).toEqual([1])
    await cluster.act(2, 'start')
    await expect.poll(() => brokerIdsInMetadata(cluster, 1)).toEqual([1, 2])
    await cluster.act(1, 'kill')
    expect(cluster.nodes.find(({ nodeId }) => nodeId === 1)?.state).toBe('stopped')
    expect(await brokerIdsInMetadata(cluster, 2)).toContain(2)
    await cluster.act(1, 'start')
    await cluster.act(1, 'restart')
    expectRunning(cluster)
    expect(await brokerIdsInMetadata(cluster, 1)).toEqual([1, 2])
  })

  it('kills and restarts the controller while the brokers run', async () => {
    const cluster = openCluster({ brokers: 1 })
    await cluster.start()
    await cluster.act(FIRST_CONTROLLER_ID, 'kill')
    expect(await brokerIdsInMetadata(cluster, 1)).toEqual([1])
    await cluster.act(FIRST_CONTROLLER_ID, 'start')
    expect(await createTopic(cluster, 'after-the-kill')).toBe(0)
    await cluster.act(FIRST_CONTROLLER_ID, 'restart')
    expect(await createTopic(cluster, 'after-the-restart')).toBe(0)
    expectRunning(cluster)
  })

  it('keeps the topics when all nodes are killed at the same time', async () => {
    const cluster = openCluster({ brokers: 1 })
    await cluster.start()
    expect(await createTopic(cluster, 'kept')).toBe(0)
    await Promise.all(cluster.nodes.map((node) => node.kill()))
    await cluster.start()
    const client = await connect(cluster, 1)
    const { topics } = await client.send(metadata, { topics: null }, { version: 9, timeoutMs: 3_000 })
    expect(topics.map(({ name }) => name)).toEqual(['kept'])
    client.close()
  })

  it('refuses to start a second cluster in the same data directory', async () => {
    const cluster = openCluster()
    await cluster.start()
    await expect(
      startTestCluster({ brokers: 1, dataDir: cluster.directory.path, logLevel: 'error' }),
    ).rejects.toMatchObject({ code: 'LOCKED' })
    expectRunning(cluster)
  })

  it('deletes the files of an ephemeral cluster, even if `dispose` is called several times', async () => {
    const cluster = openCluster({ brokers: 1, ephemeral: true })
    await cluster.start()
    await Promise.all([cluster.dispose(), cluster.dispose()])
    await cluster.dispose()
    expect(fs.existsSync(cluster.directory.path)).toBe(false)
  })

  it('stops cleanly when `stop` is called twice', async () => {
    const cluster = openCluster({ brokers: 1 })
    await cluster.start()
    await Promise.all([cluster.act(1, 'stop'), cluster.stop(), cluster.stop()])
    expect(nodeStates(cluster)).toEqual(['stopped', 'stopped'])
    // The clean shutdown file proves that the second stop did not terminate the thread.
    expect(fs.existsSync(path.join(cluster.directory.nodeDirectory(1), '.kafka_cleanshutdown'))).toBe(true)
  })

  it('restarts a node if `start` is called while the node is stopping', async () => {
    const cluster = openCluster({ brokers: 1 })
    await cluster.start()
    const whenNodeStopped = cluster.act(1, 'stop')
    await cluster.act(1, 'start')
    await whenNodeStopped
    expectRunning(cluster)
    const whenClusterStopped = cluster.stop()
    await cluster.start()
    await whenClusterStopped
    expectRunning(cluster)
  })

  it.each([0, 1, 20, 60, 120])('stops all nodes if `stop` is called %i ms after `start`', async (delayMs) => {
    const cluster = openCluster()
    const startResult = cluster.start().then(
      () => 'started',
      (error: unknown) => (error instanceof Error && 'code' in error ? error.code : String(error)),
    )
    if (delayMs > 0) await new Promise<void>((resolve) => systemRuntime.clock.after(delayMs, resolve))
    await cluster.stop()
    expect(['STOPPED', 'started']).toContain(await startResult)
    expect(nodeStates(cluster)).toEqual(['stopped', 'stopped', 'stopped'])
    await cluster.start()
    expectRunning(cluster)
  })

  it('reports a port that is in use, and leaves no node running', async () => {
    const port = await occupyPort(0)
    await expect(startTestCluster({ brokers: 1, port, logLevel: 'error' })).rejects.toMatchObject({
      code: 'ADDRESS_IN_USE',
      message: expect.stringContaining(`127.0.0.1:${port}`),
    })
    const cluster = openCluster({ brokers: 1, port })
    await expect(cluster.start()).rejects.toMatchObject({ code: 'ADDRESS_IN_USE' })
    for (const server of portBlockingServers.splice(0)) await new Promise((resolve) => server.close(resolve))
    await cluster.start()
    expect(cluster.bootstrapServers).toBe(`127.0.0.1:${port}`)
  })

  it('uses the next free ports if `isPortStrict` is false', async () => {
    const port = await occupyPort(0)
    const cluster = openCluster({ brokers: 2, port, isPortStrict: false })
    await cluster.start()
    expectRunning(cluster)
    const ports = cluster.brokers.map((node) => node.port)
    expect(ports).not.toContain(port)
    expect(ports[1]).toBe((ports[0] ?? 0) + 1)
    expect(await brokerIdsInMetadata(cluster, 1)).toEqual([1, 2])
  })

  it('reuses the fallback ports after a restart, and reports the port change only once', async () => {
    const port = await occupyPort(0)
    const portChanges: unknown[] = []
    const options = {
      brokers: 2,
      port,
      isPortStrict: false,
      onPortsChanged: (portChange: unknown) => void portChanges.push(portChange),
    }
    const firstCluster = openCluster(options)
    await firstCluster.start()
    const ports = firstCluster.brokers.map((node) => node.port)
    expect(portChanges).toEqual([{ from: `${port}-${port + 1}`, to: `${ports[0]}-${ports[1]}` }])
    const supervisorLogs = firstCluster.recentLogs(100).filter(({ record }) => record.source === 'supervisor')
    expect(supervisorLogs.map(({ record }) => [record.message, record.fields])).toEqual([
      ['the configured ports are in use; the brokers use other ports', portChanges[0]],
    ])
    await firstCluster.dispose()
    for (const server of portBlockingServers.splice(0)) await new Promise((resolve) => server.close(resolve))
    const secondCluster = openCluster(options)
    await secondCluster.start()
    expect(secondCluster.brokers.map((node) => node.port)).toEqual(ports)
    expect(portChanges).toHaveLength(1)
  })

  it('ignores stored ports that are not valid', async () => {
    const port = await occupyPort(0)
    for (const server of portBlockingServers.splice(0)) await new Promise((resolve) => server.close(resolve))
    const cluster = openCluster({ brokers: 1, port, isPortStrict: false })
    fs.writeFileSync(path.join(cluster.directory.path, 'ports.json'), '{"firstPort":"many"}')
    await cluster.start()
    expect(cluster.bootstrapServers).toBe(`127.0.0.1:${port}`)
  })

  it.each([
    ['killed', 'kill'],
    ['stopped', 'stop'],
  ] as const)('stops the brokers quickly and cleanly after the controller was %s', async (_how, action) => {
    const cluster = openCluster()
    await cluster.start()
    await cluster.act(FIRST_CONTROLLER_ID, action)
    const stopStartMs = performance.now()
    await cluster.stop()
    expect(performance.now() - stopStartMs).toBeLessThan(scaleTimeout(2_000))
    for (const nodeId of [1, 2]) {
      const cleanShutdownFile = path.join(cluster.directory.nodeDirectory(nodeId), '.kafka_cleanshutdown')
      expect(fs.existsSync(cleanShutdownFile)).toBe(true)
    }
  })

  it('rejects the data directory of another cluster', async () => {
    const cluster = openCluster({ brokers: 1 })
    await cluster.start()
    await cluster.stop()
    const { path: folder } = cluster.directory
    cluster.directory.release({ remove: false })
    fs.writeFileSync(
      path.join(folder, 'cluster.json'),
      JSON.stringify({ layoutVersion: 1, clusterId: 'x'.repeat(22) }),
    )
    const otherCluster = openCluster({ brokers: 1 })
    await expect(otherCluster.start()).rejects.toThrow(/belongs to node 101 of cluster/)
    expect(otherCluster.nodes[0]?.error).toMatch(/belongs to node 101/)
  })

  describe('after a crash', () => {
    /** Starts a cluster with a clock that the test controls. */
    const startWithManualClock = async () => {
      const clock = new ManualClock()
      const cluster = LocalCluster.open({
        brokerCount: 1,
        host: '127.0.0.1',
        port: 0,
        isPortStrict: true,
        dataDirectory: path.join(parentFolder, 'crash'),
        isEphemeral: false,
        logDirectoryCount: 1,
        racks: [],
        release: NEWEST_RELEASE,
        controllerCount: 1,
        isCombined: false,
        removalSteps: () => {
          throw new TypeError('this test does not remove brokers')
        },
        isolation: 'thread',
        configs: { 'offsets.topic.replication.factor': '1' },
        prepareSecurity: null,
        logLevel: 'error',
        clock,
        newClusterId: () => 'cluster-of-this-folderA',
      })
      openClusters.push(cluster)
      await cluster.start()
      const broker = cluster.brokers[0]
      if (broker === undefined) throw new TypeError('the cluster has no broker')
      return { cluster, broker, clock }
    }

    const terminateNewestThread = () => void threads.at(-1)?.terminate()

    it('restarts the node after an increasing delay', async () => {
      const { cluster, broker, clock } = await startWithManualClock()
      for (const backoffMs of [500, 2_000, 5_000]) {
        terminateNewestThread()
        await expect.poll(() => broker.state, { timeout: READY_TIMEOUT_MS, interval: 2 }).toBe('failed')
        expect(broker.error).toContain('ended unexpectedly')
        clock.advance(backoffMs - 1)
        expect(broker.state).toBe('failed')
        clock.advance(1)
        await waitUntilRunning(cluster)
      }
      expect(await brokerIdsInMetadata(cluster, 1)).toEqual([1])
    })

    it('does not restart a node that was stopped during the restart backoff or while it was starting', async () => {
      const { broker, clock } = await startWithManualClock()
      terminateNewestThread()
      await expect.poll(() => broker.state, { timeout: READY_TIMEOUT_MS, interval: 2 }).toBe('failed')
      await broker.stop()
      clock.advance(60_000)
      expect(broker.state).toBe('stopped')
      await broker.start()
      terminateNewestThread()
      await expect.poll(() => broker.state, { timeout: READY_TIMEOUT_MS, interval: 2 }).toBe('failed')
      clock.advance(5_000)
      await expect.poll(() => broker.state, { timeout: READY_TIMEOUT_MS, interval: 1 }).toBe('starting')
      await broker.stop()
      clock.advance(600_000)
      expect(broker.state).toBe('stopped')
    })
  })

  it('keeps the connections of a frozen broker open, and responds after the broker is resumed', async () => {
    const cluster = openCluster({ brokers: 2, profile: 'fast' })
    await cluster.start()
    const client = await connect(cluster, 1)
    const sendRequest = () => client.send(metadata, { topics: [] }, { version: 9, timeoutMs: 10_000 })
    await sendRequest()
    cluster.freeze(1, null)
    await expect.poll(() => brokerIdsInMetadata(cluster, 2), { timeout: READY_TIMEOUT_MS }).toEqual([2])
    let hasResponse = false
    const whenResponseArrives = sendRequest().then(() => {
      hasResponse = true
    })
    expect(await brokerIdsInMetadata(cluster, 2)).toEqual([2])
    expect(hasResponse).toBe(false)
    expect(cluster.state).toBe('degraded')
    await cluster.act(1, 'unfreeze')
    await whenResponseArrives
    await expect.poll(() => brokerIdsInMetadata(cluster, 2), { timeout: READY_TIMEOUT_MS }).toEqual([1, 2])
    client.close()
  })

  it('reports a combined node as fenced after a network partition isolates it', async () => {
    const cluster = openCluster({ brokers: 3, controllers: 3, combined: true, profile: 'fast' })
    await cluster.start()
    await expect.poll(() => cluster.quorumLeader, { timeout: READY_TIMEOUT_MS }).not.toBeNull()
    const { nodeId: leaderId = 0 } = cluster.quorumLeader ?? {}
    cluster.cutOff([[leaderId], [1, 2, 3].filter((id) => id !== leaderId)])
    await expect.poll(() => cluster.isFenced(leaderId), { timeout: READY_TIMEOUT_MS }).toBe(true)
    expect(cluster.quorumLeader?.nodeId).not.toBe(leaderId)
    expect(cluster.state).toBe('degraded')
    expectRunning(cluster)
    cluster.cutOff([])
    await waitUntilRunning(cluster)
  })

  it('resumes a frozen node after the requested time, and can stop and kill frozen nodes', async () => {
    const cluster = openCluster()
    await cluster.start()
    cluster.freeze(1, 50)
    expect(nodeStates(cluster)).toContain('frozen')
    await waitUntilRunning(cluster)
    cluster.freeze(1, null)
    await cluster.act(1, 'kill')
    cluster.freeze(2, null)
    await cluster.act(2, 'stop')
    expect(nodeStates(cluster)).toEqual(['running', 'stopped', 'stopped'])
    cluster.freeze(2, null)
    expect(nodeStates(cluster)).toEqual(['running', 'stopped', 'stopped'])
  })
})

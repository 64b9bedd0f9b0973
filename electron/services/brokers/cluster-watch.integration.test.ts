/**
 * Tests the cluster map and its events with a real cluster, while brokers fail, restart or are isolated by a network
 * partition.
 */

import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { RunningCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import type { ClusterEvent, ClusterEventDetail, ClusterMap, MapPartition } from '#contract/types/cluster-map'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { ClusterView } from '../../engines/cluster/view/cluster-view.ts'
import type { WatchedNode } from '../../engines/cluster/view/watched-nodes.ts'
import { ClusterWatches } from './cluster-watches.ts'

const { clock } = systemRuntime
const TOPIC = 'orders'
const CONTROLLER_ID = 101
const abortController = new AbortController()
const EARLIER_EVENT: ClusterEvent = {
  sequence: 0,
  timeMs: 1,
  what: { kind: 'node', nodeId: 3, change: 'killed' },
}

let cluster: RunningCluster
let client: ClusterView
let watches: ClusterWatches
const eventDetails: ClusterEventDetail[] = []
const recordedEvents: ClusterEvent[] = []
let clusterMap: ClusterMap | undefined

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 3, profile: 'fast', logLevel: 'error' })
  client = new ClusterView({
    link: null,
    bootstrapServers: cluster.bootstrap.split(','),
    clientId: 'test',
    runtime: systemRuntime,
  })
  await client.admin.createTopics([{ name: TOPIC, partitionCount: 6, replicationFactor: 3 }])
  const { supervisor } = cluster
  watches = new ClusterWatches({
    access: { client: () => client, peek: () => client },
    clock,
    eventStore: {
      add: (_id, event) => void recordedEvents.push(event),
      load: async () => [EARLIER_EVENT],
      remove: async () => {},
    },
    localNodes: () => ({
      read: (): WatchedNode[] =>
        supervisor.nodes.map(({ nodeId, role, state }) => ({
          id: nodeId,
          role,
          state,
          isKilled: state === 'stopped',
          isCutOff: supervisor.faults.getUnreachableNodeIds(nodeId).includes(CONTROLLER_ID),
        })),
      onChange: (listener) => supervisor.onChange(listener),
    }),
  })
  watches.handleLocalClusterChange(LOCAL_CONNECTION_ID)
  const watchMap = async () => {
    for await (const latestMap of watches.watchClusterMap(LOCAL_CONNECTION_ID, abortController.signal))
      clusterMap = latestMap
  }
  const collectEvents = async () => {
    for await (const { what } of watches.watchClusterEvents(LOCAL_CONNECTION_ID, abortController.signal))
      eventDetails.push(what)
  }
  void watchMap()
  void collectEvents()
})

afterAll(async () => {
  abortController.abort()
  watches.dispose()
  await client.close()
  await cluster.stop()
})

const partitions = () => clusterMap?.topics.find(({ name }) => name === TOPIC)?.partitions ?? []
const areAllReplicasInSync = () => partitions().every(({ inSync }) => inSync.length === 3)

describe('ClusterWatch', () => {
  it('reports a killed broker as down, and reports the new leaders after the election', async () => {
    await expect.poll(() => partitions().length).toBe(6)
    await cluster.supervisor.act(2, 'kill')
    await expect.poll(() => clusterMap?.brokers.find(({ id }) => id === 2)?.isDown).toBe(true)
    await expect.poll(() => partitions().every(({ leaderId }) => leaderId !== 2)).toBe(true)
    await expect.poll(() => clusterMap?.unavailability?.openCount).toBe(0)
    expect(clusterMap?.unavailability?.longestMs).toBeGreaterThan(0)
    expect(eventDetails).toContainEqual({ kind: 'node', nodeId: 2, change: 'killed' })
    expect(eventDetails).toContainEqual({ kind: 'broker', brokerId: 2, change: 'fenced' })
    const downtimesMs = eventDetails.flatMap((change) =>
      change.kind === 'leader' && change.from === 2 ? [change.afterMs] : [],
    )
    expect(downtimesMs.length).toBeGreaterThan(0)
    expect(downtimesMs.every((afterMs) => afterMs !== null && afterMs > 0)).toBe(true)
  })

  it('reports the election of preferred leaders', async () => {
    await cluster.supervisor.act(2, 'start')
    await expect.poll(areAllReplicasInSync).toBe(true)
    const outcomes = await client.admin.electPreferredLeaders(
      partitions().map(({ partition }) => ({ topic: TOPIC, partition })),
    )
    expect(outcomes.map(({ error }) => error)).toEqual(outcomes.map(() => null))
    await expect
      .poll(() => partitions().every(({ leaderId, replicas }) => leaderId === replicas[0]))
      .toBe(true)
    expect(eventDetails).toContainEqual({ kind: 'node', nodeId: 2, change: 'started' })
    expect(eventDetails).toContainEqual({ kind: 'broker', brokerId: 2, change: 'unfenced' })
  })

  it('reads the metadata from another broker while a broker is frozen', async () => {
    cluster.supervisor.freeze(1, null)
    await expect.poll(() => partitions().every(({ leaderId }) => leaderId !== 1)).toBe(true)
    expect(clusterMap?.error).toBeNull()
    await cluster.supervisor.act(1, 'unfreeze')
    await expect.poll(areAllReplicasInSync).toBe(true)
    expect(eventDetails).toContainEqual({ kind: 'node', nodeId: 1, change: 'frozen' })
    expect(eventDetails).toContainEqual({ kind: 'node', nodeId: 1, change: 'unfrozen' })
  })

  it('ignores the metadata of a broker that is isolated by a network partition', async () => {
    cluster.supervisor.cutOff([[1], [2, 3, CONTROLLER_ID]])
    await expect.poll(() => clusterMap?.brokers.find(({ id }) => id === 1)?.isDown).toBe(true)
    await expect.poll(() => partitions().every(({ leaderId }) => leaderId !== 1)).toBe(true)
    await expect.poll(() => cluster.supervisor.isFenced(1)).toBe(true)
    expect(cluster.supervisor.isFenced(2)).toBe(false)
    cluster.supervisor.cutOff([])
    await expect.poll(() => cluster.supervisor.isFenced(1)).toBe(false)
    await expect.poll(areAllReplicasInSync).toBe(true)
  })

  it('replays stored events to a new subscriber before the current events', async () => {
    const sequences: number[] = []
    for await (const { sequence } of watches.watchClusterEvents(
      LOCAL_CONNECTION_ID,
      abortController.signal,
    )) {
      sequences.push(sequence)
      if (sequence === 2) break
    }
    expect(sequences).toEqual([0, 1, 2])
  })

  it('records events while no page watches the cluster', async () => {
    abortController.abort()
    recordedEvents.length = 0
    await cluster.supervisor.act(3, 'kill')
    await expect
      .poll(() =>
        recordedEvents.flatMap(({ what }) =>
          what.kind === 'leader' && what.from === 3 ? [what.afterMs] : [],
        ),
      )
      .toContainEqual(expect.any(Number))
    expect(recordedEvents.map(({ what }) => what)).toContainEqual({
      kind: 'node',
      nodeId: 3,
      change: 'killed',
    })
  })

  it('reports no recovery of a partition that a killed leader does not get back', async () => {
    const name = 'strict'
    const configs = new Map([['min.insync.replicas', '2']])
    await client.admin.createTopics([{ name, partitionCount: 1, replicationFactor: 2, configs }])
    const waitForPartition = async (isReached: (partition: MapPartition) => boolean) => {
      for await (const { topics } of watches.watchClusterMap(
        LOCAL_CONNECTION_ID,
        new AbortController().signal,
      ))
        if (topics.some((topic) => topic.name === name && topic.partitions.every(isReached))) return
    }
    await cluster.supervisor.act(2, 'kill')
    await waitForPartition(({ inSync }) => inSync.join() === '1')
    await cluster.supervisor.act(1, 'kill')
    await cluster.supervisor.act(1, 'start')
    await waitForPartition(({ leaderId }) => leaderId === -1)
    expect(recordedEvents.filter(({ what }) => what.kind === 'available' && what.topic === name)).toEqual([])
  })
})

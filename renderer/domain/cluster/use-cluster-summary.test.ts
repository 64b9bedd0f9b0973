import { describe, expect, it } from 'vitest'
import type { Broker, ClusterSummary } from '#contract/kafka/brokers'
import { markDownBrokers } from '#logic/health/down-nodes'
import { fakeLocalNode } from '../../testing/fake-local-node.ts'

const broker = (id: number, isFenced = false): Broker => ({
  id,
  host: 'h',
  port: 1,
  rack: null,
  isController: false,
  isFenced,
  partitionCount: 1,
  leaderCount: 1,
  outOfSyncCount: 0,
  sizeBytes: 0,
  diskTotalBytes: null,
  diskUsableBytes: null,
  logDirError: null,
})
const summary = (brokers: Broker[]): ClusterSummary => ({
  clusterId: null,
  caveats: [],
  controllerId: 1,
  brokers,
  topicCount: 1,
  partitionCount: 2,
  leaderlessCount: 0,
  underReplicatedCount: 0,
})
describe('markDownBrokers', () => {
  it('does not change the summary if all brokers are running', () => {
    const controllerSummary = summary([broker(1), broker(2)])
    expect(markDownBrokers(controllerSummary, [fakeLocalNode(1), fakeLocalNode(2)])).toEqual({
      summary: controllerSummary,
      unfencedDownBrokerIds: [],
    })
    expect(markDownBrokers(controllerSummary, []).summary).toBe(controllerSummary)
  })

  it('marks a stopped broker as down before the controller fences it', () => {
    const result = markDownBrokers(summary([broker(1), broker(2)]), [
      fakeLocalNode(1),
      fakeLocalNode(2, { state: 'stopped' }),
    ])
    expect(result.unfencedDownBrokerIds).toEqual([2])
    expect(result.summary.brokers.map(({ isFenced }) => isFenced)).toEqual([false, true])
    expect(result.summary.brokers.map(({ outOfSyncCount }) => outOfSyncCount)).toEqual([0, 1])
  })

  it('does not change the summary after the controller has fenced the broker', () => {
    const controllerSummary = summary([broker(1), broker(2, true)])
    expect(markDownBrokers(controllerSummary, [fakeLocalNode(2, { state: 'failed' })])).toEqual({
      summary: controllerSummary,
      unfencedDownBrokerIds: [],
    })
  })

  it('does not count a stopped controller as a broker', () => {
    expect(
      markDownBrokers(summary([broker(1)]), [fakeLocalNode(1, { role: 'controller', state: 'stopped' })])
        .unfencedDownBrokerIds,
    ).toEqual([])
  })
})

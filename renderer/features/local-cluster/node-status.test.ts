import { describe, expect, it } from 'vitest'
import { fakeLocalNode } from '../../testing/fake-local-node.ts'
import {
  canBeStarted,
  clusterStateText,
  describeStartButton,
  nodeStatusBadge,
  sidebarTone,
} from './node-status.ts'

describe('nodeStatusBadge', () => {
  it('returns different labels for a killed node and for a stopped node', () => {
    expect(nodeStatusBadge({ state: 'stopped', isKilled: true, isFenced: false })).toEqual({
      tone: 'bad',
      label: 'Killed',
    })
    expect(nodeStatusBadge({ state: 'stopped', isKilled: false, isFenced: false })).toEqual({
      tone: 'unknown',
      label: 'Stopped',
    })
  })

  it('returns `Fenced` for a running broker that is fenced', () => {
    expect(nodeStatusBadge({ state: 'running', isKilled: false, isFenced: true })).toEqual({
      tone: 'notice',
      label: 'Fenced',
    })
    expect(nodeStatusBadge({ state: 'frozen', isKilled: false, isFenced: true }).label).toBe('Frozen')
    expect(sidebarTone({ state: 'running', isKilled: false, isFenced: true }, false)).toBe('notice')
  })

  it('returns `Starting` for a killed node that is starting again', () => {
    expect(nodeStatusBadge({ state: 'starting', isKilled: true, isFenced: false }).label).toBe('Starting')
  })
})

describe('sidebarTone', () => {
  it('returns `bad` for a stopped or failed node if other nodes are running', () => {
    expect(sidebarTone({ state: 'stopped', isKilled: false, isFenced: false }, false)).toBe('bad')
    expect(sidebarTone({ state: 'stopped', isKilled: true, isFenced: false }, false)).toBe('bad')
    expect(sidebarTone({ state: 'failed', isKilled: false, isFenced: false }, false)).toBe('bad')
  })

  it('returns `unknown` if the whole cluster is stopped, and `good` for a running node', () => {
    expect(sidebarTone({ state: 'stopped', isKilled: false, isFenced: false }, true)).toBe('unknown')
    expect(sidebarTone({ state: 'running', isKilled: false, isFenced: false }, false)).toBe('good')
  })
})

describe('a degraded cluster', () => {
  it('has a status text that shows how many brokers are serving', () => {
    const controller = fakeLocalNode(101, { role: 'controller' })
    const killedBroker = fakeLocalNode(1, { state: 'stopped', isKilled: true })
    const fencedBroker = fakeLocalNode(2, { isFenced: true })
    const nodes = [controller, killedBroker, fencedBroker, fakeLocalNode(3)]
    expect(clusterStateText({ state: 'degraded', nodes })).toBe('Working with 1 of 3 brokers')
    expect(clusterStateText({ state: 'degraded', nodes: nodes.slice(0, 3) })).toBe('No broker serves clients')
    expect(clusterStateText({ state: 'running', nodes: [controller, fakeLocalNode(1)] })).toBe(
      'Running with 1 broker',
    )
    expect(clusterStateText({ state: 'starting', nodes })).toBe('Starting')
    const stoppedController = fakeLocalNode(101, { role: 'controller', state: 'stopped' })
    expect(clusterStateText({ state: 'degraded', nodes: [stoppedController, fakeLocalNode(1)] })).toBe(
      'The quorum has no leader',
    )
  })

  it('has one button that starts or unfreezes the nodes', () => {
    const stoppedBroker = fakeLocalNode(3, { state: 'stopped' })
    const frozenBroker = fakeLocalNode(2, { state: 'frozen' })
    expect(describeStartButton({ state: 'degraded', nodes: [fakeLocalNode(1), stoppedBroker] })).toEqual({
      label: 'Start broker 3',
      node: { nodeId: 3, action: 'start' },
    })
    expect(describeStartButton({ state: 'degraded', nodes: [fakeLocalNode(1), frozenBroker] })?.label).toBe(
      'Unfreeze broker 2',
    )
    expect(describeStartButton({ state: 'degraded', nodes: [stoppedBroker, frozenBroker] })?.label).toBe(
      'Start 2 nodes',
    )
    expect(describeStartButton({ state: 'stopped', nodes: [] })?.label).toBe('Start cluster')
    expect(describeStartButton({ state: 'running', nodes: [fakeLocalNode(1)] })).toBeNull()
  })

  it('can be started only if a node is not running', () => {
    const fencedBroker = fakeLocalNode(2, { isFenced: true })
    expect(canBeStarted({ state: 'degraded', nodes: [fakeLocalNode(1), fencedBroker] })).toBe(false)
    expect(
      canBeStarted({ state: 'degraded', nodes: [fakeLocalNode(1, { state: 'failed' }), fencedBroker] }),
    ).toBe(true)
    expect(canBeStarted({ state: 'degraded', nodes: [fakeLocalNode(1, { state: 'frozen' })] })).toBe(true)
    expect(canBeStarted({ state: 'running', nodes: [fakeLocalNode(1)] })).toBe(false)
    expect(canBeStarted({ state: 'stopped', nodes: [] })).toBe(true)
  })
})

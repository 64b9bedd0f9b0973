import { describe, expect, it } from 'vitest'
import type { NodeMetrics, QuorumLeadership } from './control-messages.ts'
import type { NodeHandle } from './node-handle.ts'
import { findQuorumLeader, hasQuorum, noControllerError } from './quorum.ts'

function createVoter(nodeId: number, leadership: QuorumLeadership | null) {
  const metrics: NodeMetrics = {
    atMs: 5_000 + nodeId,
    diskBytes: 0,
    heapBytes: 0,
    partitionCount: 1,
    leaderCount: 1,
    connectionCount: 0,
    bytesInPerSec: 0,
    bytesOutPerSec: 0,
    recordsInPerSec: 0,
    recordCounts: [],
    busyRatio: 0,
    stalledMs: 0,
    leadership,
  }
  return { nodeId, metrics }
}

describe('findQuorumLeader', () => {
  it('returns the voter that claims to be the leader', () => {
    const voters = [createVoter(101, null), createVoter(102, { epoch: 4, fencedBrokers: [2] })]
    expect(findQuorumLeader(voters)).toEqual({
      nodeId: 102,
      reportedAtMs: 5_102,
      epoch: 4,
      fencedBrokers: [2],
    })
  })

  it('returns the voter with the highest epoch if two voters claim to be the leader', () => {
    const isolatedLeader = createVoter(101, { epoch: 4, fencedBrokers: [2, 3] })
    const newLeader = createVoter(103, { epoch: 5, fencedBrokers: [] })
    expect(findQuorumLeader([isolatedLeader, newLeader])?.nodeId).toBe(103)
    expect(findQuorumLeader([newLeader, isolatedLeader])?.nodeId).toBe(103)
  })

  it('returns null if no voter claims to be the leader', () => {
    expect(findQuorumLeader([createVoter(101, null), { nodeId: 102, metrics: null }])).toBeNull()
    expect(findQuorumLeader([])).toBeNull()
  })
})

describe('hasQuorum and noControllerError', () => {
  const voters = (...states: readonly NodeHandle['state'][]) =>
    states.map((state, index) => ({ nodeId: 101 + index, state }))

  it('`hasQuorum` returns true only while a majority of the voters is running', () => {
    expect(hasQuorum(voters('running'))).toBe(true)
    expect(hasQuorum(voters('running', 'running', 'stopped'))).toBe(true)
    expect(hasQuorum(voters('running', 'frozen'))).toBe(false)
    expect(hasQuorum(voters('failed', 'frozen', 'running'))).toBe(false)
  })

  it.each([
    [
      ['stopped'],
      'Controller 101 is down. A broker can start only while this controller is running. Start it first',
    ],
    [
      ['frozen'],
      'Controller 101 is frozen. A broker can start only while this controller is running. Unfreeze it first',
    ],
    [
      ['running', 'frozen', 'stopped'],
      'Controllers 102, 103 are down or frozen. A broker can start only while a majority of the controllers is running. Start or unfreeze them first',
    ],
  ] as const)(
    '`noControllerError` names the unavailable controllers and suggests a solution: %j',
    (states, message) => {
      expect(noControllerError(voters(...states))).toMatchObject({ code: 'NO_CONTROLLER', message })
    },
  )
})

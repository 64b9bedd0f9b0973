import { describe, expect, it } from 'vitest'
import { KafkaError } from '#broker/protocol'
import { AppError } from '#contract/errors'
import { toQuorum, toQuorumError } from './quorum.ts'

const replica = (nodeId: number, logEndOffset: number, timeMs = 5_000) => ({
  nodeId,
  logEndOffset,
  lastFetchMs: timeMs,
  lastCaughtUpMs: timeMs,
})

describe('the metadata quorum', () => {
  const quorum = toQuorum({
    leaderId: 102,
    leaderEpoch: 7,
    highWatermark: 90,
    voters: [replica(101, 88), replica(102, 90), replica(103, -1, -1)],
    observers: [replica(2, 90), replica(1, 40)],
    features: [{ name: 'metadata.version', level: 29, minLevel: 7, maxLevel: 29 }],
  })

  it('lists the leader first, then voters, then observers', () => {
    expect(quorum.replicas.map(({ nodeId, role }) => `${role} ${nodeId}`)).toEqual([
      'leader 102',
      'voter 101',
      'voter 103',
      'observer 1',
      'observer 2',
    ])
  })

  it('returns the lag of each replica, or null when it is unknown', () => {
    expect(quorum.replicas.map(({ lagRecords }) => lagRecords)).toEqual([0, 2, null, 50, 0])
    expect(quorum.replicas[2]).toMatchObject({ lastFetchMs: null, lastCaughtUpMs: null })
  })
})

describe('the error of a failed DescribeQuorum request', () => {
  it('becomes a non-retriable "no leader" error if no controller responds', () => {
    const error = toQuorumError(new KafkaError('REQUEST_TIMED_OUT'))
    expect(error).toBeInstanceOf(AppError)
    expect(error).toMatchObject({ code: 'timeout', isRetriable: false })
    expect(String(error)).toContain('the quorum has no leader')
  })

  it('becomes `unsupported` for UNSUPPORTED_VERSION, and stays unchanged for other errors', () => {
    expect(toQuorumError(new KafkaError('UNSUPPORTED_VERSION'))).toMatchObject({ code: 'unsupported' })
    const otherError = new KafkaError('CLUSTER_AUTHORIZATION_FAILED')
    expect(toQuorumError(otherError)).toBe(otherError)
    const bug = new TypeError('x')
    expect(toQuorumError(bug)).toBe(bug)
  })
})

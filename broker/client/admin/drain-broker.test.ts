import { describe, expect, it } from 'vitest'
import { ManualClock } from '../../base/clock.ts'
import { KafkaError } from '../../protocol/kafka-error.ts'
import type { Admin, ClusterPlacement, Reassignment } from './admin.ts'
import { checkDrain, countReplicas, drainBroker, planMoves } from './drain-broker.ts'

function createPlacement(
  brokers: readonly (readonly [id: number, rack?: string | null, isFenced?: boolean])[],
  topics: Readonly<Record<string, readonly (readonly number[])[]>>,
): ClusterPlacement {
  return {
    clusterId: null,
    brokers: brokers.map(([brokerId, rack = null, isFenced = false]) => ({
      brokerId,
      host: 'h',
      port: 9_000 + brokerId,
      rack,
      isFenced,
    })),
    topics: new Map(
      Object.entries(topics).map(([name, partitions]) => [
        name,
        {
          name,
          topicId: null,
          isInternal: false,
          error: null,
          partitions: partitions.map((replicas, partition) => ({
            partition,
            leaderId: replicas[0] ?? -1,
            leaderEpoch: 0,
            replicas,
            inSyncReplicas: replicas,
            offlineReplicas: [],
            error: null,
          })),
        },
      ]),
    ),
  }
}

describe('planning the reassignments that drain a broker', () => {
  it('selects the broker with the fewest replicas', () => {
    const cluster = createPlacement([[1], [2], [3], [4]], {
      orders: [
        [1, 2],
        [2, 3],
        [3, 2],
      ],
      other: [[3, 1]],
    })
    expect(countReplicas(cluster, 2)).toBe(3)
    expect(planMoves(cluster, 2)).toEqual([
      { topic: 'orders', partition: 0, replicas: [1, 4] },
      { topic: 'orders', partition: 1, replicas: [4, 3] },
      { topic: 'orders', partition: 2, replicas: [3, 1] },
    ])
  })

  it('prefers a rack that has no replica of the partition', () => {
    const cluster = createPlacement(
      [
        [1, 'a'],
        [2, 'b'],
        [3, 'a'],
        [4, 'b'],
      ],
      { orders: [[1, 2]], filler: [[4], [4], [4]] },
    )
    expect(planMoves(cluster, 2)).toEqual([{ topic: 'orders', partition: 0, replicas: [1, 4] }])
  })

  it('skips fenced brokers, and throws if too few brokers remain for the replication factor', () => {
    const cluster = createPlacement([[1], [2], [3, null, true]], { orders: [[1, 2]] })
    expect(() => planMoves(cluster, 2)).toThrow(
      'topic orders has 2 replicas, and only 1 other broker is running',
    )
  })

  it('skips partitions that are already being reassigned', () => {
    const cluster = createPlacement([[1], [2], [3]], {
      orders: [
        [1, 2, 3],
        [1, 2],
      ],
    })
    expect(planMoves(cluster, 2, new Set(['orders-0']))).toEqual([
      { topic: 'orders', partition: 1, replicas: [1, 3] },
    ])
  })

  it('does not move the replicas of other brokers', () => {
    expect(planMoves(createPlacement([[1], [2]], { orders: [[1], [1]] }), 2)).toEqual([])
  })
})

/**
 * Creates an admin client whose `describePlacement` returns the next element of `placements` on each call. The client
 * collects the requested reassignments in `requestedMoves`.
 */
function fakeAdmin(placements: readonly (ClusterPlacement | KafkaError)[]) {
  const requestedMoves: Reassignment[] = []
  let index = 0
  const notImplemented = () => Promise.reject(new TypeError('not used in this test'))
  const admin = new Proxy({} as Admin, {
    get: (_, name) => {
      if (name === 'describePlacement') {
        return async () => {
          const nextPlacement = placements[Math.min(index++, placements.length - 1)]
          if (nextPlacement instanceof KafkaError) throw nextPlacement
          return nextPlacement
        }
      }
      if (name === 'listReassignments') {
        return async () => [
          { topic: 'orders', partition: 0, replicas: [1, 2, 3], addingReplicas: [3], removingReplicas: [2] },
        ]
      }
      if (name !== 'alterReassignments') return notImplemented
      return async (moves: readonly Reassignment[]) => {
        requestedMoves.push(...moves)
        return moves.map(({ topic, partition }) => ({ topic, partition, error: null }))
      }
    },
  })
  return { admin, requestedMoves }
}

describe('draining a broker', () => {
  const drain = async (
    placements: readonly (ClusterPlacement | KafkaError)[],
    progressReportsBeforeAbort = Infinity,
  ) => {
    const { admin, requestedMoves } = fakeAdmin(placements)
    const clock = new ManualClock()
    const abortController = new AbortController()
    const progress: string[] = []
    let isSettled = false
    const drainPromise = drainBroker(admin, {
      nodeId: 2,
      clock,
      signal: abortController.signal,
      onProgress: ({ movedCount, replicaCount }) => void progress.push(`${movedCount}/${replicaCount}`),
    })
      .then(
        () => 'drained',
        (error: unknown) => (error instanceof KafkaError ? error.errorName : 'aborted'),
      )
      .finally(() => (isSettled = true))
    for (let step = 0; !isSettled && step < 500; step += 1) {
      await new Promise<void>((resolve) => setImmediate(resolve))
      if (progress.length >= progressReportsBeforeAbort) abortController.abort()
      clock.advance(250)
    }
    return { outcome: await drainPromise, progress, requestedMoves }
  }

  const initialPlacement = createPlacement([[1], [2], [3]], {
    orders: [
      [1, 2],
      [2, 3],
    ],
  })
  const partlyMovedPlacement = createPlacement([[1], [2], [3]], {
    orders: [
      [1, 3],
      [2, 3, 1],
    ],
    fresh: [[2]],
  })
  const finishedPlacement = createPlacement([[1], [2], [3]], {
    orders: [
      [1, 3],
      [1, 3],
    ],
    fresh: [[1]],
  })

  it('moves all replicas, including the replicas of new topics, and resolves when the broker has no replicas', async () => {
    const { outcome, progress, requestedMoves } = await drain([
      initialPlacement,
      partlyMovedPlacement,
      finishedPlacement,
    ])
    expect(outcome).toBe('drained')
    expect(progress).toEqual(['0/2', '0/2', '2/2'])
    expect(requestedMoves.map(({ topic, partition }) => `${topic}-${partition}`)).toEqual([
      'orders-0',
      'orders-1',
      'fresh-0',
    ])
  })

  it('retries after a network error, and fails if the error persists', async () => {
    const networkError = new KafkaError('NETWORK_EXCEPTION')
    expect((await drain([initialPlacement, networkError, networkError, finishedPlacement])).outcome).toBe(
      'drained',
    )
    expect((await drain([networkError])).outcome).toBe('NETWORK_EXCEPTION')
  })

  it('cancels ongoing reassignments when the caller aborts', async () => {
    const { outcome, requestedMoves } = await drain([initialPlacement], 2)
    expect(outcome).toBe('aborted')
    expect(requestedMoves.at(-1)).toEqual({ topic: 'orders', partition: 0, replicas: null })
  })

  it('refuses to drain a broker that is down and hosts the only in-sync replica of a partition', async () => {
    const { admin } = fakeAdmin([createPlacement([[1], [2, null, true]], { orders: [[2]] })])
    await expect(checkDrain(admin, { nodeId: 2, isRunning: false })).rejects.toThrow(
      'the only in-sync replica of topic orders',
    )
    await expect(checkDrain(admin, { nodeId: 2, isRunning: true })).resolves.toBeUndefined()
  })
})

import { describe, expect, it } from 'vitest'
import { KafkaError } from '#broker/protocol'
import type { WatchedNode } from '../../engines/cluster/view/watched-nodes.ts'
import { readPlacement } from './read-placement.ts'

const { signal } = new AbortController()
const PLACEMENT = { clusterId: 'c', controllerId: 1, brokers: [], topics: new Map() }

const node = (id: number, overrides: Partial<WatchedNode> = {}): WatchedNode => ({
  id,
  role: 'broker',
  state: 'running',
  isKilled: false,
  isCutOff: false,
  ...overrides,
})

/**
 * Returns a fake admin client. Requests to `respondingBrokers` succeed, and requests to other brokers fail with
 * `error`.
 */
function createFakeAdmin(respondingBrokers: readonly (number | 'any')[], error: KafkaError) {
  const requestedBrokers: (number | 'any')[] = []
  return {
    requestedBrokers,
    describePlacement: async ({ broker }: { readonly broker: number | 'any' }) => {
      requestedBrokers.push(broker)
      if (!respondingBrokers.includes(broker)) throw error
      return PLACEMENT
    },
  }
}

const timeoutError = new KafkaError('REQUEST_TIMED_OUT')

describe('readPlacement', () => {
  it('sends no request to a broker that is frozen, stopped or isolated by a network partition', async () => {
    const admin = createFakeAdmin([4], timeoutError)
    const nodes = [
      node(101, { role: 'controller' }),
      node(1, { state: 'frozen' }),
      node(2, { state: 'stopped' }),
      node(3, { isCutOff: true }),
      node(4),
    ]
    await expect(readPlacement(admin, { nodes, signal })).resolves.toBe(PLACEMENT)
    expect(admin.requestedBrokers).toEqual([4])
  })

  it('tries the next broker after a timeout', async () => {
    const admin = createFakeAdmin([2], timeoutError)
    await readPlacement(admin, { nodes: [node(1), node(2)], signal })
    expect(admin.requestedBrokers).toEqual([1, 2])
  })

  it('lets the client choose the broker for a remote cluster, and fails after three attempts', async () => {
    const admin = createFakeAdmin([], timeoutError)
    await expect(readPlacement(admin, { nodes: [], signal })).rejects.toBe(timeoutError)
    expect(admin.requestedBrokers).toEqual(['any', 'any', 'any'])
  })

  it('does not retry after a non-retriable error', async () => {
    const nonRetriableError = new KafkaError('CLUSTER_AUTHORIZATION_FAILED')
    const admin = createFakeAdmin([], nonRetriableError)
    await expect(readPlacement(admin, { nodes: [], signal })).rejects.toBe(nonRetriableError)
    expect(admin.requestedBrokers).toEqual(['any'])
  })
})

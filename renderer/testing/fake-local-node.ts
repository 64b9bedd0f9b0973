import type { LocalNode } from '#contract/kafka/local-cluster'

/** Returns a running broker of the local cluster. */
export function fakeLocalNode(id: number, overrides: Partial<LocalNode> = {}): LocalNode {
  return {
    id,
    role: 'broker',
    state: 'running',
    isKilled: false,
    isFenced: false,
    cutFrom: [],
    diskLatencyMs: 0,
    rack: null,
    host: '127.0.0.1',
    port: 9092,
    dataDirectory: '/',
    sinceMs: 0,
    error: null,
    startDurationMs: null,
    diskBytes: 0,
    heapBytes: 0,
    partitionCount: 0,
    leaderCount: 0,
    connectionCount: 0,
    bytesInPerSec: 0,
    bytesOutPerSec: 0,
    recordsInPerSec: 0,
    busyRatio: 0,
    ...overrides,
  }
}

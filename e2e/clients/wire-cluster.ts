/** Starts a cluster for all tests of a file, and creates unique names for topics and groups. */
import { afterAll, beforeAll } from 'vitest'
import { type RunningCluster, type StartClusterOptions } from '#broker/launch/start-cluster'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { scaleTimeout } from '#broker/testing/time-limits'

let cluster: RunningCluster | null = null
let nameCount = 0

/** Starts a cluster before the tests of the file and stops it after them. */
export function useCluster(
  options: Pick<
    StartClusterOptions,
    'brokers' | 'controllers' | 'profile' | 'isolation' | 'kafkaVersion' | 'configs' | 'schemaRegistry'
  > = {},
): {
  readonly bootstrap: () => string
  readonly cluster: () => RunningCluster
} {
  beforeAll(async () => {
    cluster = await startTestCluster({ brokers: 3, ...options })
  })
  afterAll(async () => {
    await cluster?.stop()
    cluster = null
  })
  const runningCluster = () => {
    if (cluster === null)
      throw new TypeError('the cluster is not running: it runs only between beforeAll and afterAll')
    return cluster
  }
  return { bootstrap: () => runningCluster().bootstrap, cluster: runningCluster }
}

/** Returns a name for a topic or group that no other test uses. */
export function uniqueName(prefix: string): string {
  nameCount += 1
  return `${prefix}-${process.pid}-${nameCount}`
}

/** Resolves when `condition` returns true. After `timeoutMs`, rejects with an error that contains `description`. */
export async function waitUntil(
  description: string,
  condition: () => boolean,
  timeoutMs = scaleTimeout(30_000),
): Promise<void> {
  const deadlineMs = performance.now() + timeoutMs
  while (!condition()) {
    if (performance.now() > deadlineMs) throw new TypeError(`timed out: ${description}`)
    await new Promise((resolve) => setTimeout(resolve, 20))
  }
}

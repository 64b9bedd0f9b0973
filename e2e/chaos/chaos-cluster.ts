/** Starts a cluster, kills and restarts nodes during a workload, and compares the replicas afterwards. */
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { SeededRandom } from '#broker/base/random'
import { KafkaClient } from '#broker/client'
import { type RunningCluster, startCluster } from '#broker/launch/start-cluster'
import type { Isolation } from '#broker/server/cluster/node-host'
import { systemRuntime } from '#broker/system'

/** The settings of a chaos run: its duration, which nodes to kill, and how often. */
export interface ChaosPlan {
  readonly seconds: number
  readonly isolation: Isolation
  /** The nodes that can be killed. `all` means brokers and controllers. */
  readonly victims: 'brokers' | 'all'
  /** Time between two kills. The node is restarted after half of this time. */
  readonly killEveryMs: number
  /**
   * The random seed. It determines which nodes are killed and, in some workloads, when clients crash.
   */
  readonly seed: number
  /** Receives a progress message after each kill and restart. */
  readonly onProgress?: (line: string) => void
}

const BROKER_COUNT = 3
const CONTROLLER_COUNT = 3
/** How long to wait after the last kill for all replicas to be in sync and identical. */
const REPLICATION_TIMEOUT_MS = 60_000

/** Starts three brokers and three controllers with the `fast` profile. */
export function startChaosCluster(plan: ChaosPlan): Promise<RunningCluster> {
  return startCluster({
    brokers: BROKER_COUNT,
    controllers: CONTROLLER_COUNT,
    profile: 'fast',
    isolation: plan.isolation,
    configs: {
      'default.replication.factor': '3',
      'min.insync.replicas': '2',
      'group.min.session.timeout.ms': '1000',
      'transaction.abort.timed.out.transaction.cleanup.interval.ms': '200',
    },
    logLevel: 'error',
  })
}

export function createChaosClient(cluster: RunningCluster, clientId: string): KafkaClient {
  return new KafkaClient({
    bootstrapServers: cluster.bootstrap.split(','),
    clientId,
    runtime: systemRuntime,
  })
}

/** Creates a topic with three replicas and min.insync.replicas=2. */
export async function createReplicatedTopic(
  client: KafkaClient,
  name: string,
  partitionCount: number,
): Promise<void> {
  await client.admin.createTopics([
    { name, partitionCount, replicationFactor: 3, configs: new Map([['min.insync.replicas', '2']]) },
  ])
}

/**
 * Kills a random node every `killEveryMs` for the duration of the plan. When the last killed node has restarted,
 * resolves to the number of kills.
 */
export async function killRandomNodes(
  cluster: RunningCluster,
  plan: ChaosPlan,
  describeProgress: () => string,
): Promise<number> {
  const { supervisor } = cluster
  const nodes = plan.victims === 'all' ? supervisor.nodes : supervisor.brokers
  const random = new SeededRandom(plan.seed)
  const deadlineMs = performance.now() + plan.seconds * 1_000
  let killCount = 0
  while (performance.now() < deadlineMs) {
    await delay(plan.killEveryMs / 2)
    const node = nodes[random.below(nodes.length)]
    if (node === undefined) break
    if (plan.isolation === 'process') process.kill(node.pid, 'SIGKILL')
    else await supervisor.act(node.nodeId, 'kill')
    killCount += 1
    await delay(plan.killEveryMs / 2)
    await supervisor.act(node.nodeId, 'start')
    plan.onProgress?.(`kill ${killCount}: node ${node.nodeId}; ${describeProgress()}`)
  }
  return killCount
}

/** The result of comparing the log files of a topic's replicas byte by byte. */
export interface ReplicaComparison {
  readonly equalCount: number
  /** One line for each partition whose replicas differ. */
  readonly differentPartitions: readonly string[]
}

/**
 * Waits until every replica is in sync, then compares the log files. If the files differ, this function retries until
 * the timeout, because a follower can be in the ISR before it has fetched the last batch.
 */
export async function compareReplicas(
  cluster: RunningCluster,
  client: KafkaClient,
  topic: string,
): Promise<ReplicaComparison> {
  const deadlineMs = performance.now() + REPLICATION_TIMEOUT_MS
  for (;;) {
    const { topics } = await client.metadata({ topics: [topic], fresh: true })
    const partitions = topics.get(topic)?.partitions ?? []
    const isInSync = partitions.every(
      ({ inSyncReplicas, replicas }) => inSyncReplicas.length === replicas.length,
    )
    const hasTimedOut = performance.now() > deadlineMs
    if (isInSync || hasTimedOut) {
      const differentPartitions = partitions.flatMap(({ partition }) =>
        findReplicaDifferences(cluster, `${topic}-${partition}`),
      )
      if (!isInSync) differentPartitions.push('some replicas are not in sync')
      if (hasTimedOut || differentPartitions.length === 0)
        return { equalCount: partitions.length - differentPartitions.length, differentPartitions }
    }
    await delay(200)
  }
}

function findReplicaDifferences(cluster: RunningCluster, partitionDirectoryName: string): string[] {
  const digests = cluster.supervisor.brokers.map(({ nodeId }) => {
    const directory = path.join(cluster.supervisor.directory.nodeDirectory(nodeId), partitionDirectoryName)
    const hash = createHash('sha256')
    let sizeBytes = 0
    for (const name of fs.readdirSync(directory).sort()) {
      if (!name.endsWith('.log')) continue
      const content = fs.readFileSync(path.join(directory, name))
      sizeBytes += content.length
      hash.update(content)
    }
    return `node ${nodeId}: ${sizeBytes} bytes ${hash.digest('hex').slice(0, 12)}`
  })
  const areReplicasIdentical = new Set(digests.map((digest) => digest.slice(digest.indexOf(':')))).size === 1
  return areReplicasIdentical ? [] : [`${partitionDirectoryName}: ${digests.join(', ')}`]
}

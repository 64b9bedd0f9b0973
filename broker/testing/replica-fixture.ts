/** Stub dependencies for tests that run a partition or a replica manager without a cluster. */

import { unreachable } from '../base/assert.ts'
import type { Clock } from '../base/clock.ts'
import { silentLogger } from '../base/logger.ts'
import { SECOND_MS } from '../base/units.ts'
import { KafkaError } from '../protocol/kafka-error.ts'
import type { PartitionServices } from '../server/replication/partition.ts'
import type { ReplicaManagerOptions } from '../server/replication/replica-manager-options.ts'
import { MemoryNetwork } from './memory-network.ts'

/** Returns the dependencies for a partition that has no replicas on other brokers. */
export function standaloneServices(clock: Clock): PartitionServices {
  return {
    clock,
    maxLagTimeMs: () => 30 * SECOND_MS,
    getBroker: () => undefined,
    proposeIsr: () => unreachable('a single replica does not propose ISR changes'),
  }
}

/** Returns the options for a replica manager that runs without other brokers. Requests to the controller fail. */
export function standaloneReplicaManagerOptions(
  clock: Clock,
): Pick<
  ReplicaManagerOptions,
  'runtime' | 'logger' | 'settings' | 'brokerEpoch' | 'alterPartition' | 'assignReplicas' | 'onFatal'
> {
  return {
    runtime: { clock, network: new MemoryNetwork() },
    logger: silentLogger,
    settings: () => ({
      replicaLagTimeMaxMs: 30 * SECOND_MS,
      replicaFetchMaxBytes: 1_000_000,
      replicaFetchMinBytes: 1,
      replicaFetchWaitMaxMs: 500,
      replicaFetchResponseMaxBytes: 1_000_000,
      replicaFetchBackoffMs: SECOND_MS,
      leaderThrottledRate: Number.MAX_SAFE_INTEGER,
      followerThrottledRate: Number.MAX_SAFE_INTEGER,
      alterLogDirsBytesPerSecond: Number.MAX_SAFE_INTEGER,
      replicationQuotaSampleCount: 11,
      replicationQuotaSampleMs: SECOND_MS,
    }),
    brokerEpoch: () => 1,
    alterPartition: () => Promise.reject(new KafkaError('REQUEST_TIMED_OUT', 'there is no controller')),
    assignReplicas: () => Promise.reject(new KafkaError('REQUEST_TIMED_OUT', 'there is no controller')),
    onFatal: (error) => {
      throw error
    },
  }
}

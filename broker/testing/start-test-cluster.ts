/** The one way in which tests start a real cluster. Only the tests of the library's own defaults call `startCluster`. */
import { type RunningCluster, type StartClusterOptions, startCluster } from '../launch/start-cluster.ts'

/**
 * Kafka's 50 partitions for each internal topic cost more than most tests themselves. With three, each broker is still
 * a coordinator. The short intervals are no timeouts, so a busy machine cannot trip them. A test that kills or freezes
 * a broker also passes `profile: 'fast'`.
 */
export const TEST_CLUSTER_CONFIGS = {
  'offsets.topic.num.partitions': 3,
  'transaction.state.log.num.partitions': 3,
  'share.coordinator.state.topic.num.partitions': 3,
  'group.consumer.assignment.interval.ms': 0,
  'group.share.assignment.interval.ms': 0,
  'group.streams.assignment.interval.ms': 0,
  'replica.fetch.backoff.ms': 200,
} as const

/** Starts a cluster with small internal topics and short intervals. `options.configs` overrides them. */
export function startTestCluster(options: StartClusterOptions = {}): Promise<RunningCluster> {
  return startCluster({ ...options, configs: { ...TEST_CLUSTER_CONFIGS, ...options.configs } })
}

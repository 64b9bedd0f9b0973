import type { LogTiers } from '../../log/remote/log-tiers.ts'
import type { RemoteLogManager } from '../../log/remote/remote-log-manager.ts'
import type { TieredReplica } from '../../log/remote/tiering-task.ts'
import type { MBeanRegistry } from '../../metrics/mbean-registry.ts'

const PREFIX = 'kafka.server:type=BrokerTopicMetrics'

const GAUGES: Readonly<Record<string, (tiers: LogTiers) => number>> = {
  RemoteLogSizeBytes: (tiers) => tiers.spans().reduce((sum, { segment }) => sum + segment.sizeBytes, 0),
  RemoteCopyLagBytes: (tiers) => tiers.pendingRanges().reduce((sum, { sizeBytes }) => sum + sizeBytes, 0),
  RemoteCopyLagSegments: (tiers) => tiers.pendingRanges().length,
}

/** Registers the MBeans of tiered storage (KIP-963). They exist only while the broker has a tiered replica. */
export function registerRemoteLogMBeans(registry: MBeanRegistry, remoteLogs: RemoteLogManager): void {
  const ifUsed = () => (remoteLogs.replicas().length > 0 ? [[{}, null] as const] : [])
  for (const [name, meter] of Object.entries(remoteLogs.meters))
    registry.addFamily(`${PREFIX},name=Remote${name}PerSec`, ifUsed, () =>
      meter.attributes(name.endsWith('Bytes') ? 'bytes' : 'requests'),
    )
  const leadersByTopic = () => byTopic(remoteLogs.replicas().filter(({ isLeader }) => isLeader))
  for (const [name, read] of Object.entries(GAUGES))
    registry.addFamily(`${PREFIX},name=${name}`, leadersByTopic, (leaders) => ({
      Value: leaders.reduce((sum, { log }) => sum + (log.isClosed ? 0 : read(log.tiers)), 0),
    }))
  registry.addFamily(
    'loupe:type=RemoteLogManager,name=FailingReplicas',
    () => byTopic(remoteLogs.replicas()),
    (replicas) => {
      const problems = replicas.flatMap((replica) => remoteLogs.problemOf(replica) ?? [])
      return { Value: problems.length, Reason: problems[0] ?? '' }
    },
  )
}

function byTopic(replicas: readonly TieredReplica[]): [{ topic: string }, TieredReplica[]][] {
  const groups = new Map<string, TieredReplica[]>(replicas.map(({ log }) => [log.topic, []]))
  for (const replica of replicas) groups.get(replica.log.topic)?.push(replica)
  return [...groups].map(([topic, group]) => [{ topic }, group])
}

/** The faults of an experiment. Broker 1 leads the partition, and the brokers 2 and 3 follow. */
import type { LocalCluster } from '#broker/server'
import type { Fault } from '#contract/kafka/experiments'

interface FaultPlan {
  readonly text: string
  /** A broker that the fault leaves alone, so that its metadata stays current. */
  readonly witnessId: number
  readonly apply: (cluster: LocalCluster) => unknown
}

export const FAULTS: Readonly<Record<Fault, FaultPlan>> = {
  killLeader: { text: 'Broker 1 is killed', witnessId: 3, apply: (cluster) => cluster.act(1, 'kill') },
  stopLeader: { text: 'Broker 1 shuts down', witnessId: 3, apply: (cluster) => cluster.act(1, 'stop') },
  freezeLeader: { text: 'Broker 1 freezes', witnessId: 3, apply: (cluster) => cluster.freeze(1) },
  cutOffLeader: {
    text: 'Broker 1 is cut off from the other nodes',
    witnessId: 3,
    apply: (cluster) =>
      cluster.cutOff([[1], cluster.nodes.map(({ nodeId }) => nodeId).filter((id) => id !== 1)]),
  },
  killFollower: { text: 'Broker 3 is killed', witnessId: 1, apply: (cluster) => cluster.act(3, 'kill') },
  killFollowers: {
    text: 'Brokers 2 and 3 are killed',
    witnessId: 1,
    apply: (cluster) => Promise.all([cluster.act(2, 'kill'), cluster.act(3, 'kill')]),
  },
}

/** Ends any of the faults. */
export async function heal(cluster: LocalCluster): Promise<void> {
  cluster.cutOff([])
  await Promise.all(cluster.brokers.map((broker) => broker.start()))
}

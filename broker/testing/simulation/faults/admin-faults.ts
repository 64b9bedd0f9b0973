import type { Admin, TopicPartition } from '../../../client/index.ts'
import { EVENTS, PARTITIONS, SCRATCH } from '../scenario.ts'
import { scratchTopic } from '../set-up.ts'
import { attempt } from '../workloads/client-machine.ts'
import type { Fault, FaultContext } from './fault.ts'

/** Changes that an operator makes under load. Other faults can make them fail. */
export const ADMIN_FAULTS: Readonly<Record<string, Fault>> = {
  'preferred-election': operate((admin) => admin.electPreferredLeaders(null)),
  reassignment: operate(async (admin, context) => {
    const { cluster, dice } = context
    const partition = choosePartition(context)
    const replicas = dice.sample(cluster.brokers, dice.pick([2, 3, 3])).map(({ plan }) => plan.nodeId)
    await admin.alterReassignments([{ ...partition, replicas }])
    if (dice.chance(0.2)) await admin.alterReassignments([{ ...partition, replicas: null }])
  }),
  'directory-move': operate((admin, context) => {
    const { nodeId: brokerId, logDirectories } = context.broker.plan
    return admin.alterReplicaLogDirs([
      { ...choosePartition(context), brokerId, path: context.dice.pick(logDirectories) },
    ])
  }),
  'recreate-topic': operate(async (admin, { cluster }) => {
    await admin.deleteTopics([SCRATCH])
    await admin.createTopics([scratchTopic(cluster.scenario)])
  }),
  'add-partitions': operate((admin, { cluster }) =>
    admin.createPartitions(SCRATCH, (cluster.image.topics.get(SCRATCH)?.partitions.length ?? 1) + 1),
  ),
  'config-change': operate((admin, { dice }) => {
    const [name, value] = dice.pick([
      ['segment.ms', '400'],
      ['compression.type', 'snappy'],
      ['message.timestamp.type', 'LogAppendTime'],
      ['flush.ms', '100'],
    ])
    return admin.alterConfigs({ type: 'topic', name: EVENTS }, [{ name, value, operation: 'set' }])
  }),
  'delete-records': operate((admin, { cluster: { ledger }, dice }) => {
    const partition = dice.pick(PARTITIONS)
    const log = ledger.logOf(EVENTS, partition)
    const offset = dice.below(log.endOffset + 1)
    ledger.deletedBefore.set(log, Math.max(offset, ledger.deletedBefore.get(log) ?? 0))
    return admin.deleteRecords(EVENTS, [{ partition, offset }])
  }),
}

function operate(change: (admin: Admin, context: FaultContext) => Promise<unknown>): Fault {
  return async (context) => {
    const client = context.cluster.connect(context.cluster.world.director)
    await attempt(change(client.admin, context))
    await client.close()
  }
}

function choosePartition({ cluster, dice }: FaultContext): TopicPartition {
  if (dice.chance(0.6)) return { topic: EVENTS, partition: dice.pick(PARTITIONS) }
  return { topic: dice.pick([...cluster.image.topics.all()]).name, partition: 0 }
}

/** Prepares a run: its topics, and the clients that the seed chooses. */

import type { Admin, TopicToCreate } from '../../client/index.ts'
import { NEWEST_RELEASE } from '../../model/kafka-releases.ts'
import { OPERATION, PATTERN, PERMISSION, RESOURCE, WILDCARD } from '../../security/acl.ts'
import {
  COPIES,
  DENIED,
  EVENTS,
  isTiered,
  PARTITIONS,
  SCRATCH,
  type Scenario,
  STORAGE_CONFIGS,
  TIERING_CONFIGS,
} from './scenario.ts'
import type { SimulatedCluster } from './simulated-cluster.ts'
import type { Workload } from './workloads/client-machine.ts'
import { classicGroupWorkload, offsetWorkload, readerWorkload } from './workloads/consumers.ts'
import { consumerGroupWorkload, SHARE_GROUP, shareGroupWorkload } from './workloads/modern-groups.ts'
import { carelessWorkload, idempotentWorkload } from './workloads/producers.ts'
import { copyWorkload, transactionWorkload } from './workloads/transactions.ts'

/** Before Kafka 4.0, the newer groups do not exist, and a late request can break a transaction (KAFKA-17754). */
const WORKLOADS = [
  { name: 'idempotent', create: idempotentWorkload, probability: 1, needsKafka4: false },
  { name: 'careless', create: carelessWorkload, probability: 0.5, needsKafka4: false },
  { name: 'reader', create: readerWorkload, probability: 0.7, needsKafka4: false },
  { name: 'classic', create: classicGroupWorkload, probability: 0.2, needsKafka4: false },
  { name: 'offsets', create: offsetWorkload, probability: 0.2, needsKafka4: false },
  { name: 'transactions', create: transactionWorkload, probability: 0.5, needsKafka4: true },
  { name: 'copy', create: copyWorkload, probability: 0.2, needsKafka4: true },
  { name: 'consumer', create: consumerGroupWorkload, probability: 0.2, needsKafka4: true },
  { name: 'share', create: shareGroupWorkload, probability: 0.2, needsKafka4: true },
]

/** Chooses the workloads of a run, by name. */
export function chooseWorkloads(cluster: SimulatedCluster): Map<string, Workload> {
  const isKafka4 = cluster.scenario.release === NEWEST_RELEASE
  const chosen = WORKLOADS.filter(
    ({ probability, needsKafka4 }) => cluster.world.dice.chance(probability) && (isKafka4 || !needsKafka4),
  )
  return new Map(chosen.map(({ name, create }) => [name, create(cluster)]))
}

/** Creates the topics, ACLs and group configs that the workloads need. */
export async function createResources(
  admin: Admin,
  scenario: Scenario,
  workloads: ReadonlyMap<string, Workload>,
): Promise<void> {
  const configs = new Map<string, string>(Object.entries(STORAGE_CONFIGS[scenario.storage]))
  const topics = [
    scratchTopic(scenario),
    { name: EVENTS, partitionCount: PARTITIONS.length, replicationFactor: 3, configs },
  ]
  if (workloads.has('copy')) topics.push({ name: COPIES, partitionCount: 1, replicationFactor: 3 })
  if (workloads.has('careless')) {
    topics.push({ name: DENIED, partitionCount: 1, replicationFactor: 1 })
    const resource = { resourceType: RESOURCE.TOPIC, resourceName: DENIED, patternType: PATTERN.LITERAL }
    await admin.createAcls([
      {
        ...resource,
        principal: 'User:*',
        host: WILDCARD,
        operation: OPERATION.DESCRIBE,
        permissionType: PERMISSION.ALLOW,
      },
    ])
  }
  if (workloads.has('share'))
    await admin.alterConfigs({ type: 'group', name: SHARE_GROUP }, [
      { name: 'share.auto.offset.reset', operation: 'set', value: 'earliest' },
    ])
  for (const { error } of await admin.createTopics(topics)) if (error !== null) throw error
}

/** Returns the definition of `SCRATCH`. */
export function scratchTopic(scenario: Scenario): TopicToCreate {
  const configs = {
    'unclean.leader.election.enable': 'true',
    'min.insync.replicas': '1',
    'retention.bytes': '500',
    ...(isTiered(scenario) ? TIERING_CONFIGS : {}),
  }
  return { name: SCRATCH, partitionCount: 1, replicationFactor: 2, configs: new Map(Object.entries(configs)) }
}

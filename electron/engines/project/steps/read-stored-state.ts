/** Reads the part of a running cluster's state on which the commands of a Compose file can depend. */

import { getDynamicConfigs, type KafkaClient, throwFirstError } from '#broker/client'
import { metadata } from '#broker/protocol/generated/metadata'
import type { LocalCluster } from '#broker/server'
import { nameEntity, nameResource, type StoredState } from './step.ts'

/** The id of the config source DYNAMIC_TOPIC_CONFIG. */
const OWN_TOPIC_SOURCE_ID = 1
/** The id of the config source DEFAULT_CONFIG. */
const DEFAULT_SOURCE_ID = 5
/** The id of the config source DYNAMIC_BROKER_CONFIG. A broker's description also lists the defaults of all brokers. */
const OWN_BROKER_SOURCE_ID = 2

/** @throws KafkaError. */
export async function readStoredState(kafka: KafkaClient, cluster: LocalCluster): Promise<StoredState> {
  const { admin } = kafka
  const brokerIds = cluster.brokers
    .filter(({ state }) => state === 'running')
    .map(({ nodeId }) => String(nodeId))
  const { topics } = await kafka.send(metadata, { topics: null }, { broker: 'any' })
  const [topicConfigs, brokerConfigs, quotas, users, acls] = await Promise.all([
    admin.describeConfigs(
      topics.map(({ name }) => ({ type: 'topic', name: name ?? '', omitsDetails: true })),
    ),
    admin.describeConfigs([...brokerIds, ''].map((name) => ({ type: 'broker', name, omitsDetails: true }))),
    admin.listQuotas(),
    admin.listScramUsers(),
    cluster.options.security === null ? [] : admin.describeAcls(),
  ])
  throwFirstError(brokerConfigs)
  const readDefault = (name: string) =>
    Number(brokerConfigs[0]?.configs.find((config) => config.name === name)?.value ?? 1)
  return {
    topics: topicConfigs.map((description, index) => ({
      name: description.name,
      partitionCount: topics[index]?.partitions.length ?? 0,
      replicationFactor: topics[index]?.partitions[0]?.replicaNodes.length ?? 0,
      configs: new Map(getDynamicConfigs(description).map(({ name, value }) => [name, value ?? ''])),
      inheritedConfigs: new Map(
        description.configs
          .filter(({ sourceId }) => sourceId !== OWN_TOPIC_SOURCE_ID)
          .map(({ name, value, sourceId }) => [
            name,
            { value: value ?? '', isDefault: sourceId === DEFAULT_SOURCE_ID },
          ]),
      ),
    })),
    settingNames: new Map([
      ...brokerConfigs.map((description): [string, string[]] => [
        nameResource(description),
        getDynamicConfigs(description)
          .filter(({ sourceId }) => description.name === '' || sourceId === OWN_BROKER_SOURCE_ID)
          .map(({ name }) => name),
      ]),
      ...quotas.map(({ entity, values }): [string, string[]] => [
        nameEntity(entity),
        values.map(({ key }) => key),
      ]),
    ]),
    credentials: users.flatMap(({ name, mechanisms }) =>
      mechanisms.map((mechanism) => ({ name, mechanism })),
    ),
    acls,
    defaults: {
      partitionCount: readDefault('num.partitions'),
      replicationFactor: readDefault('default.replication.factor'),
    },
  }
}

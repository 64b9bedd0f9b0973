/** Answers a request with its refusal, without sending it, if the cluster has refused it or has reported that it would. */

import type { Admin, CallOptions, KafkaClient, TopicMetadata } from '#broker/client'
import { NEEDS_OPERATION } from '#broker/model'
import { KafkaError } from '#broker/protocol'
import { abortAfter } from '../view/link.ts'
import { isRefusal, type Refusals } from './refusals.ts'
import { type Rights, toOperations } from './rights.ts'

const DESCRIBE_CLUSTER = 'Describe cluster'

export const topicKey = (operation: string, name: string) => `${operation} topic ${name}`

const refusalOf = (operation: string, resource: 'topic' | 'cluster') =>
  new KafkaError(
    resource === 'topic' ? 'TOPIC_AUTHORIZATION_FAILED' : 'CLUSTER_AUTHORIZATION_FAILED',
    `${NEEDS_OPERATION}${operation} on the ${resource}.`,
  )

const CLUSTER_REFUSAL = refusalOf('Describe', 'cluster')
const TOPIC_REFUSALS = [
  ['READ', 'Read', refusalOf('Read', 'topic')],
  ['DESCRIBE_CONFIGS', 'DescribeConfigs', refusalOf('DescribeConfigs', 'topic')],
] as const

/** Brokers report the rights on a topic with its metadata, and log nothing for those that are missing. */
export function noteTopicRights(
  refusals: Refusals,
  { name, error, authorizedOperations }: TopicMetadata,
): void {
  if (isRefusal(error)) return refusals.note(topicKey('Describe', name), error)
  refusals.forget(topicKey('Describe', name))
  if (authorizedOperations === undefined) return
  const operations = toOperations(authorizedOperations)
  for (const [operation, label, refusal] of TOPIC_REFUSALS)
    if (operations.includes(operation)) refusals.forget(topicKey(label, name))
    else refusals.note(topicKey(label, name), refusal)
}

export function avoidRefusals(view: KafkaClient & { readonly rights: Rights }, refusals: Refusals): Admin {
  const { admin, rights } = view
  const checkCluster = async ({ signal, timeoutMs }: CallOptions = {}) => {
    const limits = [
      signal ?? [],
      timeoutMs === undefined ? [] : abortAfter(view, Math.ceil(timeoutMs)),
    ].flat()
    // If the rights cannot be read, the request itself reports why.
    const operations = await rights.readClusterOperations(AbortSignal.any(limits)).catch(() => null)
    if (operations?.includes('DESCRIBE') === false) refusals.note(DESCRIBE_CLUSTER, CLUSTER_REFUSAL)
    else if (refusals.find(DESCRIBE_CLUSTER) === CLUSTER_REFUSAL && operations !== null)
      refusals.forget(DESCRIBE_CLUSTER)
  }
  // A managed service can refuse one of these APIs to a login that has the right, so each has its own entry too.
  const describingCluster =
    <Result>(api: string, read: (options?: CallOptions) => Promise<Result>) =>
    async (options?: CallOptions) => {
      await checkCluster(options)
      return refusals.ask(refusals.find(DESCRIBE_CLUSTER) ? DESCRIBE_CLUSTER : api, () => read(options))
    }
  const groupKey = (groupId: string) => `Describe group ${groupId}`
  const withoutOffsets = (groupId: string, error: KafkaError) => ({ groupId, error, partitions: [] })
  return {
    ...admin,
    describeQuorum: describingCluster('DescribeQuorum', admin.describeQuorum.bind(admin)),
    findController: describingCluster('DescribeQuorum', admin.findController.bind(admin)),
    describeAcls: describingCluster('DescribeAcls', admin.describeAcls.bind(admin)),
    listScramUsers: describingCluster('DescribeUserScramCredentials', admin.listScramUsers.bind(admin)),
    listReassignments: describingCluster('ListPartitionReassignments', admin.listReassignments.bind(admin)),
    listQuotas: (options) => refusals.ask('DescribeClientQuotas', () => admin.listQuotas(options)),
    describeLogDirs: async (brokerIds, options) => {
      await checkCluster(options)
      return refusals.askEach(brokerIds, {
        keyOf: () => (refusals.find(DESCRIBE_CLUSTER) ? DESCRIBE_CLUSTER : 'DescribeLogDirs'),
        read: (ids) => admin.describeLogDirs(ids, options),
        toRefused: (brokerId, error) => ({
          brokerId,
          error,
          totalBytes: -1,
          usableBytes: -1,
          replicas: [],
          directories: [],
        }),
      })
    },
    describeConfigs: (resources, options) =>
      refusals.askEach(resources, {
        keyOf: ({ type, name }) => `DescribeConfigs ${type === 'broker' ? 'cluster' : `${type} ${name}`}`,
        read: (items) => admin.describeConfigs(items, options),
        toRefused: ({ type, name }, error) => ({ type, name, error, configs: [] }),
      }),
    listOffsets: (queries, options) =>
      refusals.askEach(queries, {
        keyOf: ({ topic }) => topicKey('Describe', topic),
        read: (items) => admin.listOffsets(items, options),
        toRefused: ({ topic, partition }, error) => ({
          topic,
          partition,
          error,
          offset: -1,
          timestampMs: -1,
          leaderEpoch: -1,
        }),
      }),
    describeProducers: (partitions, options) =>
      refusals.askEach(partitions, {
        keyOf: ({ topic }) => topicKey('Read', topic),
        read: (items) => admin.describeProducers(items, options),
        toRefused: ({ topic, partition }, error) => ({ topic, partition, error, producers: [] }),
      }),
    describeGroups: (groupIds, options) =>
      refusals.askEach(groupIds, {
        // Kafka also refuses to describe a group that reads a hidden topic, but returns its other offsets.
        keyOf: (groupId) =>
          refusals.find(groupKey(groupId)) ? groupKey(groupId) : `DescribeGroups ${groupId}`,
        read: (ids) => admin.describeGroups(ids, options),
        toRefused: (groupId, error) => ({
          groupId,
          error,
          kind: 'classic' as const,
          state: '',
          protocolType: '',
          protocolName: '',
          coordinatorId: -1,
          epochs: null,
          members: [],
        }),
      }),
    listGroupOffsets: (groupIds, options) =>
      refusals.askEach(groupIds, {
        keyOf: groupKey,
        read: (ids) => admin.listGroupOffsets(ids, options),
        toRefused: withoutOffsets,
      }),
    listShareGroupOffsets: (groupIds, options) =>
      refusals.askEach(groupIds, {
        keyOf: groupKey,
        read: (ids) => admin.listShareGroupOffsets(ids, options),
        toRefused: withoutOffsets,
      }),
  }
}

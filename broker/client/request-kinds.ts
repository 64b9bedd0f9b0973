/** Sorts requests by how the client must treat them when a broker or the controller does not answer. */
import type { AnyApiCodec } from '../protocol/index.ts'
import type { Dependency } from './health/broker-states.ts'

type Api = Pick<AnyApiCodec, 'name'>

const READ_NAME = /^(?:Describe|List)|Describe$|^(?:ApiVersions|Fetch|FindCoordinator|Metadata|OffsetFetch)$/

/** With KRaft, a broker passes these requests to the controller (KIP-590). */
const FORWARDED_NAMES: ReadonlySet<string> = new Set([
  'AlterClientQuotas',
  'AlterConfigs',
  'AlterPartitionReassignments',
  'AlterUserScramCredentials',
  'CreateAcls',
  'CreatePartitions',
  'CreateTopics',
  'DeleteAcls',
  'DeleteTopics',
  'DescribeQuorum',
  'ElectLeaders',
  'IncrementalAlterConfigs',
  'ListPartitionReassignments',
  'UnregisterBroker',
  'UpdateFeatures',
])

/** These add sizes and the names of transactions to a result, which reports it if they are missing. */
const DETAIL_NAMES: ReadonlySet<string> = new Set([
  'DescribeLogDirs',
  'DescribeProducers',
  'ListTransactions',
])

/** Besides the requests that change something through the controller, these read or write ZooKeeper. */
const ZOOKEEPER_NAME =
  /^Describe(?:Configs|ClientQuotas|UserScramCredentials)$|^(?:Create|Renew|Expire)DelegationToken$/

/** Returns what a request thread of the broker can wait for without a limit, or null. */
export function dependencyOf(api: Api, { hasQuorum }: { readonly hasQuorum: boolean }): Dependency | null {
  if (api.name === 'DescribeLogDirs') return 'disk'
  // The controller answers from its memory, so the response would not show that ZooKeeper is back.
  if (api.name === 'ListPartitionReassignments') return null
  return !hasQuorum && (isForwarded(api) || ZOOKEEPER_NAME.test(api.name)) ? 'zookeeper' : null
}

/** True if a broker answers from its own metadata, which is outdated once the cluster has fenced it. */
export function describesCluster({ name }: Api): boolean {
  return name === 'Metadata' || name === 'DescribeCluster' || name === 'FindCoordinator'
}

/** True if the response is not worth a wait for a slow broker. */
export function isDetail({ name }: Api): boolean {
  return DETAIL_NAMES.has(name)
}

/** True if the request changes nothing, so the client can give it up and send it again. */
export function isRead({ name }: Api): boolean {
  return READ_NAME.test(name)
}

/** True if the response has to wait for the controller. */
export function isForwarded({ name }: Api): boolean {
  return FORWARDED_NAMES.has(name)
}

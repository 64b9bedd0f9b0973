import { apiVersions } from '#broker/protocol/generated/api-versions'
import { describeAcls } from '#broker/protocol/generated/describe-acls'
import { describeConfigs } from '#broker/protocol/generated/describe-configs'
import { describeGroups } from '#broker/protocol/generated/describe-groups'
import { describeLogDirs } from '#broker/protocol/generated/describe-log-dirs'
import { describeQuorum } from '#broker/protocol/generated/describe-quorum'
import { fetch } from '#broker/protocol/generated/fetch'
import { listGroups } from '#broker/protocol/generated/list-groups'
import { metadata } from '#broker/protocol/generated/metadata'
import { saslAuthenticate } from '#broker/protocol/generated/sasl-authenticate'
import { apiByKey } from '#broker/protocol/generated/table'
import { errorCode } from '#broker/protocol/kafka-error'
import type { ErrorName } from '#broker/protocol/schema/errors'
import { change, type Oddity, rewriteResponse } from './rewrite-response.ts'

const TOPIC_RESOURCE_TYPE = 2
const BROKER_RESOURCE_TYPE = 4

export interface ManagedProfile {
  /** The APIs that Loupe reads with, each as `Name`, `Name:highest` or `Name:lowest-highest`. Others are not offered. */
  readonly apis: string
  readonly oddities?: readonly Oddity[]
  /** The connection logs in with SCRAM. */
  readonly hasLogin?: boolean
}

const refusal = { errorCode: errorCode('CLUSTER_AUTHORIZATION_FAILED') }

/** The errors are those that the admin client of provectus/kafka-ui catches for each service. */
const hideBrokerConfigs = (errorName: ErrorName) =>
  change(describeConfigs, ({ results }) => ({
    results: results.map((result) =>
      result.resourceType === BROKER_RESOURCE_TYPE
        ? { ...result, errorCode: errorCode(errorName), errorMessage: null, configs: [] }
        : result,
    ),
  }))

/** `pattern` matches the names of the configs that the service lists for this type of resource. */
const listOnlyConfigs = (resourceType: number, pattern: RegExp) =>
  change(describeConfigs, ({ results }) => ({
    results: results.map((result) =>
      result.resourceType === resourceType
        ? { ...result, configs: result.configs.filter(({ name }) => pattern.test(name)) }
        : result,
    ),
  }))

/** Applies an oddity to the first response, and then to one in `count`. */
function atTimes(count: number, { key, rewrite }: Oddity): Oddity {
  let seenCount = 0
  return {
    key,
    rewrite: (reader, writer, version) => {
      const isOdd = seenCount % count === 0
      seenCount += 1
      return isOdd && rewrite(reader, writer, version)
    },
  }
}

const GROUP_APIS =
  'FindCoordinator OffsetFetch ListGroups DescribeGroups DeleteGroups OffsetCommit OffsetDelete'
const BASIC_APIS = `ApiVersions Metadata Fetch ListOffsets DescribeCluster DescribeConfigs DescribeAcls CreateTopics
  DeleteTopics CreatePartitions ${GROUP_APIS}`

export const MANAGED_PROFILES: Readonly<Record<string, ManagedProfile>> = {
  'Confluent Cloud': {
    apis: `${BASIC_APIS} ConsumerGroupDescribe DescribeLogDirs DescribeQuorum DeleteRecords IncrementalAlterConfigs
      ListPartitionReassignments`,
    oddities: [
      // kafbat/kafka-ui#1809
      change(describeLogDirs, () => ({ ...refusal, results: [] })),
      change(describeQuorum, () => ({ ...refusal, topics: [] })),
      // Its page on the settings of clusters says that internal topics cannot be accessed.
      change(metadata, (response) => ({
        ...response,
        topics: response.topics.filter(({ isInternal }) => !isInternal),
      })),
    ],
  },
  // The brokers are Apache Kafka's, here those of version 3.
  'MSK Provisioned': {
    apis: `${BASIC_APIS} SaslHandshake SaslAuthenticate DescribeLogDirs DescribeClientQuotas DescribeProducers
      DescribeTransactions ListTransactions DescribeUserScramCredentials DeleteRecords IncrementalAlterConfigs
      ListPartitionReassignments`,
    hasLogin: true,
    oddities: [
      // All clients share the limit of new connections: "Amazon MSK quota" in its guide, aws/aws-msk-iam-auth#45.
      atTimes(
        5,
        change(saslAuthenticate, (response) => ({
          ...response,
          errorCode: errorCode('SASL_AUTHENTICATION_FAILED'),
          errorMessage: '[0]: Too many connects',
        })),
      ),
    ],
  },
  'MSK Serverless': {
    // tchiotludo/akhq#1113
    apis: `ApiVersions:3 Metadata:7-11 Fetch:10-12 ListOffsets:5-6 FindCoordinator:2-3 OffsetFetch:5-7 ListGroups:2-4
      DescribeGroups:2-5 DescribeCluster:0 DescribeConfigs:4 CreateTopics:3-7 DeleteTopics:3-6 CreatePartitions:3
      DeleteGroups:2 OffsetCommit:6-8 IncrementalAlterConfigs:1`,
    oddities: [
      hideBrokerConfigs('INVALID_REQUEST'),
      // "Configuration for Serverless Clusters" in its guide.
      listOnlyConfigs(
        TOPIC_RESOURCE_TYPE,
        /^(cleanup|compression\.type|max\.message|message\.timestamp|retention)/,
      ),
    ],
  },
  'Event Hubs': {
    apis: `ApiVersions:3 Metadata:5 Fetch:6 ListOffsets:2 FindCoordinator:1 OffsetFetch:3 ListGroups:1
      DescribeGroups:1 DescribeConfigs:2 CreateTopics:2 DeleteTopics:2 CreatePartitions:1 DeleteGroups:0
      OffsetCommit:3`,
    oddities: [
      hideBrokerConfigs('UNKNOWN_TOPIC_OR_PARTITION'),
      // A partition has a leader, but no replicas: tchiotludo/akhq#1364.
      change(metadata, (response) => ({
        ...response,
        topics: response.topics.map((topic) => ({
          ...topic,
          partitions: topic.partitions.map((each) => ({ ...each, replicaNodes: [], isrNodes: [] })),
        })),
      })),
      // Stopped groups are not listed: Azure/azure-event-hubs-for-kafka#100. Here they are those that never had a member.
      change(listGroups, (response) => ({
        ...response,
        groups: response.groups.filter(({ protocolType }) => protocolType !== ''),
      })),
      // A group disappears with its last member, but keeps its offsets: MicrosoftDocs/azure-docs#115425.
      change(describeGroups, (response) => ({
        ...response,
        groups: response.groups.map((each) =>
          each.members.length === 0 ? { ...each, groupState: 'Dead' } : each,
        ),
      })),
      // A throttled fetch has no records and no error: "Apache Kafka troubleshooting guide for Event Hubs".
      atTimes(
        3,
        change(fetch, (response) => ({
          ...response,
          responses: response.responses.map((topic) => ({
            ...topic,
            partitions: topic.partitions.map((each) => ({ ...each, records: Buffer.alloc(0) })),
          })),
        })),
      ),
    ],
  },
  Aiven: {
    apis: `${BASIC_APIS} ConsumerGroupDescribe DescribeLogDirs DescribeClientQuotas DescribeProducers DescribeTransactions
      ListTransactions DeleteRecords IncrementalAlterConfigs ListPartitionReassignments`,
    // Aiven's authorizer can be set to list no ACLs, although it enforces them: AivenAclAuthorizerV2.acls.
    oddities: [change(describeAcls, () => ({ errorCode: 0, errorMessage: null, resources: [] }))],
  },
  Redpanda: {
    apis: `ApiVersions:3 Metadata:8 Fetch:11 ListOffsets:4 FindCoordinator:3 OffsetFetch:7 ListGroups:3
      DescribeGroups:5 DescribeConfigs:4 DescribeAcls:1 DescribeLogDirs:1 DescribeClientQuotas:1
      DescribeProducers:0 DescribeTransactions:0 ListTransactions:0 CreateTopics:6 DeleteTopics:4
      CreatePartitions:3 DeleteRecords:2 DeleteGroups:2 OffsetCommit:8 OffsetDelete:0
      IncrementalAlterConfigs:0 ListPartitionReassignments:0`,
    // It lists few configs, and has no min.insync.replicas: redpanda-data/redpanda#978 and #1276, redpanda-data/console#441.
    oddities: [
      listOnlyConfigs(
        BROKER_RESOURCE_TYPE,
        /listeners$|^log\.(dirs|retention|segment\.bytes)|^num\.partitions$/,
      ),
      listOnlyConfigs(
        TOPIC_RESOURCE_TYPE,
        /^(cleanup|compression\.type|max\.message|retention|segment)|timestamp\.type$/,
      ),
    ],
  },
  // The page "Protocol and Feature Support" of its documentation.
  WarpStream: { apis: `${BASIC_APIS} AlterConfigs DescribeTransactions ListTransactions` },
}

/** Returns the lowest and the highest version of each API of a profile. */
export function listVersions({ apis }: ManagedProfile): ReadonlyMap<string, readonly [number, number]> {
  return new Map(
    apis.split(/\s+/).map((entry) => {
      const [name = '', ...versions] = entry.split(/[:-]/)
      return [name, [Number(versions.at(-2) ?? 0), Number(versions.at(-1) ?? Number.POSITIVE_INFINITY)]]
    }),
  )
}

/** Returns the frame with which the service would answer. */
export function imitate(profile: ManagedProfile, request: Buffer, response: Buffer): Buffer {
  return rewriteResponse([offerVersions(profile), ...(profile.oddities ?? [])], request, response)
}

function offerVersions(profile: ManagedProfile): Oddity {
  return change(apiVersions, ({ apiKeys }) => {
    const versions = listVersions(profile)
    return {
      errorCode: 0,
      apiKeys: apiKeys.flatMap((entry) => {
        const [lowest, highest] = versions.get(apiByKey.get(entry.apiKey)?.name ?? '') ?? [0, -1]
        const minVersion = Math.max(entry.minVersion, lowest)
        const maxVersion = Math.min(entry.maxVersion, highest)
        return maxVersion < minVersion ? [] : { ...entry, minVersion, maxVersion }
      }),
    }
  })
}

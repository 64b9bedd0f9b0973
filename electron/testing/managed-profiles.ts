/**
 * Imitations of managed services, for a proxy in front of Loupe's broker. Each offers fewer APIs and versions than
 * Kafka, and some answer in their own way. The version lists follow public reports and are approximate; none was
 * recorded from the service.
 */
import { withLengthPrefix } from '#broker/wire/frame'
import { apiVersions } from '#broker/wire/generated/api-versions'
import { describeAcls } from '#broker/wire/generated/describe-acls'
import { describeConfigs } from '#broker/wire/generated/describe-configs'
import { describeLogDirs } from '#broker/wire/generated/describe-log-dirs'
import { describeQuorum } from '#broker/wire/generated/describe-quorum'
import { listGroups } from '#broker/wire/generated/list-groups'
import { metadata } from '#broker/wire/generated/metadata'
import { apiByKey } from '#broker/wire/generated/table'
import { decodeResponseHeader } from '#broker/wire/header'
import { errorCode } from '#broker/wire/kafka-error'
import { Reader } from '#broker/wire/reader'
import type { ErrorName } from '#broker/wire/schema/errors'
import { Writer } from '#broker/wire/writer'

const LENGTH_BYTES = 4
const BROKER_RESOURCE_TYPE = 4

/** Rewrites the responses of one API. */
interface Oddity {
  readonly key: number
  readonly rewrite: (reader: Reader, writer: Writer, version: number) => void
}

export interface ManagedProfile {
  /** The APIs that Loupe reads with, each as `Name`, `Name:highest` or `Name:lowest-highest`. Others are not offered. */
  readonly apis: string
  readonly oddities?: readonly Oddity[]
}

function change<Response, Input>(
  api: {
    readonly key: number
    readonly response: {
      decode(reader: Reader, version: number): Response
      encode(writer: Writer, body: Input, version: number): void
    }
  },
  edit: (response: Response) => NoInfer<Input>,
): Oddity {
  return {
    key: api.key,
    rewrite: (reader, writer, version) =>
      api.response.encode(writer, edit(api.response.decode(reader, version)), version),
  }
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
    ],
  },
  'MSK Serverless': {
    // tchiotludo/akhq#1113
    apis: `ApiVersions:3 Metadata:7-11 Fetch:10-12 ListOffsets:5-6 FindCoordinator:2-3 OffsetFetch:5-7 ListGroups:2-4
      DescribeGroups:2-5 DescribeCluster:0 DescribeConfigs:4 CreateTopics:3-7 DeleteTopics:3-6 CreatePartitions:3
      DeleteGroups:2 OffsetCommit:6-8 IncrementalAlterConfigs:1`,
    oddities: [hideBrokerConfigs('INVALID_REQUEST')],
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
  const api = apiByKey.get(request.readInt16BE(4))
  const version = request.readInt16BE(6)
  const oddity = [offerVersions(profile), ...(profile.oddities ?? [])].find(({ key }) => key === api?.key)
  if (api === undefined || oddity === undefined) return response
  const reader = new Reader(response, LENGTH_BYTES)
  decodeResponseHeader(reader, api, version)
  const header = response.subarray(LENGTH_BYTES, reader.offset)
  const writer = new Writer()
  oddity.rewrite(reader, writer, version)
  return Buffer.concat(withLengthPrefix([header, ...writer.finish()]))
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

/** Removes from messages what depends on time, chance or the machine, so that the rest can be compared. */
import { isObject } from '#broker/base/objects'
import { BATCH_FIELD_POSITIONS, BATCH_HEADER_BYTES, splitBatches } from '#broker/protocol/record-batch'
import { decodeRecords } from '#broker/protocol/record-batch-records'
import { type Message, UNKNOWN_ID, UNKNOWN_PRODUCER_ID, ZERO_ID } from './request-shapes.ts'

export interface Scope {
  readonly api: string
  readonly prefix: string
  readonly aliases: ReadonlyMap<unknown, string>
  readonly brokerCount: number
}

/** Texts for people, addresses, and sizes and positions that belong to the machine or the metadata log. */
const IGNORED_FIELDS =
  /Message$|^(statusDetail|documentation|throttleTimeMs|port|clusterId|logDir|path|totalBytes|usableBytes|finalizedFeaturesEpoch|controllerId|endpointInformationEpoch)$/

/** Each cluster has its own controllers, and its own placement of the internal topics. */
const IGNORED_BY_API: Readonly<Record<string, RegExp>> = {
  DescribeQuorum: /^(leaderId|leaderEpoch|highWatermark|currentVoters|observers|nodes)$/,
  FindCoordinator: /^nodeId$/,
}

/** Lists whose order has a meaning. */
const ORDERED_LISTS = /^(synonyms|filterResults|replicaNodes|replicas|acquiredRecords|acknowledgeTypes)$/

/** Lists of the whole cluster. Only the elements of this sequence are compared. */
const SHARED_LISTS: Readonly<Record<string, string>> = {
  Metadata: 'topics',
  DescribeTopicPartitions: 'topics',
  DescribeLogDirs: 'topics',
  ListPartitionReassignments: 'topics',
  ElectLeaders: 'replicaElectionResults',
  ListGroups: 'groups',
  ListTransactions: 'transactionStates',
  ListConfigResources: 'configResources',
  DescribeAcls: 'resources',
  DescribeClientQuotas: 'entries',
  DescribeUserScramCredentials: 'results',
  DescribeDelegationToken: 'tokens',
}

/** The start of every name that the comparison creates. */
export const NAME_START = 'seq'

/** The partitions with which a topic of a sequence is created. */
export const PLACED_PARTITION_COUNT = 2

const MIN_CLOCK_TIME_MS = 1.6e12
const MAX_CLOCK_TIME_MS = 1e13

export function normalize(value: unknown, scope: Scope, key = ''): unknown {
  if (key === 'abortedTransactions' && value === null) return []
  if (key === 'records') return value instanceof Buffer ? describeBatches(value, scope) : []
  if (key === 'hmac' && value instanceof Buffer) return value.length
  if (value instanceof Buffer) return value.toString('latin1').replaceAll(scope.prefix, '')
  if (Array.isArray(value)) return normalizeList(value, scope, key)
  if (isObject(value)) return normalizeStruct(value, scope)
  if (typeof value === 'bigint') return String(value)
  if (typeof value === 'number') return normalizeNumber(value, scope, key)
  if (typeof value !== 'string') return value
  if (value === ZERO_ID) return 'zero id'
  if (value === UNKNOWN_ID) return 'unknown id'
  const isGenerated = /Id$|^leader$/.test(key) && /^[\w-]{21}[AQgw]$|[0-9a-f]{8}-[-0-9a-f]{27}$/.test(value)
  if (isGenerated && (value.length > 22 || !value.startsWith(scope.prefix)))
    return scope.aliases.get(value) ?? 'an id'
  return value.replaceAll(scope.prefix, '')
}

function normalizeNumber(value: number, { api, aliases }: Scope, key: string): unknown {
  if (/roducerId/.test(key) && value >= 0 && value !== UNKNOWN_PRODUCER_ID)
    return aliases.get(value) ?? 'a producer'
  if (key === 'subscriptionId' || (key === 'sessionId' && value > 0)) return value === 0 ? 0 : 'an id'
  // A share group gets further epochs while its partitions are being initialized in the background.
  if (api.startsWith('ShareGroup') && key.endsWith('Epoch') && value > 0) return 'an epoch'
  return value > MIN_CLOCK_TIME_MS && value < MAX_CLOCK_TIME_MS ? 'a time' : value
}

function normalizeStruct(struct: Message, scope: Scope): Message {
  const entries = Object.entries(struct)
    .filter(([key]) => !IGNORED_FIELDS.test(key) && IGNORED_BY_API[scope.api]?.test(key) !== true)
    // No client reads the log start offset of a failed write.
    .filter(([key]) => !(scope.api === 'Produce' && key === 'logStartOffset' && struct['errorCode'] !== 0))
    .map(([key, value]) => [key, normalize(value, scope, key)] as const)
  const result = Object.fromEntries(entries)
  const { name, partitions, partitionIndex, replicaNodes } = result
  // Partitions that were added later are placed by chance.
  if (
    scope.brokerCount > 1 &&
    Array.isArray(replicaNodes) &&
    Number(partitionIndex) >= PLACED_PARTITION_COUNT
  )
    return { partitionIndex, replicaCount: replicaNodes.length }
  const isPlacedByChance = scope.brokerCount > 1 && typeof name === 'string' && !name.startsWith('placed')
  if (!isPlacedByChance || !('isInternal' in result) || !Array.isArray(partitions)) return result
  return { ...result, partitions: partitions.length }
}

function normalizeList(list: readonly unknown[], scope: Scope, key: string): unknown[] {
  const isForeign = (element: unknown) => {
    const text = JSON.stringify(element, (_, value: unknown) => (typeof value === 'bigint' ? 0 : value))
    return (
      text.includes('"barrier-') ||
      (!text.includes(scope.prefix) && new RegExp(`[":](${NAME_START}|__|root|guest|admin)`).test(text))
    )
  }
  const elements = (scope.api === 'Fetch' && key === 'responses' ? mergeTopics(list) : list)
    .filter((element) => SHARED_LISTS[scope.api] !== key || !isForeign(element))
    .map((element) => normalize(element, scope, key))
  if (ORDERED_LISTS.test(key) || scope.api === 'CreateAcls') return elements
  return elements
    .map((element) => ({ element, text: JSON.stringify(element) }))
    .sort((left, right) => (left.text < right.text ? -1 : Number(left.text > right.text)))
    .map(({ element }) => element)
}

/** A Fetch response repeats a topic if other topics lie between its partitions, which is only a matter of order. */
function mergeTopics(topics: readonly unknown[]): Message[] {
  const groups = Map.groupBy(topics.filter(isObject), ({ topic, topicId }) =>
    JSON.stringify([topic, topicId]),
  )
  return [...groups.values()].map((entries) => ({
    ...entries[0],
    partitions: entries.flatMap(({ partitions }) => partitions),
  }))
}

/** An incomplete batch at the end counts only by its size. */
function describeBatches(bytes: Buffer, scope: Scope): string[] {
  if (scope.api === 'Produce') {
    // The batch of a request can be damaged, so its header is shown as it is, without the producer id.
    const { attributes, producerId, producerEpoch } = BATCH_FIELD_POSITIONS
    return [
      bytes.toString('hex', attributes, producerId),
      bytes.toString('hex', producerEpoch, BATCH_HEADER_BYTES),
    ]
  }
  const batches = splitBatches(bytes, 'tolerant').map((header) => {
    const { baseOffset, lastOffset, compression, producerEpoch, baseSequence, attributes } = header
    const records = decodeRecords(bytes, header).map(
      ({ key, value }) => `${key?.toString('hex')}=${value?.toString('hex')}`,
    )
    const producer = normalize(header.producerId, scope, 'producerId')
    const time = normalize(header.maxTimestampMs, scope)
    const fields = [
      header.recordCount,
      compression,
      attributes,
      header.partitionLeaderEpoch,
      producer,
      producerEpoch,
      baseSequence,
      time,
    ]
    return `${baseOffset}-${lastOffset} ${[...fields, ...records].map(String).join(' ')}`
  })
  return bytes.length === 0 ? [] : [`${bytes.length} bytes`, ...batches]
}

/** Returns the error codes of a response at any depth, or the reason why there is no response. */
export function listErrors(value: unknown, key = ''): unknown[] {
  if (/rrorCode$|^failure$/.test(key)) return value === 0 ? [] : [value]
  if (Array.isArray(value)) return value.flatMap((element) => listErrors(element))
  if (value instanceof Buffer || !isObject(value)) return []
  return Object.entries(value).flatMap(([name, field]) => listErrors(field, name))
}

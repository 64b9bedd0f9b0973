/** Counts what the requests about groups, transactions and topics reveal. */

import { BoundedCache } from '../../../base/index.ts'
import { alterConfigs } from '../../../protocol/generated/alter-configs.ts'
import { consumerGroupDescribe } from '../../../protocol/generated/consumer-group-describe.ts'
import { consumerGroupHeartbeat } from '../../../protocol/generated/consumer-group-heartbeat.ts'
import { createTopics } from '../../../protocol/generated/create-topics.ts'
import { describeShareGroupOffsets } from '../../../protocol/generated/describe-share-group-offsets.ts'
import { describeTopicPartitions } from '../../../protocol/generated/describe-topic-partitions.ts'
import { describeTransactions } from '../../../protocol/generated/describe-transactions.ts'
import { heartbeat } from '../../../protocol/generated/heartbeat.ts'
import { incrementalAlterConfigs } from '../../../protocol/generated/incremental-alter-configs.ts'
import { initProducerId } from '../../../protocol/generated/init-producer-id.ts'
import { type JoinGroupRequest, joinGroup } from '../../../protocol/generated/join-group.ts'
import { leaveGroup } from '../../../protocol/generated/leave-group.ts'
import { listOffsets } from '../../../protocol/generated/list-offsets.ts'
import { metadata } from '../../../protocol/generated/metadata.ts'
import { type OffsetCommitRequest, offsetCommit } from '../../../protocol/generated/offset-commit.ts'
import { offsetFetch } from '../../../protocol/generated/offset-fetch.ts'
import { shareFetch } from '../../../protocol/generated/share-fetch.ts'
import { streamsGroupHeartbeat } from '../../../protocol/generated/streams-group-heartbeat.ts'
import { syncGroup } from '../../../protocol/generated/sync-group.ts'
import { txnOffsetCommit } from '../../../protocol/generated/txn-offset-commit.ts'
import {
  type AnyApiCodec,
  type ApiCodec,
  decodeSubscribedTopics,
  errorCode,
  type Int64,
  KafkaError,
  LATEST_TIMESTAMP,
} from '../../../protocol/index.ts'
import { CONFIG_RESOURCE } from '../../metadata/configs.ts'
import { clip } from '../tallies.ts'
import { findSimilarTopic } from './find-similar-topic.ts'
import { observeConfigs } from './observe-configs.ts'
import { countAllowed, type Exchange, type ObservedJoin } from './observed-client.ts'

const MAX_SUBSCRIBED_TOPICS = 200
const MAX_COMMITTED_PARTITIONS = 1_000
const MAX_CHECKED_NEW_TOPICS = 3
/** Automatic commits are at least a second apart in all clients. */
const QUICK_COMMIT_MS = 500

interface Messages<Request, Response> {
  readonly request: Request
  readonly response: Response
  /** True if the response has no error. */
  readonly isOk: boolean
}

type Observe<Request, Response> = (exchange: Exchange, messages: Messages<Request, Response>) => void

/** Does nothing for an API that reveals nothing. */
export function observeRequest(
  exchange: Exchange,
  api: AnyApiCodec,
  messages: Messages<unknown, unknown>,
): void {
  OBSERVERS.get(api.key)?.(exchange, messages)
}

function on<Request, RequestInput, Response, ResponseInput>(
  api: ApiCodec<Request, RequestInput, Response, ResponseInput>,
  observe: Observe<Request, ResponseInput>,
): [number, Observe<unknown, unknown>] {
  return [api.key, observe as Observe<unknown, unknown>] // it receives only the messages of this API
}

const OBSERVERS = new Map([
  on(joinGroup, (exchange, { request, response, isOk }) => {
    if (!isOk) return
    const { tallies } = exchange
    if (request.protocolType === 'connect') tallies.count('worker', request.groupId)
    tallies.count('setting', 'groupProtocol', 'classic')
    tallies.count('setting', 'assignor', response.protocolName ?? '')
    tallies.count('setting', 'sessionTimeoutMs', String(request.sessionTimeoutMs))
    noteJoin(exchange, request.groupId, {
      memberId: response.memberId,
      instanceId: request.groupInstanceId,
      generation: response.generationId ?? 0,
      topics: readSubscription(request),
      rebalanceTimeoutMs: request.rebalanceTimeoutMs,
      reason: clip(request.reason ?? ''),
    })
  }),
  on(syncGroup, ({ tallies }, { request, isOk }) => {
    if (isOk) tallies.count('assigned', request.groupId)
  }),
  on(heartbeat, ({ tallies }, { request, isOk }) => {
    if (isOk) tallies.count('member', request.groupId)
  }),
  on(leaveGroup, ({ reporter, connection }, { request, isOk }) => {
    if (!isOk) return
    const type = connection.client.identity.isOwn ? 'removed' : 'left'
    for (const { memberId, reason } of request.members.length > 0
      ? request.members
      : [{ memberId: request.memberId, reason: '' }])
      reporter.observe({ type, group: request.groupId, memberId, reason: clip(reason ?? '') })
  }),
  on(consumerGroupHeartbeat, (exchange, { request, response, isOk }) => {
    if (!isOk) return
    const { groupId: group, memberEpoch, subscribedTopicNames, instanceId, rebalanceTimeoutMs } = request
    const memberId = response.memberId ?? request.memberId
    if (memberEpoch < 0) return exchange.reporter.observe({ type: 'left', group, memberId, reason: '' })
    exchange.tallies.count('member', group)
    exchange.tallies.count('setting', 'groupProtocol', 'consumer')
    if (response.assignment?.topicPartitions.length) exchange.tallies.count('assigned', group)
    const { connection } = exchange
    const subscribes = memberEpoch === 0 || subscribedTopicNames !== null
    if (subscribes)
      connection.join = {
        memberId,
        instanceId,
        generation: null,
        topics: request.subscribedTopicRegex ? [] : (subscribedTopicNames ?? []),
        rebalanceTimeoutMs,
        reason: '',
      }
    // When its topics grow, a member gets a new epoch without joining again.
    if (connection.join?.memberId === memberId && (subscribes || response.memberEpoch !== memberEpoch))
      noteJoin(exchange, group, connection.join)
  }),
  on(streamsGroupHeartbeat, (exchange, { request, response, isOk }) => {
    if (!isOk) return
    const { groupId: group, memberId, memberEpoch, topology, instanceId, rebalanceTimeoutMs } = request
    if (memberEpoch < 0) return exchange.reporter.observe({ type: 'left', group, memberId, reason: '' })
    exchange.tallies.count('member', group)
    exchange.tallies.count('setting', 'groupProtocol', 'streams')
    if (response.activeTasks?.length) exchange.tallies.count('assigned', group)
    const topics = topology?.subtopologies.flatMap(({ sourceTopics }) => sourceTopics)
    if (topics !== undefined)
      noteJoin(exchange, group, {
        memberId,
        instanceId,
        generation: null,
        topics,
        rebalanceTimeoutMs,
        reason: '',
      })
  }),
  on(offsetCommit, (exchange, { request, isOk }) => {
    const tally = exchange.tallies.count('commit', request.groupId, isOk ? 'ok' : 'failed')
    if (isOk && isQuickSingleCommit(exchange, request)) tally.amount += 1
    if (isOk) noteCommit(exchange, request)
  }),
  on(txnOffsetCommit, (exchange, { request, isOk }) => {
    exchange.tallies.count('transactionCommit', request.groupId)
    exchange.tallies.count('commit', request.groupId, isOk ? 'ok' : 'failed')
    if (isOk) noteCommit(exchange, request)
  }),
  on(shareFetch, (exchange, { request, response, isOk }) => {
    if (!isOk || !exchange.isAnswered) return
    exchange.tallies.count('member', request.groupId ?? '')
    exchange.tallies.count('setting', 'groupProtocol', 'share')
    for (const { topicId, partitions } of response.responses) {
      const count = partitions
        .flatMap(({ acquiredRecords }) => acquiredRecords)
        .reduce((sum, { firstOffset, lastOffset }) => sum + lastOffset - firstOffset + 1, 0)
      exchange.tallies.count(
        'read',
        exchange.context.services.replicas.topicName(topicId) ?? topicId,
        'share',
      ).amount += count
      exchange.recordCount += count
    }
  }),
  on(initProducerId, ({ tallies, isAnswered }, { request, isOk }) => {
    if (isOk && isAnswered && request.transactionalId !== null)
      tallies.count('transaction', request.transactionalId).amount += request.producerId < 0 ? 1 : 0
  }),
  on(offsetFetch, (exchange, { response }) => {
    for (const topic of [
      ...(response.topics ?? []),
      ...(response.groups ?? []).flatMap(({ topics }) => topics ?? []),
    ])
      noteDescribed(exchange, topic.name, topic.partitions?.[0]?.errorCode)
  }),
  on(listOffsets, ({ reporter, connection, context }, { request, response, isOk }) => {
    const asked = request.topics.flatMap(({ partitions }) => partitions)
    if (!isOk || asked.some(({ timestamp }) => timestamp !== LATEST_TIMESTAMP)) return
    const { origin } = connection.client.identity
    for (const { name: topic, partitions } of response.topics)
      for (const { partitionIndex: partition, offset = 0 } of partitions) {
        const logStartOffset = context.services.replicas.find(topic, partition)?.log.logStartOffset ?? offset
        if (offset > logStartOffset)
          reporter.observe({ type: 'endLookup', origin, topic, partition, offset, logStartOffset })
      }
  }),
  on(describeShareGroupOffsets, (exchange, { response }) => {
    for (const { topicName, partitions } of response.groups.flatMap(({ topics }) => topics))
      noteDescribed(exchange, topicName, partitions[0]?.errorCode)
  }),
  on(describeTopicPartitions, (exchange, { request, response }) => {
    if (request.topics.length > 0)
      for (const topic of response.topics) noteDescribed(exchange, topic.name, topic.errorCode)
  }),
  on(describeTransactions, (exchange, { response }) => {
    for (const { topic } of response.transactionStates.flatMap(({ topics }) => topics))
      noteDescribed(exchange, topic)
  }),
  on(consumerGroupDescribe, (exchange, { response }) => {
    for (const { assignment } of response.groups.flatMap(({ members }) => members))
      for (const { topicName } of assignment.topicPartitions) noteDescribed(exchange, topicName)
  }),
  on(alterConfigs, (exchange, { request, response }) =>
    observeConfigs(exchange, request.resources, response.responses),
  ),
  on(incrementalAlterConfigs, (exchange, { request, response }) =>
    observeConfigs(exchange, request.resources, response.responses),
  ),
  on(createTopics, (exchange, { request, response }) => {
    const { context } = exchange
    const toResource = <Topic extends { readonly name: string }>(topic: Topic) => ({
      ...topic,
      resourceType: CONFIG_RESOURCE.TOPIC,
      resourceName: topic.name,
    })
    observeConfigs(exchange, request.topics.map(toResource), response.topics.map(toResource))
    // Without an authorizer, the handler checks nothing.
    if (!context.session.hasAuthorizer)
      for (const { name } of request.topics) countAllowed(exchange, name, 'TOPIC CREATE')
  }),
  on(metadata, (exchange, { request, response }) => {
    const { tallies, missingTopics } = exchange
    const { services, session } = exchange.context
    if (!request.topics?.length) return
    const creates = request.allowAutoTopicCreation && services.configs.broker.autoCreateTopics
    let newTopicCount = 0
    for (const { name, errorCode: code } of response.topics) {
      if (!name || code === errorCode('INVALID_TOPIC_EXCEPTION')) continue
      if (code !== errorCode('TOPIC_AUTHORIZATION_FAILED')) countAllowed(exchange, name, 'TOPIC DESCRIBE')
      else
        tallies.count(
          'denied',
          name,
          session.authorize('DESCRIBE', 'TOPIC', name) ? 'TOPIC CREATE' : 'TOPIC DESCRIBE',
        )
      const isMissing = code === errorCode('UNKNOWN_TOPIC_OR_PARTITION')
      if (creates || !isMissing) missingTopics.delete(name)
      if (!isMissing) continue
      newTopicCount += 1
      const similarName =
        newTopicCount > MAX_CHECKED_NEW_TOPICS ? null : findSimilarTopic(name, services.image.topics.all())
      if (creates) countAllowed(exchange, name, 'TOPIC CREATE')
      else missingTopics.set(tallies.count('missingTopic', name, similarName ?? '').subject, null)
      if (creates && similarName !== null) tallies.count('typo', name, similarName)
    }
  }),
])

/** The handlers filter these topics without a log entry, so the session does not report them. */
function noteDescribed(exchange: Exchange, topic: string | null | undefined, code = 0): void {
  if (!topic) return
  if (code === errorCode('TOPIC_AUTHORIZATION_FAILED'))
    exchange.tallies.count('denied', topic, 'TOPIC DESCRIBE')
  else countAllowed(exchange, topic, 'TOPIC DESCRIBE')
}

function noteJoin(
  { tallies, reporter, connection, context }: Exchange,
  group: string,
  join: ObservedJoin,
): void {
  const allTopics = [...new Set(join.topics)].sort()
  const topics = allTopics.slice(0, MAX_SUBSCRIBED_TOPICS).map(clip)
  const partitionCount = allTopics.reduce(
    (sum, topic) => sum + (context.services.image.topics.get(topic)?.partitions.length ?? 0),
    0,
  )
  tallies.count('member', group)
  if (join.rebalanceTimeoutMs > 0)
    tallies.count('setting', 'rebalanceTimeoutMs', String(join.rebalanceTimeoutMs))
  for (const topic of topics) tallies.count('subscribed', group, topic)
  reporter.observe({
    ...join,
    type: 'join',
    group,
    topics,
    partitionCount,
    identity: connection.client.identity,
    connection: connection.id,
  })
}

function readSubscription({ protocolType, protocols: [protocol] }: JoinGroupRequest): readonly string[] {
  try {
    return protocolType === 'consumer' && protocol !== undefined
      ? decodeSubscribedTopics(protocol.metadata)
      : []
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return [] // the broker does not require a readable subscription
  }
}

function noteCommit(
  { connection: { client }, context, tallies }: Exchange,
  request: {
    readonly groupId: string
    readonly topics: readonly {
      readonly name: string
      readonly topicId?: string
      readonly partitions: readonly { readonly partitionIndex: number; readonly committedOffset: Int64 }[]
    }[]
  },
): void {
  for (const { name, topicId = '', partitions } of request.topics) {
    const { topics } = context.services.image
    const found = name ? topics.get(name) : topics.getById(topicId)
    const topic = found?.name ?? name
    for (const { partitionIndex: partition, committedOffset } of partitions)
      if (client.commits.size < MAX_COMMITTED_PARTITIONS)
        client.commits.set(`${partition} ${topic} ${request.groupId}`, {
          group: clip(request.groupId),
          topicId: found?.topicId ?? '',
          topic,
          partition,
          offset: Number(committedOffset),
          atMs: tallies.nowMs,
        })
  }
}

function isQuickSingleCommit(
  { connection, tallies: { nowMs } }: Exchange,
  { topics }: OffsetCommitRequest,
): boolean {
  connection.committedOffsets ??= new BoundedCache(MAX_COMMITTED_PARTITIONS)
  let advanceCount = 0
  for (const { name, topicId, partitions } of topics)
    for (const { partitionIndex, committedOffset } of partitions) {
      const key = `${partitionIndex} ${name || topicId}`
      const offset = Number(committedOffset)
      advanceCount += offset - (connection.committedOffsets.get(key) ?? offset)
      connection.committedOffsets.set(key, offset)
    }
  const isQuick = nowMs - (connection.lastCommitAtMs ?? 0) < QUICK_COMMIT_MS
  connection.lastCommitAtMs = nowMs
  return isQuick && advanceCount === 1
}

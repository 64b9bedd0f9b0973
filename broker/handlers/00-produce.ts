import type { PendingCommit } from '../replication/replica-manager.ts'
import {
  type ProduceRequest,
  type ProduceResponseInput,
  type ProduceResponsePartitionInput,
  produce,
} from '../wire/generated/produce.ts'
import { errorCode, KafkaError } from '../wire/kafka-error.ts'
import { endpointOf } from './03-metadata.ts'
import type { RequestContext } from './handler.ts'
import { isInternalTopic } from './internal-topics.ts'
import { countRejectedBatch } from './produce/count-rejected-batch.ts'
import { logRejectedBatch } from './produce/log-rejected-batch.ts'
import { recordErrorsOf } from './produce/record-errors.ts'
import {
  findRejectedBatches,
  type RejectedBatches,
  topicsWithSchemas,
  type ValidatedTopic,
} from './produce/schema-validation.ts'
import {
  NOTHING_VERIFIED,
  rejectTransactional,
  requireVerified,
  topicNameOf,
  type Verified,
  verifyTransaction,
} from './produce/verification.ts'
import { type BrokerServices, brokerHandler } from './services.ts'

const FIRST_SUPPORTED_VERSION = 3

/** Only a client with this id can write to internal topics, as in Kafka. */
const INTERNAL_CLIENT_ID = '__admin_client'

interface AppendedPartition {
  readonly partitionResponse: ProduceResponsePartitionInput
  /** The append whose replication the response must wait for (acks=all), or null. */
  readonly pending: PendingCommit | null
}

/**
 * Produce (key 0), v3-v13, advertised from v0.
 *
 * Batches are appended in the order in which their requests arrive. With acks=all, the response waits for the high
 * watermark. While a request waits for the verification of its transaction or of its schemas, later requests of the
 * connection also wait. With acks=0 there is no response, and an error closes the connection.
 *
 * v0-v2 contain the message sets of Kafka before 0.11 and return UNSUPPORTED_VERSION. The broker advertises
 * them because librdkafka disables compression if the minimum version is above 0 (KAFKA-18659).
 */
export const produceHandler = brokerHandler({
  api: produce,
  versions: { min: 0, max: 13 },
  handle(request, context) {
    const { order } = context.services.verifier
    const checked = topicsWithSchemas(request, context)
    if (request.transactionalId === null && checked.length === 0 && !order.isWaiting(context.session)) {
      return process(request, context, NO_CHECKS)
    }
    return order.run(
      context.session,
      () => check(request, context, checked),
      (checks) => process(request, context, checks),
    )
  },
})

/** The results of the checks before the append. */
interface Checks {
  readonly verified: Verified
  readonly refused: RejectedBatches
}

const NO_CHECKS: Checks = { verified: NOTHING_VERIFIED, refused: new Map() }

function check(
  request: ProduceRequest,
  context: RequestContext<BrokerServices>,
  checkedTopics: readonly ValidatedTopic[],
): Checks | Promise<Checks> {
  const verified = verifyTransaction(request, context)
  if (checkedTopics.length === 0 && !(verified instanceof Promise)) return { ...NO_CHECKS, verified }
  return Promise.all([verified, findRejectedBatches(checkedTopics, context)]).then(([result, refused]) => ({
    verified: result,
    refused,
  }))
}

function process(
  request: ProduceRequest,
  context: RequestContext<BrokerServices>,
  checks: Checks,
): ProduceResponseInput | null | Promise<ProduceResponseInput> {
  const partitions: AppendedPartition[] = []
  const topics = request.topicData.map((topic) => {
    const name = topicNameOf(topic, context)
    const appended = topic.partitionData.map((data) => append(request, context, { name, data, checks }))
    for (const partition of appended) partitions.push(partition)
    return { topic, appended }
  })
  const respond = () => ({
    responses: topics.map(({ topic, appended }) => ({
      name: topic.name,
      topicId: topic.topicId,
      partitionResponses: appended.map(({ partitionResponse, pending }) =>
        pending === null
          ? partitionResponse
          : responseAfterReplication(partitionResponse, pending, context.services),
      ),
    })),
    nodeEndpoints: leaderEndpoints(partitions, context),
  })
  if (request.acks === 0) return closeOnError(partitions, context)
  if (partitions.every((one) => one.pending === null)) return respond()
  const pending = partitions.flatMap((one) => one.pending ?? [])
  return new Promise((resolve) => {
    context.services.replicas.wait(
      {
        check: () => pending.every((one) => context.services.replicas.commitState(one) !== 'waiting'),
        complete: () => resolve(respond()),
      },
      { partitions: pending.map((one) => one.partition), maxWaitMs: request.timeoutMs },
    )
  })
}

function append(
  request: ProduceRequest,
  context: RequestContext<BrokerServices>,
  target: {
    readonly name: string | undefined
    readonly data: { readonly index: number; readonly records: Buffer | null }
    readonly checks: Checks
  },
): AppendedPartition {
  const { version, services, clientId, session } = context
  const { index, records } = target.data
  try {
    if (version < FIRST_SUPPORTED_VERSION) throw new KafkaError('UNSUPPORTED_VERSION')
    if (![-1, 0, 1].includes(request.acks)) throw new KafkaError('INVALID_REQUIRED_ACKS')
    if (request.transactionalId !== null)
      session.require('WRITE', 'TRANSACTIONAL_ID', request.transactionalId)
    if (target.name === undefined) throw new KafkaError('UNKNOWN_TOPIC_ID')
    session.require('WRITE', 'TOPIC', target.name)
    if (isInternalTopic(target.name) && clientId !== INTERNAL_CLIENT_ID)
      throw new KafkaError('INVALID_TOPIC_EXCEPTION')
    if (records === null || records.length === 0) {
      throw new KafkaError('INVALID_RECORD', 'A produce request requires a record batch for each partition')
    }
    const partition = services.replicas.get(target.name, index)
    if (request.transactionalId === null) rejectTransactional(records)
    else requireVerified(target.checks.verified, partition, version)
    const refused = target.checks.refused.get(records)
    if (refused !== undefined) throw refused
    const result = services.replicas.append(partition, records, { acks: request.acks, origin: 'client' })
    context.temporaryBytes = (context.temporaryBytes ?? 0) + result.temporaryBytes
    const commit = {
      partition,
      acks: request.acks,
      leaderEpoch: partition.leaderEpoch,
      lastOffset: result.lastOffset,
    }
    const isWaiting = request.acks !== 0 && services.replicas.commitState(commit) !== 'committed'
    return {
      partitionResponse: {
        index,
        errorCode: 0,
        baseOffset: result.firstOffset,
        logAppendTimeMs: result.logAppendTimeMs,
        logStartOffset: result.logStartOffset,
      },
      pending: isWaiting ? commit : null,
    }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    logRejectedBatch(error, { topic: target.name, ...target.data }, services)
    const topic = services.image.topics.get(target.name ?? '')?.name ?? null
    countRejectedBatch(error, { topic, sizeBytes: records?.length ?? 0 }, services.replicas.metrics.topics)
    return { partitionResponse: errorResponse(index, error, target.name, services), pending: null }
  }
}

function errorResponse(
  index: number,
  error: KafkaError,
  topic: string | undefined,
  services: BrokerServices,
): ProduceResponsePartitionInput {
  const image = topic === undefined ? undefined : services.image.topics.get(topic)?.partitions[index]
  const hasOtherLeader = error.errorName === 'NOT_LEADER_OR_FOLLOWER' && image !== undefined
  return {
    index,
    errorCode: error.code,
    baseOffset: -1,
    logStartOffset: -1,
    errorMessage: error.message,
    recordErrors: recordErrorsOf(error),
    ...(hasOtherLeader
      ? { currentLeader: { leaderId: image.leaderId, leaderEpoch: image.leaderEpoch } }
      : {}),
  }
}

function responseAfterReplication(
  partitionResponse: ProduceResponsePartitionInput,
  pending: PendingCommit,
  services: BrokerServices,
): ProduceResponsePartitionInput {
  const state = services.replicas.commitState(pending)
  if (state === 'committed') return partitionResponse
  return { ...partitionResponse, errorCode: errorCode(COMMIT_ERRORS[state]), baseOffset: -1 }
}

/** Errors for batches that the leader has appended, but that are not replicated. */
const COMMIT_ERRORS = {
  waiting: 'REQUEST_TIMED_OUT',
  tooFewReplicas: 'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
  notLeader: 'NOT_LEADER_OR_FOLLOWER',
  notSynced: 'KAFKA_STORAGE_ERROR',
} as const

/** The addresses of the leaders in error responses (KIP-951). */
function leaderEndpoints(
  appended: readonly AppendedPartition[],
  { services, session }: RequestContext<BrokerServices>,
) {
  if (appended.every(({ partitionResponse }) => partitionResponse.currentLeader === undefined)) return []
  const leaderIds = new Set(
    appended.flatMap(({ partitionResponse }) =>
      partitionResponse.currentLeader?.leaderId === undefined
        ? []
        : [partitionResponse.currentLeader.leaderId],
    ),
  )
  return [...leaderIds].flatMap((leaderId) => {
    const broker = services.image.brokers.get(leaderId)
    return broker === undefined ? [] : [endpointOf(broker, session.listener)]
  })
}

/** With acks=0 there is no response, so an error closes the connection. */
function closeOnError(
  appended: readonly AppendedPartition[],
  { session }: RequestContext<BrokerServices>,
): null {
  if (appended.some(({ partitionResponse }) => partitionResponse.errorCode !== 0)) session.close()
  return null
}

import {
  type ProduceRequest,
  type ProduceResponseInput,
  type ProduceResponsePartitionInput,
  produce,
} from '../../protocol/generated/produce.ts'
import { errorCode, extractProducedBatch, KafkaError } from '../../protocol/index.ts'
import type { PendingCommit } from '../replication/replica-manager.ts'
import { leaderEndpoints } from './fetch/read.ts'
import type { RequestContext } from './handler.ts'
import { isInternalTopic } from './internal-topics.ts'
import { countRejectedBatch } from './produce/count-rejected-batch.ts'
import { withEachPartitionOnce } from './produce/each-partition-once.ts'
import { logRejectedBatch } from './produce/log-rejected-batch.ts'
import { recordErrorsOf } from './produce/record-errors.ts'
import {
  findRejectedBatches,
  type RejectedBatches,
  type TopicToValidate,
  topicsWithSchemaValidation,
} from './produce/schema-validation.ts'
import {
  isTransactionRefused,
  NOTHING_VERIFIED,
  requireVerified,
  topicNameOf,
  type VerificationResults,
  verifyTransaction,
} from './produce/verification.ts'
import { type BrokerServices, brokerHandler } from './services.ts'

const FIRST_SUPPORTED_VERSION = 3

/** Only a client with this id can write to internal topics, as in Kafka. */
const INTERNAL_CLIENT_ID = '__admin_client'

/** The response for one partition. `uncommitted` is not sent: it tells the observer where a failed batch was appended. */
export interface ProducedPartition extends ProduceResponsePartitionInput {
  readonly uncommitted?: { readonly offset: number; readonly leaderEpoch: number }
}

interface PartitionAppendResult {
  readonly partitionResponse: ProduceResponsePartitionInput
  /** The appended batch that must be committed before the broker responds, or null if there is nothing to wait for. */
  readonly pendingCommit: PendingCommit | null
}

/**
 * Produce (key 0). The broker supports v3-v13, but advertises v0-v13.
 *
 * Batches are appended in the order in which their requests arrive. With acks=all, the broker responds after the high
 * watermark passes the appended records. While a request waits for transaction verification or schema validation, later
 * Produce requests on the same connection also wait. With acks=0 there is no response, and an error closes the
 * connection.
 *
 * v0-v2 use the message format from before Kafka 0.11, and the broker rejects them with UNSUPPORTED_VERSION. It still
 * advertises these versions, because librdkafka disables compression if the minimum version is above 0 (KAFKA-18659).
 */
export const produceHandler = brokerHandler({
  api: produce,
  versions: { min: 0, max: 13 },
  handle(sentRequest, context) {
    const request = withEachPartitionOnce(sentRequest)
    const { requestSequencer } = context.services.verifier
    const topicsToValidate = topicsWithSchemaValidation(request, context)
    if (
      request.transactionalId === null &&
      topicsToValidate.length === 0 &&
      !requestSequencer.isWaiting(context.session)
    ) {
      return appendAndRespond(request, context, NO_CHECKS)
    }
    return requestSequencer.run(
      context.session,
      () => runChecks(request, context, topicsToValidate),
      (checks) => appendAndRespond(request, context, checks),
    )
  },
})

/** The results of transaction verification and schema validation, which run before the append. */
interface PreAppendChecks {
  readonly verification: VerificationResults
  readonly rejectedBatches: RejectedBatches
}

const NO_CHECKS: PreAppendChecks = { verification: NOTHING_VERIFIED, rejectedBatches: new Map() }

function runChecks(
  request: ProduceRequest,
  context: RequestContext<BrokerServices>,
  topicsToValidate: readonly TopicToValidate[],
): PreAppendChecks | Promise<PreAppendChecks> {
  const verification = verifyTransaction(request, context)
  if (topicsToValidate.length === 0 && !(verification instanceof Promise))
    return { ...NO_CHECKS, verification }
  return Promise.all([verification, findRejectedBatches(topicsToValidate, context)]).then(
    ([verificationResults, rejectedBatches]) => ({
      verification: verificationResults,
      rejectedBatches,
    }),
  )
}

function appendAndRespond(
  request: ProduceRequest,
  context: RequestContext<BrokerServices>,
  checks: PreAppendChecks,
): ProduceResponseInput | null | Promise<ProduceResponseInput> {
  const allAppendResults: PartitionAppendResult[] = []
  const isRefused = isTransactionRefused(request, context)
  const topics = request.topicData.map((topic) => {
    const name = topicNameOf(topic, context)
    const topicKey = topic.name || topic.topicId
    const appendResults = topic.partitionData.map((data) =>
      append(request, context, { name, topicKey, data, checks, isRefused }),
    )
    for (const partition of appendResults) allAppendResults.push(partition)
    return { topic, appendResults }
  })
  const respond = () => ({
    responses: topics.map(({ topic, appendResults }) => ({
      name: topic.name,
      topicId: topic.topicId,
      partitionResponses: appendResults.map(({ partitionResponse, pendingCommit }) =>
        pendingCommit === null
          ? partitionResponse
          : responseAfterReplication(partitionResponse, pendingCommit, context.services),
      ),
    })),
    nodeEndpoints: leaderEndpoints(allAppendResults, context.services, context.session),
  })
  if (request.acks === 0) {
    context.outcome = respond()
    return closeOnError(allAppendResults, context)
  }
  if (allAppendResults.every((partitionAppend) => partitionAppend.pendingCommit === null)) return respond()
  const pendingCommits = allAppendResults.flatMap((partitionAppend) => partitionAppend.pendingCommit ?? [])
  return new Promise((resolve) => {
    context.services.replicas.wait(
      {
        canComplete: () =>
          pendingCommits.every(
            (partitionAppend) => context.services.replicas.commitState(partitionAppend) !== 'waiting',
          ),
        complete: () => resolve(respond()),
      },
      {
        partitions: pendingCommits.map((partitionAppend) => partitionAppend.partition),
        maxWaitMs: request.timeoutMs,
      },
    )
  })
}

function append(
  request: ProduceRequest,
  context: RequestContext<BrokerServices>,
  partitionRequest: {
    readonly name: string | undefined
    /** The topic name or the topic id, as the client sent it. */
    readonly topicKey: string
    readonly data: { readonly index: number; readonly records: Buffer | null }
    readonly checks: PreAppendChecks
    /** True if the client may not write the transactional batches of the request. */
    readonly isRefused: boolean
  },
): PartitionAppendResult {
  const { version, services, clientId, session } = context
  const { index, records } = partitionRequest.data
  const { topicKey } = partitionRequest
  try {
    if (version < FIRST_SUPPORTED_VERSION) throw new KafkaError('UNSUPPORTED_VERSION')
    // The order of the checks is Kafka's.
    const { name } = partitionRequest
    if (partitionRequest.isRefused)
      throw new KafkaError(
        'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
        request.transactionalId === null
          ? 'A transactional batch requires a transactional id'
          : `The client may not write with the transactional id ${request.transactionalId}`,
      )
    if (name === undefined) throw new KafkaError('UNKNOWN_TOPIC_ID')
    session.require('WRITE', 'TOPIC', name)
    const refusal = context.refusalOf?.(name, index)
    if (refusal) throw refusal
    if (services.image.topics.get(name)?.partitions[index] === undefined)
      throw new KafkaError('UNKNOWN_TOPIC_OR_PARTITION')
    const batch = extractProducedBatch(records, version)
    if (![-1, 0, 1].includes(request.acks)) throw new KafkaError('INVALID_REQUIRED_ACKS')
    if (isInternalTopic(name) && clientId !== INTERNAL_CLIENT_ID)
      throw new KafkaError('INVALID_TOPIC_EXCEPTION')
    const partition = services.replicas.get(name, index)
    requireVerified(partitionRequest.checks.verification, partition, version)
    const rejection = partitionRequest.checks.rejectedBatches.get(records ?? batch)
    if (rejection !== undefined) throw rejection
    if (partition.isLeader)
      services.rejectedFirstBatches.check({ topic: topicKey, index, records: batch }, partition.log.producers)
    const appendResult = services.replicas.append(partition, batch, {
      acks: request.acks,
      origin: 'client',
    })
    context.temporaryBytes = (context.temporaryBytes ?? 0) + appendResult.temporaryBytes
    const commit = {
      partition,
      acks: request.acks,
      leaderEpoch: partition.leaderEpoch,
      lastOffset: appendResult.lastOffset,
    }
    const mustWaitForCommit = request.acks !== 0 && services.replicas.commitState(commit) !== 'committed'
    return {
      partitionResponse: {
        index,
        errorCode: 0,
        baseOffset: appendResult.firstOffset,
        logAppendTimeMs: appendResult.logAppendTimeMs,
        logStartOffset: appendResult.logStartOffset,
      },
      pendingCommit: mustWaitForCommit ? commit : null,
    }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    if (error.isRetriable && records !== null)
      services.rejectedFirstBatches.add({ topic: topicKey, index, records })
    logRejectedBatch(error, { topic: partitionRequest.name, ...partitionRequest.data }, services)
    const topic = services.image.topics.get(partitionRequest.name ?? '')?.name ?? null
    countRejectedBatch(error, { topic, sizeBytes: records?.length ?? 0 }, services.replicas.metrics.topics)
    return {
      partitionResponse: errorResponse(index, error, partitionRequest.name, services),
      pendingCommit: null,
    }
  }
}

function errorResponse(
  index: number,
  error: KafkaError,
  topic: string | undefined,
  services: BrokerServices,
): ProduceResponsePartitionInput {
  const partitionImage = topic === undefined ? undefined : services.image.topics.get(topic)?.partitions[index]
  const includesCurrentLeader = error.errorName === 'NOT_LEADER_OR_FOLLOWER' && partitionImage !== undefined
  return {
    index,
    errorCode: error.code,
    baseOffset: -1,
    logStartOffset: -1,
    errorMessage: error.message,
    recordErrors: recordErrorsOf(error),
    ...(includesCurrentLeader
      ? { currentLeader: { leaderId: partitionImage.leaderId, leaderEpoch: partitionImage.leaderEpoch } }
      : {}),
  }
}

function responseAfterReplication(
  partitionResponse: ProduceResponsePartitionInput,
  pendingCommit: PendingCommit,
  services: BrokerServices,
): ProducedPartition {
  const state = services.replicas.commitState(pendingCommit)
  if (state === 'committed') return partitionResponse
  const uncommitted = { offset: partitionResponse.baseOffset, leaderEpoch: pendingCommit.leaderEpoch }
  return { ...partitionResponse, errorCode: errorCode(COMMIT_ERRORS[state]), baseOffset: -1, uncommitted }
}

/** The error to return for a batch that is appended but not committed, by commit state. */
const COMMIT_ERRORS = {
  waiting: 'REQUEST_TIMED_OUT',
  tooFewReplicas: 'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
  notLeader: 'NOT_LEADER_OR_FOLLOWER',
  notSynced: 'KAFKA_STORAGE_ERROR',
} as const

/** With acks=0 there is no response, so an error closes the connection. */
function closeOnError(
  appendResults: readonly PartitionAppendResult[],
  { session }: RequestContext<BrokerServices>,
): null {
  if (appendResults.some(({ partitionResponse }) => partitionResponse.errorCode !== 0)) session.close()
  return null
}

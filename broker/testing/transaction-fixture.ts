/** Sends the requests of a transactional producer to a `ClusterFixture`. */

import type { ApiCodec } from '../protocol/codec.ts'
import { addPartitionsToTxn } from '../protocol/generated/add-partitions-to-txn.ts'
import { endTxn } from '../protocol/generated/end-txn.ts'
import { fetch } from '../protocol/generated/fetch.ts'
import { findCoordinator } from '../protocol/generated/find-coordinator.ts'
import { initProducerId } from '../protocol/generated/init-producer-id.ts'
import { produce } from '../protocol/generated/produce.ts'
import { errorNameOf } from '../protocol/kafka-error.ts'
import { splitBatches } from '../protocol/record-batch.ts'
import { decodeRecords, encodeBatch } from '../protocol/record-batch-records.ts'
import type { Int64 } from '../protocol/values/int64.ts'
import { ClusterFixture } from './cluster-fixture.ts'
import { nullIfUnavailable } from './retry-on.ts'

/** The transactional id of the producer in tests. */
export const TRANSACTIONAL_ID = 'copy-job'

/** With these configs, another broker replaces a disconnected leader within half a second. */
export const FAST_FAILOVER_CONFIGS = {
  'broker.session.timeout.ms': '400',
  'broker.heartbeat.interval.ms': '100',
  'replica.fetch.wait.max.ms': '100',
}

/**
 * Starts a cluster for transaction tests. The transaction log and the offsets topic have a replica on every broker.
 */
export function startTransactionCluster(
  brokerCount = 1,
  configs: Readonly<Record<string, string>> = {},
): Promise<ClusterFixture> {
  return ClusterFixture.start({
    brokers: brokerCount,
    configs: {
      'transaction.state.log.num.partitions': '2',
      'transaction.state.log.replication.factor': String(brokerCount),
      'transaction.state.log.min.isr': '1',
      'offsets.topic.replication.factor': String(brokerCount),
      ...configs,
    },
  })
}

/** The identity of a transactional producer. */
export interface ProducerIdAndEpoch {
  readonly producerId: number
  readonly producerEpoch: number
}

/** Sends a request to the coordinator of a group id or transactional id. Waits until a coordinator is available. */
export async function sendToCoordinator<Req, ReqInput, Res, ResInput>(
  fixture: ClusterFixture,
  coordinator: { readonly key: string; readonly keyType: number },
  call: {
    readonly api: ApiCodec<Req, ReqInput, Res, ResInput>
    readonly body: ReqInput
    readonly version: number
  },
): Promise<Res> {
  let nodeId = -1
  let attempt = 0
  await fixture.until(async () => {
    const broker = fixture.brokerIds[attempt++ % fixture.brokerIds.length] ?? 1
    const lookupResponse = await fixture
      .call(
        findCoordinator,
        { keyType: coordinator.keyType, coordinatorKeys: [coordinator.key] },
        { version: 4, broker },
      )
      .catch(nullIfUnavailable) // then the next attempt asks another broker
    nodeId = lookupResponse?.coordinators[0]?.nodeId ?? -1
    return nodeId > 0
  })
  return fixture.call(call.api, call.body, { version: call.version, broker: nodeId })
}

/** The FindCoordinator key of the test's transactional id. */
export const TRANSACTION_COORDINATOR_KEY = { key: TRANSACTIONAL_ID, keyType: 1 }

/** Sends InitProducerId, and retries while an earlier transaction is completing or the coordinator is not ready. */
export async function initProducer(
  fixture: ClusterFixture,
  identity: ProducerIdAndEpoch = { producerId: -1, producerEpoch: -1 },
  transactionTimeoutMs = 60_000,
) {
  let coordinatorResponse = { errorCode: 0, producerId: -1, producerEpoch: -1 }
  await fixture.until(async () => {
    coordinatorResponse = await sendToCoordinator(fixture, TRANSACTION_COORDINATOR_KEY, {
      api: initProducerId,
      body: {
        transactionalId: TRANSACTIONAL_ID,
        transactionTimeoutMs,
        producerId: identity.producerId,
        producerEpoch: identity.producerEpoch,
      },
      version: 4,
    })
    return !['CONCURRENT_TRANSACTIONS', 'COORDINATOR_LOAD_IN_PROGRESS', 'NOT_COORDINATOR'].includes(
      errorNameOf(coordinatorResponse.errorCode),
    )
  })
  return coordinatorResponse
}

/** Sends AddPartitionsToTxn, like a client that uses transaction version 1. Returns the error name. */
export async function addPartitionToTxn(
  fixture: ClusterFixture,
  producer: ProducerIdAndEpoch,
  topic = 'orders',
): Promise<string> {
  let errorName = ''
  await fixture.until(async () => {
    const coordinatorResponse = await sendToCoordinator(fixture, TRANSACTION_COORDINATOR_KEY, {
      api: addPartitionsToTxn,
      body: {
        v3AndBelowTransactionalId: TRANSACTIONAL_ID,
        v3AndBelowProducerId: producer.producerId,
        v3AndBelowProducerEpoch: producer.producerEpoch,
        v3AndBelowTopics: [{ name: topic, partitions: [0] }],
      },
      version: 3,
    })
    const code =
      coordinatorResponse.resultsByTopicV3AndBelow[0]?.resultsByPartition[0]?.partitionErrorCode ?? -1
    errorName = errorNameOf(code)
    return errorName !== 'CONCURRENT_TRANSACTIONS'
  })
  return errorName
}

/** A batch with one record for a partition of `orders`. */
export interface TransactionalBatch {
  readonly value: string
  readonly sequence: number
  readonly partition?: number
  /** Default: true. */
  readonly isTransactional?: boolean
}

/** The body of a Produce request with one batch per partition. */
export function produceBody(producer: ProducerIdAndEpoch, batches: readonly TransactionalBatch[]) {
  return {
    transactionalId: TRANSACTIONAL_ID,
    acks: -1,
    timeoutMs: 5_000,
    topicData: [
      {
        name: 'orders',
        partitionData: batches.map(({ value, sequence, partition, isTransactional = true }) => ({
          index: partition ?? 0,
          records: encodeBatch({
            records: [{ timestampMs: 1, key: null, value: Buffer.from(value) }],
            ...producer,
            baseSequence: sequence,
            isTransactional,
          }),
        })),
      },
    ],
  }
}

/** Produces one record in the transaction. Returns the name of the error code. */
export async function produceInTxn(
  fixture: ClusterFixture,
  producer: ProducerIdAndEpoch,
  batch: TransactionalBatch & { readonly version?: number; readonly broker?: number },
): Promise<string> {
  const { version = 11, broker = 1 } = batch
  const response = await fixture.call(produce, produceBody(producer, [batch]), { version, broker })
  return errorNameOf(response.responses[0]?.partitionResponses[0]?.errorCode ?? -1)
}

/** Sends EndTxn. */
export async function endTransaction(
  fixture: ClusterFixture,
  producer: ProducerIdAndEpoch,
  isCommit: boolean,
  version = 3,
) {
  const coordinatorResponse = await sendToCoordinator(fixture, TRANSACTION_COORDINATOR_KEY, {
    api: endTxn,
    body: { transactionalId: TRANSACTIONAL_ID, ...producer, committed: isCommit },
    version,
  })
  return { ...coordinatorResponse, error: errorNameOf(coordinatorResponse.errorCode) }
}

/** Returns the values that a read_committed consumer sees. Skips aborted transactions as Kafka's clients do. */
export async function readCommittedValues(fixture: ClusterFixture, broker = 1): Promise<string[]> {
  const values: string[] = []
  const abortedProducers = new Set<Int64>()
  for (let fetchOffset = 0; ;) {
    const { records, abortedTransactions } = await fetchCommitted(fixture, { fetchOffset, broker })
    const headers = splitBatches(records ?? Buffer.alloc(0), 'tolerant')
    if (records === null || headers.length === 0) return values
    const remainingAbortedTransactions = [...(abortedTransactions ?? [])]
    for (const header of headers) {
      fetchOffset = header.lastOffset + 1
      for (const { producerId, firstOffset } of remainingAbortedTransactions)
        if (firstOffset <= header.lastOffset) abortedProducers.add(producerId)
      if (header.isControl) {
        if (abortedProducers.delete(header.producerId)) {
          const index = remainingAbortedTransactions.findIndex(
            ({ producerId }) => producerId === header.producerId,
          )
          remainingAbortedTransactions.splice(index, 1)
        }
        continue
      }
      if (header.isTransactional && abortedProducers.has(header.producerId)) continue
      values.push(...decodeRecords(records, header).map(({ value }) => String(value)))
    }
  }
}

async function fetchCommitted(
  fixture: ClusterFixture,
  { fetchOffset, broker }: { readonly fetchOffset: number; readonly broker: number },
) {
  const response = await fixture.call(
    fetch,
    {
      maxWaitMs: 0,
      minBytes: 1,
      maxBytes: 1_000_000,
      isolationLevel: 1,
      sessionEpoch: -1,
      topics: [
        { topic: 'orders', partitions: [{ partition: 0, fetchOffset, partitionMaxBytes: 1_000_000 }] },
      ],
    },
    { version: 12, broker },
  )
  return response.responses[0]?.partitions[0] ?? { records: null, abortedTransactions: null }
}

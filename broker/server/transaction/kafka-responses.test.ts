/** Replays the requests in `testdata` and compares the responses with those recorded from Apache Kafka. */

import fs from 'node:fs'
import path from 'node:path'
import { afterEach, describe, expect, it } from 'vitest'
import { assert } from '../../base/assert.ts'
import { addOffsetsToTxn } from '../../protocol/generated/add-offsets-to-txn.ts'
import { addPartitionsToTxn } from '../../protocol/generated/add-partitions-to-txn.ts'
import { describeProducers } from '../../protocol/generated/describe-producers.ts'
import { describeTransactions } from '../../protocol/generated/describe-transactions.ts'
import { endTxn } from '../../protocol/generated/end-txn.ts'
import { initProducerId } from '../../protocol/generated/init-producer-id.ts'
import { listTransactions } from '../../protocol/generated/list-transactions.ts'
import { offsetFetch } from '../../protocol/generated/offset-fetch.ts'
import { produce } from '../../protocol/generated/produce.ts'
import { txnOffsetCommit } from '../../protocol/generated/txn-offset-commit.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import type { Int64 } from '../../protocol/values/int64.ts'
import type { ClusterFixture } from '../../testing/cluster-fixture.ts'
import {
  type ProducerIdAndEpoch,
  produceBody,
  sendToCoordinator,
  startTransactionCluster,
  TRANSACTION_COORDINATOR_KEY,
  TRANSACTIONAL_ID,
} from '../../testing/transaction-fixture.ts'

const RECORDINGS_DIRECTORY = path.join(import.meta.dirname, 'testdata')
const GROUP = 'readers'

/** Errors after which a client retries. */
const RETRIABLE_ERRORS = new Set([
  'CONCURRENT_TRANSACTIONS',
  'COORDINATOR_NOT_AVAILABLE',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'NOT_COORDINATOR',
  'NOT_ENOUGH_REPLICAS',
])

/** The error code of a response, and optionally other response fields in the text format of the recording. */
type RecordedResponse = readonly [errorCode: number | undefined, rest?: string]

class RequestReplayer {
  readonly #fixture: ClusterFixture
  #producerId = -1

  constructor(fixture: ClusterFixture) {
    this.#fixture = fixture
  }

  /**
   * Sends the request of a recorded line. Returns the same line, with this broker's response in place of the recorded
   * one.
   */
  async run(line: string, lineIndex: number): Promise<string> {
    const [request = ''] = line.split(' -> ')
    const outcomes: string[] = []
    for (const send of this.#createRequestSenders(request.split(' '), lineIndex))
      outcomes.push(await this.#sendWithRetries(send))
    return `${request} -> ${outcomes.join(' ')} ${await this.#describeState()}`
  }

  /** Sends DescribeProducers and returns one line of text for each active producer of the partition. */
  async describeActiveProducers(partition: number): Promise<string[]> {
    const topics = [{ name: 'orders', partitionIndexes: [partition] }]
    const response = await this.#fixture.call(describeProducers, { topics }, { version: 0 })
    return (response.topics[0]?.partitions[0]?.activeProducers ?? []).map(
      (producer) =>
        `p${partition} ${this.#formatProducer(producer)} last=${producer.lastSequence} open=${producer.currentTxnStartOffset}`,
    )
  }

  async describeGroupOffset(): Promise<string> {
    const groups = [{ groupId: GROUP, topics: [{ name: 'orders', partitionIndexes: [0] }] }]
    const response = await this.#fixture.call(offsetFetch, { groups }, { version: 8 })
    const offset = response.groups[0]?.topics[0]?.partitions[0]?.committedOffset ?? -1
    return `group offset ${offset < 0 ? 'none' : offset}`
  }

  #createRequestSenders(words: readonly string[], lineIndex: number): (() => Promise<RecordedResponse>)[] {
    const verb = words[0]
    const isV2 = words.includes('v2')
    if (verb === 'init') return [() => this.#initProducerId(words.at(-1) ?? '', isV2)]
    const producer = this.#parseProducer(words[verb === 'add' ? 1 : 2] ?? '')
    const partition = Number(words.find((word) => /^p\d$/.test(word))?.slice(1) ?? 0)
    if (verb === 'add') return [() => this.#addPartition(producer, partition)]
    if (verb === 'offsets') {
      return [
        ...(isV2 ? [] : [() => this.#addOffsets(producer)]),
        () => this.#commitOffset(producer, { isV2, lineIndex }),
      ]
    }
    if (verb === 'end')
      return [() => this.#endTxn(producer, { isV2, isCommit: words.includes('commit=true') })]
    assert(verb === 'produce', 'the verb must be init, add, offsets, end or produce', { verb })
    const sequence = Number(words.find((word) => word.startsWith('seq='))?.slice(4))
    const isTransactional = words.includes('txn=true')
    return [() => this.#produce(producer, { isV2, partition, sequence, isTransactional })]
  }

  async #initProducerId(clientIdentity: string, isV2: boolean): Promise<RecordedResponse> {
    const producer = this.#parseProducer(clientIdentity.slice('known='.length))
    const body = { transactionalId: TRANSACTIONAL_ID, transactionTimeoutMs: 60_000, ...producer }
    const response = await this.#fixture.call(initProducerId, body, { version: isV2 ? 5 : 4 })
    if (response.errorCode === 0) this.#producerId = response.producerId
    return [response.errorCode, this.#formatProducer(response)]
  }

  async #addPartition(
    { producerId, producerEpoch }: ProducerIdAndEpoch,
    partition: number,
  ): Promise<RecordedResponse> {
    const body = {
      v3AndBelowTransactionalId: TRANSACTIONAL_ID,
      v3AndBelowProducerId: producerId,
      v3AndBelowProducerEpoch: producerEpoch,
      v3AndBelowTopics: [{ name: 'orders', partitions: [partition] }],
    }
    const response = await this.#fixture.call(addPartitionsToTxn, body, { version: 3 })
    return [response.resultsByTopicV3AndBelow[0]?.resultsByPartition[0]?.partitionErrorCode]
  }

  async #produce(
    producer: ProducerIdAndEpoch,
    batch: {
      readonly isV2: boolean
      readonly partition: number
      readonly sequence: number
      readonly isTransactional: boolean
    },
  ): Promise<RecordedResponse> {
    const body = produceBody(producer, [{ ...batch, value: 'v' }])
    const response = await this.#fixture.call(produce, body, { version: batch.isV2 ? 12 : 11 })
    const partitionResponse = response.responses[0]?.partitionResponses[0]
    return [partitionResponse?.errorCode, `@${partitionResponse?.baseOffset}`]
  }

  async #addOffsets(producer: ProducerIdAndEpoch): Promise<RecordedResponse> {
    const body = { transactionalId: TRANSACTIONAL_ID, groupId: GROUP, ...producer }
    return [(await this.#fixture.call(addOffsetsToTxn, body, { version: 4 })).errorCode]
  }

  async #commitOffset(
    producer: ProducerIdAndEpoch,
    { isV2, lineIndex }: { readonly isV2: boolean; readonly lineIndex: number },
  ): Promise<RecordedResponse> {
    const partitions = [{ partitionIndex: 0, committedOffset: lineIndex, committedMetadata: null }]
    const topics = [{ name: 'orders', partitions }]
    const body = { transactionalId: TRANSACTIONAL_ID, groupId: GROUP, ...producer, topics }
    const response = await this.#fixture.call(txnOffsetCommit, body, { version: isV2 ? 5 : 4 })
    return [response.topics[0]?.partitions[0]?.errorCode]
  }

  async #endTxn(
    producer: ProducerIdAndEpoch,
    { isV2, isCommit }: { readonly isV2: boolean; readonly isCommit: boolean },
  ): Promise<RecordedResponse> {
    const body = { transactionalId: TRANSACTIONAL_ID, ...producer, committed: isCommit }
    const response = await this.#fixture.call(endTxn, body, { version: isV2 ? 5 : 4 })
    return isV2 ? [response.errorCode, this.#formatProducer(response)] : [response.errorCode]
  }

  async #sendWithRetries(send: () => Promise<RecordedResponse>): Promise<string> {
    let outcome = ''
    await this.#fixture.until(async () => {
      const [errorCode, ...otherFields] = await send()
      const errorName = errorNameOf(errorCode ?? -1)
      outcome = [errorName, ...otherFields].join(' ')
      return !RETRIABLE_ERRORS.has(errorName)
    })
    return outcome
  }

  /** Waits until all transaction markers are written, and returns the transaction state as text. */
  async #describeState(): Promise<string> {
    let state = ''
    await this.#fixture.until(async () => {
      const body = { transactionalIds: [TRANSACTIONAL_ID] }
      const { transactionStates } = await this.#fixture.call(describeTransactions, body, { version: 0 })
      const [description] = transactionStates
      assert(description !== undefined, 'the DescribeTransactions response must contain the transaction')
      const partitionCount = description.topics.reduce(
        (count, { partitions }) => count + partitions.length,
        0,
      )
      const startTime = description.transactionStartTimeMs < 0 ? '-' : 'started'
      state = `[${errorNameOf(description.errorCode)} ${this.#formatProducer(description)} parts=${partitionCount} ${description.transactionState} ${startTime}]`
      return !description.transactionState.startsWith('Prepare')
    })
    return state
  }

  #parseProducer(producerText: string): ProducerIdAndEpoch {
    if (producerText === 'none' || producerText === '-/-1') return { producerId: -1, producerEpoch: -1 }
    return { producerId: this.#producerId, producerEpoch: Number(producerText.slice('P/'.length)) }
  }

  #formatProducer({
    producerId,
    producerEpoch,
  }: {
    readonly producerId: Int64
    readonly producerEpoch: number
  }): string {
    return `${producerId < 0 ? '-' : 'P'}/${producerEpoch}`
  }
}

let cluster: ClusterFixture | null = null

afterEach(async () => {
  await cluster?.stop()
  cluster = null
})

describe('responses to transaction requests match the responses recorded from Apache Kafka', () => {
  it.each(fs.readdirSync(RECORDINGS_DIRECTORY))('%s', async (name) => {
    const lines = fs.readFileSync(path.join(RECORDINGS_DIRECTORY, name), 'utf8').trimEnd().split('\n')
    const recordedLines = lines.filter((line) => !line.startsWith('#'))
    cluster = await startTransactionCluster()
    await cluster.topic('orders', { partitions: 2 })
    // `sendToCoordinator` first sends FindCoordinator, which creates the internal topics.
    for (const coordinator of [TRANSACTION_COORDINATOR_KEY, { key: GROUP, keyType: 0 }]) {
      await sendToCoordinator(cluster, coordinator, {
        api: listTransactions,
        body: { stateFilters: [], producerIdFilters: [] },
        version: 0,
      })
    }
    const replayer = new RequestReplayer(cluster)
    const actualLines: string[] = []
    for (const [lineIndex, line] of recordedLines.entries()) {
      if (line.includes(' -> ')) actualLines.push(await replayer.run(line, lineIndex))
    }
    actualLines.push(
      ...(await replayer.describeActiveProducers(0)),
      ...(await replayer.describeActiveProducers(1)),
      await replayer.describeGroupOffset(),
    )
    expect(actualLines).toEqual(recordedLines)
  })
})

/** Replays the requests in `testdata` and compares the responses with those recorded from Apache Kafka. */

import fs from 'node:fs'
import path from 'node:path'
import { afterEach, describe, expect, it } from 'vitest'
import { assert } from '../base/assert.ts'
import type { Int64 } from '../base/int64.ts'
import type { ClusterFixture } from '../testing/cluster-fixture.ts'
import {
  type Producer,
  produceBody,
  sendToCoordinator,
  startForTransactions,
  TRANSACTIONAL_ID,
  TRANSACTIONAL_KEY,
} from '../testing/transaction-fixture.ts'
import { addOffsetsToTxn } from '../wire/generated/add-offsets-to-txn.ts'
import { addPartitionsToTxn } from '../wire/generated/add-partitions-to-txn.ts'
import { describeProducers } from '../wire/generated/describe-producers.ts'
import { describeTransactions } from '../wire/generated/describe-transactions.ts'
import { endTxn } from '../wire/generated/end-txn.ts'
import { initProducerId } from '../wire/generated/init-producer-id.ts'
import { listTransactions } from '../wire/generated/list-transactions.ts'
import { offsetFetch } from '../wire/generated/offset-fetch.ts'
import { produce } from '../wire/generated/produce.ts'
import { txnOffsetCommit } from '../wire/generated/txn-offset-commit.ts'
import { errorNameOf } from '../wire/kafka-error.ts'

const DIRECTORY = path.join(import.meta.dirname, 'testdata')
const GROUP = 'readers'

/** Errors after which a client retries. */
const RETRIABLE_ERRORS = new Set([
  'CONCURRENT_TRANSACTIONS',
  'COORDINATOR_NOT_AVAILABLE',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'NOT_COORDINATOR',
  'NOT_ENOUGH_REPLICAS',
])

/** The error code and some other fields of a response. */
type RecordedResponse = readonly [errorCode: number | undefined, rest?: string]

class RequestReplay {
  readonly #fixture: ClusterFixture
  #producerId = -1

  constructor(fixture: ClusterFixture) {
    this.#fixture = fixture
  }

  /** Sends the request of a recorded line. @returns the line with the response of this broker. */
  async run(line: string, index: number): Promise<string> {
    const [request = ''] = line.split(' -> ')
    const outcomes: string[] = []
    for (const send of this.#requestSenders(request.split(' '), index))
      outcomes.push(await this.#untilCompleted(send))
    return `${request} -> ${outcomes.join(' ')} ${await this.#state()}`
  }

  /** The producers in a DescribeProducers response. */
  async producers(partition: number): Promise<string[]> {
    const topics = [{ name: 'orders', partitionIndexes: [partition] }]
    const response = await this.#fixture.call(describeProducers, { topics }, { version: 0 })
    return (response.topics[0]?.partitions[0]?.activeProducers ?? []).map(
      (producer) =>
        `p${partition} ${this.#name(producer)} last=${producer.lastSequence} open=${producer.currentTxnStartOffset}`,
    )
  }

  async groupOffset(): Promise<string> {
    const groups = [{ groupId: GROUP, topics: [{ name: 'orders', partitionIndexes: [0] }] }]
    const response = await this.#fixture.call(offsetFetch, { groups }, { version: 8 })
    const offset = response.groups[0]?.topics[0]?.partitions[0]?.committedOffset ?? -1
    return `group offset ${offset < 0 ? 'none' : offset}`
  }

  #requestSenders(words: readonly string[], index: number): (() => Promise<RecordedResponse>)[] {
    const verb = words[0]
    const isV2 = words.includes('v2')
    if (verb === 'init') return [() => this.#init(words.at(-1) ?? '', isV2)]
    const producer = this.#producerOf(words[verb === 'add' ? 1 : 2] ?? '')
    const partition = Number(words.find((word) => /^p\d$/.test(word))?.slice(1) ?? 0)
    if (verb === 'add') return [() => this.#add(producer, partition)]
    if (verb === 'offsets') {
      return [
        ...(isV2 ? [] : [() => this.#addOffsets(producer)]),
        () => this.#commit(producer, { isV2, index }),
      ]
    }
    if (verb === 'end') return [() => this.#end(producer, { isV2, isCommit: words.includes('commit=true') })]
    assert(verb === 'produce', 'the verb is known', { verb })
    const sequence = Number(words.find((word) => word.startsWith('seq='))?.slice(4))
    const isTransactional = words.includes('txn=true')
    return [() => this.#produce(producer, { isV2, partition, sequence, isTransactional })]
  }

  async #init(clientIdentity: string, isV2: boolean): Promise<RecordedResponse> {
    const producer = this.#producerOf(clientIdentity.slice('known='.length))
    const body = { transactionalId: TRANSACTIONAL_ID, transactionTimeoutMs: 60_000, ...producer }
    const response = await this.#fixture.call(initProducerId, body, { version: isV2 ? 5 : 4 })
    if (response.errorCode === 0) this.#producerId = response.producerId
    return [response.errorCode, this.#name(response)]
  }

  async #add({ producerId, producerEpoch }: Producer, partition: number): Promise<RecordedResponse> {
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
    producer: Producer,
    batch: {
      readonly isV2: boolean
      readonly partition: number
      readonly sequence: number
      readonly isTransactional: boolean
    },
  ): Promise<RecordedResponse> {
    const body = produceBody(producer, [{ ...batch, value: 'v' }])
    const response = await this.#fixture.call(produce, body, { version: batch.isV2 ? 12 : 11 })
    const result = response.responses[0]?.partitionResponses[0]
    return [result?.errorCode, `@${result?.baseOffset}`]
  }

  async #addOffsets(producer: Producer): Promise<RecordedResponse> {
    const body = { transactionalId: TRANSACTIONAL_ID, groupId: GROUP, ...producer }
    return [(await this.#fixture.call(addOffsetsToTxn, body, { version: 4 })).errorCode]
  }

  async #commit(
    producer: Producer,
    { isV2, index }: { readonly isV2: boolean; readonly index: number },
  ): Promise<RecordedResponse> {
    const partitions = [{ partitionIndex: 0, committedOffset: index, committedMetadata: null }]
    const topics = [{ name: 'orders', partitions }]
    const body = { transactionalId: TRANSACTIONAL_ID, groupId: GROUP, ...producer, topics }
    const response = await this.#fixture.call(txnOffsetCommit, body, { version: isV2 ? 5 : 4 })
    return [response.topics[0]?.partitions[0]?.errorCode]
  }

  async #end(
    producer: Producer,
    { isV2, isCommit }: { readonly isV2: boolean; readonly isCommit: boolean },
  ): Promise<RecordedResponse> {
    const body = { transactionalId: TRANSACTIONAL_ID, ...producer, committed: isCommit }
    const response = await this.#fixture.call(endTxn, body, { version: isV2 ? 5 : 4 })
    return isV2 ? [response.errorCode, this.#name(response)] : [response.errorCode]
  }

  async #untilCompleted(send: () => Promise<RecordedResponse>): Promise<string> {
    let outcome = ''
    await this.#fixture.until(async () => {
      const [errorCode, ...rest] = await send()
      const error = errorNameOf(errorCode ?? -1)
      outcome = [error, ...rest].join(' ')
      return !RETRIABLE_ERRORS.has(error)
    })
    return outcome
  }

  /** The transaction after all markers have been written. */
  async #state(): Promise<string> {
    let state = ''
    await this.#fixture.until(async () => {
      const body = { transactionalIds: [TRANSACTIONAL_ID] }
      const { transactionStates } = await this.#fixture.call(describeTransactions, body, { version: 0 })
      const [description] = transactionStates
      assert(description !== undefined, 'the transaction is described')
      const partitionCount = description.topics.reduce(
        (count, { partitions }) => count + partitions.length,
        0,
      )
      const startTime = description.transactionStartTimeMs < 0 ? '-' : 'started'
      state = `[${errorNameOf(description.errorCode)} ${this.#name(description)} parts=${partitionCount} ${description.transactionState} ${startTime}]`
      return !description.transactionState.startsWith('Prepare')
    })
    return state
  }

  #producerOf(name: string): Producer {
    if (name === 'none' || name === '-/-1') return { producerId: -1, producerEpoch: -1 }
    return { producerId: this.#producerId, producerEpoch: Number(name.slice('P/'.length)) }
  }

  #name({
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

describe('responses to transaction requests are the same as from Kafka', () => {
  it.each(fs.readdirSync(DIRECTORY))('%s', async (name) => {
    const lines = fs.readFileSync(path.join(DIRECTORY, name), 'utf8').trimEnd().split('\n')
    const recordedLines = lines.filter((line) => !line.startsWith('#'))
    cluster = await startForTransactions()
    await cluster.topic('orders', { partitions: 2 })
    // FindCoordinator creates the internal topics.
    for (const coordinator of [TRANSACTIONAL_KEY, { key: GROUP, keyType: 0 }]) {
      await sendToCoordinator(cluster, coordinator, {
        api: listTransactions,
        body: { stateFilters: [], producerIdFilters: [] },
        version: 0,
      })
    }
    const replay = new RequestReplay(cluster)
    const responses: string[] = []
    for (const [index, line] of recordedLines.entries()) {
      if (line.includes(' -> ')) responses.push(await replay.run(line, index))
    }
    responses.push(...(await replay.producers(0)), ...(await replay.producers(1)), await replay.groupOffset())
    expect(responses).toEqual(recordedLines)
  })
})

import { expect, it } from 'vitest'
import { ManualClock } from '../../base/clock.ts'
import type { AddPartitionsToTxnRequestInput } from '../../protocol/generated/add-partitions-to-txn.ts'
import { errorCode, KafkaError } from '../../protocol/kafka-error.ts'
import type { BrokerChannels } from '../net/broker-channels.ts'
import { TransactionVerifier } from './verifier.ts'

const VERIFICATION_GUARD = { producerId: 1 }

/** A coordinator that accepts all partitions immediately. */
const acceptingCoordinator = {
  send: async (
    _broker: number,
    _api: unknown,
    request: { readonly body: AddPartitionsToTxnRequestInput },
  ) => ({
    errorCode: 0,
    resultsByTransaction: (request.body.transactions ?? []).map(({ transactionalId, topics }) => ({
      transactionalId,
      topicResults: topics.map(({ name, partitions }) => ({
        name,
        resultsByPartition: partitions.map((partitionIndex) => ({ partitionIndex, partitionErrorCode: 0 })),
      })),
    })),
  }),
} as unknown as BrokerChannels // the verifier does not send other requests

it('sends a new AddPartitionsToTxn request if verify() is called while the previous response is being processed', async () => {
  const verifier = new TransactionVerifier({
    clock: new ManualClock(),
    channels: acceptingCoordinator,
    findCoordinator: () => 1,
    settings: () => ({ retryBackoffMs: 20, retryBackoffMaxMs: 100 }),
    onFatal: (error) => {
      throw error
    },
  })
  const verify = () =>
    verifier.verify({
      transactionalId: 'id',
      producer: { producerId: 1, producerEpoch: 0 },
      isVerifyOnly: false,
      partitionsToVerify: [{ topic: 'orders', partition: 0, beginVerification: () => VERIFICATION_GUARD }],
    })
  for (let microtaskCount = 0; microtaskCount < 20; microtaskCount += 1) {
    expect(await verify()).toEqual([VERIFICATION_GUARD])
    for (let index = 0; index < microtaskCount; index += 1) await Promise.resolve()
  }
  expect(await verify()).toEqual([VERIFICATION_GUARD])
})

it('reports a fenced producer although its partition asks for a retry', async () => {
  const resultsByPartition = [{ partitionIndex: 0, partitionErrorCode: errorCode('PRODUCER_FENCED') }]
  const response = {
    errorCode: 0,
    resultsByTransaction: [{ topicResults: [{ name: 'orders', resultsByPartition }] }],
  }
  const verifier = new TransactionVerifier({
    clock: new ManualClock(),
    channels: { send: async () => response } as unknown as BrokerChannels, // the verifier reads only these fields
    findCoordinator: () => 1,
    settings: () => ({ retryBackoffMs: 0, retryBackoffMaxMs: 0 }),
    onFatal: (error) => {
      throw error
    },
  })
  const beginVerification = () => {
    throw new KafkaError('CONCURRENT_TRANSACTIONS')
  }
  const results = await verifier.verify({
    transactionalId: 'id',
    producer: { producerId: 1, producerEpoch: 9 },
    isVerifyOnly: false,
    partitionsToVerify: [{ topic: 'orders', partition: 0, beginVerification }],
  })
  expect(results).toMatchObject([{ errorName: 'PRODUCER_FENCED' }])
})

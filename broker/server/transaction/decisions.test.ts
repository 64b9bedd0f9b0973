import { describe, expect, it } from 'vitest'
import { KafkaError } from '../../protocol/kafka-error.ts'
import { decideEndTxn, decideNextIdentity, requireKnownProducerId } from './decisions.ts'
import {
  completeTransaction,
  MAX_EPOCH,
  NO_PARTITIONS,
  NO_VALUE,
  prepareTransaction,
  type Transaction,
  type TransactionState,
} from './transaction.ts'

const transaction = (overrides: Partial<Transaction> = {}): Transaction => ({
  transactionalId: 'id',
  producerId: 10,
  previousProducerId: NO_VALUE,
  nextProducerId: NO_VALUE,
  producerEpoch: 5,
  lastProducerEpoch: NO_VALUE,
  timeoutMs: 60_000,
  state: 'Empty',
  partitions: NO_PARTITIONS,
  startedAtMs: NO_VALUE,
  updatedAtMs: 0,
  clientTransactionVersion: 2,
  ...overrides,
})

function resultOrErrorName<Result>(action: () => Result): Result | string {
  try {
    return action()
  } catch (error) {
    if (error instanceof KafkaError) return error.errorName
    throw error
  }
}

describe('EndTxn', () => {
  const endTxnOutcome = (
    state: TransactionState,
    producerEpoch: number,
    isCommit: boolean,
    bumpsEpoch: boolean,
  ) =>
    resultOrErrorName(() =>
      decideEndTxn(
        transaction({ state }),
        { producerId: 10, producerEpoch },
        { isCommit, bumpsEpoch, hasPendingChange: false },
      ),
    )

  // Each row has the state, then the results of an abort and a commit with the previous epoch (a retry), then the
  // results of an abort and a commit with the current epoch.
  it.each([
    ['Ongoing', 'PRODUCER_FENCED', 'PRODUCER_FENCED', 'end', 'end'],
    ['Empty', 'PRODUCER_FENCED', 'PRODUCER_FENCED', 'end', 'INVALID_TXN_STATE'],
    ['CompleteAbort', 'ended', 'INVALID_TXN_STATE', 'end', 'INVALID_TXN_STATE'],
    ['CompleteCommit', 'INVALID_TXN_STATE', 'ended', 'end', 'INVALID_TXN_STATE'],
    ['PrepareAbort', ...Array<string>(4).fill('CONCURRENT_TRANSACTIONS')],
    ['PrepareCommit', ...Array<string>(4).fill('CONCURRENT_TRANSACTIONS')],
  ] as [TransactionState, ...string[]][])(
    'returns the expected result in state %s if EndTxn bumps the epoch (transaction version 2)',
    (state, ...expected) => {
      const results = [4, 5].flatMap((epoch) =>
        [false, true].map((isCommit) => endTxnOutcome(state, epoch, isCommit, true)),
      )
      expect(results).toEqual(expected)
    },
  )

  it.each([
    ['Ongoing', 'end', 'end'],
    ['Empty', 'INVALID_TXN_STATE', 'INVALID_TXN_STATE'],
    ['CompleteAbort', 'ended', 'INVALID_TXN_STATE'],
    ['CompleteCommit', 'INVALID_TXN_STATE', 'ended'],
    ['PrepareAbort', 'CONCURRENT_TRANSACTIONS', 'CONCURRENT_TRANSACTIONS'],
    ['PrepareCommit', 'CONCURRENT_TRANSACTIONS', 'CONCURRENT_TRANSACTIONS'],
  ] as [TransactionState, ...string[]][])(
    'returns the expected result in state %s if EndTxn does not bump the epoch',
    (state, ...expected) => {
      expect([false, true].map((isCommit) => endTxnOutcome(state, 5, isCommit, false))).toEqual(expected)
      expect(endTxnOutcome(state, 4, true, false)).toBe('PRODUCER_FENCED')
    },
  )

  it('accepts a retry with the old producer id after an epoch overflow', () => {
    const currentTransaction = transaction({
      state: 'CompleteCommit',
      previousProducerId: 9,
      producerEpoch: 0,
    })
    const endTxnOptions = { isCommit: true, bumpsEpoch: true, hasPendingChange: false }
    const endTxnOutcomeFor = (producerId: number, producerEpoch: number) =>
      resultOrErrorName(() => decideEndTxn(currentTransaction, { producerId, producerEpoch }, endTxnOptions))
    expect(endTxnOutcomeFor(9, MAX_EPOCH - 1)).toBe('ended')
    expect(endTxnOutcomeFor(9, MAX_EPOCH - 2)).toBe('INVALID_PRODUCER_ID_MAPPING')
  })
})

describe('InitProducerId', () => {
  const unknownProducer = { producerId: NO_VALUE, producerEpoch: NO_VALUE }

  it('bumps the producer epoch', () => {
    expect(decideNextIdentity(transaction(), unknownProducer)).toEqual({
      producerId: 10,
      producerEpoch: 6,
      lastProducerEpoch: NO_VALUE,
    })
  })

  it('returns the same epoch for a retry, and fences older producers', () => {
    const nextIdentity = decideNextIdentity(transaction(), { producerId: 10, producerEpoch: 5 })
    expect(nextIdentity).toEqual({ producerId: 10, producerEpoch: 6, lastProducerEpoch: 5 })
    const nextTransaction = transaction({ producerEpoch: 6, lastProducerEpoch: 5 })
    expect(decideNextIdentity(nextTransaction, { producerId: 10, producerEpoch: 5 })).toEqual(nextIdentity)
    const olderProducerOutcome = resultOrErrorName(() =>
      decideNextIdentity(nextTransaction, { producerId: 10, producerEpoch: 4 }),
    )
    expect(olderProducerOutcome).toBe('PRODUCER_FENCED')
  })

  it('fences a producer after a new producer has sent InitProducerId without a producer id and epoch', () => {
    const reinitializedTransaction = transaction({ producerEpoch: 6, lastProducerEpoch: NO_VALUE })
    const previousProducerOutcome = resultOrErrorName(() =>
      decideNextIdentity(reinitializedTransaction, { producerId: 10, producerEpoch: 5 }),
    )
    expect(previousProducerOutcome).toBe('PRODUCER_FENCED')
  })

  it('accepts the previous producer id only if its epochs are exhausted', () => {
    const currentTransaction = transaction({
      previousProducerId: 9,
      producerEpoch: 0,
      lastProducerEpoch: MAX_EPOCH - 1,
    })
    const checkProducerId = (producerId: number, producerEpoch: number) =>
      resultOrErrorName(() => requireKnownProducerId(currentTransaction, { producerId, producerEpoch })) ??
      'accepted'
    expect(checkProducerId(9, MAX_EPOCH - 1)).toBe('accepted')
    expect(checkProducerId(9, 3)).toBe('PRODUCER_FENCED')
    expect(checkProducerId(8, MAX_EPOCH - 1)).toBe('PRODUCER_FENCED')
  })

  it('returns a new producer id when the epochs are exhausted', () => {
    const exhaustedTransaction = transaction({ producerEpoch: MAX_EPOCH - 1 })
    expect(decideNextIdentity(exhaustedTransaction, unknownProducer)).toEqual({
      producerId: null,
      producerEpoch: 0,
      lastProducerEpoch: NO_VALUE,
    })
  })
})

describe('a producer id with exhausted epochs', () => {
  it('is replaced when the transaction ends, and the transaction markers use the maximum epoch of the old id', () => {
    const openTransaction = transaction({ state: 'Ongoing', producerEpoch: MAX_EPOCH - 1 })
    const endTxnOptions = {
      isCommit: true,
      clientTransactionVersion: 2,
      mustFence: false,
      nextProducerId: 11,
      nowMs: 1,
    }
    const preparedTransaction = prepareTransaction(openTransaction, endTxnOptions)
    expect(preparedTransaction).toMatchObject({
      producerId: 10,
      producerEpoch: MAX_EPOCH,
      state: 'PrepareCommit',
    })
    const completedTransaction = completeTransaction(preparedTransaction, 2)
    expect(completedTransaction).toMatchObject({ producerId: 11, producerEpoch: 0, previousProducerId: 10 })
    const previousProducer = { producerId: 10, producerEpoch: MAX_EPOCH - 1 }
    const retryOptions = { isCommit: true, bumpsEpoch: true, hasPendingChange: false }
    expect(decideEndTxn(completedTransaction, previousProducer, retryOptions)).toBe('ended')
    expect(decideNextIdentity(completedTransaction, previousProducer)).toMatchObject({
      producerId: 11,
      producerEpoch: 0,
    })
  })
})

import { expect, it } from 'vitest'
import { assertValidChange, NO_PARTITIONS, type Transaction } from './transaction.ts'

const open: Transaction = {
  transactionalId: 'ledger',
  producerId: 7,
  previousProducerId: -1,
  nextProducerId: -1,
  producerEpoch: 3,
  lastProducerEpoch: -1,
  timeoutMs: 60_000,
  state: 'Ongoing',
  partitions: new Map([['orders', new Set([0])]]),
  startedAtMs: 0,
  updatedAtMs: 0,
  clientTransactionVersion: 2,
}

it.each<[string, Transaction | undefined, Transaction | null]>([
  ['state machine', { ...open, state: 'PrepareAbort' }, { ...open, state: 'CompleteCommit' }],
  ['only rises', open, { ...open, producerEpoch: 2 }],
  ['gets a marker', open, { ...open, state: 'PrepareCommit', partitions: NO_PARTITIONS }],
  ['without an open transaction', open, null],
  ['has no transaction', undefined, open],
])('detects a change that breaks the invariant "%s"', (message, before, after) => {
  expect(() => assertValidChange(before, after)).toThrow(message)
})

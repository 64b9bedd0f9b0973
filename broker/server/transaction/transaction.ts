import { assert } from '../../base/index.ts'

/** States of a transaction, as Kafka spells them. */
export type TransactionState =
  'Empty' | 'Ongoing' | 'PrepareCommit' | 'PrepareAbort' | 'CompleteCommit' | 'CompleteAbort' | 'Dead'

/** The states, indexed by the id that is stored in the log. */
export const TRANSACTION_STATES: readonly TransactionState[] = [
  'Empty',
  'Ongoing',
  'PrepareCommit',
  'PrepareAbort',
  'CompleteCommit',
  'CompleteAbort',
  'Dead',
]

/** A producer id with its epoch. */
export interface ProducerIdentity {
  readonly producerId: number
  readonly producerEpoch: number
}

/** Partitions by topic. */
export type TransactionPartitions = ReadonlyMap<string, ReadonlySet<number>>

/** A transactional id with its current or last transaction, as stored in `__transaction_state`. Immutable. */
export interface Transaction {
  readonly transactionalId: string
  readonly producerId: number
  /** The producer id before the last epoch overflow, or -1. The coordinator uses it to recognize retries. */
  readonly previousProducerId: number
  /**
   * If the epoch of the current producer id is exhausted, this is the producer id to use after the transaction
   * completes. Otherwise it is -1.
   */
  readonly nextProducerId: number
  readonly producerEpoch: number
  /**
   * The epoch before the last bump, or -1. The coordinator uses it to recognize a retry of the request that bumped the
   * epoch. As in Kafka, this field is not written to the transaction log.
   */
  readonly lastProducerEpoch: number
  readonly timeoutMs: number
  readonly state: TransactionState
  readonly partitions: TransactionPartitions
  /** Start time of the current or last transaction; -1 before the first transaction of the producer. */
  readonly startedAtMs: number
  readonly updatedAtMs: number
  /**
   * The transaction version that the client uses. With version 2, every transaction bumps the producer epoch (KIP-890).
   */
  readonly clientTransactionVersion: number
}

/** The empty set of partitions. */
export const NO_PARTITIONS: TransactionPartitions = new Map()

/** The value for a missing producer id, epoch or time. */
export const NO_VALUE = -1

/** The highest possible producer epoch. Only markers use it, to fence the producer. */
export const MAX_EPOCH = 0x7fff

/** True if no higher epoch is available for a client. `MAX_EPOCH` itself is reserved for fencing. */
export function isEpochExhausted(producerEpoch: number): boolean {
  return producerEpoch >= MAX_EPOCH - 1
}

/** The transaction version in which every transaction bumps the producer epoch. */
export const TRANSACTION_V2 = 2

/** Returns the next producer epoch, but at most `MAX_EPOCH`. Markers with this epoch fence the producer. */
function fencingEpoch({ producerEpoch }: Transaction): number {
  return Math.min(producerEpoch + 1, MAX_EPOCH)
}

/** True when the transaction belongs to the producer. */
export function belongsToProducer(transaction: Transaction, producer: ProducerIdentity): boolean {
  return (
    transaction.producerId === producer.producerId && transaction.producerEpoch === producer.producerEpoch
  )
}

/**
 * True in the PrepareCommit and PrepareAbort states, while markers are being written. In these states, clients must
 * retry their requests.
 */
export function isEnding({ state }: Transaction): boolean {
  return state === 'PrepareCommit' || state === 'PrepareAbort'
}

/** Returns a copy of the transaction with `newPartitions` added. If no transaction is open, starts one. */
export function withPartitions(
  transaction: Transaction,
  newPartitions: TransactionPartitions,
  options: { readonly nowMs: number; readonly clientTransactionVersion: number },
): Transaction {
  assert(
    isEnding(transaction) === false,
    'partitions are added only before a transaction is prepared',
    transactionFields(transaction),
  )
  const isOpen = transaction.state === 'Ongoing'
  const partitions = new Map<string, ReadonlySet<number>>(isOpen ? transaction.partitions : [])
  for (const [topic, indexes] of newPartitions) {
    partitions.set(topic, new Set([...(partitions.get(topic) ?? []), ...indexes]))
  }
  return {
    ...transaction,
    state: 'Ongoing',
    partitions,
    startedAtMs: isOpen ? transaction.startedAtMs : options.nowMs,
    updatedAtMs: options.nowMs,
    clientTransactionVersion: options.clientTransactionVersion,
  }
}

/** True when the transaction already contains all of `requestedPartitions`. */
export function hasPartitions(transaction: Transaction, requestedPartitions: TransactionPartitions): boolean {
  for (const [topic, indexes] of requestedPartitions) {
    const existingPartitions = transaction.partitions.get(topic)
    for (const index of indexes) if (existingPartitions?.has(index) !== true) return false
  }
  return true
}

/** Describes how a transaction ends. */
export interface TransactionEnd {
  readonly isCommit: boolean
  /**
   * Transaction version of the client, or of the cluster if the coordinator ends the transaction. With version 2, the
   * coordinator bumps the producer epoch (KIP-890).
   */
  readonly clientTransactionVersion: number
  /** True when the coordinator ends the transaction and must fence its producer. */
  readonly mustFence: boolean
  /**
   * If the producer epoch is exhausted, this is the producer id to use after the transaction completes. Otherwise it is
   * -1.
   */
  readonly nextProducerId: number
  readonly nowMs: number
}

/**
 * Returns the transaction in the PrepareCommit or PrepareAbort state. Its producer epoch is the epoch that the markers
 * will carry.
 */
export function prepareTransaction(transaction: Transaction, transactionEnd: TransactionEnd): Transaction {
  assert(
    transaction.state === 'Ongoing' || transactionEnd.isCommit === false,
    'only an open transaction is committed',
    transactionFields(transaction),
  )
  const bumpsEpoch = transactionEnd.clientTransactionVersion >= TRANSACTION_V2
  return {
    ...transaction,
    state: transactionEnd.isCommit ? 'PrepareCommit' : 'PrepareAbort',
    producerEpoch:
      bumpsEpoch || transactionEnd.mustFence ? fencingEpoch(transaction) : transaction.producerEpoch,
    lastProducerEpoch: newLastProducerEpoch(transaction, { bumpsEpoch, mustFence: transactionEnd.mustFence }),
    nextProducerId: transactionEnd.nextProducerId,
    startedAtMs: transaction.state === 'Ongoing' ? transaction.startedAtMs : transactionEnd.nowMs,
    updatedAtMs: transactionEnd.nowMs,
    clientTransactionVersion: transactionEnd.clientTransactionVersion,
  }
}

function newLastProducerEpoch(
  transaction: Transaction,
  transactionEnd: { readonly bumpsEpoch: boolean; readonly mustFence: boolean },
): number {
  if (transactionEnd.bumpsEpoch) return transaction.producerEpoch
  return transactionEnd.mustFence ? NO_VALUE : transaction.lastProducerEpoch
}

/**
 * Returns the transaction in the CompleteCommit or CompleteAbort state. If `nextProducerId` is not -1, it becomes the
 * producer id.
 */
export function completeTransaction(transaction: Transaction, nowMs: number): Transaction {
  assert(isEnding(transaction), 'only a prepared transaction is completed', transactionFields(transaction))
  const completedTransaction: Transaction = {
    ...transaction,
    state: transaction.state === 'PrepareCommit' ? 'CompleteCommit' : 'CompleteAbort',
    partitions: NO_PARTITIONS,
    updatedAtMs: nowMs,
  }
  if (transaction.nextProducerId === NO_VALUE) return completedTransaction
  return {
    ...completedTransaction,
    producerId: transaction.nextProducerId,
    producerEpoch: 0,
    previousProducerId: transaction.producerId,
    nextProducerId: NO_VALUE,
  }
}

/** The states that can follow each state. Source: Kafka's TransactionState. */
const NEXT_STATES: Readonly<Record<TransactionState, readonly TransactionState[]>> = {
  Empty: ['Empty', 'Ongoing', 'PrepareAbort'],
  Ongoing: ['Ongoing', 'PrepareCommit', 'PrepareAbort'],
  PrepareCommit: ['CompleteCommit'],
  PrepareAbort: ['CompleteAbort'],
  CompleteCommit: ['Empty', 'Ongoing', 'PrepareAbort'],
  CompleteAbort: ['Empty', 'Ongoing', 'PrepareAbort'],
  Dead: ['Empty', 'Ongoing', 'PrepareAbort'],
}

/** Asserts the invariants of a change. `before` is undefined for a new id, and `after` is null for an expired id. */
export function assertValidChange(before: Transaction | undefined, after: Transaction | null): void {
  const fields = { before: before && transactionFields(before), after: after && transactionFields(after) }
  if (after === null) {
    assert(before !== undefined, 'only an existing transactional id expires', fields)
    assert(
      NEXT_STATES[before.state].includes('Empty'),
      'only an id without an open transaction expires',
      fields,
    )
    return
  }
  assert(after.producerId >= 0, 'a stored transaction has a producer id', fields)
  assert(after.producerEpoch >= 0, 'a stored transaction has a producer epoch', fields)
  assert(after.producerEpoch <= MAX_EPOCH, 'a producer epoch fits in 16 bits', fields)
  if (before === undefined) {
    assert(after.state === 'Empty', 'a new transactional id has no transaction', fields)
    return
  }
  assert(NEXT_STATES[before.state].includes(after.state), 'a transaction follows its state machine', fields)
  if (after.producerId === before.producerId)
    assert(after.producerEpoch >= before.producerEpoch, 'the epoch of a producer id only rises', fields)
  if (before.state === 'Ongoing')
    assert(hasPartitions(after, before.partitions), 'every partition of a transaction gets a marker', fields)
}

function transactionFields({ transactionalId, state, producerId, producerEpoch }: Transaction) {
  return { transactionalId, state, producerId, producerEpoch }
}

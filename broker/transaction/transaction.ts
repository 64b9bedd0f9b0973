/** States of a transaction, as Kafka spells them. */
export type TransactionState =
  | 'Empty'
  | 'Ongoing'
  | 'PrepareCommit'
  | 'PrepareAbort'
  | 'CompleteCommit'
  | 'CompleteAbort'
  | 'Dead'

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
  /** The producer id before the last epoch overflow, kept so that retries are recognized; otherwise -1. */
  readonly previousProducerId: number
  /** The producer id after this transaction if the epochs of the current producer id are exhausted; otherwise -1. */
  readonly nextProducerId: number
  readonly producerEpoch: number
  /**
   * The epoch before the last bump, kept so that a retry of the bumping request is recognized; otherwise -1. Not
   * stored, as in Kafka.
   */
  readonly lastProducerEpoch: number
  readonly timeoutMs: number
  readonly state: TransactionState
  readonly partitions: TransactionPartitions
  /** Start time of the current or last transaction; -1 before the first transaction of the producer. */
  readonly startedMs: number
  readonly changedMs: number
  /** The transaction version that the client uses. With version 2, every transaction increases the epoch (KIP-890). */
  readonly clientVersion: number
}

/** A transaction without partitions. */
export const NO_PARTITIONS: TransactionPartitions = new Map()

/** The value for a missing producer id, epoch or time. */
export const NONE = -1

/** The highest possible producer epoch. Only markers use it, to fence the producer. */
export const MAX_EPOCH = 0x7fff

/** True when the epoch cannot be bumped again for a client. `MAX_EPOCH` itself is reserved for fencing. */
export function isEpochExhausted(producerEpoch: number): boolean {
  return producerEpoch >= MAX_EPOCH - 1
}

/** The transaction version in which every transaction increases the epoch. */
export const TRANSACTION_V2 = 2

/** Returns an epoch that is higher than the epoch of any client. Markers with this epoch fence the producer. */
function fencingEpoch({ producerEpoch }: Transaction): number {
  return Math.min(producerEpoch + 1, MAX_EPOCH)
}

/** True when the transaction belongs to the producer. */
export function hasProducer(transaction: Transaction, producer: ProducerIdentity): boolean {
  return (
    transaction.producerId === producer.producerId && transaction.producerEpoch === producer.producerEpoch
  )
}

/** True while markers are being written. Clients must retry their requests. */
export function isEnding({ state }: Transaction): boolean {
  return state === 'PrepareCommit' || state === 'PrepareAbort'
}

/** Adds partitions to the transaction, and starts it if necessary. */
export function withPartitions(
  transaction: Transaction,
  newPartitions: TransactionPartitions,
  options: { readonly nowMs: number; readonly clientVersion: number },
): Transaction {
  const isOpen = transaction.state === 'Ongoing'
  const partitions = new Map<string, ReadonlySet<number>>(isOpen ? transaction.partitions : [])
  for (const [topic, indexes] of newPartitions) {
    partitions.set(topic, new Set([...(partitions.get(topic) ?? []), ...indexes]))
  }
  return {
    ...transaction,
    state: 'Ongoing',
    partitions,
    startedMs: isOpen ? transaction.startedMs : options.nowMs,
    changedMs: options.nowMs,
    clientVersion: options.clientVersion,
  }
}

/** True when the transaction already contains all partitions. */
export function hasPartitions(transaction: Transaction, requestedPartitions: TransactionPartitions): boolean {
  for (const [topic, indexes] of requestedPartitions) {
    const existing = transaction.partitions.get(topic)
    for (const index of indexes) if (existing?.has(index) !== true) return false
  }
  return true
}

/** Describes how a transaction ends. */
export interface TransactionEnd {
  readonly isCommit: boolean
  /**
   * Transaction version of the client, or of the cluster if the coordinator ends the transaction. With version 2, the
   * epoch increases (KIP-890).
   */
  readonly clientVersion: number
  /** True when the coordinator ends the transaction and must fence its producer. */
  readonly mustFence: boolean
  /** The producer id after this transaction if the epochs are exhausted; otherwise -1. */
  readonly nextProducerId: number
  readonly nowMs: number
}

/** Returns the transaction in the state PrepareCommit or PrepareAbort, with the epoch of the markers. */
export function prepareTransaction(transaction: Transaction, end: TransactionEnd): Transaction {
  const hasNewEpoch = end.clientVersion >= TRANSACTION_V2
  return {
    ...transaction,
    state: end.isCommit ? 'PrepareCommit' : 'PrepareAbort',
    producerEpoch: hasNewEpoch || end.mustFence ? fencingEpoch(transaction) : transaction.producerEpoch,
    lastProducerEpoch: lastEpochAfter(transaction, { hasNewEpoch, mustFence: end.mustFence }),
    nextProducerId: end.nextProducerId,
    startedMs: transaction.state === 'Ongoing' ? transaction.startedMs : end.nowMs,
    changedMs: end.nowMs,
    clientVersion: end.clientVersion,
  }
}

function lastEpochAfter(
  transaction: Transaction,
  end: { readonly hasNewEpoch: boolean; readonly mustFence: boolean },
): number {
  if (end.hasNewEpoch) return transaction.producerEpoch
  return end.mustFence ? NONE : transaction.lastProducerEpoch
}

/** Returns the transaction after all markers are written. It uses the next producer id if there is one. */
export function completeTransaction(transaction: Transaction, nowMs: number): Transaction {
  const complete: Transaction = {
    ...transaction,
    state: transaction.state === 'PrepareCommit' ? 'CompleteCommit' : 'CompleteAbort',
    partitions: NO_PARTITIONS,
    changedMs: nowMs,
  }
  if (transaction.nextProducerId === NONE) return complete
  return {
    ...complete,
    producerId: transaction.nextProducerId,
    producerEpoch: 0,
    previousProducerId: transaction.producerId,
    nextProducerId: NONE,
  }
}

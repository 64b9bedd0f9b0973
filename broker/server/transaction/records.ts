/** Records of `__transaction_state`. Key and value each start with an int16 version. */
import { transactionLogKey } from '../../protocol/generated/transaction-log-key.ts'
import { transactionLogValue } from '../../protocol/generated/transaction-log-value.ts'
import { encodeBatch, KafkaError, Reader, Writer } from '../../protocol/index.ts'
import { NO_VALUE, TRANSACTION_STATES, type Transaction } from './transaction.ts'

/** A record of `__transaction_state`. If `transaction` is null, the record is a tombstone. */
export interface TransactionRecord {
  readonly transactionalId: string
  readonly transaction: Transaction | null
}

const KEY_VERSION = 0
/**
 * Value version 0 is for transaction.version 0. Value version 1 is for higher transaction versions and has tagged
 * fields.
 */
const NON_FLEXIBLE_VALUE_VERSION = 0
const FLEXIBLE_VALUE_VERSION = 1
const CHUNK_BYTES = 256

/** Encodes a record in the format of the cluster's transaction.version. */
export function encodeTransactionRecord(
  record: TransactionRecord,
  { timestampMs, transactionVersion }: { readonly timestampMs: number; readonly transactionVersion: number },
): Buffer {
  const keyWriter = new Writer(CHUNK_BYTES)
  keyWriter.int16(KEY_VERSION)
  transactionLogKey.encode(keyWriter, record, KEY_VERSION)
  const value =
    record.transaction === null
      ? null
      : encodeValue(
          record.transaction,
          transactionVersion > 0 ? FLEXIBLE_VALUE_VERSION : NON_FLEXIBLE_VALUE_VERSION,
        )
  return encodeBatch({ records: [{ timestampMs, key: keyWriter.toBuffer(), value }] })
}

/** Decodes a record. Returns null for an unknown key version. @throws KafkaError for a malformed record. */
export function decodeTransactionRecord(key: Buffer, value: Buffer | null): TransactionRecord | null {
  const reader = new Reader(key)
  const version = reader.int16()
  if (version !== KEY_VERSION) return null
  const { transactionalId } = transactionLogKey.decode(reader, version)
  return { transactionalId, transaction: value === null ? null : decodeValue(transactionalId, value) }
}

function encodeValue(transaction: Transaction, version: number): Buffer {
  const writer = new Writer(CHUNK_BYTES)
  writer.int16(version)
  transactionLogValue.encode(
    writer,
    {
      producerId: transaction.producerId,
      previousProducerId: transaction.previousProducerId,
      nextProducerId: transaction.nextProducerId,
      producerEpoch: transaction.producerEpoch,
      transactionTimeoutMs: transaction.timeoutMs,
      transactionStatus: TRANSACTION_STATES.indexOf(transaction.state),
      transactionPartitions:
        transaction.state === 'Empty'
          ? null
          : [...transaction.partitions].map(([topic, indexes]) => ({ topic, partitionIds: [...indexes] })),
      transactionLastUpdateTimestampMs: transaction.updatedAtMs,
      transactionStartTimestampMs: transaction.startedAtMs,
      clientTransactionVersion: transaction.clientTransactionVersion,
    },
    version,
  )
  return writer.toBuffer()
}

function decodeValue(transactionalId: string, bytes: Buffer): Transaction {
  const reader = new Reader(bytes)
  const value = transactionLogValue.decode(reader, reader.int16())
  const state = TRANSACTION_STATES[value.transactionStatus]
  if (state === undefined) {
    throw new KafkaError('UNSUPPORTED_VERSION', `Unknown transaction state ${value.transactionStatus}`)
  }
  return {
    transactionalId,
    producerId: value.producerId,
    previousProducerId: value.previousProducerId,
    nextProducerId: value.nextProducerId,
    producerEpoch: value.producerEpoch,
    lastProducerEpoch: NO_VALUE,
    timeoutMs: value.transactionTimeoutMs,
    state,
    partitions: new Map(
      (value.transactionPartitions ?? []).map(({ topic, partitionIds }) => [topic, new Set(partitionIds)]),
    ),
    startedAtMs: value.transactionStartTimestampMs,
    updatedAtMs: value.transactionLastUpdateTimestampMs,
    clientTransactionVersion: value.clientTransactionVersion,
  }
}

/**
 * The truth about one partition: every batch that was ever below the high watermark of a leader. It is a plain list
 * that shares no logic with the broker's log. All replicas and all clients are compared with it.
 */
import { assert } from '../../../base/assert.ts'
import { decodeMarker } from '../../../protocol/control-record.ts'
import type { BatchHeader } from '../../../protocol/record-batch.ts'
import { decodeRecords } from '../../../protocol/record-batch-records.ts'
import type { Int64 } from '../../../protocol/values/int64.ts'
import type { StoredBatch } from './read-batches.ts'

/** A committed record. A record outside a transaction is `committed` from the start. */
export interface CommittedRecord {
  readonly offset: number
  readonly key: string
  readonly value: string
  readonly timestampMs: Int64
  readonly producerId: Int64
  state: 'open' | 'committed' | 'aborted'
}

/** The committed batches and records of one partition. */
export class CommittedLog {
  readonly name: string
  /** The records by offset, in order, without markers. */
  readonly records = new Map<number, CommittedRecord>()
  endOffset = 0
  /** The highest log start offset that any replica has had. */
  startOffset = 0
  /** The newest leader epoch in which the high watermark has advanced. */
  leaderEpoch = 0
  isCompacted = false
  /** True after an election in which Kafka's design allows the loss of committed records. */
  mayHaveLoss = false
  readonly #headers = new Map<number, BatchHeader>()
  readonly #producerEpochs = new Map<Int64, number>()
  #openRecords: CommittedRecord[] = []

  constructor(name: string) {
    this.name = name
  }

  /** The records of open transactions, in order. */
  get openRecords(): readonly CommittedRecord[] {
    return this.#openRecords
  }

  append({ header, bytes }: StoredBatch): void {
    const { baseOffset, producerId, producerEpoch } = header
    const where = { log: this.name, baseOffset }
    assert(baseOffset === this.endOffset, 'committed batches have consecutive offsets', where)
    this.#headers.set(baseOffset, header)
    this.endOffset = header.lastOffset + 1
    // A replica that starts at the log start offset does not know the producers of deleted records.
    const knownEpoch = this.startOffset > 0 ? -1 : (this.#producerEpochs.get(producerId) ?? -1)
    assert(producerEpoch >= knownEpoch, 'a producer epoch never decreases', where)
    this.#producerEpochs.set(producerId, producerEpoch)
    if (header.isControl)
      return this.#endTransaction(producerId, decodeMarker(bytes, header)?.isCommit === true)
    for (const { offset, key, value, timestampMs } of decodeRecords(bytes, header)) {
      const record: CommittedRecord = {
        offset,
        key: key?.toString('latin1') ?? '',
        value: value?.toString('latin1') ?? '',
        timestampMs,
        producerId,
        state: header.isTransactional ? 'open' : 'committed',
      }
      this.records.set(offset, record)
      if (header.isTransactional) this.#openRecords.push(record)
    }
  }

  /** True if a replica's batch is the committed one. Compaction changes the CRC, but no offset or epoch. */
  matches(header: BatchHeader): boolean {
    const committed = this.#headers.get(header.baseOffset)
    return (
      committed?.lastOffset === header.lastOffset &&
      committed.partitionLeaderEpoch === header.partitionLeaderEpoch &&
      (this.isCompacted || committed.crc === header.crc)
    )
  }

  /** True if retention, DeleteRecords or compaction may have removed the record. */
  isRemovable(record: CommittedRecord): boolean {
    if (record.offset < this.startOffset) return true
    if (!this.isCompacted) return false
    if (record.state === 'aborted') return true
    for (let offset = record.offset + 1; offset < this.endOffset; offset += 1) {
      const later = this.records.get(offset)
      if (later?.key === record.key && later.state === 'committed') return true
    }
    return false
  }

  /** The records that every reader must receive. */
  requiredRecords(): CommittedRecord[] {
    return [...this.records.values()].filter(
      (record) => record.state === 'committed' && !this.isRemovable(record),
    )
  }

  #endTransaction(producerId: Int64, isCommit: boolean): void {
    for (const record of this.#openRecords) {
      if (record.producerId !== producerId) continue
      const state = isCommit ? 'committed' : 'aborted'
      assert(record.state === 'open' || record.state === state, 'a transaction has one outcome', { record })
      record.state = state
    }
    this.#openRecords = this.#openRecords.filter((record) => record.producerId !== producerId)
  }
}

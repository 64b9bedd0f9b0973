import type { Disk } from '../../../base/runtime/index.ts'
import { type Int64, readClampedInt64, readInt64, writeInt64 } from '../../../protocol/index.ts'
import type { FileHandles } from '../file-handles.ts'
import { parseSegmentFileName, segmentFileName } from './segment-names.ts'

/** A transaction that was aborted in a partition. */
export interface AbortedTransaction {
  readonly producerId: Int64
  readonly firstOffset: number
  /** Offset of the marker. */
  readonly lastOffset: number
  /**
   * Last stable offset after the marker. Transactions that come later in the index have no records below this offset.
   */
  readonly lastStableOffset: number
}

const VERSION = 0
const ENTRY_BYTES = 2 + 8 + 8 + 8 + 8

/**
 * The aborted transactions of one log, in Kafka's `.txnindex` files. Each segment with aborted transactions has
 * a file, whose entries are ordered by marker offset. The files are read for each `read_committed` fetch and are not
 * kept in memory.
 */
export class TransactionIndex {
  readonly #disk: Disk
  readonly #directory: string
  readonly #handles: FileHandles
  /** Base offsets of the segments that have, or had, a transaction index file. Only these files are read. */
  readonly #indexedBaseOffsets = new Set<number>()

  /** @throws DiskError. */
  constructor(options: {
    readonly disk: Disk
    readonly directory: string
    readonly handles: FileHandles
    /** The listing of the directory, if the caller has it. */
    readonly files?: ReturnType<Disk['list']>
  }) {
    this.#disk = options.disk
    this.#directory = options.directory
    this.#handles = options.handles
    for (const { name } of options.files ?? options.disk.list(options.directory)) {
      const baseOffset = parseSegmentFileName(name, 'txnindex')
      if (baseOffset !== null) this.#indexedBaseOffsets.add(baseOffset)
    }
  }

  get isEmpty(): boolean {
    return this.#indexedBaseOffsets.size === 0
  }

  /** Adds an entry to the file of the segment that contains the marker. @throws DiskError. */
  add(segmentBaseOffset: number, entry: AbortedTransaction): void {
    const file = this.#handles.get(this.#pathOf(segmentBaseOffset))
    const bytes = encodeTransactionEntries([entry])
    const sizeBytes = file.sizeBytes()
    file.write([bytes], sizeBytes - (sizeBytes % ENTRY_BYTES))
    this.#indexedBaseOffsets.add(segmentBaseOffset)
  }

  /**
   * Returns the aborted transactions that have records in [from, to), ordered by marker offset. Searches only the given
   * segments. @throws DiskError.
   */
  collectAborted(
    segments: readonly { readonly baseOffset: number }[],
    from: number,
    to: number,
  ): AbortedTransaction[] {
    const transactions: AbortedTransaction[] = []
    for (const { baseOffset } of segments) {
      for (const entry of this.#readEntries(baseOffset)) {
        if (entry.lastOffset >= from && entry.firstOffset < to) transactions.push(entry)
        if (entry.lastStableOffset >= to) return transactions
      }
    }
    return transactions
  }

  /** Removes the entries whose marker is at or after `offset`. @throws DiskError. */
  truncate(segments: readonly { readonly baseOffset: number }[], offset: number): void {
    for (const { baseOffset } of segments) {
      const entries = this.#readEntries(baseOffset)
      const keptCount = entries.filter(({ lastOffset }) => lastOffset < offset).length
      if (keptCount < entries.length) {
        this.#handles.get(this.#pathOf(baseOffset)).truncate(keptCount * ENTRY_BYTES)
      }
    }
  }

  /** Registers the index file that compaction has created for a segment. */
  registerFile(segmentBaseOffset: number): void {
    this.#indexedBaseOffsets.add(segmentBaseOffset)
  }

  /** Returns true if any of the segments has, or had, a transaction index file. */
  hasIndexFile(segments: readonly { readonly baseOffset: number }[]): boolean {
    return segments.some(({ baseOffset }) => this.#indexedBaseOffsets.has(baseOffset))
  }

  /** Deletes the index file of a segment. Recovery calls this before it scans the segment again. @throws DiskError. */
  deleteFile(segmentBaseOffset: number): void {
    const path = this.#pathOf(segmentBaseOffset)
    this.#handles.close(path)
    this.#disk.removeFile(path)
    this.#indexedBaseOffsets.delete(segmentBaseOffset)
  }

  #readEntries(segmentBaseOffset: number): AbortedTransaction[] {
    if (!this.#indexedBaseOffsets.has(segmentBaseOffset)) return []
    const path = this.#pathOf(segmentBaseOffset)
    if (!this.#disk.exists(path)) return [] // the file was deleted with the segment
    const bytes = Buffer.from(this.#disk.readFile(path))
    const entries: AbortedTransaction[] = []
    for (let position = 0; position + ENTRY_BYTES <= bytes.length; position += ENTRY_BYTES) {
      const entry = decodeEntry(bytes, position)
      if (entry === null) break
      entries.push(entry)
    }
    return entries
  }

  #pathOf(segmentBaseOffset: number): string {
    return this.#disk.join(this.#directory, segmentFileName(segmentBaseOffset, 'txnindex'))
  }
}

/** Encodes entries in the `.txnindex` file format. */
export function encodeTransactionEntries(entries: readonly AbortedTransaction[]): Buffer {
  const bytes = Buffer.alloc(entries.length * ENTRY_BYTES)
  for (const [index, entry] of entries.entries()) {
    const position = index * ENTRY_BYTES
    bytes.writeInt16BE(VERSION, position)
    writeInt64(bytes, position + 2, entry.producerId)
    writeInt64(bytes, position + 10, entry.firstOffset)
    writeInt64(bytes, position + 18, entry.lastOffset)
    writeInt64(bytes, position + 26, entry.lastStableOffset)
  }
  return bytes
}

function decodeEntry(bytes: Buffer, position: number): AbortedTransaction | null {
  if (bytes.readInt16BE(position) !== VERSION) return null
  return {
    producerId: readInt64(bytes, position + 2),
    firstOffset: readClampedInt64(bytes, position + 10),
    lastOffset: readClampedInt64(bytes, position + 18),
    lastStableOffset: readClampedInt64(bytes, position + 26),
  }
}

/** A partition without record contents. Times are whole seconds of the simulation. */
import { partitionKey } from '#broker/base/partition-key'

/** `producerId` is set in a transaction. Each transaction has its own. */
export interface Entry {
  readonly second: number
  readonly producerId?: number
  readonly isMarker?: boolean
}

export class SimulatedLog {
  readonly topic: string
  readonly partition: number
  readonly key: string
  /** By offset. */
  readonly entries: Entry[] = []
  /** The producer ids of the aborted transactions. */
  readonly aborted = new Set<number>()
  startOffset = 0
  hasLeader = true
  /** By how much the clock of its producer is ahead. */
  leadSeconds = 0
  /** The second from which consumers know this partition. They refresh their metadata every five minutes. */
  knownFromSecond = Number.NEGATIVE_INFINITY
  /** The record that no consumer gets past. */
  badOffset: number | null = null
  /** The transaction that is open. Its producer id is its first offset. */
  openOffset: number | null = null

  constructor(topic: string, partition: number) {
    this.topic = topic
    this.partition = partition
    this.key = partitionKey(this)
  }

  get endOffset(): number {
    return this.entries.length
  }

  get stableOffset(): number {
    return this.openOffset ?? this.endOffset
  }

  append(second: number, count: number): void {
    const entry = { second, ...(this.openOffset !== null && { producerId: this.openOffset }) }
    for (let index = 0; index < count; index += 1) this.entries.push(entry)
  }

  beginTransaction(second: number, count: number): void {
    this.openOffset ??= this.endOffset
    this.append(second, count)
  }

  endTransaction(second: number, isCommit: boolean): void {
    if (this.openOffset === null) return
    if (!isCommit) this.aborted.add(this.openOffset)
    this.entries.push({ second, producerId: this.openOffset, isMarker: true })
    this.openOffset = null
  }

  /** Returns the first offset from `offset` on that holds a record which is not aborted, or the end offset. */
  findRecord(offset: number): number {
    let found = Math.max(offset, this.startOffset)
    const isEmpty = (entry: Entry | undefined) => entry?.isMarker || this.aborted.has(entry?.producerId ?? -1)
    while (isEmpty(this.entries[found])) found += 1
    return found
  }
}

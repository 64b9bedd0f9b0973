/** Notices when a copy gives different keys the same value. */
import { hash } from 'node:crypto'
import { crc32 } from 'node:zlib'
import { murmur2 } from '#broker/client'
import { type AppError, refusal } from '#contract/errors'
import { allowChoice } from '#contract/types/write-plan'

/** So many keys need 200 MB. */
const MAX_COMPARED_KEYS = 12_000_000
const MAX_PLAIN_KEY_BYTES = 64
/** A slot contains two hashes of a key in the copy, and one of its source. The last is never 0, which marks an empty slot. */
const SLOT_LENGTH = 3
const FIRST_SLOT_COUNT = 1_024
const MAX_LOAD = 0.75

export class KeyMerges {
  hasMerged = false
  /** True if a key has changed, and the table was too full for a key. A merge can then go unnoticed. */
  isIncomplete = false
  readonly #maxCount: number
  #slots = new Int32Array(SLOT_LENGTH * FIRST_SLOT_COUNT)
  #count = 0
  #hasChangedKey = false
  #isFull = false

  constructor(maxCount = MAX_COMPARED_KEYS) {
    this.#maxCount = maxCount
  }

  /** Remembers only changed keys. A record that loses its key has no key to share. */
  add(source: Buffer | null, copy: Buffer | null): void {
    if (this.hasMerged || source === null || copy === null || source.equals(copy)) return
    this.hasMerged = this.isMerged(source, copy)
  }

  /** True if another key of the source has become `copy`, or has always been equal to it. */
  isMerged(source: Buffer, copy: Buffer): boolean {
    const first = murmur2(copy) | 0
    const second = crc32(copy) | 0
    const sourceHash = murmur2(source) ^ crc32(source) || 1
    const index = this.#findSlot(first, second)
    const earlierHash = this.#slots[index + 2]
    this.#hasChangedKey ||= !source.equals(copy)
    this.#isFull ||= earlierHash === 0 && this.#count >= this.#maxCount
    this.isIncomplete = this.#isFull && this.#hasChangedKey
    if (earlierHash !== 0) return earlierHash !== sourceHash
    if (this.#isFull) return false
    this.#slots.set([first, second, sourceHash], index)
    this.#count += 1
    if (this.#count * SLOT_LENGTH > MAX_LOAD * this.#slots.length) this.#grow()
    return false
  }

  /** Returns the index of the slot with these hashes, or of the empty slot for them. */
  #findSlot(first: number, second: number): number {
    const slots = this.#slots
    let index = ((first >>> 0) % (slots.length / SLOT_LENGTH)) * SLOT_LENGTH
    while (slots[index + 2] !== 0 && (slots[index] !== first || slots[index + 1] !== second))
      index = (index + SLOT_LENGTH) % slots.length
    return index
  }

  #grow(): void {
    const slots = this.#slots
    this.#slots = new Int32Array(2 * slots.length)
    for (let index = 0; index < slots.length; index += SLOT_LENGTH) {
      if (slots[index + 2] === 0) continue
      const target = this.#findSlot(slots[index] ?? 0, slots[index + 1] ?? 0)
      for (let part = 0; part < SLOT_LENGTH; part += 1) this.#slots[target + part] = slots[index + part] ?? 0
    }
  }
}

/** Returns the error for a compacted target that receives more keys than `KeyMerges` can compare. */
export function refuseUncomparedKeys(topic: string): AppError {
  return refusal(
    `A rule changes keys, and ${topic} is compacted. Loupe cannot check that so many keys stay different.`,
    [{ ...allowChoice('merged-keys'), label: 'Continue without this check' }],
  )
}

/** Returns the error for a compacted target. */
export function refuseMergedKeys(topic: string): AppError {
  return refusal(
    `A rule makes different keys equal, and ${topic} is compacted, so it would keep only the last of their records. Hash the key instead.`,
    [allowChoice('merged-keys')],
  )
}

/** `place` is a topic, or "the file". */
export function describeMergedKeys(place: string): string {
  return `Different keys get the same value in ${place}. Compaction, a table or a sink keeps only the last of their records.`
}

export function identifyKey(key: Buffer): string {
  return key.length > MAX_PLAIN_KEY_BYTES ? hash('sha256', key) : key.toString('latin1')
}

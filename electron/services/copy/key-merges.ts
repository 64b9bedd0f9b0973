/** Notices when a copy gives different keys the same value. */
import { hash } from 'node:crypto'
import { type AppError, refusal } from '#contract/errors'
import { allowChoice } from '#contract/write-plan'

/** A mask merges keys from the first records on, so later keys are only compared with these. */
export const MAX_REMEMBERED_KEYS = 100_000
const MAX_PLAIN_KEY_BYTES = 64

export class KeyMerges {
  hasMerged = false
  readonly #sourcesByCopy = new Map<string, string>()

  /** Remembers only changed keys. A record that loses its key has no key to share. */
  add(source: Buffer | null, copy: Buffer | null): void {
    if (this.hasMerged || source === null || copy === null || source.equals(copy)) return
    this.hasMerged = this.isMerged(source, copy)
  }

  /** True if another key of the source has become `copy`, or has always been equal to it. */
  isMerged(source: Buffer, copy: Buffer): boolean {
    const [sourceId, copyId] = [identifyKey(source), identifyKey(copy)]
    const earlierSource = this.#sourcesByCopy.get(copyId)
    if (earlierSource === undefined && this.#sourcesByCopy.size < MAX_REMEMBERED_KEYS)
      this.#sourcesByCopy.set(copyId, sourceId)
    return earlierSource !== undefined && earlierSource !== sourceId
  }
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

/** Notices when a copy gives different keys the same value. */
import { hash } from 'node:crypto'

/** A mask merges keys from the first records on, so later keys are only compared with these. */
const MAX_REMEMBERED_KEYS = 100_000
const MAX_PLAIN_KEY_BYTES = 64

export class KeyMerges {
  hasMerged = false
  readonly #sourcesByCopy = new Map<string, string>()

  /** A record that loses its key has no key to share. */
  add(source: Buffer | null, copy: Buffer | null): void {
    if (this.hasMerged || source === null || copy === null || source.equals(copy)) return
    const [sourceId, copyId] = [identify(source), identify(copy)]
    const earlierSource = this.#sourcesByCopy.get(copyId)
    if (earlierSource !== undefined) this.hasMerged = earlierSource !== sourceId
    else if (this.#sourcesByCopy.size < MAX_REMEMBERED_KEYS) this.#sourcesByCopy.set(copyId, sourceId)
  }
}

/** `place` is a topic, or "the file". */
export function describeMergedKeys(place: string): string {
  return `Different keys get the same value in ${place}. Compaction, a table or a sink keeps only the last of their records.`
}

function identify(key: Buffer): string {
  return key.length > MAX_PLAIN_KEY_BYTES ? hash('sha256', key) : key.toString('latin1')
}

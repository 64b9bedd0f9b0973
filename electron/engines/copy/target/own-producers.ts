/**
 * Tells the records of a copy from those of other producers by the producer ids of their batches.
 * Invariant: an id is in the checkpoint file before the first batch with this id is sent.
 */
import { toFileError } from '../../../runtime/file-error.ts'
import type { CheckpointStore } from '../checkpoint.ts'

/** `anonymous`: the batch has no producer id, and the copy has sent such batches too. `untracked`: the checkpoint keeps no ids. */
type Author = 'copy' | 'other' | 'anonymous' | 'untracked'

export class OwnProducers {
  readonly #store: CheckpointStore
  readonly #file: string

  constructor(store: CheckpointStore, file: string) {
    this.#store = store
    this.#file = file
  }

  /** @throws AppError if the file cannot be written. */
  readonly add = (producerId: number): void => {
    const saved = this.#store.value
    if (saved?.producerIds === undefined || saved.producerIds.includes(producerId)) return
    try {
      this.#store.save({ ...saved, producerIds: [...saved.producerIds, producerId] })
    } catch (error) {
      throw toFileError(error, this.#file, 'written')
    }
  }

  readonly findAuthor = (producerId: number): Author => {
    const ids = this.#store.value?.producerIds
    if (ids === undefined) return 'untracked'
    if (!ids.includes(producerId)) return 'other'
    return producerId < 0 ? 'anonymous' : 'copy'
  }
}

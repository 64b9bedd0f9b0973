/**
 * The remote tier of tiered storage: named objects that all brokers share. Keys consist of parts separated by slashes.
 *
 * Any call can reject with any error, or never settle. A `put` or `delete` that failed may still take effect, even
 * later. After one has resolved, every `get` and `list` sees its effect.
 */
export interface ObjectStore {
  /** Stores an object durably. Readers see all of it or nothing. */
  put(key: string, bytes: Buffer, signal: AbortSignal): Promise<void>
  /** Resolves with null if the object does not exist. */
  get(key: string, signal: AbortSignal): Promise<Buffer | null>
  /** Returns all keys that start with `prefix`, which ends with a slash, in any order. */
  list(prefix: string, signal: AbortSignal): Promise<string[]>
  /** Has no effect if the object does not exist. */
  delete(key: string, signal: AbortSignal): Promise<void>
}

/** The default remote tier: a folder beside the directories of the nodes. */
export const REMOTE_STORAGE_FOLDER = 'remote-storage'

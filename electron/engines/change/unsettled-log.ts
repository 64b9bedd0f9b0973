/** What the settler needs of the activity log. */
import type { ConnectionId } from '#contract/values'
import type { NewActivityEntry, SentRequest, StoredDoubt } from '../cluster/index.ts'

/** An entry of the activity log that a reading of the cluster can decide. */
export interface UnsettledEntry extends NewActivityEntry {
  readonly key: string
  readonly timeMs: number
  readonly doubt: Pick<StoredDoubt, 'reason' | 'isLate'> & { readonly request: SentRequest }
}

export interface UnsettledLog {
  /** Returns the latest of them, oldest first. Rejects if the database is not available. */
  listUnsettled(connectionId: ConnectionId): Promise<UnsettledEntry[]>
  /** Calls `listener` when such an entry is written or shown. */
  onUnsettled(listener: (connectionId: ConnectionId) => void): () => void
  /** Resolves when the queued entries are written, or when the database has refused them. */
  flush(): Promise<void>
}

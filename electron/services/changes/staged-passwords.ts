import type { ClusterChange } from '#contract/kafka/changes'
import type { ConnectionId } from '#contract/values'
import { setPassword } from './handlers/user-changes.ts'

/**
 * Keeps the passwords of staged changes in memory only. The rest of each staged change is saved on disk and sent to the
 * UI.
 */
export class StagedPasswords {
  /**
   * Passwords by connection id and change target (see `targetOf`). There is at most one entry for each staged change.
   */
  readonly #passwords = new Map<string, string>()

  /** Stores the password of a change in memory, and returns a copy of the change without the password. */
  extractPassword(connectionId: ConnectionId, change: ClusterChange): ClusterChange {
    if (change.type === 'setPassword' && change.password !== undefined)
      this.#passwords.set(`${connectionId}/${setPassword.targetOf(change)}`, change.password)
    return withoutPassword(change)
  }

  /** Returns a copy of the change that includes its stored password. */
  withStoredPassword(connectionId: ConnectionId, change: ClusterChange): ClusterChange {
    if (change.type !== 'setPassword') return change
    return {
      ...change,
      password: change.password ?? this.#passwords.get(`${connectionId}/${setPassword.targetOf(change)}`),
    }
  }

  remove(connectionId: ConnectionId, targets: Iterable<string>): void {
    for (const target of targets) this.#passwords.delete(`${connectionId}/${target}`)
  }
}

export function withoutPassword(change: ClusterChange): ClusterChange {
  if (change.type !== 'setPassword') return change
  const { password: _, ...rest } = change
  return rest
}

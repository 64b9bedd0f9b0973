import type { ClusterChange } from '#contract/changes'
import type { ConnectionId } from '#contract/values'
import { setPassword } from './user-changes.ts'

/**
 * Keeps the passwords of staged changes in memory only. The rest of each staged change is saved on disk and sent to the
 * UI.
 */
export class StagedPasswords {
  /** At most one entry for each staged change. */
  readonly #passwords = new Map<string, string>()

  /** Keeps the password of a change. Returns the change without it. */
  keep(id: ConnectionId, change: ClusterChange): ClusterChange {
    if (change.type === 'setPassword' && change.password !== undefined)
      this.#passwords.set(`${id}/${setPassword.targetOf(change)}`, change.password)
    return withoutPassword(change)
  }

  /** Returns the change with its password. */
  restore(id: ConnectionId, change: ClusterChange): ClusterChange {
    if (change.type !== 'setPassword') return change
    return {
      ...change,
      password: change.password ?? this.#passwords.get(`${id}/${setPassword.targetOf(change)}`),
    }
  }

  remove(id: ConnectionId, targets: Iterable<string>): void {
    for (const target of targets) this.#passwords.delete(`${id}/${target}`)
  }
}

export function withoutPassword(change: ClusterChange): ClusterChange {
  if (change.type !== 'setPassword') return change
  const { password: _, ...rest } = change
  return rest
}

import { GuardMode } from '#contract/app/connections'
import type { Mirror } from '#contract/kafka/mirror'
import type { ConnectionId } from '#contract/values'
import { useGuardedAction } from '../../../domain/changes/guarded-action.tsx'
import { useConnections } from '../../../domain/connection/connection-context.tsx'

/** Applies the strictest write protection of the current connection and the others that a mirror writes to. */
export function useMirrorGuard(otherIds: readonly (ConnectionId | null)[]) {
  const { profiles, currentId } = useConnections()
  const [strictest] = profiles
    .filter(({ id }) => id === currentId || otherIds.includes(id))
    .sort((a, b) => GuardMode.options.indexOf(b.guard) - GuardMode.options.indexOf(a.guard))
  return useGuardedAction(strictest?.id)
}

/** The write protection of the clusters to which an existing mirror writes. */
export function useWritingGuard({ source, target, readsSourceOnly }: Mirror) {
  return useMirrorGuard(
    (readsSourceOnly ? [target] : [target, source]).map(({ connectionId }) => connectionId),
  )
}

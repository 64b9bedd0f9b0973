import { useQuery, useQueryClient } from '@tanstack/react-query'
import { plural } from '#broker/data'
import type { ChangePreview, ChangeResult, ClusterChange } from '#contract/kafka/changes'
import type { ConnectionId } from '#contract/values'
import { toReviewedChange } from '#logic/changes/change-batches'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useClient } from '../../bridge/client-context.tsx'
import { connectionKey } from '../../bridge/contract-requests.ts'
import { useDeletionConfirmation } from '../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { createStore } from '../../lib/create-store.ts'

/** The mutation key for applying changes. */
export const APPLY_MUTATION_KEY = ['changes', 'apply'] as const

/** A failed preview is requested again at this interval, because the cluster may still be starting. */
const RETRY_INTERVAL_MS = 2_000

/** A staged change together with its preview from the back end. */
export interface StagedLine {
  readonly change: ClusterChange
  readonly preview: ChangePreview
}

export interface AppliedLine extends StagedLine {
  readonly result: ChangeResult
}

/** Loads a preview of each staged change. A preview includes the current value in the cluster. */
export function usePreviews(changes: readonly ClusterChange[]) {
  const client = useClient()
  const connectionId = useConnectionId()
  return useQuery({
    queryKey: [...connectionKey(connectionId), 'changes', changes],
    queryFn: async ({ signal }): Promise<readonly StagedLine[]> => {
      const previews = await client.changes.preview({ connectionId, changes: [...changes] }, { signal })
      return previews.flatMap((preview, index) => {
        const change = changes[index]
        return change === undefined ? [] : [{ change, preview }]
      })
    },
    enabled: changes.length > 0,
    placeholderData: (previousData) => previousData,
    refetchInterval: ({ state }) => (state.error === null ? false : RETRY_INTERVAL_MS),
  })
}

interface ApplyResults {
  readonly connectionId: ConnectionId
  readonly lines: readonly AppliedLine[]
}

/** The `target` of the staged change that the user is editing, or null. */
export const editedTargetStore = createStore<string | null>(null)

/** The results of the most recently applied changes. They are kept until the user closes the results view. */
export const applyResultsStore = createStore<ApplyResults | null>(null)

export function useApplyStagedChanges() {
  const connectionId = useConnectionId()
  const queryClient = useQueryClient()
  return useAction({
    mutationKey: APPLY_MUTATION_KEY,
    run: async (
      { client },
      input: {
        readonly lines: readonly StagedLine[]
        readonly confirmation?: string
      },
    ): Promise<readonly AppliedLine[]> => {
      const results = await client.changes.apply({
        connectionId,
        changes: input.lines.map(({ change, preview }) => toReviewedChange(change, preview)),
        confirmation: input.confirmation,
      })
      return input.lines.flatMap((line, index) => {
        const result = results[index]
        return result === undefined ? [] : [{ ...line, result }]
      })
    },
    onSuccess: (lines) => applyResultsStore.set({ connectionId, lines }),
    onSettled: () => queryClient.invalidateQueries({ queryKey: connectionKey(connectionId) }),
  })
}

export function useUnstage(): (targets: readonly string[]) => void {
  const connectionId = useConnectionId()
  const confirmDeletion = useDeletionConfirmation()
  const { mutate } = useAction({
    run: ({ client }, targets: readonly string[]) =>
      client.changes.unstage({ connectionId, targets: [...targets] }),
  })
  return (targets) =>
    confirmDeletion(
      {
        title: `Discard ${plural(targets.length, 'staged change')}`,
        description: 'The cluster stays as it is.',
      },
      () => mutate(targets),
    )
}

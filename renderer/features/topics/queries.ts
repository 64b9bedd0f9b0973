import { useQuery, useQueryClient } from '@tanstack/react-query'
import type { ChangePreview, ChangeResult, ClusterChange } from '#contract/kafka/changes'
import { MAX_CHANGES } from '#contract/kafka/changes'
import { MAX_STATS_TOPICS } from '#contract/kafka/topics'
import { toReviewedChange } from '#logic/changes/change-batches'
import { requireDone } from '#logic/changes/single-change'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { brokerQueries, topicQueries } from '../../domain/requests/queries.ts'

/**
 * Returns a function that invalidates all cached topic and broker queries. Call that function after changing a topic.
 */
function useInvalidateQueries(): () => Promise<unknown> {
  const queryClient = useQueryClient()
  const connectionId = useConnectionId()
  return () =>
    Promise.all([
      queryClient.invalidateQueries({ queryKey: topicQueries.all(connectionId) }),
      queryClient.invalidateQueries({ queryKey: brokerQueries.all(connectionId) }),
    ])
}

/** The user has just typed the name of the topic, which is the confirmation. */
export function useCreateTopic() {
  const connectionId = useConnectionId()
  const invalidateQueries = useInvalidateQueries()
  return useAction({
    run: ({ client }, change: Extract<ClusterChange, { type: 'createTopic' }>) =>
      client.changes
        .apply({ connectionId, changes: [{ change }], confirmation: change.topic })
        .then(requireDone),
    onSuccess: invalidateQueries,
  })
}

export interface DeleteOutcome {
  readonly name: string
  readonly state: ChangeResult['state']
  readonly error: string | null
}

/** Returns the text that the user must type to confirm a deletion: the name of the topic, or the number of topics. */
export function deleteConfirmationText(names: readonly string[]): string {
  return names.length === 1 ? (names[0] ?? '') : `${names.length} topics`
}

/** Loads the signs that topics are in use, or why they cannot be deleted, and their previews. An unused topic has no use. */
export function useTopicUses(names: readonly string[]) {
  const client = useClient()
  const connectionId = useConnectionId()
  return useQuery({
    // The key is outside that of the connection, because a deletion must not start the check again.
    queryKey: ['topic-uses', connectionId, names],
    queryFn: async ({ signal }) => {
      const uses = new Map<string, string>()
      const previewsByName = new Map<string, ChangePreview>()
      for (let start = 0; start < names.length; start += MAX_CHANGES) {
        const changes = names
          .slice(start, start + MAX_CHANGES)
          .map((topic) => ({ type: 'deleteTopic', topic }) as const)
        const previews = await client.changes.preview({ connectionId, changes }, { signal })
        for (const preview of previews) {
          const { objectName, use, problem } = preview
          if (use || problem) uses.set(objectName, [problem, use].filter(Boolean).join(' '))
          previewsByName.set(objectName, preview)
        }
      }
      return { uses, previews: previewsByName }
    },
    refetchOnWindowFocus: false,
    retry: false,
    gcTime: 0,
  })
}

/** Returns a mutation that deletes topics in batches. It reports the outcomes of each batch to `onBatch`. */
export function useDeleteTopics() {
  const connectionId = useConnectionId()
  const invalidateQueries = useInvalidateQueries()
  return useAction({
    run: async (
      { client },
      input: {
        readonly names: readonly string[]
        readonly previews: ReadonlyMap<string, ChangePreview> | undefined
        readonly onBatch: (outcomes: readonly DeleteOutcome[]) => void
      },
    ) => {
      const outcomes: DeleteOutcome[] = []
      for (let batchStart = 0; batchStart < input.names.length; batchStart += MAX_STATS_TOPICS) {
        const names = input.names.slice(batchStart, batchStart + MAX_STATS_TOPICS)
        const results = await client.changes.apply({
          connectionId,
          changes: names.map((topic) =>
            toReviewedChange({ type: 'deleteTopic', topic }, input.previews?.get(topic)),
          ),
          confirmation: deleteConfirmationText(names),
        })
        const batchOutcomes = results.map(({ state, error }, index) => ({
          name: names[index] ?? '',
          state,
          error,
        }))
        outcomes.push(...batchOutcomes)
        input.onBatch(batchOutcomes)
      }
      return outcomes
    },
    onSettled: invalidateQueries,
  })
}

import { useQueryClient } from '@tanstack/react-query'
import type { ActionOptions } from '../../bridge/actions/use-action.ts'
import { useAction } from '../../bridge/actions/use-action.ts'
import { sqlQueries } from './queries.ts'

/** Runs a mutation, then reloads the history, the files and the saved queries. */
export function useSqlMutation<Result, Input = void>(run: ActionOptions<Result, Input>['run']) {
  const queryClient = useQueryClient()
  return useAction({
    run,
    onSuccess: () => void queryClient.invalidateQueries({ queryKey: sqlQueries.mutableDataKey }),
  })
}

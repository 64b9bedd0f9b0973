import { useMutation, useQueryClient } from '@tanstack/react-query'
import { sqlQueries } from './queries.ts'

/** Runs a mutation, then reloads the history, the files and the saved queries. */
export function useSqlMutation<Result, Input = void>(change: (input: Input) => Promise<Result>) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: change,
    onSuccess: () => void queryClient.invalidateQueries({ queryKey: sqlQueries.mutableDataKey }),
  })
}

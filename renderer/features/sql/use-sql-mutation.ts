import { useMutation, useQueryClient } from '@tanstack/react-query'
import { sqlQueries } from './queries.ts'

/** Runs a mutation, then reloads the history, the files and the saved queries. */
export function useSqlMutation<Result, Input = void>(mutationFn: (input: Input) => Promise<Result>) {
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn,
    onSuccess: () => void queryClient.invalidateQueries({ queryKey: sqlQueries.mutableDataKey }),
  })
}

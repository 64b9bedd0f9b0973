import { useMutation, useQueryClient } from '@tanstack/react-query'
import { sqlQueries } from './queries.ts'

/** A change after which the history, the files and the saved queries load again. */
export function useSqlChange<Result, Input = void>(change: (input: Input) => Promise<Result>) {
  const cache = useQueryClient()
  return useMutation({
    mutationFn: change,
    onSuccess: () => void cache.invalidateQueries({ queryKey: sqlQueries.changing }),
  })
}

import { QueryClient } from '@tanstack/react-query'
import { AppError } from '#contract/errors'

const MAX_RETRIES = 2

/**
 * Caches all data from the back end. Retries a failed query if its error is retriable. Never retries a mutation.
 * Timeouts are not retried either: the back end has already retried, and the user is waiting.
 */
export function createQueryClient(): QueryClient {
  return new QueryClient({
    defaultOptions: {
      queries: {
        staleTime: 4_000,
        gcTime: 5 * 60_000,
        refetchOnWindowFocus: true,
        networkMode: 'always',
        retry: (failureCount, error) =>
          failureCount < MAX_RETRIES &&
          error instanceof AppError &&
          error.isRetriable &&
          error.code !== 'timeout',
        retryDelay: (attempt) => Math.min(4_000, 400 * 2 ** attempt),
      },
      mutations: { retry: false, networkMode: 'always' },
    },
  })
}

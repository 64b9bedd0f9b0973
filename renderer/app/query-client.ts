import { type QueryCache, QueryClient } from '@tanstack/react-query'
import { backoffMs } from '#broker/base'
import { AppError } from '#contract/errors'
import { paceInterval, readsWholeCluster } from '../bridge/query-pace.ts'

const MAX_RETRIES = 2

/**
 * Creates the TanStack Query client that caches all data from the back end. The client retries a failed query if the
 * error is retriable. It does not retry after a timeout, because the back end has already retried and the user is
 * waiting. It never retries a mutation. It polls a large remote cluster only once in a round.
 */
export function createQueryClient(): QueryClient {
  const client = new QueryClient({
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
        retryDelay: (attempt) => backoffMs({ firstMs: 400, maxMs: 4_000 }, attempt),
      },
      mutations: { retry: false, networkMode: 'always' },
    },
  })
  keepErrorsWhileRefetching(client.getQueryCache())
  const withDefaults = client.defaultQueryOptions.bind(client)
  client.defaultQueryOptions = (givenOptions) => {
    const options = withDefaults(givenOptions)
    const { refetchInterval, queryKey } = options
    // An observer passes its options through here again.
    if (options === givenOptions || !refetchInterval || !readsWholeCluster(queryKey ?? [])) return options
    return {
      ...options,
      refetchInterval: (query) => {
        const wantedMs = typeof refetchInterval === 'function' ? refetchInterval(query) : refetchInterval
        return wantedMs && paceInterval(wantedMs, query)
      },
    }
  }
  return client
}

/**
 * TanStack Query sets a query without data back to `pending` whenever it fetches. Loupe keeps the error on the screen until
 * the next response, as it keeps data. Otherwise, each poll would unmount the editors and dialogs that an error has led to.
 */
function keepErrorsWhileRefetching(cache: QueryCache): void {
  const shownErrors = new WeakMap<object, Error>()
  cache.subscribe((event) => {
    const { query } = event
    if (query.getObserversCount() === 0) shownErrors.delete(query)
    else if (event.type === 'updated') {
      const error = event.action.type === 'fetch' ? shownErrors.get(query) : undefined
      if (error !== undefined) query.setState({ status: 'error', error })
      else if (query.state.error === null) shownErrors.delete(query)
      else shownErrors.set(query, query.state.error)
    }
  })
}

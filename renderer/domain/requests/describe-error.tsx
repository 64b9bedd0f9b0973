import { useIsFetching } from '@tanstack/react-query'
import { useContext } from 'react'
import { AppError } from '#contract/errors'
import { EmptyState, ErrorState } from '../../ui/empty-state.tsx'
import { OutageContext } from '../../ui/stale-context.ts'
import { RefusalState } from '../access/refusal-state.tsx'

/** Returns the error message for the user. */
export function errorMessage(error: unknown): string {
  return error instanceof AppError
    ? error.message
    : 'An internal error occurred in Loupe. Reload the page. If the error occurs again, report it.'
}

/** Returns the props with which a dialog shows that its mutation is running, or has failed. */
export function mutationProps({
  isPending,
  error,
}: {
  readonly isPending: boolean
  readonly error: unknown
}) {
  return { isBusy: isPending, problem: error === null ? null : errorMessage(error) }
}

/** The error codes that requests return during a cluster outage. */
const OUTAGE_CODES: ReadonlySet<string> = new Set(['not-connected', 'timeout', 'disconnected'])

/** True if the failure of a query must replace its data. After a poll that only had no answer, the data and its dialogs stay. */
export function isBlockingFailure({
  data,
  error,
}: {
  readonly data: unknown
  readonly error: unknown
}): boolean {
  const isTransient = error instanceof AppError && (error.isRetriable || OUTAGE_CODES.has(error.code))
  return error !== null && (data === undefined || !isTransient)
}

/** Returns true if the outage banner is visible and the error is a symptom of that outage. */
export function useIsOutageError(error: unknown): boolean {
  return useContext(OutageContext) && error instanceof AppError && OUTAGE_CODES.has(error.code)
}

export interface LoadFailureProps {
  /** The name of the data that failed to load, for example `Topics`. */
  readonly what: string
  readonly error: unknown
  readonly onRetry?: () => void
  /** An additional sentence that is shown during a cluster outage. */
  readonly outageNote?: string
}

/** Shows an error in place of the data that failed to load. */
export function LoadFailure({ what, error, onRetry, outageNote }: LoadFailureProps) {
  const isRetrying = useIsFetching({ predicate: ({ state }) => state.error === error }) > 0
  if (useIsOutageError(error))
    return (
      <EmptyState title={`${what} cannot be loaded now`}>
        The page loads when the cluster responds. {outageNote}
      </EmptyState>
    )
  const State = isRefusalError(error) ? RefusalState : ErrorState
  return (
    <State
      title={`${what} failed to load`}
      message={errorMessage(error)}
      onRetry={onRetry}
      isRetrying={isRetrying}
      details={errorDetails(error)}
    />
  )
}

/** A `LoadFailure` that shows the error of a query, and retries the query. */
export function QueryFailure({
  what,
  query,
}: {
  readonly what: string
  readonly query: { readonly error: unknown; refetch(): unknown }
}) {
  return <LoadFailure what={what} error={query.error} onRetry={() => void query.refetch()} />
}

/** True if the cluster has refused the request, because the login lacks a right. */
export function isRefusalError(error: unknown): boolean {
  return error instanceof AppError && String(error.detail['kafkaError']).endsWith('_AUTHORIZATION_FAILED')
}

function errorDetails(error: unknown): Record<string, string> {
  if (!(error instanceof AppError)) return error instanceof Error ? { error: error.message } : {}
  const detailEntries = Object.entries(error.detail).map(([name, value]) => [name, String(value)] as const)
  return { code: error.code, ...Object.fromEntries(detailEntries) }
}

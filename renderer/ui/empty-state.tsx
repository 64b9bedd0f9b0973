import { type ReactNode, useState } from 'react'
import { Button } from './button.tsx'
import './empty-state.css'

export interface EmptyStateProps {
  /** States what is missing, for example `No topics`. */
  readonly title: string
  /** Explains what this area shows when it is not empty. */
  readonly children?: ReactNode
  /** A button or link for the next step. */
  readonly action?: ReactNode
}

export function EmptyState({ title, children, action }: EmptyStateProps) {
  return (
    <div className="empty-state">
      <p className="empty-title">{title}</p>
      {children !== undefined && <div className="empty-text">{children}</div>}
      {action !== undefined && <div className="empty-action">{action}</div>}
    </div>
  )
}

export interface ErrorStateProps {
  readonly title: string
  /** Describes the problem, its effect, and what the user can do. */
  readonly message: string
  readonly onRetry?: (() => void) | undefined
  readonly isRetrying?: boolean
  /** Error codes and names, collapsed by default. */
  readonly details?: Readonly<Record<string, string>> | undefined
  /** Further actions. */
  readonly children?: ReactNode
}

export function ErrorState({
  title,
  message,
  onRetry,
  isRetrying = false,
  details,
  children,
}: ErrorStateProps) {
  const [areDetailsOpen, setAreDetailsOpen] = useState(false)
  const detailEntries = Object.entries(details ?? {})
  return (
    <div className="empty-state error-state" role="alert" data-code={details?.['code']}>
      <p className="empty-title">{title}</p>
      <p className="empty-text">{message}</p>
      <div className="empty-action row">
        {onRetry !== undefined && (
          <Button isBusy={isRetrying} onClick={onRetry}>
            Retry
          </Button>
        )}
        {children}
        {detailEntries.length > 0 && (
          <Button
            variant="quiet"
            aria-expanded={areDetailsOpen}
            onClick={() => setAreDetailsOpen(!areDetailsOpen)}
          >
            {areDetailsOpen ? 'Hide details' : 'Details'}
          </Button>
        )}
      </div>
      {areDetailsOpen && (
        <dl className="error-details mono">
          {detailEntries.map(([name, value]) => (
            <div key={name}>
              <dt>{name}</dt>
              <dd>{value}</dd>
            </div>
          ))}
        </dl>
      )}
    </div>
  )
}

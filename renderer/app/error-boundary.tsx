import { Component, type ReactNode } from 'react'
import { LoadFailure } from '../domain/requests/describe-error.tsx'
import { Page } from '../ui/layout/page.tsx'

/** Shows an error in place of a page that failed to render. The rest of the window keeps working. */
export function ErrorBoundaryPage({
  error,
  reset,
}: {
  readonly error: unknown
  readonly reset?: () => void
}) {
  return (
    <Page title="This page failed to render">
      <LoadFailure
        what="This page"
        error={error}
        onRetry={() => (reset === undefined ? location.reload() : reset())}
      />
    </Page>
  )
}

/** Catches render errors outside of pages. */
export class ErrorBoundary extends Component<{ readonly children: ReactNode }, { readonly error: unknown }> {
  override state: { readonly error: unknown } = { error: null }

  static getDerivedStateFromError(error: unknown): { readonly error: unknown } {
    return { error }
  }

  override render(): ReactNode {
    if (this.state.error === null) return this.props.children
    return <ErrorBoundaryPage error={this.state.error} />
  }
}

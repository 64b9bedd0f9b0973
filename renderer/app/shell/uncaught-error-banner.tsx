import { useWindowEvent } from '@mantine/hooks'
import { useState } from 'react'
import { Button } from '../../ui/button.tsx'
import { Notice } from '../../ui/notice.tsx'

/** The browser and Monaco report cancelled work with these errors. */
const CANCELLATIONS: ReadonlySet<string> = new Set(['AbortError', 'Canceled'])

/** Reports an error that no code has handled. Errors during rendering go to `error-boundary.tsx` instead. */
export function UncaughtErrorBanner() {
  const [message, setMessage] = useState<string | null>(null)
  const report = (error: unknown) => {
    if (error instanceof Error && !CANCELLATIONS.has(error.name)) setMessage(error.message)
  }
  useWindowEvent('error', (event) => report(event.error))
  useWindowEvent('unhandledrejection', (event) => report(event.reason))
  if (message === null) return null
  return (
    <Notice tone="bad" role="alert" onDismiss={() => setMessage(null)}>
      <span className="fill">
        <strong>An unexpected error occurred on this page.</strong> Reloading keeps your tabs and drafts.{' '}
        {message}
      </span>
      <Button isSmall onClick={() => location.reload()}>
        Reload
      </Button>
    </Notice>
  )
}

/**
 * Notices about partitions and batches that a scan could not read. Without them, an incomplete result would look
 * complete.
 */
import { useState } from 'react'
import { errorMessage, useIsOutageError } from '../../domain/describe-error.tsx'
import { formatPartitions } from '../../domain/partition-picker-text.ts'
import { Button } from '../../ui/button.tsx'
import { failedPartitions, type ScanModel, skippedBatches } from './scan/scan-model.ts'
import { failedText, skippedText } from './scan/scan-text.ts'
import type { Scan } from './scan/use-scan.ts'

export interface ScanNotesProps {
  readonly scan: Scan
  readonly partitionCount: number
  readonly onRetry: () => void
}

export function ScanNotes({ scan, partitionCount, onRetry }: ScanNotesProps) {
  const { model, state, error } = scan
  const hasRows = model.rows.length > 0 || scan.staleRows.length > 0
  const hasBanner = useIsOutageError(error)
  return (
    <>
      {state === 'failed' && !hasBanner && hasRows && error !== null && error.code !== 'invalid-input' && (
        <div className="scan-note scan-note--bad" role="alert">
          <span className="fill">Reading stopped. {errorMessage(error)}</span>
          <Button isSmall onClick={onRetry}>
            Try again
          </Button>
        </div>
      )}
      <SkippedNote model={model} />
      <FailedPartitions
        model={model}
        partitionCount={partitionCount}
        onRetry={state === 'running' ? null : onRetry}
      />
    </>
  )
}

/** The skipped batches and the reason. */
function SkippedNote({ model }: { readonly model: ScanModel }) {
  const skipped = skippedBatches(model)
  if (skipped.length === 0) return null
  return (
    <div className="scan-note scan-note--bad" role="alert">
      <span className="fill">{skippedText(skipped)}</span>
    </div>
  )
}

/** The partitions that could not be read, and the reason. */
function FailedPartitions({
  model,
  partitionCount,
  onRetry,
}: {
  readonly model: ScanModel
  readonly partitionCount: number
  readonly onRetry: (() => void) | null
}) {
  const [isOpen, setOpen] = useState(false)
  const failed = failedPartitions(model)
  if (failed.length === 0) return null
  const reasons = Map.groupBy(failed, ({ error }) => error)
  const words = failedText(failed, partitionCount)
  const hasMore = reasons.size > 1 || words.includes(' more.')
  return (
    <div className="scan-note scan-note--bad" role="alert">
      <div className="fill">
        {words}
        {isOpen &&
          hasMore &&
          [...reasons].map(([reason, group]) => (
            <p key={reason} className="scan-failed">
              {formatPartitions(group.map(({ partition }) => partition))}
              {reasons.size > 1 && `: ${reason}`}
            </p>
          ))}
      </div>
      {hasMore && (
        <Button isSmall variant="quiet" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {isOpen ? 'Show less' : 'Show all'}
        </Button>
      )}
      {onRetry !== null && (
        <Button isSmall onClick={onRetry}>
          Try again
        </Button>
      )}
    </div>
  )
}

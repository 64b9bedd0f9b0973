/**
 * Notes that report the partitions and batches that a scan could not read. Without these notes, an incomplete result
 * would look complete.
 */

import { useState } from 'react'
import { formatInteger, plural } from '#broker/data'
import { describeUnreadableTime } from '#logic/filter/time-value'
import { DEAD_LETTER_TOPIC_PATTERN } from '#logic/health/workload-problems'
import { formatPartitions } from '#logic/records/partition-text'
import { countTailOffsets, describeUnreadTail } from '#logic/records/range'
import { namesTopics } from '#logic/records/scan-topics'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { errorMessage, useIsOutageError } from '../../domain/requests/describe-error.tsx'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Button } from '../../ui/button.tsx'
import { Notice } from '../../ui/notice.tsx'
import { failedPartitions, getSkippedPartitions, type ScanModel } from './scan/scan-model.ts'
import { abbreviatePartitions, failedPartitionsText, skippedBatchesText } from './scan/scan-text.ts'
import type { Scan } from './scan/use-scan.ts'
import { FailedTopicsNote } from './several-topics.tsx'

export interface ScanNotesProps {
  readonly scan: Scan
  readonly partitionCount: number
  readonly onRetry: () => void
}

export function ScanNotes({ scan, partitionCount, onRetry }: ScanNotesProps) {
  const { model, state, error } = scan
  const hasRows = model.rows.length > 0 || scan.staleRows.length > 0
  const FailureNote = namesTopics(scan.input) ? FailedTopicsNote : FailedPartitionsNote
  // A live tail waits without a limit, so it shows its partitions as failures, with their cause.
  const isFailingTail = scan.input?.from.type === 'live' && failedPartitions(model).length > 0
  const isWaiting = state === 'running' && model.waitingFor !== undefined && !isFailingTail
  const wasWaiting =
    (state === 'paused' || state === 'ended') &&
    model.waitingFor !== undefined &&
    failedPartitions(model).length === 0
  const hasOutageBanner = useIsOutageError(error)
  return (
    <>
      {state === 'failed' &&
        !hasOutageBanner &&
        hasRows &&
        error !== null &&
        error.code !== 'invalid-input' && (
          <Notice tone="bad" role="alert">
            <span className="fill">Reading stopped. {errorMessage(error)}</span>
            <Button isSmall onClick={onRetry}>
              Try again
            </Button>
          </Notice>
        )}
      {isWaiting && (
        <Notice tone="neutral" role="status">
          {model.waitingFor}
        </Notice>
      )}
      {wasWaiting && (
        <Notice tone="notice" role="status">
          Loupe was waiting for a broker or the schema registry, so some partitions were not read as far as
          the others.
        </Notice>
      )}
      <UndecodedNote scan={scan} onRetry={onRetry} />
      {model.unreadableTime !== undefined && (
        <Notice tone="neutral" role="status">
          {describeUnreadableTime(model.unreadableTime)}
        </Notice>
      )}
      <SkippedBatchesNote model={model} />
      {/* The note above names the partitions that a running scan still tries. */}
      {!isWaiting && (
        <FailureNote
          model={model}
          partitionCount={partitionCount}
          onRetry={state === 'running' ? null : onRetry}
        />
      )}
    </>
  )
}

/** Stands above the table if records of the time range can lie in a part of the log that was not read. */
export function UnreadTailNote({ scan, onReadAll }: { readonly scan: Scan; readonly onReadAll: () => void }) {
  const offsetCount = countTailOffsets(scan.model.rest)
  if (offsetCount === 0 || scan.state === 'running') return null
  return (
    <Notice tone="neutral" role="status">
      <span className="fill">{describeUnreadTail(offsetCount)}</span>
      <Button isSmall onClick={onReadAll}>
        Read to the end
      </Button>
    </Notice>
  )
}

/** Reports the records whose key or value could not be decoded. A filter cannot find their fields. */
function UndecodedNote({ scan: { model, state, input }, onRetry }: Pick<ScanNotesProps, 'scan' | 'onRetry'>) {
  if (model.undecoded === null) return null
  const { count, reason } = model.undecoded
  const isFiltered = input !== null && (input.filters.length > 0 || input.predicate !== '')
  return (
    <Notice tone={isFiltered ? 'bad' : 'neutral'} role={isFiltered ? 'alert' : 'status'}>
      <span className="fill">
        {formatInteger(count)} of {plural(model.scannedRecords, 'record')} could not be decoded
        {isFiltered && ', so matches may be missing'}. {reason}
      </span>
      {state !== 'running' && (
        <Button isSmall onClick={onRetry}>
          Try again
        </Button>
      )}
    </Notice>
  )
}

/** Reports the record batches that the scan skipped, and why. */
function SkippedBatchesNote({ model }: { readonly model: ScanModel }) {
  const skippedBatchList = getSkippedPartitions(model)
  return [...Map.groupBy(skippedBatchList, ({ topic }) => topic)].map(([topic, skipped]) => (
    <Notice key={topic ?? ''} tone="bad" role="alert">
      <span className="fill">
        {topic && `${topic}: `}
        {skippedBatchesText(skipped)}
      </span>
    </Notice>
  ))
}

/** Reports the partitions that could not be read, and why. */
function FailedPartitionsNote({
  model,
  partitionCount,
  onRetry,
}: {
  readonly model: ScanModel
  readonly partitionCount: number
  readonly onRetry: (() => void) | null
}) {
  const [isOpen, setOpen] = useState(false)
  const partitionsWithErrors = failedPartitions(model)
  if (partitionsWithErrors.length === 0) return null
  const partitionsByError = Map.groupBy(partitionsWithErrors, ({ error }) => error)
  const summaryText = failedPartitionsText(partitionsWithErrors, partitionCount)
  const failedIndexes = partitionsWithErrors.map(({ partition }) => partition)
  const hasDetails =
    partitionsByError.size > 1 || abbreviatePartitions(failedIndexes) !== formatPartitions(failedIndexes)
  return (
    <Notice tone="bad" role="alert">
      <div className="fill">
        {summaryText}
        {isOpen &&
          hasDetails &&
          [...partitionsByError].map(([reason, partitions]) => (
            <p key={reason} className="scan-failed">
              {formatPartitions(partitions.map(({ partition }) => partition))}
              {partitionsByError.size > 1 && `: ${reason}`}
            </p>
          ))}
      </div>
      {hasDetails && (
        <Button isSmall variant="quiet" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {isOpen ? 'Show less' : 'Show all'}
        </Button>
      )}
      {onRetry !== null && (
        <Button isSmall onClick={onRetry}>
          Try again
        </Button>
      )}
    </Notice>
  )
}

/** Says that a live tail lacks its oldest records, or has jumped over some. */
export function LiveGapNote({ scan: { model } }: { readonly scan: Scan }) {
  const { omittedLiveCount, skippedLiveCount } = model
  if (!omittedLiveCount && !skippedLiveCount) return null
  const sentences = [
    skippedLiveCount &&
      `Records arrive faster than Loupe can read them, so Live has skipped up to ${plural(skippedLiveCount, 'record')} to keep up.`,
    omittedLiveCount &&
      `Up to ${plural(omittedLiveCount, 'older record')} received since Live started are not listed.`,
    'Turn Live off to search them.',
  ]
  return (
    <Notice tone="neutral" role="note">
      {sentences.filter(Boolean).join(' ')}
    </Notice>
  )
}

/** Offers the page of dead letters on a topic that is named like theirs. */
export function DeadLettersNote({ topic }: { readonly topic: string }) {
  const connectionId = useConnectionId()
  if (!DEAD_LETTER_TOPIC_PATTERN.test(topic)) return null
  return (
    <Notice tone="neutral">
      <span>This looks like a dead letter topic.</span>
      <PageLink to={routes.deadLetters(connectionId, topic)}>Show them by cause, and send them back</PageLink>
    </Notice>
  )
}

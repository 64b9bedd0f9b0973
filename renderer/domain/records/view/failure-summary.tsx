import type { ReactNode } from 'react'
import type { RecordDetail } from '#contract/kafka/messages'
import {
  isStackTraceHeader,
  type RootCause,
  readRootCause,
  shortenClassName,
} from '#logic/records/stack-trace'
import { MarkedText, NO_MARKS } from './marked-text.tsx'

/** The stack trace below has the rest of a longer message. */
const MAX_MESSAGE_CHARACTERS = 1_000

/** Says why a dead letter failed. Shows nothing for a record without a stack trace, unless there is a `fallback`. */
export function FailureSummary({
  record,
  fallback = null,
  children,
}: {
  readonly record: RecordDetail
  readonly fallback?: RootCause | null
  readonly children?: ReactNode
}) {
  const trace = record.headers.findLast(({ key }) => isStackTraceHeader(key))?.value.text
  const cause = readRootCause(trace ?? '') ?? fallback
  if (cause === null) return null
  return (
    <section className="record-failure" aria-label="Root cause">
      <div className="row">
        <b className="fill" title={cause.name}>
          {shortenClassName(cause.name)}
        </b>
        {children}
      </div>
      <div className="json-tree-scalar">
        <MarkedText text={cause.message.slice(0, MAX_MESSAGE_CHARACTERS)} marks={NO_MARKS} />
        {cause.message.length > MAX_MESSAGE_CHARACTERS && '…'}
      </div>
    </section>
  )
}

import { useMemo } from 'react'
import { plural } from '#contract/logic/text/format-number'
import type { RecordDetail } from '#contract/messages'
import { Dialog, DialogProblem } from '../../ui/dialog.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import { errorMessage } from '../requests/describe-error.tsx'
import { Timestamp } from '../values/values.tsx'
import { findRecordDifferences } from './record-differences.ts'
import { formatLocation, type RecordLocation, useRecord } from './use-record.ts'
import './compare-dialog.css'
import { PlainTable } from '../../ui/plain-table.tsx'

const MAX_ROWS = 500
const MAX_CELL_CHARACTERS = 1_000
/** Number of equal characters that are shown before the first difference of two long texts. */
const CONTEXT_CHARACTERS = 100

export interface CompareDialogProps {
  readonly before: RecordLocation
  readonly after: RecordLocation
  readonly onClose: () => void
}

/** Shows the fields and headers in which two records differ. */
export function CompareDialog({ before, after, onClose }: CompareDialogProps) {
  const [beforeQuery, afterQuery] = [useRecord(before), useRecord(after)]
  const error = beforeQuery.error ?? afterQuery.error
  return (
    <Dialog isOpen isTextOnly title="Compare records" width={920} onClose={onClose}>
      {error !== null ? (
        <DialogProblem>{errorMessage(error)}</DialogProblem>
      ) : beforeQuery.data === undefined || afterQuery.data === undefined ? (
        <Skeleton />
      ) : (
        <Comparison before={beforeQuery.data} after={afterQuery.data} />
      )}
    </Dialog>
  )
}

function Comparison({ before, after }: { readonly before: RecordDetail; readonly after: RecordDetail }) {
  const differences = useMemo(() => findRecordDifferences(before, after), [before, after])
  const isPartial = [before, after].some(
    ({ value, omittedHeaderCount }) => value.isPartial === true || omittedHeaderCount !== undefined,
  )
  return (
    <>
      <PlainTable className="comparison">
        <thead>
          <tr>
            <th scope="col">{plural(differences.length, 'difference')}</th>
            {[before, after].map((record, index) => (
              <th scope="col" key={index}>
                <div className="mono">{formatLocation(record)}</div>
                <span className="muted">
                  <Timestamp ms={record.timestampMs} form="full" />
                </span>
              </th>
            ))}
          </tr>
        </thead>
        <tbody className="mono">
          {differences.slice(0, MAX_ROWS).map((difference, index) => (
            <tr key={index}>
              <th scope="row" className="json-key">
                {difference.name}
              </th>
              <Cell side="before" text={difference.before} otherText={difference.after} />
              <Cell side="after" text={difference.after} otherText={difference.before} />
            </tr>
          ))}
        </tbody>
      </PlainTable>
      {differences.length === 0 && !isPartial && <p>The keys, values and headers are equal.</p>}
      {differences.length > MAX_ROWS && <p role="note">Only the first {MAX_ROWS} differences are shown.</p>}
      {isPartial && <p role="note">A record is very large, so only its beginning was compared.</p>}
    </>
  )
}

function Cell(props: {
  readonly side: 'before' | 'after'
  readonly text: string | null
  readonly otherText: string | null
}) {
  const { side, text, otherText } = props
  if (text === null) return <td className="payload-word">missing</td>
  let start = 0
  if (otherText !== null && Math.max(text.length, otherText.length) > MAX_CELL_CHARACTERS) {
    while (start < text.length && text[start] === otherText[start]) start += 1
    start = Math.max(0, start - CONTEXT_CHARACTERS)
  }
  const end = start + MAX_CELL_CHARACTERS
  return (
    <td data-side={side}>
      {start > 0 && '…'}
      {text.slice(start, end)}
      {text.length > end && '…'}
    </td>
  )
}

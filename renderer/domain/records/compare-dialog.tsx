import { Fragment, useMemo } from 'react'
import { plural } from '#broker/data'
import type { RecordDetail } from '#contract/kafka/messages'
import { Dialog, DialogProblem } from '../../ui/dialog.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import { errorMessage } from '../requests/describe-error.tsx'
import { Timestamp } from '../values/values.tsx'
import { findRecordDifferences } from './record-differences.ts'
import { formatLocation, type RecordLocation, useRecord } from './use-record.ts'
import { ChangeTable } from './view/record-change.tsx'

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
    <Dialog
      name="records/compare-records"
      isOpen
      isTextOnly
      title="Compare records"
      width={920}
      onClose={onClose}
    >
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
      <ChangeTable
        changes={differences}
        headings={[
          plural(differences.length, 'difference'),
          ...[before, after].map((record, index) => (
            <Fragment key={index}>
              <div className="mono">{formatLocation(record)}</div>
              <Timestamp ms={record.timestampMs} form="full" />
            </Fragment>
          )),
        ]}
      />
      {differences.length === 0 && !isPartial && <p>The keys, values and headers are equal.</p>}
      {isPartial && <p role="note">A record is very large, so only its beginning was compared.</p>}
    </>
  )
}

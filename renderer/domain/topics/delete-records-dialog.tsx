import { useQuery } from '@tanstack/react-query'
import { plural } from '#broker/data'
import type { ClusterChange } from '#contract/kafka/changes'
import { toStagedChange } from '#logic/changes/change-batches'
import { useClient } from '../../bridge/client-context.tsx'
import { ChangeDialog } from '../changes/change-dialog.tsx'
import { useConnection } from '../connection/connection-context.tsx'
import { refreshMessages } from '../records/refresh-messages.ts'
import { errorMessage } from '../requests/describe-error.tsx'

export type RecordDeletion = Omit<Extract<ClusterChange, { type: 'deleteRecords' }>, 'type'>

export interface DeleteRecordsDialogProps {
  /** One part of a topic, or several whole topics. */
  readonly deletions: readonly RecordDeletion[]
  readonly onClose: () => void
}

/** Shows how many records would go, and applies or stages their deletion. It leaves out the topics that Kafka would refuse. */
export function DeleteRecordsDialog({ deletions, onClose }: DeleteRecordsDialogProps) {
  const client = useClient()
  const { id: connectionId, name: connectionName } = useConnection()
  const changes = deletions.map((deletion) => ({ ...deletion, type: 'deleteRecords' as const }))
  const { data: previews, error } = useQuery({
    // The key is outside that of the connection, because a refresh of the page must not bind the dialog anew.
    queryKey: ['record-deletions', connectionId, changes],
    queryFn: ({ signal }) => client.changes.preview({ connectionId, changes }, { signal }),
    refetchOnWindowFocus: false,
    retry: false,
    gcTime: 0,
  })
  // The user need not wait for the count, because the back end checks each change again.
  const readyChanges = changes.flatMap((change, index) =>
    previews?.[index]?.problem ? [] : toStagedChange(change, previews?.[index]?.identity),
  )
  const { partition = null, beforeOffset = null } = deletions[0] ?? {}
  const title = beforeOffset === null ? 'Delete all records' : 'Delete records'
  return (
    <ChangeDialog
      name="topics/delete-records"
      title={title}
      confirmLabel={title}
      changes={readyChanges}
      problem={readyChanges.length === 0 ? 'No records can be deleted.' : null}
      onClose={onClose}
      onDone={(result) => {
        if (result === 'applied') for (const { topic } of deletions) refreshMessages(connectionId, topic)
      }}
    >
      <p className="secondary">
        {beforeOffset === null ? 'All records' : `The records up to and including offset ${beforeOffset - 1}`}
        {partition !== null && ` in partition ${partition}`} will be permanently deleted from{' '}
        <strong>{connectionName}</strong>
        {beforeOffset === null
          ? ', including records that arrive before the deletion'
          : ', including records that a filter hides'}
        . Offsets are not reset: consumers continue after the deleted records.
      </p>
      <ul className="plan" aria-label="Records to delete" tabIndex={0}>
        {deletions.map(({ topic }, index) => {
          const preview = previews?.[index]
          return (
            <li key={topic}>
              <span className="mono fill plan-name">{topic}</span>
              {/* Transaction markers and compaction leave offsets without a record. */}
              {preview?.problem === null && (
                <span>
                  {preview.before === '0'
                    ? 'no records'
                    : `up to ${plural(Number(preview.before), 'record')}`}
                </span>
              )}
              {preview === undefined && error === null && <span className="muted">Counting…</span>}
              <span className="plan-use">
                {preview?.problem ? `Left out. ${preview.problem}` : preview?.use}
              </span>
            </li>
          )
        })}
      </ul>
      {error !== null && <p role="alert">{errorMessage(error)}</p>}
    </ChangeDialog>
  )
}

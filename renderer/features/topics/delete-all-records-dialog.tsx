import { useState } from 'react'
import { plural } from '#contract/logic/format-number'
import { useMissingPermissions } from '../../domain/access/use-missing-permissions.ts'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { useDeleteAllRecords } from './queries.ts'

export interface DeleteAllRecordsDialogProps {
  readonly name: string
  readonly topicId: string | null
  readonly partitionCount: number
  readonly onClose: () => void
}

export function DeleteAllRecordsDialog({
  name,
  topicId,
  partitionCount,
  onClose,
}: DeleteAllRecordsDialogProps) {
  const deleteRecordsMutation = useDeleteAllRecords()
  const [partialFailure, setPartialFailure] = useState<string | null>(null)
  const refusal = useMissingPermissions([{ operation: 'Delete', topic: name }])
  return (
    <ConfirmDialog
      title="Delete all records"
      confirmLabel="Delete all records"
      isDanger
      nameToType={name}
      isBusy={deleteRecordsMutation.isPending}
      problem={
        deleteRecordsMutation.isError
          ? errorMessage(deleteRecordsMutation.error)
          : (partialFailure ?? refusal)
      }
      onCancel={onClose}
      onConfirm={(confirmation) =>
        deleteRecordsMutation.mutate(
          { name, topicId, partitionCount, confirmation },
          {
            onSuccess: (results) => {
              const failedPartitions = results.filter(({ error }) => error !== null)
              if (failedPartitions.length === 0) return onClose()
              const errorList = failedPartitions
                .map(({ partition, error }) => `partition ${partition}: ${error}`)
                .join('; ')
              setPartialFailure(
                `Could not delete the records of ${plural(failedPartitions.length, 'partition')}: ${errorList}`,
              )
            },
          },
        )
      }
    >
      <p className="secondary">
        Every record in the {plural(partitionCount, 'partition')} of <span className="mono">{name}</span> will
        be deleted permanently. The topic and its configuration are kept. Offsets are not reset: consumers
        continue from the end offset.
      </p>
    </ConfirmDialog>
  )
}

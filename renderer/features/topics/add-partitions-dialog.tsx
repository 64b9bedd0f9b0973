import { useState } from 'react'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { StageButton } from '../../domain/changes/stage-button.tsx'
import { useApplyChanges } from '../../domain/changes/use-apply-changes.ts'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { plural } from '../../lib/format-number.ts'
import { Dialog, DialogFooter, DialogProblem } from '../../ui/dialog.tsx'
import { NumberField } from '../../ui/text-field.tsx'

export interface AddPartitionsDialogProps {
  readonly name: string
  readonly partitionCount: number
  readonly onClose: () => void
}

export function AddPartitionsDialog({ name, partitionCount, onClose }: AddPartitionsDialogProps) {
  const [newPartitionCount, setNewPartitionCount] = useState<number | null>(partitionCount + 1)
  const [problem, setProblem] = useState<string | null>(null)
  const addMutation = useApplyChanges()
  const { confirm } = useGuardedAction()
  const submit = async () => {
    if (newPartitionCount === null || newPartitionCount <= partitionCount) {
      setProblem(`Enter a number greater than ${partitionCount}. Partitions cannot be removed.`)
      return
    }
    const confirmation = await confirm({
      title: 'Add partitions',
      description: `Loupe will expand ${name} from ${partitionCount} to ${plural(newPartitionCount, 'partition')}.`,
      confirmLabel: 'Add partitions',
      objectName: name,
    })
    if (confirmation !== null) {
      const change = { type: 'addPartitions', topic: name, partitionCount: newPartitionCount } as const
      addMutation.mutate({ changes: [change], ...confirmation }, { onSuccess: onClose })
    }
  }
  return (
    <Dialog
      isOpen
      title="Add partitions"
      width={420}
      onClose={onClose}
      onSubmit={() => void submit()}
      result={addMutation.isError && <DialogProblem>{errorMessage(addMutation.error)}</DialogProblem>}
      footer={
        <DialogFooter
          confirmLabel="Add partitions"
          isBusy={addMutation.isPending}
          onCancel={onClose}
          aside={
            <StageButton
              changes={[{ type: 'addPartitions', topic: name, partitionCount: newPartitionCount ?? 0 }]}
              disabledReason={
                newPartitionCount === null || newPartitionCount <= partitionCount
                  ? `Enter a number greater than ${partitionCount}`
                  : null
              }
              onStaged={onClose}
            />
          }
        />
      }
    >
      <p className="secondary">
        <span className="mono">{name}</span> has {plural(partitionCount, 'partition')}. After this change,
        most keys map to a different partition. Kafka guarantees the order of records only within a partition.
        Partitions cannot be removed later.
      </p>
      <NumberField
        label="Partitions in total"
        value={newPartitionCount}
        onChange={(value) => {
          setNewPartitionCount(value)
          setProblem(null)
        }}
        min={partitionCount + 1}
        max={10_000}
        error={problem}
        autoFocus
        width={160}
      />
    </Dialog>
  )
}

import { useState } from 'react'
import { errorMessage } from '../../domain/describe-error.tsx'
import { useGuardedAction } from '../../domain/guarded-action.tsx'
import { StageButton } from '../../domain/stage-button.tsx'
import { useApplyChanges } from '../../domain/use-apply-changes.ts'
import { plural } from '../../lib/format-number.ts'
import { Dialog, DialogFooter, DialogProblem } from '../../ui/dialog.tsx'
import { NumberField } from '../../ui/text-field.tsx'

export interface AddPartitionsDialogProps {
  readonly name: string
  readonly partitionCount: number
  readonly onClose: () => void
}

export function AddPartitionsDialog({ name, partitionCount, onClose }: AddPartitionsDialogProps) {
  const [count, setCount] = useState<number | null>(partitionCount + 1)
  const [problem, setProblem] = useState<string | null>(null)
  const add = useApplyChanges()
  const { confirm } = useGuardedAction()
  const submit = async () => {
    if (count === null || count <= partitionCount) {
      setProblem(`Enter more than ${partitionCount}. Partitions cannot be removed.`)
      return
    }
    const answer = await confirm({
      title: 'Add partitions',
      description: `${name} goes from ${partitionCount} to ${plural(count, 'partition')}.`,
      confirmLabel: 'Add partitions',
      objectName: name,
    })
    if (answer !== null) {
      const change = { type: 'addPartitions', topic: name, partitionCount: count } as const
      add.mutate({ changes: [change], ...answer }, { onSuccess: onClose })
    }
  }
  return (
    <Dialog
      isOpen
      title="Add partitions"
      width={420}
      onClose={onClose}
      onSubmit={() => void submit()}
      result={add.isError && <DialogProblem>{errorMessage(add.error)}</DialogProblem>}
      footer={
        <DialogFooter
          confirmLabel="Add partitions"
          isBusy={add.isPending}
          onCancel={onClose}
          aside={
            <StageButton
              changes={[{ type: 'addPartitions', topic: name, partitionCount: count ?? 0 }]}
              disabledReason={
                count === null || count <= partitionCount ? `Enter more than ${partitionCount}` : null
              }
              onStaged={onClose}
            />
          }
        />
      }
    >
      <p className="secondary">
        <span className="mono">{name}</span> has {plural(partitionCount, 'partition')}. Keys are spread over
        all partitions, so most keys will move to another partition. The order of records is only guaranteed
        within a partition. Partitions cannot be removed later.
      </p>
      <NumberField
        label="Partitions in total"
        value={count}
        onChange={(value) => {
          setCount(value)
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

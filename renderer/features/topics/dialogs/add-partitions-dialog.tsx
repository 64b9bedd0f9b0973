import { useState } from 'react'
import { plural } from '#broker/data'
import { ChangeDialog } from '../../../domain/changes/change-dialog.tsx'
import { NumberField } from '../../../ui/fields/number-field.tsx'

export interface AddPartitionsDialogProps {
  readonly name: string
  readonly partitionCount: number
  readonly onClose: () => void
}

export function AddPartitionsDialog({ name, partitionCount, onClose }: AddPartitionsDialogProps) {
  const [newPartitionCount, setNewPartitionCount] = useState<number | null>(partitionCount + 1)
  const isValid = newPartitionCount !== null && newPartitionCount > partitionCount
  return (
    <ChangeDialog
      name="topics/add-partitions"
      title="Add partitions"
      confirmLabel="Add partitions"
      changes={isValid ? [{ type: 'addPartitions', topic: name, partitionCount: newPartitionCount }] : []}
      problem={
        isValid ? null : `Enter a number greater than ${partitionCount}. Partitions cannot be removed.`
      }
      onClose={onClose}
    >
      <p className="secondary">
        <span className="mono">{name}</span> has {plural(partitionCount, 'partition')}. After this change,
        most keys map to a different partition. Kafka guarantees the order of records only within a partition.
        Partitions cannot be removed later.
      </p>
      <NumberField
        label="Partitions in total"
        value={newPartitionCount}
        onChange={setNewPartitionCount}
        min={partitionCount + 1}
        max={10_000}
        autoFocus
        width={160}
      />
    </ChangeDialog>
  )
}

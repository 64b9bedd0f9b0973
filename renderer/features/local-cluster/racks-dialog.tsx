import { useState } from 'react'
import { MAX_RACK_DELAY_MS, Racks } from '#contract/kafka/local-cluster'
import { useAction } from '../../bridge/actions/use-action.ts'
import { mutationProps } from '../../domain/requests/describe-error.tsx'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { NumberField } from '../../ui/fields/number-field.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import type { ClusterDialogProps } from './cluster-dialog-props.ts'

/** Assigns racks to the brokers, and sets the delay between the racks. */
export function RacksDialog({ status, onClose }: ClusterDialogProps) {
  const { connectionId, settings } = status
  const [text, setText] = useState(settings.racks.join(', '))
  const [typedDelayMs, setTypedDelayMs] = useState<number | null>(status.rackDelayMs)
  const racks = text.split(/[\s,]+/).filter((rack) => rack !== '')
  const delayMs = racks.length === 0 ? 0 : (typedDelayMs ?? 0)
  const needsRestart = racks.join() !== settings.racks.join() || status.state === 'stopped'
  const racksProblem = Racks.safeParse(racks).error?.issues[0]?.message ?? null
  const delayProblem = findDelayProblem(delayMs, new Set(racks.slice(0, status.brokerCount)).size)
  const apply = useAction({
    run: async ({ client }) => {
      if (needsRestart) await client.localCluster.setRacks({ connectionId, racks })
      await client.localCluster.delayRacks({ connectionId, delayMs })
    },
    onSuccess: onClose,
  })
  return (
    <ConfirmDialog
      name="local-cluster/racks-and-delay"
      title="Racks and delay"
      confirmLabel={needsRestart ? 'Restart cluster' : 'Apply'}
      {...mutationProps(apply)}
      onCancel={onClose}
      onConfirm={() => {
        if (racksProblem === null && delayProblem === null) apply.mutate()
      }}
    >
      <TextField
        label="Racks"
        placeholder="east, west, north"
        help="The racks are assigned to the brokers in turn. The data is kept, and no replicas are moved."
        isData
        autoFocus
        value={text}
        onChange={setText}
        error={racksProblem}
      />
      <NumberField
        label="Delay between racks (ms)"
        help="Applies in each direction. Clients and the controller are not delayed."
        value={typedDelayMs}
        onChange={setTypedDelayMs}
        min={0}
        max={MAX_RACK_DELAY_MS}
        error={delayProblem}
      />
      <p className="secondary">
        A consumer with <span className="mono">client.rack</span> reads from an in-sync replica in that rack.
      </p>
    </ConfirmDialog>
  )
}

function findDelayProblem(delayMs: number, rackCount: number): string | null {
  if (delayMs < 0 || delayMs > MAX_RACK_DELAY_MS) return `Enter 0 to ${MAX_RACK_DELAY_MS}.`
  return delayMs > 0 && rackCount < 2 ? 'A delay needs brokers in at least two racks.' : null
}

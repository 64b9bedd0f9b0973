import type { LocalClusterStatus, PortChoice } from '#contract/kafka/local-cluster'
import { useAction } from '../../bridge/actions/use-action.ts'
import { Button } from '../../ui/button.tsx'
import { Notice } from '../../ui/notice.tsx'

/** Names the cluster that has the ports, and hands them over. Also says if the cluster runs on other ports than before. */
export function PortNotice({
  status,
  isNamed = false,
}: {
  readonly status: LocalClusterStatus
  /** True on pages that do not show the state of the cluster. */
  readonly isNamed?: boolean
}) {
  const { connectionId, portClash, portNotice } = status
  // The page shows an error from the status.
  const start = useAction({
    run: ({ client }, onPortClash: PortChoice) => client.localCluster.start({ connectionId, onPortClash }),
  })
  if (portClash === undefined)
    return portNotice === undefined ? null : <Notice role="status">{portNotice}</Notice>
  const { message, owners, canMove } = portClash
  const button = (choice: PortChoice, label: string) => (
    <Button
      isSmall
      isBusy={start.isPending && start.variables === choice}
      onClick={() => start.mutate(choice)}
    >
      {label}
    </Button>
  )
  return (
    <Notice tone={status.state === 'failed' ? 'bad' : 'notice'} role="alert">
      <span className="fill">
        {isNamed && <strong>{status.settings.name} is not running. </strong>}
        {message}
        {isNamed && ' The pages show old data.'}
      </span>
      {canMove && button('move', 'Start on other ports')}
      {owners.every((owner) => owner.connectionId !== null) &&
        button(
          'take',
          owners.length > 1 ? 'Stop them, and start this cluster' : 'Stop it, and start this cluster',
        )}
    </Notice>
  )
}

import { useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { useAction } from '../../bridge/actions/use-action.ts'
import { connectionKey } from '../../bridge/contract-requests.ts'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { mutationProps } from '../../domain/requests/describe-error.tsx'
import { Button } from '../../ui/button.tsx'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { useConnectCluster } from './connect-cluster.ts'

/** Turns the worker on or off that this machine runs for a connection. */
export function OwnWorkerButton({ isOn }: { readonly isOn: boolean }) {
  const queries = useQueryClient()
  const { connectionId } = useConnectCluster()
  const { readOnlyReason } = useGuardedAction()
  const [isAsking, setIsAsking] = useState(false)
  const change = useAction({
    run: ({ client }) => client.javaPlugins.setOwnWorker({ connectionId, isOn: !isOn }),
    onSuccess: () => queries.resetQueries({ queryKey: [...connectionKey(connectionId), 'connect'] }),
  })
  const label = isOn ? 'Turn the worker off' : 'Run connectors on this machine'
  return (
    <>
      <Button disabledReason={readOnlyReason} onClick={() => setIsAsking(true)}>
        {label}
      </Button>
      {isAsking && (
        <ConfirmDialog
          name="connect/own-worker"
          title={label}
          confirmLabel={isOn ? 'Turn off' : 'Turn on'}
          {...mutationProps(change)}
          onCancel={() => setIsAsking(false)}
          onConfirm={() => change.mutate()}
        >
          {isOn
            ? 'Its connectors stop. They continue at their offsets when you turn it on again.'
            : 'Built-in and Java connectors then run while Loupe is open, with the login of this connection. The first connector creates three topics named loupe-connect-….'}
        </ConfirmDialog>
      )}
    </>
  )
}

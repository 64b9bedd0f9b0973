import { useState } from 'react'
import { Settings } from '#contract/app/settings'
import { LOOPBACK_HOST } from '../../domain/local-cluster/compose-snippet.ts'
import { useLocalCluster } from '../../domain/local-cluster/local-cluster-context.tsx'
import { mutationProps } from '../../domain/requests/describe-error.tsx'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { Switch, TextField } from '../../ui/fields/text-field.tsx'
import { Notice } from '../../ui/notice.tsx'
import { containerAccessOf } from './container-access.ts'
import { useClusterActions } from './queries.ts'

/** The address of Docker's default bridge on Linux. */
const DOCKER_BRIDGE_HOST = '172.17.0.1'

/** Opens and closes the listener for containers, after a confirmation. */
export function ContainerSwitch({ onOpened }: { readonly onOpened: () => void }) {
  const status = useLocalCluster()
  const access = status === undefined ? 'off' : containerAccessOf(status)
  const [wantsAccess, setWantsAccess] = useState<boolean | null>(null)
  const hint = status?.containers ? `Containers reach Kafka at ${status.containers.bootstrap}` : undefined
  return (
    <span className="cluster-demo" title={hint}>
      <Switch
        label="Reachable from containers"
        isChecked={access !== 'off'}
        onChange={(isChecked) => setWantsAccess(isChecked || access === 'required')}
      />
      {wantsAccess !== null && (
        <ContainerDialog
          isRequired={access === 'required'}
          wantsAccess={wantsAccess}
          onOpened={onOpened}
          onClose={() => setWantsAccess(null)}
        />
      )}
    </span>
  )
}

function ContainerDialog({
  isRequired,
  wantsAccess,
  onOpened,
  onClose,
}: {
  readonly isRequired: boolean
  readonly wantsAccess: boolean
  readonly onOpened: () => void
  readonly onClose: () => void
}) {
  const isSecured = useLocalCluster()?.settings.isSecured === true
  const { allowContainers } = useClusterActions()
  const [runtime, setRuntime] = useState<'desktop' | 'engine'>('desktop')
  const [address, setAddress] = useState(DOCKER_BRIDGE_HOST)
  const bindHost = runtime === 'desktop' ? LOOPBACK_HOST : address.trim()
  const isValid = Settings.shape.containerBindHost.safeParse(bindHost).success
  const onSuccess = () => {
    onClose()
    if (wantsAccess && !isRequired) onOpened()
  }
  const openTitle = isRequired ? 'Change the address for containers' : 'Let containers connect'
  return (
    <ConfirmDialog
      name="local-cluster/container"
      title={wantsAccess ? openTitle : 'Close the listener for containers'}
      confirmLabel="Restart cluster"
      {...mutationProps(allowContainers)}
      onCancel={onClose}
      onConfirm={() => isValid && allowContainers.mutate(wantsAccess ? bindHost : null, { onSuccess })}
    >
      {wantsAccess && (
        <>
          {isRequired ? (
            <p className="secondary">
              The listener for containers stays open, because the Compose file or a flag of{' '}
              <span className="mono">loupe cluster</span> requires it. You can change its address.
            </p>
          ) : (
            <p className="secondary">
              The brokers and the schema registry open a second port, which containers reach at{' '}
              <span className="mono">host.docker.internal</span>. Programs on this machine keep their
              addresses.
            </p>
          )}
          <Segmented
            label="Containers run in"
            value={runtime}
            onChange={setRuntime}
            options={[
              { value: 'desktop', label: 'Docker Desktop' },
              { value: 'engine', label: 'Docker Engine on Linux' },
            ]}
          />
          {runtime === 'desktop' ? (
            <p className="secondary">The new ports listen only on {LOOPBACK_HOST}.</p>
          ) : (
            <TextField
              label="Listen on"
              help="The address of Docker’s bridge. 0.0.0.0 listens on all networks of this machine."
              error={isValid ? null : `Enter an IPv4 address, such as ${DOCKER_BRIDGE_HOST}.`}
              value={address}
              onChange={setAddress}
              isData
            />
          )}
          {isValid && bindHost !== LOOPBACK_HOST && (
            <Notice role="status">
              Everyone who reaches {bindHost === '0.0.0.0' ? 'this machine' : bindHost}{' '}
              {isSecured ? 'can try to log in.' : 'can read, change and delete all data without a password.'}
            </Notice>
          )}
        </>
      )}
      <p className="secondary">The cluster restarts. Topics, records and offsets are preserved.</p>
    </ConfirmDialog>
  )
}

import { useState } from 'react'
import { useLocalCluster } from '../../domain/local-cluster/local-cluster-context.tsx'
import { mutationProps } from '../../domain/requests/describe-error.tsx'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { Switch } from '../../ui/fields/text-field.tsx'
import { useClusterActions } from './queries.ts'

/** Turns TLS, SASL and ACLs on and off, after a confirmation. */
export function SecuritySwitch({ onSecured }: { readonly onSecured: () => void }) {
  const isSecured = useLocalCluster()?.settings.isSecured === true
  const { secure } = useClusterActions()
  const [wantsSecurity, setWantsSecurity] = useState<boolean | null>(null)
  const close = () => {
    setWantsSecurity(null)
    secure.reset()
  }
  const onSuccess = () => {
    close()
    if (wantsSecurity === true) onSecured()
  }
  return (
    <span className="cluster-demo">
      <Switch label="Secure this cluster" isChecked={isSecured} onChange={setWantsSecurity} />
      {wantsSecurity !== null && (
        <ConfirmDialog
          name="local-cluster/security-switch"
          title={wantsSecurity ? 'Secure this cluster' : 'Turn off security'}
          confirmLabel="Restart cluster"
          {...mutationProps(secure)}
          onCancel={close}
          onConfirm={() => secure.mutate(wantsSecurity, { onSuccess })}
        >
          <p className="secondary">
            {wantsSecurity
              ? 'Clients will need TLS and a password (SASL_SSL), and the brokers will check ACLs. Loupe creates the certificates and the super user admin, and shows the settings for your clients.'
              : 'Clients will connect without TLS and without a password, and will be allowed to perform any operation. Users and ACLs apply again when you secure the cluster.'}
          </p>
          <p className="secondary">The cluster restarts. Topics, records and offsets are preserved.</p>
        </ConfirmDialog>
      )}
    </span>
  )
}

import { useState } from 'react'
import {
  KafkaVersion,
  type LocalClusterStatus,
  MAX_LOCAL_BROKERS,
  MAX_LOCAL_NAME_CHARACTERS,
  NewLocalCluster,
} from '#contract/kafka/local-cluster'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useConnections } from '../../domain/connection/connection-context.tsx'
import { mutationProps } from '../../domain/requests/describe-error.tsx'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { NumberField } from '../../ui/fields/number-field.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { Checkbox, TextField } from '../../ui/fields/text-field.tsx'

const VERSIONS = KafkaVersion.options.toReversed()

interface Draft {
  readonly name: string
  readonly brokerCount: number | null
  readonly kafkaVersion: KafkaVersion
  readonly port: number | null
  readonly isSecured: boolean
}

const NEW_CLUSTER: Draft = {
  name: '',
  brokerCount: 1,
  kafkaVersion: KafkaVersion.parse(VERSIONS[0]),
  port: null,
  isSecured: false,
}

/** Creates and starts a cluster or, with a `status`, changes the settings of that cluster. */
export function ClusterDialog({
  status,
  onClose,
}: {
  readonly status: LocalClusterStatus | null
  readonly onClose: () => void
}) {
  const { select } = useConnections()
  const [draft, setDraft] = useState<Draft>(
    status === null ? NEW_CLUSTER : { ...status.settings, port: status.settings.port || null },
  )
  const [invalidFields, setInvalidFields] = useState<readonly unknown[]>([])
  const change = (fields: Partial<Draft>) => {
    setDraft({ ...draft, ...fields })
    setInvalidFields(invalidFields.filter((field) => !Object.keys(fields).some((key) => key === field)))
  }
  const save = useAction({
    run: async ({ client }, { isSecured, port, ...settings }: NewLocalCluster) => {
      if (status !== null) {
        await client.localCluster.configure({
          connectionId: status.connectionId,
          ...settings,
          port: port ?? 0,
        })
        return
      }
      const { connectionId } = await client.localCluster.create({ ...settings, isSecured, port })
      select(connectionId)
      client.localCluster.start({ connectionId }).catch(() => {}) // the page shows the error from the status
    },
    onSuccess: onClose,
  })
  const submit = () => {
    const { data, error } = NewLocalCluster.safeParse({
      ...draft,
      port: draft.port ?? undefined,
    })
    setInvalidFields(error?.issues.map(({ path }) => path[0]) ?? [])
    if (data !== undefined && !save.isPending) save.mutate(data)
  }
  const errorOf = (field: keyof Draft, text: string) => (invalidFields.includes(field) ? text : null)
  const versions =
    status === null ? VERSIONS : VERSIONS.slice(0, VERSIONS.indexOf(status.settings.kafkaVersion) + 1)
  return (
    <ConfirmDialog
      name="local-cluster/cluster"
      title={status === null ? 'New local cluster' : `Settings of ${status.settings.name}`}
      confirmLabel={status === null ? 'Create and start' : 'Save'}
      {...mutationProps(save)}
      onCancel={onClose}
      onConfirm={submit}
    >
      <TextField
        label="Name"
        value={draft.name}
        maxLength={MAX_LOCAL_NAME_CHARACTERS}
        error={errorOf('name', 'Enter a name.')}
        onChange={(name) => change({ name })}
        autoFocus
      />
      <div className="cluster-fields">
        <NumberField
          label="Brokers"
          value={draft.brokerCount}
          min={1}
          max={MAX_LOCAL_BROKERS}
          error={errorOf('brokerCount', `Enter 1 to ${MAX_LOCAL_BROKERS}.`)}
          onChange={(brokerCount) => change({ brokerCount })}
        />
        <SelectField
          label="Kafka version"
          value={draft.kafkaVersion}
          options={versions.map((value) => ({ value, label: value }))}
          onChange={(kafkaVersion) => change({ kafkaVersion })}
        />
        <NumberField
          label="First port"
          help="Empty for free ports"
          value={draft.port}
          error={errorOf('port', 'Enter 1 to 65535.')}
          onChange={(port) => change({ port })}
        />
      </div>
      {status === null ? (
        <Checkbox
          label="Secure this cluster"
          help="Clients need TLS and a password, and the brokers check ACLs."
          isChecked={draft.isSecured}
          onChange={(isSecured) => change({ isSecured })}
        />
      ) : (
        <p className="secondary">
          Brokers, version and ports apply at the next start. The version cannot be downgraded later. With
          fewer brokers, partitions that exist only on the others are offline.
        </p>
      )}
    </ConfirmDialog>
  )
}

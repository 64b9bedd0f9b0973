import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import type { KubernetesCluster, KubernetesSettings } from '#contract/types/kubernetes'
import { toListenerSettings } from '#logic/connections/listener-settings'
import { useClient } from '../../bridge/client-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { Button } from '../../ui/button.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import { Notice } from '../../ui/notice.tsx'
import { NEW_KUBERNETES_SETTINGS } from './connection-form.ts'
import type { SecurityFieldsProps } from './secret-field.tsx'

type Props = SecurityFieldsProps & { readonly settings: KubernetesSettings }

/** Chooses a context, and then a listener and a user among the clusters in it. */
export function KubernetesFields(props: Props) {
  const { draft, settings, problems } = props
  const client = useClient()
  const { context, kubeconfig, namespace } = settings
  const [scope, setScope] = useState({ context, kubeconfig, namespace })
  // Each request can open the login page of a plug-in, so none repeats by itself.
  const { data, error, isFetching, refetch } = useQuery({
    queryKey: ['kubernetes', scope],
    queryFn: ({ signal }) => client.connections.discover(scope, { signal }),
    enabled: !draft.security.needsAcceptance,
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
    retry: false,
  })
  const move = (change: Partial<KubernetesSettings>) =>
    select(props, { kubernetes: { ...NEW_KUBERNETES_SETTINGS, context, kubeconfig, namespace, ...change } })
  const warnings = error === null ? (data?.problems ?? []) : [errorMessage(error)]
  return (
    <>
      <div className="form-columns">
        <SelectField
          label="Kubernetes context"
          value={context}
          error={problems.kubernetes}
          options={[...new Set([context, ...(data?.contexts ?? [])])].map((value) => ({
            value,
            label: value || 'Choose one',
          }))}
          onChange={(next) => {
            // The namespace of a chosen listener is no filter.
            const nextScope = {
              kubeconfig,
              context: next,
              namespace: settings.listener === '' ? namespace : scope.namespace,
            }
            move(nextScope)
            setScope(nextScope)
          }}
        />
        <TextField
          label="Namespace"
          placeholder="All"
          value={namespace}
          onChange={(next) => move({ namespace: next.trim() })}
          isData
          autoFocus={context === ''}
        />
      </div>
      <TextField
        label="Kubeconfig file"
        placeholder="The default of kubectl"
        value={kubeconfig}
        onChange={(next) => move({ kubeconfig: next })}
        isData
      />
      <div className="row">
        <Button
          isBusy={isFetching}
          disabledReason={draft.security.needsAcceptance ? 'Accept the settings first.' : null}
          onClick={() =>
            scope.kubeconfig === kubeconfig && scope.namespace === namespace && scope.context === context
              ? void refetch()
              : setScope({ context, kubeconfig, namespace })
          }
        >
          Look again
        </Button>
        <Button variant="quiet" onClick={() => select(props, { kubernetes: undefined })}>
          Do not use Kubernetes
        </Button>
      </div>
      {warnings.length > 0 && <Notice role="alert">{warnings.join(' ')}</Notice>}
      {data !== undefined && context !== '' && <ListenerFields {...props} clusters={data.clusters} />}
    </>
  )
}

function ListenerFields(props: Props & { readonly clusters: readonly KubernetesCluster[] }) {
  const { clusters, settings, draft, onChange } = props
  const choices = clusters.flatMap((cluster) =>
    cluster.listeners.map((listener) => {
      const facts = [
        listener.name,
        listener.authentication === 'unknown'
          ? 'TLS and login unknown'
          : listener.authentication !== 'none' && `login with ${listener.authentication}`,
        listener.isDirect && 'external',
      ]
      return {
        cluster,
        listener,
        value: `${cluster.namespace}/${cluster.name}: ${facts.filter(Boolean).join(', ')}`,
      }
    }),
  )
  const chosen = choices.find(
    ({ listener }) =>
      listener.name === settings.listener && listener.bootstrapServers === draft.bootstrapServers,
  )
  const users =
    chosen?.cluster.users.filter(
      ({ authentication }) => authentication !== 'none' && authentication === chosen.listener.authentication,
    ) ?? []
  const waitingNames = clusters.filter(({ listeners }) => listeners.length === 0).map(({ name }) => name)
  return (
    <>
      <SelectField
        label="Cluster and listener"
        value={chosen?.value ?? ''}
        options={[
          ...(chosen ? [] : [{ value: '', label: choices.length === 0 ? 'None found' : 'Choose one' }]),
          ...choices.map(({ value }) => ({ value, label: value })),
        ]}
        help={`${waitingNames.length > 0 ? `Not ready: ${waitingNames.join(', ')}. ` : ''}For another Kafka, enter SERVICE.NAMESPACE.svc:PORT below.`}
        onChange={(next) => {
          const choice = choices.find(({ value }) => value === next)
          if (choice === undefined) return
          const { bootstrapServers, security } = toListenerSettings(settings, choice.cluster, choice.listener)
          select(props, security)
          const hasOwnName = draft.name !== '' && draft.name !== chosen?.cluster.name
          onChange({ bootstrapServers, name: hasOwnName ? draft.name : choice.cluster.name })
        }}
      />
      {(users.length > 0 || settings.user !== '') && (
        <SelectField
          label="Kafka user"
          value={settings.user}
          options={[...new Set(['', settings.user, ...users.map(({ name }) => name)])].map((value) => ({
            value,
            label: value || 'Enter a login below',
          }))}
          help="Loupe reads the user’s secret and stores the credentials like a password."
          onChange={(user) => select(props, { kubernetes: { ...settings, user } })}
        />
      )}
    </>
  )
}

/** Drops what came from Strimzi, so that another cluster never receives it. */
function select({ draft, settings, onChange }: Props, change: Partial<Props['draft']['security']>): void {
  const hasReadCa = settings.cluster !== '' && draft.security.trustStore.includes('-----BEGIN ')
  onChange({
    security: {
      ...draft.security,
      ...(hasReadCa && { trustStore: '' }),
      ...(settings.user && { username: '' }),
      ...change,
    },
    secrets: { ...draft.secrets, ...(settings.user && { password: '', clientKey: '' }) },
  })
}

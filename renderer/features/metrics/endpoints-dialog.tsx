import { Trash2 } from 'lucide-react'
import { useState } from 'react'
import { type MetricsEndpoint, type MetricsStatus, WebAddress } from '#contract/kafka/metrics'
import { isLocalId } from '#contract/values'
import { useDeletionConfirmation } from '../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { StateDot } from '../../ui/badge.tsx'
import { Button, IconButton } from '../../ui/button.tsx'
import { CopyButton } from '../../ui/copy-button.tsx'
import { Dialog, DialogFooter, DialogProblem } from '../../ui/dialog.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import { nodeLabel } from './chart-context.ts'
import { useMetricsAction, useSeriesNames } from './queries.ts'

const EXAMPLE_URLS = {
  prometheus: 'http://broker-1:9404/metrics',
  jolokia: 'http://broker-1:8778/jolokia',
} as const

/** Lists the metrics endpoints of the nodes. For a remote cluster, the user can add and remove endpoints. */
export function EndpointsDialog({
  endpoints,
  onClose,
}: {
  readonly endpoints: MetricsStatus['endpoints']
  readonly onClose: () => void
}) {
  const confirmDeletion = useDeletionConfirmation()
  const isLocal = isLocalId(useConnectionId())
  const firstBrokerWithoutEndpoint = useSeriesNames('leaders', 'node').find(
    (id) => !endpoints.some(({ node }) => node === id),
  )
  const [enteredNode, setEnteredNode] = useState<string | null>(null)
  const [kind, setKind] = useState<MetricsEndpoint['kind']>('prometheus')
  const [url, setUrl] = useState('')
  const [login, setLogin] = useState({ user: '', password: '' })
  const [isSubmitted, setIsSubmitted] = useState(false)
  const action = useMetricsAction(() => {
    setEnteredNode(null)
    setUrl('')
    setIsSubmitted(false)
  })
  const nodeText = enteredNode ?? firstBrokerWithoutEndpoint ?? ''
  const endpoint = { node: nodeText.trim(), kind, url: url.trim() }
  const urlProblem = WebAddress.safeParse(endpoint.url).error?.issues[0]?.message
  const submit = () => {
    setIsSubmitted(true)
    if (endpoint.node === '' || urlProblem !== undefined) return
    action.mutate(({ client, connectionId }) =>
      client.metrics.addEndpoint({ connectionId, endpoint, login: login.user === '' ? null : login }),
    )
  }
  return (
    <Dialog
      name="metrics/metrics-endpoints"
      isOpen
      title="Metrics endpoints"
      width={600}
      onClose={onClose}
      onSubmit={submit}
      result={action.isError && <DialogProblem>{errorMessage(action.error)}</DialogProblem>}
      footer={
        isLocal ? (
          <Button onClick={onClose}>Close</Button>
        ) : (
          <DialogFooter
            confirmLabel="Test and add"
            cancelLabel="Close"
            isBusy={action.isPending}
            onCancel={onClose}
          />
        )
      }
    >
      <p className="secondary">
        {isLocal
          ? 'Each node also serves /metrics for Prometheus on the same port.'
          : 'Add the jmx_exporter or the Jolokia agent of each broker and controller.'}
      </p>
      {endpoints.map(({ node, url: endpointUrl, problem }) => (
        <div key={node} className="metric-endpoint">
          <StateDot tone={problem === null ? 'good' : 'bad'} label={nodeLabel(node)} />
          <div>
            <span className="mono">{endpointUrl}</span>
            <p className="secondary">{problem}</p>
          </div>
          {isLocal ? (
            <CopyButton isSmall text={endpointUrl} what="address" />
          ) : (
            <IconButton
              isSmall
              label={`Remove the address of ${nodeLabel(node)}`}
              icon={<Trash2 size={14} />}
              onClick={() =>
                confirmDeletion(
                  {
                    title: 'Remove the address',
                    description: `Loupe stops reading the metrics of ${nodeLabel(node)} from ${endpointUrl}, and forgets its login.`,
                  },
                  () =>
                    action.mutate(({ client, connectionId }) =>
                      client.metrics.removeEndpoint({ connectionId, node }),
                    ),
                )
              }
            />
          )}
        </div>
      ))}
      {!isLocal && (
        <>
          <div className="metric-fields">
            <TextField
              label="Broker id or node name"
              maxLength={200}
              value={nodeText}
              onChange={setEnteredNode}
              error={isSubmitted && endpoint.node === '' ? 'Enter an id or a name.' : null}
            />
            <SelectField
              label="Format"
              value={kind}
              onChange={setKind}
              options={[
                { value: 'prometheus', label: 'Prometheus (jmx_exporter)' },
                { value: 'jolokia', label: 'Jolokia' },
              ]}
            />
          </div>
          <TextField
            autoFocus
            isData
            label="Address"
            placeholder={EXAMPLE_URLS[kind]}
            value={url}
            error={isSubmitted ? urlProblem : null}
            onChange={(text) => {
              setUrl(text)
              if (text.includes('/jolokia')) setKind('jolokia')
            }}
          />
          <div className="metric-fields">
            <TextField
              label="User (optional)"
              value={login.user}
              onChange={(user) => setLogin({ ...login, user })}
            />
            <TextField
              isSecret
              label="Password"
              value={login.password}
              onChange={(password) => setLogin({ ...login, password })}
            />
          </div>
        </>
      )}
    </Dialog>
  )
}

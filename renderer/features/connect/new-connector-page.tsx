import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { Badge } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import { Page, PageScroll } from '../../ui/page.tsx'
import { TextArea } from '../../ui/text-field.tsx'
import { untilWorkerExists, useConnectCluster } from './connect-cluster.ts'
import { ConnectFailure } from './connect-failure.tsx'
import { capitalize, shortClassName } from './connector-state.tsx'
import { ConnectorEditor } from './editor/connector-editor.tsx'
import { type Draft, useDraft } from './editor/use-draft.ts'

export function NewConnectorPage() {
  const { connectionId, connectUrl } = useConnectCluster()
  return <NewConnector key={`${connectionId}/${connectUrl}`} />
}

function NewConnector() {
  const draft = useDraft('', undefined)
  return (
    <Page
      title="New connector"
      summary={<span className="secondary">{shortClassName(draft.config['connector.class'])}</span>}
    >
      {draft.isEdited ? <ConnectorEditor draft={draft} current={null} /> : <Start draft={draft} />}
    </Page>
  )
}

/** Starts a draft from pasted text or from a plugin. */
function Start({ draft }: { readonly draft: Draft }) {
  const client = useClient()
  const cluster = useConnectCluster()
  const plugins = useQuery({
    ...contractQuery(client, 'connect.plugins', cluster),
    refetchInterval: untilWorkerExists,
  })
  const [text, setText] = useState('')
  const read = useMutation({
    mutationFn: async () =>
      client.connect.storeSecrets({
        connectionId: cluster.connectionId,
        config: await client.connect.readConfig({ text }),
      }),
    onSuccess: draft.setConfig,
  })
  if (plugins.isError) return <ConnectFailure what="Plugins" query={plugins} />
  return (
    <PageScroll>
      <section className="connector-section connector-start">
        <TextArea
          label="Paste a config"
          placeholder="JSON, properties or a curl command"
          value={text}
          onChange={setText}
          error={read.isError ? errorMessage(read.error) : undefined}
          rows={7}
          isData
          autoFocus
        />
        <div className="row">
          <Button variant="primary" isBusy={read.isPending} onClick={() => read.mutate()}>
            Use this config
          </Button>
        </div>
      </section>
      <section className="connector-section connector-start">
        <h2>Or choose a plugin</h2>
        <div className="connector-plugins">
          {plugins.data
            ?.filter(({ type }) => type === 'source' || type === 'sink')
            .map(({ className, type, version }) => (
              <button
                type="button"
                key={className + version}
                onClick={() => draft.setConfig({ name: '', 'connector.class': className })}
              >
                <span className="row">
                  <span className="fill truncate">{shortClassName(className)}</span>
                  <Badge>{capitalize(type)}</Badge>
                </span>
                <span className="muted truncate">
                  {className.slice(0, Math.max(0, className.lastIndexOf('.')))}
                </span>
              </button>
            ))}
        </div>
      </section>
    </PageScroll>
  )
}

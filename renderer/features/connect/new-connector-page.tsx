import { Badge } from '../../ui/badge.tsx'
import { LinkButton } from '../../ui/button.tsx'
import { Page } from '../../ui/layout/page.tsx'
import { Catalogue } from './catalogue/catalogue.tsx'
import { describeClass } from './catalogue/connector-kinds.ts'
import { useConnectCluster, usePlugins } from './connect-cluster.ts'
import { capitalize } from './connector-state.tsx'
import { ConnectorEditor } from './editor/connector-editor.tsx'
import { useDraft } from './editor/use-draft.ts'

export function NewConnectorPage() {
  const { connectionId, connectUrl } = useConnectCluster()
  return <NewConnector key={`${connectionId}/${connectUrl}`} />
}

function NewConnector() {
  const draft = useDraft('', undefined)
  const name = draft.config['connector.class']
  const type = usePlugins().data?.find(({ className }) => `.${className}`.includes(`.${name}`))?.type
  if (!draft.isEdited)
    return (
      <Page
        title="New connector"
        summary={<span className="secondary">Choose where the data comes from, or where it goes</span>}
      >
        <Catalogue onChoose={draft.setConfig} />
      </Page>
    )
  const summary = (
    <>
      {type && <Badge>{capitalize(type)}</Badge>}
      <span className="secondary truncate" title={name}>
        {describeClass(name).title}
      </span>
      <LinkButton title="Discards this draft" onClick={draft.discard}>
        Start over
      </LinkButton>
    </>
  )
  return (
    <ConnectorEditor
      draft={draft}
      current={null}
      frame={(actions, body) => (
        <Page title="New connector" summary={summary} actions={actions}>
          {body}
        </Page>
      )}
    />
  )
}

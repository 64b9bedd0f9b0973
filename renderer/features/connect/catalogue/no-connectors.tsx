import { useOpenPage } from '../../../navigation/navigation.tsx'
import { Button } from '../../../ui/button.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { linkToConnect, useConnectCluster, usePlugins } from '../connect-cluster.ts'
import { useDraft } from '../editor/use-draft.ts'
import { listKinds } from './connector-kinds.ts'

/** The empty list offers the plugins, unless a draft waits that they would replace. */
export function NoConnectors() {
  const cluster = useConnectCluster()
  const openPage = useOpenPage()
  const draft = useDraft('', undefined)
  const plugins = usePlugins().data?.filter(({ className }) => !className.includes('.mirror.')) ?? []
  const open = (className?: string) => {
    if (className !== undefined) draft.setConfig({ name: '', 'connector.class': className })
    openPage(linkToConnect(cluster, 'create'))
  }
  const starters = Object.entries({ source: 'From', sink: 'To' }).map(([side, word]) => (
    <div key={side} className="connector-starters" role="group" aria-label={`${side}s`}>
      <span className="muted">{word}</span>
      {listKinds(plugins.flatMap(({ type, className }) => (type === side ? className : []))).map(
        ({ title, Icon, classes }) => (
          <Button key={title} icon={<Icon size={14} aria-hidden />} onClick={() => open(classes[0])}>
            {title}
          </Button>
        ),
      )}
    </div>
  ))
  return (
    <EmptyState
      title="No connectors"
      action={
        draft.isEdited ? (
          <Button onClick={() => open()}>Continue your draft</Button>
        ) : (
          <div className="stack">{starters}</div>
        )
      }
    >
      A connector copies records between Kafka and a database, a file or another system.
    </EmptyState>
  )
}

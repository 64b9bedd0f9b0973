import type { Connector, ConnectorConfig } from '#contract/connect'
import { listChangedSettings, maskSecrets } from '#contract/logic/connect/connector-secrets'
import { ChangeDialog } from '../../domain/changes/change-dialog.tsx'
import { useConnectCluster } from './connect-cluster.ts'

interface SaveDialogProps {
  readonly config: ConnectorConfig
  /** Null for a new connector. */
  readonly current: Connector | null
  readonly onClose: () => void
  readonly onDone?: (result: 'applied' | 'staged') => void
}

/** Shows the settings that differ from the worker's, and saves or stages the config. */
export function SaveDialog({ config, current, ...handlers }: SaveDialogProps) {
  const { connectUrl } = useConnectCluster()
  const connector = current?.name ?? config['name']?.trim() ?? ''
  const before = current?.config ?? {}
  const after = maskSecrets(config)
  const names = listChangedSettings(before, config)
  const creation = current === null ? ({ createAs: 'RUNNING' } as const) : {}
  return (
    <ChangeDialog
      name="connect/save"
      {...handlers}
      title={`${current === null ? 'Create' : 'Change'} ${connector}`}
      confirmLabel={current === null ? 'Create' : 'Save and restart'}
      changes={
        names.length === 0 ? [] : [{ type: 'saveConnector', connector, connectUrl, config, ...creation }]
      }
    >
      {names.length === 0 && <p className="secondary">No setting has changed.</p>}
      <Differences rows={names.map((name) => [name, before[name] ?? null, after[name] ?? null])} />
    </ChangeDialog>
  )
}

type Difference = readonly [name: string, before: string | null, after: string | null]

export function Differences({ rows }: { readonly rows: readonly Difference[] }) {
  return (
    <ul className="connector-differences mono" aria-label="Differences">
      {rows.map(([name, before, after]) => (
        <li key={name}>
          {before !== null && (
            <del>
              − {name} = {before}
            </del>
          )}
          {after !== null && (
            <ins>
              + {name} = {after}
            </ins>
          )}
        </li>
      ))}
    </ul>
  )
}

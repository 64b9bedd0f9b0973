/** Pauses, resumes, stops, restarts and deletes connectors. Each action can be applied or staged. */
import { useState } from 'react'
import type { ClusterChange } from '#contract/kafka/changes'
import type { Connector, ConnectWorker } from '#contract/kafka/connect'
import { ChangeDialog } from '../../domain/changes/change-dialog.tsx'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { Checkbox } from '../../ui/fields/text-field.tsx'
import type { MenuAction } from '../../ui/menu.tsx'
import { useConnectCluster } from './connect-cluster.ts'
import { SnapshotDialog } from './snapshot-dialog.tsx'

/** The label, the consequence and the change of each action. */
export const ACTIONS = {
  resume: ['Resume', 'resumes from its offsets.', { type: 'connectorState', state: 'RUNNING' }],
  pause: ['Pause', 'moves no records until you resume it.', { type: 'connectorState', state: 'PAUSED' }],
  stop: [
    'Stop',
    'stops its tasks. You can then edit its offsets.',
    { type: 'connectorState', state: 'STOPPED' },
  ],
  restartFailed: [
    'Restart failed tasks',
    'continues at its committed offsets.',
    { type: 'restartConnector', tasks: 'failed' },
  ],
  restart: [
    'Restart all tasks',
    'continues at its committed offsets.',
    { type: 'restartConnector', tasks: 'all' },
  ],
  dismiss: [
    'Dismiss warnings',
    'restarts, and warns again if a problem remains. Data that it has skipped is not recovered.',
    { type: 'restartConnector', tasks: 'all', dismissesWarnings: true },
  ],
  cancelSnapshots: [
    'Cancel snapshots',
    'stops its snapshots of individual tables. No events are written for their remaining rows.',
    { type: 'connectorSnapshot', tables: null },
  ],
  delete: ['Delete', 'is removed. Its topics and offsets are kept.', { type: 'deleteConnector' }],
} as const

const CAPTURE_CLASS = /(Postgres|MySql|MariaDb)(Connector)?\s*$/

type ActionName = keyof typeof ACTIONS

export type ConnectorActions = ReturnType<typeof useConnectorActions>

/** The actions that make sense in the state of a connector. */
export function listActionNames({ connectorState: state, failure }: Connector): ActionName[] {
  const names: (ActionName | false)[] = [
    (state === 'PAUSED' || state === 'STOPPED') && 'resume',
    state !== 'PAUSED' && 'pause',
    failure !== null && 'restartFailed',
    state !== 'STOPPED' && 'restart',
    state !== 'STOPPED' && 'stop',
    'delete',
  ]
  return names.filter((name) => name !== false)
}

export function useConnectorActions(worker: ConnectWorker | undefined, onDeleted?: () => void) {
  const { connectUrl } = useConnectCluster()
  const { readOnlyReason } = useGuardedAction()
  const [pending, setPending] = useState<{ name: ActionName; connector: Connector } | null>(null)
  const [dropsSlot, setDropsSlot] = useState(false)
  const [snapshot, setSnapshot] = useState<{ connector: string; initialTables: readonly string[] } | null>(
    null,
  )
  const snapshotAction = ({ name }: Connector, initialTables: readonly string[] = []): MenuAction => ({
    id: 'snapshot',
    label: 'Snapshot tables',
    disabledReason: readOnlyReason,
    onSelect: () => setSnapshot({ connector: name, initialTables }),
  })
  const action = (name: ActionName, connector: Connector): MenuAction => ({
    id: name,
    label: ACTIONS[name][0],
    isDanger: name === 'delete',
    disabledReason: readOnlyReason,
    onSelect: () => {
      setDropsSlot(false)
      setPending({ name, connector })
    },
  })
  const menu = (connector: Connector): MenuAction[] => {
    const actions = listActionNames(connector).map((name) => action(name, connector))
    const isBuiltInCapture =
      worker?.isLoupe === true &&
      connector.recordsPerSec !== null &&
      CAPTURE_CLASS.test(connector.config['connector.class'] ?? '')
    return isBuiltInCapture ? actions.toSpliced(-1, 0, snapshotAction(connector)) : actions
  }
  if (pending === null)
    return {
      action,
      snapshotAction,
      menu,
      dialog: snapshot && <SnapshotDialog {...snapshot} onClose={() => setSnapshot(null)} />,
    }
  const { name, config } = pending.connector
  const [label, consequence, fields] = ACTIONS[pending.name]
  const change: ClusterChange = {
    ...fields,
    connector: name,
    connectUrl,
    ...(dropsSlot ? { dropsSlot } : {}),
  }
  const hasSlot = pending.name === 'delete' && (config['connector.class'] ?? '').includes('PostgresConnector')
  const slot = config['slot.name'] ?? 'debezium'
  const dialog = (
    <ChangeDialog
      name="connect/connector-actions"
      title={label.includes(' ') ? label : `${label} connector`}
      confirmLabel={pending.name === 'cancelSnapshots' ? label : (label.split(' ')[0] ?? label)}
      changes={[change]}
      onClose={() => setPending(null)}
      onDone={(result) => result === 'applied' && pending.name === 'delete' && onDeleted?.()}
    >
      <p className="secondary">
        <span className="mono">{name}</span> {consequence}
      </p>
      {hasSlot && worker?.isLoupe === true && (
        <Checkbox
          label={`Also drop the replication slot ${slot}`}
          help="If the slot remains, PostgreSQL retains its WAL until the disk is full. Dropping the slot cannot be undone."
          isChecked={dropsSlot}
          onChange={setDropsSlot}
        />
      )}
      {hasSlot && worker?.isLoupe === false && (
        <p className="secondary">
          PostgreSQL keeps its WAL for the slot until you run{' '}
          <span className="mono">{`SELECT pg_drop_replication_slot('${slot.replaceAll("'", "''")}')`}</span>.
        </p>
      )}
    </ChangeDialog>
  )
  return { action, snapshotAction, menu, dialog }
}

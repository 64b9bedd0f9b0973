import { Code, Ellipsis, Play } from 'lucide-react'
import { useEffect, useMemo, useRef, useState } from 'react'
import { formatBytes, formatRate, plural } from '#broker/data'
import { AppError } from '#contract/errors'
import { type LocalClusterStatus, MAX_LOCAL_BROKERS } from '#contract/kafka/local-cluster'
import type { ClusterEvent } from '#contract/types/cluster-map'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { PREFERRED_ELECTION_CONFIRMATION } from '../../domain/cluster/elect-preferred.tsx'
import { EventFeed } from '../../domain/cluster/event-feed.tsx'
import { ClientSnippets } from '../../domain/local-cluster/client-snippets.tsx'
import { ClusterBanners } from '../../domain/local-cluster/cluster-banners.tsx'
import { useLocalCluster, useLocalClusterId } from '../../domain/local-cluster/local-cluster-context.tsx'
import { useNodeActions } from '../../domain/local-cluster/node-action-dialog.tsx'
import { nodesByRole } from '../../domain/local-cluster/node-name.ts'
import { PortNotice } from '../../domain/local-cluster/port-notice.tsx'
import { useRollingRestart } from '../../domain/local-cluster/rolling-restart.tsx'
import { errorMessage, mutationProps } from '../../domain/requests/describe-error.tsx'
import { formatDateTime } from '../../lib/format-time.ts'
import { StateDot } from '../../ui/badge.tsx'
import { Button, IconButton } from '../../ui/button.tsx'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { Switch } from '../../ui/fields/text-field.tsx'
import { Page } from '../../ui/layout/page.tsx'
import { StatusBarText } from '../../ui/layout/slots.tsx'
import { TabPanel, Tabs } from '../../ui/layout/tabs.tsx'
import { MenuButton, type MenuEntry } from '../../ui/menu.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import { ClusterBar } from './cluster-bar.tsx'
import { ClusterDialog } from './cluster-dialog.tsx'
import { ComposeReport } from './compose-report.tsx'
import { ContainerSwitch } from './container-switch.tsx'
import { CopyStrip } from './copy-strip.tsx'
import { DeleteClusterDialog } from './delete-cluster-dialog.tsx'
import { FailureView } from './failures/failure-view.tsx'
import { useLatestFailure } from './failures/use-latest-failure.ts'
import { LogTail } from './log-tail.tsx'
import { clusterStateText, clusterStatusBadge, describeStartButton } from './node-status.ts'
import { NodeTable } from './node-table.tsx'
import { useClusterActions } from './queries.ts'
import { RackStrip } from './rack-strip.tsx'
import { RacksDialog } from './racks-dialog.tsx'
import { RemoteTierDialog } from './remote-tier-dialog.tsx'
import { SecuritySwitch } from './security-switch.tsx'
import { SaveSnapshotDialog } from './snapshot-dialogs.tsx'
import { SnapshotJobStrip } from './snapshot-job-strip.tsx'
import { SnapshotList } from './snapshot-list.tsx'
import './local-cluster.css'
import { downControllersIfQuorumLost } from '#logic/health/down-nodes'
import { IdleBrokersNotice } from '../../domain/cluster/idle-brokers-notice.tsx'
import { RemoveDemoDialog } from '../../domain/local-cluster/remove-demo-dialog.tsx'
import { Notice } from '../../ui/notice.tsx'
import type { ClusterDialogProps } from './cluster-dialog-props.ts'

type BottomTab = 'events' | 'log' | 'all' | 'snapshots'
type DialogName =
  | 'reset'
  | 'removeDemo'
  | 'connect'
  | 'compose'
  | 'elect'
  | 'add'
  | 'settings'
  | 'snapshot'
  | 'delete'
  | 'racks'
  | 'remoteTier'

export function LocalClusterPage() {
  return (
    <>
      <ClusterBar />
      <ClusterPage key={useLocalClusterId()} />
    </>
  )
}

function ClusterPage() {
  const connectionId = useLocalClusterId()
  const status = useLocalCluster()
  const actions = useClusterActions()
  const nodeActions = useNodeActions()
  const rollingRestart = useRollingRestart(status)
  const { events, map, failure, leaders } = useLatestFailure(
    status?.state === 'running' || status?.state === 'degraded',
  )
  const [bottomTab, setBottomTab] = useState<BottomTab>('events')
  const failedAtMs = failure?.cause.timeMs
  const isCleanStop = failure?.cause.kind === 'stopped'
  const newestFailureMs = useRef(0)
  useEffect(() => {
    if (failedAtMs === undefined || failedAtMs <= newestFailureMs.current) return
    newestFailureMs.current = failedAtMs
    // A snapshot stops the cluster, and the first node that stops looks like a failure until the second follows.
    setBottomTab((tab) => (tab === 'snapshots' && isCleanStop ? tab : 'events'))
  }, [failedAtMs, isCleanStop])
  const nodes = useMemo(() => {
    const { brokers, controllers } = nodesByRole(status?.nodes ?? [])
    return [...brokers, ...controllers]
  }, [status])
  const [dialog, setDialog] = useState<DialogName | null>(null)
  const failedAction = [actions.start, actions.stop, actions.node, actions.demo, actions.setBrokerCount].find(
    // `PortNotice` shows a clash, for as long as it lasts.
    ({ error }) => error !== null && !(error instanceof AppError && error.detail['isPortClash']),
  )
  return (
    <Page
      title={status?.settings.name ?? 'Local cluster'}
      summary={
        status === undefined ? (
          <Skeleton width={200} />
        ) : (
          <strong className="cluster-state">
            <StateDot
              tone={clusterStatusBadge(status.state).tone}
              label={clusterStateText(status) + (status.terminalPid === undefined ? '' : ' in a terminal')}
            />
          </strong>
        )
      }
      actions={
        status !== undefined && (
          <ClusterButtons
            status={status}
            actions={actions}
            rollingRestartEntry={rollingRestart.entry}
            onOpen={setDialog}
          />
        )
      }
    >
      {failedAction !== undefined && (
        <Notice tone="bad" role="alert" onDismiss={failedAction.reset}>
          <span className="fill">{errorMessage(failedAction.error)}</span>
        </Notice>
      )}
      {typeof status?.error === 'string' &&
        ![failedAction?.error?.message, status.portClash?.message].includes(status.error) && (
          <Notice tone="bad" role="alert">
            {status.error}
          </Notice>
        )}
      {status !== undefined && <PortNotice status={status} />}
      {status !== undefined && <SnapshotJobStrip status={status} />}
      {status !== undefined && <CopyStrip status={status} />}
      <ClusterBanners status={status} />
      {status?.state === 'running' && <IdleBrokersNotice connectionId={connectionId} />}
      {status !== undefined && <ComposeReport status={status} />}
      {status !== undefined && <RackStrip status={status} onEdit={() => setDialog('racks')} />}
      {(status === undefined || nodes.length > 0) && (
        <div className="nodes-scroll" tabIndex={0} role="group" aria-label="Nodes">
          <NodeTable
            nodes={nodes}
            leaders={leaders}
            busyNodeId={actions.node.isPending ? actions.node.variables.nodeId : null}
            onAction={(nodeId, action) => actions.node.mutate({ nodeId, action })}
            menuEntriesOf={nodeActions.menuEntriesOf}
          />
        </div>
      )}
      <div className="tail">
        <Tabs
          id="tail"
          label="Events and log"
          value={bottomTab}
          onChange={setBottomTab}
          options={[
            { value: 'events', label: 'Events' },
            { value: 'log', label: 'Log' },
            { value: 'snapshots', label: 'Snapshots' },
            { value: 'all', label: 'All events', count: events.length || undefined },
          ]}
        />
        <TabPanel id="tail" value={bottomTab}>
          {bottomTab === 'events' && <FailureView failure={failure} map={map} nodes={nodes} />}
          {bottomTab === 'log' && <LogTail nodes={nodes} />}
          {bottomTab === 'all' && <EventFeed connectionId={connectionId} />}
          {bottomTab === 'snapshots' && status !== undefined && (
            <SnapshotList status={status} onSave={() => setDialog('snapshot')} />
          )}
        </TabPanel>
      </div>
      {bottomTab === 'events' && status !== undefined && <StatusBarSummary status={status} events={events} />}
      {nodeActions.dialog}
      {rollingRestart.dialog}
      {dialog !== null && status !== undefined && (
        <OpenDialog name={dialog} status={status} onClose={() => setDialog(null)} />
      )}
    </Page>
  )
}

function OpenDialog({ name, status, onClose }: ClusterDialogProps & { readonly name: DialogName }) {
  if (name === 'connect' || name === 'compose')
    return <ClientSnippets {...status} opensOnCompose={name === 'compose'} onClose={onClose} />
  const Dialog = {
    add: AddBrokerDialog,
    elect: ElectLeadersDialog,
    reset: ResetDialog,
    removeDemo: RemoveDemoDialog,
    racks: RacksDialog,
    remoteTier: RemoteTierDialog,
    settings: ClusterDialog,
    snapshot: SaveSnapshotDialog,
    delete: DeleteClusterDialog,
  }[name]
  return <Dialog status={status} onClose={onClose} />
}

type Actions = ReturnType<typeof useClusterActions>

/** Shows the time of the oldest recorded event, the memory usage and the free disk space in the status bar. */
function StatusBarSummary({
  status,
  events,
}: {
  readonly status: LocalClusterStatus
  readonly events: readonly ClusterEvent[]
}) {
  const { timeZone } = useSettings().settings
  const oldestEventTimeMs = events[0]?.timeMs
  return (
    <StatusBarText>
      {oldestEventTimeMs !== undefined && (
        <span>
          Events since {formatDateTime(oldestEventTimeMs, timeZone).slice(0, 'yyyy-mm-dd hh:mm'.length)}, kept
          on disk
        </span>
      )}
      <span>{formatBytes(status.processMemoryBytes)} memory</span>
      {status.diskFreeBytes >= 0 && <span>{formatBytes(status.diskFreeBytes)} disk free</span>}
      {status.isEphemeral && <span>Data is deleted at exit</span>}
    </StatusBarText>
  )
}

interface ClusterButtonsProps {
  readonly status: LocalClusterStatus
  readonly actions: Actions
  readonly rollingRestartEntry: MenuEntry
  readonly onOpen: (dialog: DialogName) => void
}

function ClusterButtons(props: ClusterButtonsProps) {
  const { status, actions, onOpen } = props
  const isChangingState = status.state === 'starting' || status.state === 'stopping'
  const isBusy = isChangingState || actions.start.isPending || actions.stop.isPending
  const startAction = describeStartButton(status)
  return (
    <>
      <ContainerSwitch onOpened={() => onOpen('compose')} />
      {status.settings.project === undefined && <SecuritySwitch onSecured={() => onOpen('connect')} />}
      <DemoSwitch status={status} actions={actions} />
      <Button
        icon={<Code size={14} />}
        onClick={() => onOpen('connect')}
        disabledReason={hasNoAddress(status) ? 'The cluster is stopped and has no address.' : null}
      >
        Client settings
      </Button>
      {startAction !== null && (
        <Button
          variant="primary"
          icon={<Play size={13} />}
          isBusy={isBusy || actions.node.isPending}
          onClick={() =>
            startAction.node === null
              ? actions.start.mutate(undefined)
              : actions.node.mutate(startAction.node)
          }
        >
          {startAction.label}
        </Button>
      )}
      <MenuButton position="bottom-end" label="Cluster actions" entries={listMenuEntries(props)}>
        <IconButton label="Cluster actions" icon={<Ellipsis size={16} />} />
      </MenuButton>
    </>
  )
}

function listMenuEntries(props: ClusterButtonsProps): readonly MenuEntry[] {
  const { status, actions, rollingRestartEntry, onOpen } = props
  const ifAdded = (entry: MenuEntry) => (status.connectionId === LOCAL_CONNECTION_ID ? [] : [entry])
  const brokerCountEntries: readonly MenuEntry[] = Array.from(
    { length: MAX_LOCAL_BROKERS },
    (_, index) => index + 1,
  )
    .filter((count) => count % 2 === 1)
    .map((count) => ({
      id: `count-${count}`,
      label: plural(count, 'broker'),
      isChecked: status.settings.brokerCount === count,
      onSelect: () => actions.setBrokerCount.mutate(count),
    }))
  return [
    {
      id: 'add',
      label: 'Add a broker…',
      disabledReason: addBrokerProblem(status),
      onSelect: () => onOpen('add'),
    },
    rollingRestartEntry,
    {
      id: 'elect',
      label: 'Elect preferred leaders…',
      disabledReason: hasNoAddress(status) ? 'The cluster is stopped.' : null,
      onSelect: () => onOpen('elect'),
    },
    { id: 'racks', label: 'Racks and delay…', onSelect: () => onOpen('racks') },
    { id: 'remoteTier', label: 'Tiered storage…', onSelect: () => onOpen('remoteTier') },
    { id: 'snapshot', label: 'Save snapshot…', onSelect: () => onOpen('snapshot') },
    ...ifAdded({ id: 'settings', label: 'Name, version and ports…', onSelect: () => onOpen('settings') }),
    ...(status.settings.project === undefined
      ? (['divider', { caption: 'Number of brokers at the next start' }, ...brokerCountEntries] as const)
      : []),
    'divider',
    {
      id: 'stop',
      label: 'Stop cluster',
      disabledReason: status.state === 'stopped' ? 'The cluster is stopped.' : null,
      onSelect: () => actions.stop.mutate(),
    },
    { id: 'removeDemo', label: 'Remove the demo shop…', onSelect: () => onOpen('removeDemo') },
    {
      id: 'reset',
      label: 'Delete all data…',
      isDanger: true,
      onSelect: () => onOpen('reset'),
    },
    ...ifAdded({ id: 'delete', label: 'Delete cluster…', isDanger: true, onSelect: () => onOpen('delete') }),
  ]
}

/**
 * Returns true if clients cannot connect. Checking `bootstrapServers` is not enough, because a stopped cluster still
 * reports its last address.
 */
function hasNoAddress({ state, bootstrapServers }: LocalClusterStatus): boolean {
  return state === 'stopped' || bootstrapServers === ''
}

function addBrokerProblem(status: LocalClusterStatus): string | null {
  if (hasNoAddress(status)) return 'The cluster is stopped.'
  const { nodes, state } = status
  const downControllerIds = state === 'degraded' ? downControllersIfQuorumLost(nodes).map(({ id }) => id) : []
  if (downControllerIds.length === 1)
    return `Controller ${downControllerIds[0]} is down. Start it to add a broker.`
  if (downControllerIds.length > 1)
    return `Controllers ${downControllerIds.join(', ')} are down. A broker can start only while a majority of the controllers is running.`
  const hasMaxBrokers = nodesByRole(nodes).brokers.length >= MAX_LOCAL_BROKERS
  return hasMaxBrokers ? `The cluster has the maximum of ${MAX_LOCAL_BROKERS} brokers.` : null
}

/** Turns the demo data on and off, and shows the produce rate in a tooltip. */
function DemoSwitch({
  status: { demo },
  actions,
}: {
  readonly status: LocalClusterStatus
  readonly actions: Actions
}) {
  const demoStatusText = demo.isRunning ? formatRate(demo.recordsPerSec) : 'The cluster is stopped.'
  return (
    <span className="cluster-demo" title={demo.error ?? (demo.isEnabled ? demoStatusText : undefined)}>
      {demo.error !== null && <StateDot tone="bad" label="Demo failed" />}
      <Switch
        label="Demo data"
        isChecked={demo.isEnabled}
        onChange={(isEnabled) => actions.demo.mutate(isEnabled)}
      />
    </span>
  )
}

function AddBrokerDialog({ onClose }: { readonly onClose: () => void }) {
  const { add } = useClusterActions()
  return (
    <ConfirmDialog
      name="local-cluster/add-a-broker"
      title="Add a broker"
      confirmLabel="Add broker"
      {...mutationProps(add)}
      onCancel={onClose}
      onConfirm={() => add.mutate(undefined, { onSuccess: onClose })}
    >
      <p className="secondary">
        A new broker gets the lowest unused id, starts and joins the cluster. Existing partitions do not move
        to the new broker, but new topics can use it. The broker stays in the cluster after a restart.
      </p>
    </ConfirmDialog>
  )
}

function ElectLeadersDialog({ onClose }: { readonly onClose: () => void }) {
  const { elect } = useClusterActions()
  return (
    <ConfirmDialog
      name="local-cluster/elect-leaders"
      title={PREFERRED_ELECTION_CONFIRMATION.title}
      confirmLabel={PREFERRED_ELECTION_CONFIRMATION.confirmLabel}
      {...mutationProps(elect)}
      onCancel={onClose}
      onConfirm={() => elect.mutate(undefined, { onSuccess: onClose })}
    >
      {PREFERRED_ELECTION_CONFIRMATION.description}
    </ConfirmDialog>
  )
}

function ResetDialog({ status, onClose }: ClusterDialogProps) {
  const { reset } = useClusterActions()
  return (
    <ConfirmDialog
      name="local-cluster/reset"
      title={`Delete all data of ${status.settings.name}`}
      confirmLabel="Delete all data"
      isDanger
      nameToType={status.settings.name}
      {...mutationProps(reset)}
      onCancel={onClose}
      onConfirm={(name) => reset.mutate(name, { onSuccess: onClose })}
    >
      <p className="secondary">
        {status.state !== 'stopped' && 'The cluster stops. '}All topics, records and committed offsets in{' '}
        <span className="mono">{status.dataDirectory}</span> are deleted permanently. Then the cluster starts
        again. Its snapshots are kept.
      </p>
    </ConfirmDialog>
  )
}

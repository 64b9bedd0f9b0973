import { Ellipsis, Pause, Play } from 'lucide-react'
import { useState } from 'react'
import { plural } from '#broker/data'
import type { ClusterChange } from '#contract/kafka/changes'
import { MAX_STOP_SECONDS, type Mirror, type MirrorAddress } from '#contract/kafka/mirror'
import { isLocalId } from '#contract/values'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { ChangeDialog } from '../../../domain/changes/change-dialog.tsx'
import { useGuardedAction } from '../../../domain/changes/guarded-action.tsx'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { useOpenPage } from '../../../navigation/navigation.tsx'
import { Button, IconButton } from '../../../ui/button.tsx'
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx'
import { NumberField } from '../../../ui/fields/number-field.tsx'
import { MenuButton } from '../../../ui/menu.tsx'
import { linkToConnect, useConnectCluster } from '../connect-cluster.ts'
import { useSideName } from './mirror-parts.tsx'
import type { Drills } from './use-drills.ts'
import { useWritingGuard } from './use-mirror-guard.ts'

const DEFAULT_STOP_SECONDS = 10

const CHANGES = {
  Pause: [{ type: 'connectorState', state: 'PAUSED' }, 'copy nothing until you resume the mirror.'],
  Delete: [{ type: 'deleteConnector' }, 'are removed. The copied topics and the offsets stay.'],
} as const

interface MirrorActionsProps {
  readonly mirror: Mirror
  readonly address: MirrorAddress
  readonly drills: Drills
}

export function MirrorActions({ mirror, address, drills }: MirrorActionsProps) {
  const cluster = useConnectCluster()
  const openPage = useOpenPage()
  const { source, target, connectors } = mirror
  const [dialog, setDialog] = useState<keyof typeof CHANGES | 'drill' | null>(null)
  const { readOnlyReason } = useGuardedAction()
  const guard = useWritingGuard(mirror)
  const resume = useAction({
    run: async ({ client }) => {
      const description = `${mirror.name} continues at its offsets.`
      const answer = await guard.confirm({
        title: 'Resume mirror',
        description,
        confirmLabel: 'Resume',
        objectName: mirror.connector,
      })
      if (answer !== null) await client.mirror.resume({ ...address, ...answer })
    },
  })
  const canResume = connectors.some(({ state }) => /PAUSED|STOPPED|FAILED/.test(state))
  const isLocal = [source, target].every(({ connectionId }) => isLocalId(connectionId ?? ''))
  const busyReason = drills.isRunning ? 'A drill is running.' : null
  const close = () => setDialog(null)
  const entries = [
    {
      id: 'drill',
      label: 'Run a drill that stops the source',
      disabledReason: isLocal ? busyReason : 'Available only between two local clusters.',
      onSelect: () => setDialog('drill'),
    },
    {
      id: 'topics',
      label: 'Change topics and settings',
      onSelect: () => openPage(linkToConnect(cluster, { connector: mirror.connector, tab: 'configuration' })),
    },
    ...(canResume
      ? [{ id: 'pause', label: 'Pause', disabledReason: readOnlyReason, onSelect: () => setDialog('Pause') }]
      : []),
    {
      id: 'delete',
      label: 'Delete',
      isDanger: true,
      disabledReason: readOnlyReason,
      onSelect: () => setDialog('Delete'),
    },
  ]
  return (
    <>
      {canResume ? (
        <Button
          icon={<Play size={14} />}
          isBusy={resume.isPending}
          disabledReason={guard.readOnlyReason}
          onClick={() => resume.mutate()}
        >
          Resume
        </Button>
      ) : (
        <Button icon={<Pause size={14} />} disabledReason={readOnlyReason} onClick={() => setDialog('Pause')}>
          Pause
        </Button>
      )}
      <Button disabledReason={busyReason} onClick={() => drills.start()}>
        Run a drill
      </Button>
      <MenuButton position="bottom-end" label="Mirror menu" entries={entries}>
        <IconButton label="Mirror menu" icon={<Ellipsis size={16} />} />
      </MenuButton>
      {resume.isError && (
        <ConfirmDialog
          name="connect/resume-mirror"
          title="Resume mirror"
          confirmLabel="Try again"
          problem={errorMessage(resume.error)}
          onCancel={resume.reset}
          onConfirm={() => resume.mutate()}
        >
          <p className="secondary">The mirror has not resumed.</p>
        </ConfirmDialog>
      )}
      {dialog === 'drill' && <StopDialog mirror={mirror} onClose={close} onStart={drills.start} />}
      {(dialog === 'Pause' || dialog === 'Delete') && (
        <ChangeDialog
          name="connect/change-mirror"
          title={`${dialog} mirror`}
          confirmLabel={dialog}
          changes={connectors.map(
            ({ name }): ClusterChange => ({
              ...CHANGES[dialog][0],
              connector: name,
              connectUrl: cluster.connectUrl,
            }),
          )}
          onClose={close}
          onDone={(result) =>
            result === 'applied' &&
            dialog === 'Delete' &&
            openPage(linkToConnect(cluster, 'list'), { replaces: true })
          }
        >
          <p className="secondary">
            The {plural(connectors.length, 'connector')} of <span className="mono">{mirror.name}</span>{' '}
            {CHANGES[dialog][1]}
          </p>
        </ChangeDialog>
      )}
    </>
  )
}

function StopDialog(props: {
  readonly mirror: Mirror
  readonly onClose: () => void
  readonly onStart: (seconds: number) => void
}) {
  const { mirror, onClose, onStart } = props
  const [seconds, setSeconds] = useState<number | null>(DEFAULT_STOP_SECONDS)
  const name = useSideName(mirror.source)
  const start = () => {
    onClose()
    onStart(Math.min(MAX_STOP_SECONDS, Math.max(0, Math.round(seconds ?? 0))))
  }
  return (
    <ConfirmDialog
      name="connect/stop-the-source-in-a-drill"
      title="Stop the source in a drill"
      confirmLabel="Stop and run"
      onCancel={onClose}
      onConfirm={start}
    >
      <p className="secondary">
        All brokers of {name} stop, and its clients lose their connections. Loupe records what the target
        contains, restarts {name}, and compares the two clusters. No data is deleted.
      </p>
      <NumberField
        label="Seconds until it starts again"
        min={0}
        max={MAX_STOP_SECONDS}
        value={seconds}
        onChange={setSeconds}
      />
    </ConfirmDialog>
  )
}

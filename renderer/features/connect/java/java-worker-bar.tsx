import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { type JavaSettings, type JavaStatus } from '#contract/app/java-plugins'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { errorMessage, mutationProps } from '../../../domain/requests/describe-error.tsx'
import { StateDot, type StateDotProps } from '../../../ui/badge.tsx'
import { Button } from '../../../ui/button.tsx'
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx'
import { Dialog } from '../../../ui/dialog.tsx'
import { NumberField } from '../../../ui/fields/number-field.tsx'
import { TextField } from '../../../ui/fields/text-field.tsx'
import { POLL_INTERVAL_MS, useConnectCluster } from '../connect-cluster.ts'
import { LogTable } from '../log-tab.tsx'

/** Looks for Java only once there is a plugin, or the user opens its settings. */
export function JavaWorkerBar({ status }: { readonly status: JavaStatus }) {
  const client = useClient()
  const cluster = useConnectCluster()
  const { running, plugins } = status
  const [dialog, setDialog] = useState<'log' | 'settings' | null>(null)
  const setup = useQuery({
    ...contractQuery(client, 'javaPlugins.setup', {}),
    enabled: plugins.length > 0 || dialog === 'settings',
  })
  const log = useQuery({
    ...contractQuery(client, 'javaPlugins.log', cluster),
    enabled: dialog === 'log',
    refetchInterval: POLL_INTERVAL_MS,
  })
  const control = useAction({
    run: ({ client }, action: 'stop' | 'restart') => client.javaPlugins.control({ ...cluster, action }),
  })
  const problem = control.isError ? errorMessage(control.error) : (setup.data?.problem ?? status.problem)
  const isUsed = plugins.some(({ connectors }) => connectors.length > 0)
  return (
    <div className="row java-worker">
      <StateDot {...describeState({ ...status, problem })} />
      <span className="fill secondary">
        {problem ??
          (running
            ? `Java ${running.javaVersion}, Connect ${running.kafkaVersion}, ${running.heapMb} MiB heap`
            : 'The worker runs only while it is needed.')}
      </span>
      {plugins.length > 0 && (
        <>
          <Button isSmall onClick={() => setDialog('log')}>
            Log
          </Button>
          <Button
            isSmall
            isBusy={control.isPending || status.isStarting}
            onClick={() => control.mutate('restart')}
          >
            {running || problem ? 'Restart' : 'Start'}
          </Button>
        </>
      )}
      {running && (
        <Button
          isSmall
          disabledReason={isUsed ? 'It stops automatically after you pause its connectors.' : null}
          onClick={() => control.mutate('stop')}
        >
          Stop
        </Button>
      )}
      <Button isSmall onClick={() => setDialog('settings')}>
        Java settings
      </Button>
      <Dialog
        name="connect/log-of-the-java-worker"
        isOpen={dialog === 'log'}
        isTextOnly
        title="Log of the Java worker"
        width={960}
        onClose={() => setDialog(null)}
      >
        {log.isError ? errorMessage(log.error) : <LogTable entries={log.data ?? []} />}
      </Dialog>
      {dialog === 'settings' && setup.data && (
        <SettingsDialog
          current={setup.data.settings}
          onClose={() => {
            setDialog(null)
            void setup.refetch()
          }}
        />
      )}
    </div>
  )
}

function describeState({ isStarting, running, problem }: JavaStatus): StateDotProps {
  if (isStarting) return { tone: 'busy', label: 'The Java worker is starting' }
  if (running) return { tone: 'good', label: 'The Java worker is running' }
  return { tone: problem === null ? 'unknown' : 'bad', label: 'The Java worker is stopped' }
}

function SettingsDialog({
  current,
  onClose,
}: {
  readonly current: JavaSettings
  readonly onClose: () => void
}) {
  const [settings, setSettings] = useState<JavaSettings>({ heapMb: 1_024, ...current })
  const save = useAction({ run: ({ client }) => client.javaPlugins.configure(settings), onSuccess: onClose })
  return (
    <ConfirmDialog
      name="connect/java-settings"
      title="Java settings"
      confirmLabel="Save"
      {...mutationProps(save)}
      onCancel={onClose}
      onConfirm={() => save.mutate()}
    >
      <TextField
        label="Java folder"
        help="Java 17 or later. Default: JAVA_HOME, or the PATH."
        isData
        autoFocus
        value={settings.javaHome ?? ''}
        onChange={(javaHome) => setSettings({ ...settings, javaHome })}
      />
      <TextField
        label="Kafka folder"
        help="An unpacked Apache Kafka 4. Default: Loupe downloads the jars once."
        isData
        value={settings.kafkaHome ?? ''}
        onChange={(kafkaHome) => setSettings({ ...settings, kafkaHome })}
      />
      <NumberField
        label="Memory in MiB"
        help="The heap size, shared by all Java connectors of a cluster."
        min={128}
        value={settings.heapMb ?? null}
        onChange={(heapMb) => setSettings({ ...settings, heapMb: heapMb ?? undefined })}
      />
    </ConfirmDialog>
  )
}

/** The code that runs inside the thread or process of a job. */

import { SeededRandom } from '../../../base/index.ts'
import { KafkaClient, type KafkaClientOptions } from '../../../client/index.ts'
import { BUILT_IN_PLUGINS } from '../catalog.ts'
import { beforeRecords, describeCause, formatTrace } from '../errors.ts'
import type { Notes, PluginContext } from '../plugin.ts'
import { allowPath } from '../system/allowed-paths.ts'
import { hideSecrets } from '../system/config-providers.ts'
import { loadUserPlugin } from '../system/user-plugins.ts'
import { ChangedValues } from './changed-values.ts'
import { type OpenClient, withKafkaClients } from './kafka-clients.ts'
import { Pipeline, RecordError } from './pipeline.ts'
import { previewRecords } from './preview.ts'
import { runSinkTask } from './sink-task.ts'
import { runSourceTask } from './source-task.ts'
import { isRetriable } from './task-context.ts'
import type {
  ConnectorJob,
  Job,
  JobFailure,
  JobMessage,
  Note,
  PluginDescription,
  TaskCounts,
} from './task-messages.ts'

const ALIVE_INTERVAL_MS = 1_000
const MAX_PREVIEW_WARNINGS = 10

/** What the thread or process provides. */
export interface JobHost
  extends Pick<KafkaClientOptions, 'runtime' | 'bootstrapServers'>,
    Pick<PluginContext, 'network'> {
  readonly openClient: OpenClient
  readonly signal: AbortSignal
  /** The host keeps them up to date. */
  readonly notes: Map<string, string>
  readonly send: (message: JobMessage) => void
}

/** Runs a job and sends its result. Never rejects. */
export async function runJob(job: Job, host: JobHost): Promise<void> {
  const counts = {
    readCount: 0,
    writtenCount: 0,
    filteredCount: 0,
    skippedCount: 0,
    changedCount: 0,
    unflushedCount: 0,
  }
  const sendCounts = () => host.send({ type: 'alive', counts })
  host.send({ type: 'started' })
  const stopTimer = host.runtime.clock.every(ALIVE_INTERVAL_MS, sendCounts)
  const outcome = await (job.type === 'describe'
    ? beforeRecords(() => describePlugin(job.file))
    : runConnector(job, host, counts)
  ).then(
    (result: unknown) => ({ failure: null, result }),
    (error: unknown) => ({ failure: toFailure(error, job.type === 'describe' ? [] : job.secrets) }),
  )
  stopTimer()
  sendCounts()
  host.send({ type: 'ended', ...outcome })
}

/** Changes or deletes one entry. */
export function applyNote(notes: Map<string, string>, [key, value]: Note): void {
  if (value === null) notes.delete(key)
  else notes.set(key, value)
}

/** Describes an error without the secrets of its connector. */
export function toFailure(error: unknown, secrets: readonly string[]): JobFailure {
  return {
    message: hideSecrets(describeCause(error), secrets),
    trace: hideSecrets(formatTrace(error), secrets),
    isRetriable: isRetriable(error),
    record: error instanceof RecordError ? error.origin : null,
  }
}

/** Creates the context of the plugins of a connector. */
export function createPluginContext(
  { config, options, type }: Pick<ConnectorJob, 'config' | 'options'> & Partial<Pick<Job, 'type'>>,
  { clock, network, signal, kafka }: Pick<PluginContext, 'clock' | 'network' | 'signal' | 'kafka'>,
): PluginContext {
  return {
    connectorName: config['name'] ?? '',
    isPreview: type === 'preview',
    clock,
    random: new SeededRandom(clock.nowMs()),
    network,
    signal,
    kafka,
    hostEnvironment: options.hostEnvironment ?? {},
    schemaRegistry: options.schemaRegistry ?? null,
    allowPath: (setting, path) => allowPath(options.allowedFolders ?? [], setting, path),
  }
}

async function describePlugin(file: string): Promise<PluginDescription> {
  const plugin = await loadUserPlugin(file)
  const { type, name, version = '0', config } = plugin
  return {
    type,
    name,
    version,
    config,
    supportsExactlyOnce: plugin.type === 'source' && plugin.supportsExactlyOnce === true,
  }
}

async function runConnector(
  job: Exclude<Job, { type: 'describe' }>,
  host: JobHost,
  counts: TaskCounts,
): Promise<unknown> {
  const { runtime, bootstrapServers, openClient } = host
  const clientId = `connector-${job.config['name'] ?? ''}-${job.type === 'task' ? job.taskId : job.type}`
  const client = new KafkaClient({ bootstrapServers, clientId, runtime })
  return withKafkaClients({ client, openClient }, (kafka) => runPlugins(job, { ...host, kafka }, counts))
}

async function runPlugins(
  job: Exclude<Job, { type: 'describe' }>,
  host: JobHost & Pick<PluginContext, 'kafka'>,
  counts: TaskCounts,
): Promise<unknown> {
  const { runtime, network, signal, kafka } = host
  const client = kafka.own
  const plugins = [
    ...BUILT_IN_PLUGINS,
    ...(await beforeRecords(() => Promise.all(job.pluginFiles.map(loadUserPlugin)))),
  ]
  const plugin = createPluginContext(job, { clock: runtime.clock, network, signal, kafka })
  const hide = (text: string) => hideSecrets(text, job.secrets)
  const notes: Notes = {
    entries: host.notes,
    set: (key, value) => {
      if (value === (host.notes.get(key) ?? null)) return
      applyNote(host.notes, [key, value])
      host.send({ type: 'note', note: [key, value] })
    },
    withdrawWarnings: (ending) => host.send({ type: 'repaired', ending: hide(ending) }),
  }
  const previewWarnings: string[] = []
  const warn = (text: string) =>
    job.type === 'preview'
      ? void previewWarnings.push(hide(text))
      : host.send({ type: 'warning', text: hide(text) })
  const changedValues = new ChangedValues({
    warn,
    ...(job.type === 'task' && { notes }),
    onChange: () => void (counts.changedCount += 1),
  })
  const pipeline = new Pipeline(plugins, job.config, { ...plugin, changedValues })
  const { connector } = pipeline
  if (job.type === 'preview') {
    const records = await previewRecords({ ...job, client, pipeline, plugin, warn })
    changedValues.flush()
    return {
      records: records.map((steps) =>
        steps.map((step) => (step.error === undefined ? step : { ...step, error: hide(step.error) })),
      ),
      warnings: previewWarnings.slice(0, MAX_PREVIEW_WARNINGS),
    }
  }
  // The worker cannot call `validate` of a user's connector, because it must not run that code.
  if (connector.version !== undefined)
    await beforeRecords(() => connector.validate?.(pipeline.settings, plugin))
  const send = (message: JobMessage) =>
    host.send('text' in message ? { ...message, text: hide(message.text) } : message)
  const context = { job, client, pipeline, plugin, counts, notes, send, hideSecrets: hide }
  const stopTimer = runtime.clock.every(ALIVE_INTERVAL_MS, () => changedValues.flush())
  try {
    return await (connector.type === 'source'
      ? runSourceTask(connector, context)
      : runSinkTask(connector, context))
  } finally {
    stopTimer()
    changedValues.flush()
  }
}

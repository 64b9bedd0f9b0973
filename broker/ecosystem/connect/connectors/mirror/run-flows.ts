/** Runs the flows of a MirrorMaker 2 file, each with a worker on its target. */

import { delay } from '../../../../base/index.ts'
import type { KafkaClient, MappedProperties } from '../../../../client/index.ts'
import { ConnectError } from '../../../../data/serde/index.ts'
import { BUILT_IN_PLUGINS } from '../../catalog.ts'
import { FixedWorker } from '../../runtime/fixed-worker.ts'
import { LogLevels } from '../../runtime/log-levels.ts'
import { PluginRegistry } from '../../runtime/plugin-registry.ts'
import { resolveConfig, validateConfig } from '../../runtime/validate-config.ts'
import type { WorkerParts } from '../../runtime/worker-parts.ts'
import { WorkerTopics } from '../../runtime/worker-topics.ts'
import type { Config } from '../../settings.ts'
import { allowPath } from '../../system/allowed-paths.ts'
import { AppSecrets } from '../../system/app-secrets.ts'
import type { LaunchJob } from '../../tasks/task-messages.ts'
import { type ConnectOptions, readWorkerNames } from '../../worker-options.ts'
import { checkFlows } from './check-flows.ts'
import type { MirrorFlow } from './mirror-file.ts'
import { MirrorNames } from './mirror-names.ts'
import { readSideProperties } from './mirror-sides.ts'

const CHECK_INTERVAL_MS = 500
const SOURCE_CONNECTOR = 'MirrorSourceConnector'

/** What the process provides. */
export interface FlowHost extends Pick<WorkerParts, 'clock' | 'random' | 'network' | 'openClient'> {
  readonly options: Pick<ConnectOptions, 'allowedFolders' | 'environment'>
  readonly createLauncher: (target: MappedProperties) => LaunchJob
  readonly signal: AbortSignal
  /** Receives each cluster that the flows would write to, before they start. It rejects to refuse them. */
  readonly approveWrites: (
    writes: readonly { readonly bootstrapServers: string; readonly action: string }[],
  ) => Promise<void>
  /** Receives warnings, and the logs of the tasks. */
  readonly report: (text: string) => void
}

interface OpenFlow extends MirrorFlow {
  readonly parts: WorkerParts
}

/**
 * Checks all flows before it starts one. Resolves after `host.signal` is aborted, or in a dry run at once, with the
 * topics that were selected at the start.
 * @throws MirrorRefusal; ConnectError if a flow is invalid, or when the copying of all flows has failed for good.
 */
export async function runFlows(
  flows: readonly MirrorFlow[],
  host: FlowHost,
  { isDryRun }: { readonly isDryRun: boolean },
): Promise<{ readonly flow: string; readonly topic: string; readonly remoteTopic: string }[]> {
  const openFlows = flows.map((flow) => ({ ...flow, parts: createParts(flow, host) }))
  const sourceClients: KafkaClient[] = []
  const openSource: FlowHost['openClient'] = (properties) => {
    const client = host.openClient(properties)
    sourceClients.push(client)
    return client
  }
  try {
    await Promise.all(openFlows.map(validateFlow))
    const copies = await listCopies(openFlows, { ...host, openClient: openSource }, { isDryRun }).finally(
      () => Promise.all(sourceClients.map((client) => client.close())),
    )
    if (isDryRun) return copies
    await host.approveWrites(openFlows.flatMap(listWrites))
    const pinnedFlows = await Promise.all(openFlows.map((flow) => pinClusters(flow, host)))
    openFlows.push(...pinnedFlows)
    await runWorkers(pinnedFlows, host)
    return copies
  } finally {
    await Promise.all(openFlows.map(({ parts }) => parts.client.close()))
  }
}

function createParts(
  { name, workerProperties, connectors: [config = {}] }: MirrorFlow,
  host: FlowHost,
): WorkerParts {
  const { clock, network, openClient } = host
  const options = { ...host.options, properties: resolveConfig(workerProperties, host.options).config }
  const target = readSide('target', config, options)
  const client = openClient(target)
  const topics = new WorkerTopics(client, options)
  const launch = host.createLauncher(target)
  return {
    random: host.random,
    client,
    clock,
    launch,
    network,
    openClient,
    options,
    topics,
    appSecrets: new AppSecrets(options, topics),
    plugins: new PluginRegistry(undefined, { launch, clock }),
    logLevels: new LogLevels(),
    workerId: () => name,
  }
}

function readSide(side: 'source' | 'target', config: Config, options: ConnectOptions): MappedProperties {
  return readSideProperties(side, resolveConfig(config, options).config, (setting, file) =>
    allowPath(options.allowedFolders ?? [], setting, file),
  )
}

function listWrites({ name, isEnabled, connectors: [config = {}], parts: { options } }: OpenFlow) {
  const toWrite = (side: 'source' | 'target', action: string) => ({
    bootstrapServers: readSide(side, config, options).client.bootstrapServers.join(),
    action,
  })
  if (!isEnabled)
    return [toWrite('target', `Write heartbeats (unless ${name}.emit.heartbeats.enabled=false)`)]
  const hasSyncsOnSource =
    new MirrorNames(resolveConfig(config, options).config).offsetSyncsSide === 'source' &&
    config['emit.offset-syncs.enabled']?.toLowerCase() !== 'false'
  return [
    toWrite('target', `Write the copies of ${name}`),
    ...(hasSyncsOnSource
      ? [toWrite('source', `Write offset syncs (unless ${name}.offset-syncs.topic.location=target)`)]
      : []),
  ]
}

/** Returns the flow with the ids of the clusters that answer at its start, and with a client of its own. */
async function pinClusters(flow: OpenFlow, host: FlowHost): Promise<OpenFlow> {
  const ids: Record<string, string> = {}
  for (const side of flow.isEnabled ? (['source', 'target'] as const) : (['target'] as const)) {
    const client = host.openClient(readSide(side, flow.connectors[0] ?? {}, flow.parts.options))
    const { clusterId } = await client
      .metadata({ topics: [], signal: host.signal })
      .finally(() => client.close())
    ids[`${side}.cluster.id`] = clusterId ?? ''
  }
  const pinnedFlow = { ...flow, connectors: flow.connectors.map((config) => ({ ...config, ...ids })) }
  return { ...pinnedFlow, parts: createParts(pinnedFlow, host) }
}

async function validateFlow({ name, connectors, parts }: OpenFlow): Promise<void> {
  const results = await Promise.all(
    connectors.map((config) => validateConfig(config, { ...parts, plugins: BUILT_IN_PLUGINS })),
  )
  const errors = new Set(results.flat().flatMap((result) => result.errors))
  if (errors.size > 0) throw new ConnectError(`${name}: ${[...errors].join(' ')}`)
}

/** Running mirrors find a loop only after their routes have spread, so the file's own loops are refused here. The caller closes the clients. */
async function listCopies(
  flows: readonly OpenFlow[],
  host: FlowHost,
  { isDryRun }: { readonly isDryRun: boolean },
) {
  const { openClient, signal, report } = host
  const mirrors = await Promise.all(
    flows
      .filter(({ isEnabled }) => isEnabled)
      .map(async ({ name, connectors: [rawConfig = {}], parts }) => {
        const { options } = parts
        const { config } = resolveConfig(rawConfig, options)
        const client = openClient(readSide('source', rawConfig, options))
        const { topics } = await client.metadata({ signal })
        const names = new MirrorNames(config)
        // In a real run, the task reports the topics that it skips.
        const skipped = isDryRun
          ? names.explainSkippedTopics(topics, (await parts.client.metadata({ signal })).topics)
          : []
        const warnings = [...names.exclusionWarnings, ...names.explainAbsentTopics(topics), ...skipped]
        if (
          warnings.length === 0 &&
          (config['topics'] ?? '.*') !== '.*' &&
          ![...topics.keys()].some((topic) => names.selectsTopic(topic))
        )
          warnings.push(
            `The setting topics selects no topic of ${names.sourceAlias} yet. It takes names or regular expressions, separated by commas.`,
          )
        for (const text of warnings) report(`${name}: ${text}`)
        const { offsetTopic } = readWorkerNames(options)
        return {
          name,
          names,
          config,
          offsetTopic,
          sourceTopics: topics,
          clients: { source: client, target: parts.client },
        }
      }),
  )
  const refuseLoop = (topic: string, path: readonly string[]) => {
    for (const { names } of mirrors) {
      if (
        names.sourceAlias !== path.at(-1) ||
        !names.copiesTopic(topic) ||
        names.toRemoteTopic(topic) !== topic
      )
        continue
      const nextPath = [...path, names.targetAlias]
      if (path.includes(names.targetAlias))
        throw new ConnectError(
          `The records of ${topic} would go round in a loop: ${nextPath.join('->')}. Leave the topic out of one flow, or use the policy with prefixes.`,
        )
      refuseLoop(topic, nextPath)
    }
  }
  const copies = mirrors.flatMap(({ name, names, sourceTopics }) =>
    [...sourceTopics.keys()]
      .sort()
      .filter((topic) => names.copiesTopic(topic))
      .map((topic) => {
        refuseLoop(topic, [names.sourceAlias])
        return { flow: name, topic, remoteTopic: names.toRemoteTopic(topic) }
      }),
  )
  await checkFlows(mirrors, host)
  return copies
}

async function runWorkers(flows: readonly OpenFlow[], { clock, signal, report }: FlowHost): Promise<void> {
  const stop = new AbortController()
  const workers = flows.map(({ name, isEnabled, parts, connectors }) => ({
    isEnabled,
    worker: new FixedWorker(parts, connectors, (text) =>
      report(`${name}${isEnabled ? '' : ' (only heartbeats)'}: ${text}`),
    ),
  }))
  const runs = workers.map(({ worker }) => worker.run(stop.signal))
  const copiers = workers.filter(({ isEnabled }) => isEnabled)
  const isCopying = () =>
    copiers.length === 0 || copiers.some(({ worker }) => !worker.hasFailed(SOURCE_CONNECTOR))
  while (!signal.aborted && isCopying()) await delay(clock, CHECK_INTERVAL_MS, signal).catch(() => null) // the loop ends
  stop.abort()
  await Promise.all(runs)
  if (!signal.aborted)
    throw new ConnectError('No flow can continue. Fix the cause above and start again; nothing is lost.')
}

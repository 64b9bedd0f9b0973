/** Turns the settings of a local cluster, and the files of its project, into a supervisor whose nodes are stopped. */
import fs from 'node:fs'
import path from 'node:path'
import { SHORT_INTERVAL_CONFIGS } from '#broker/launch'
import type { PasswordStore, PortChange } from '#broker/server'
import type { ClusterSettingsStore } from './cluster-settings.ts'
import { planContainers } from './plan-containers.ts'
import { followProject } from './project-files.ts'
import type { TerminalRun } from './terminal/terminal-run.ts'

export interface HostedClusterOptions {
  readonly dataDirectory: string
  readonly isEphemeral: boolean
  /** Read at each start. */
  readonly settings: ClusterSettingsStore
  /** If true, the start fails if a port is in use. Default: the cluster moves to higher ports. */
  readonly isPortStrict?: boolean
  readonly onPortsChanged?: ((portChange: PortChange) => void) | undefined
  readonly openPasswordStore?: () => PasswordStore | undefined
  /** Returns the static broker configs. */
  readonly readConfigs?: () => Readonly<Record<string, string>>
  /** Set if this process is `loupe cluster`. */
  readonly run?: TerminalRun | undefined
}

/** `containerProblem` says why the cluster has no listener for containers although the user asked for one. */
export async function openHostedCluster(options: HostedClusterOptions, brokerCount: number) {
  const { run, settings, dataDirectory } = options
  await run?.beforeOpen()
  const { port, isSecured, containerBindHost: bindHost, racks } = settings.read()
  let containerProblem: string | undefined
  // The address of a bridge is missing while Docker is not running. The cluster is still useful without it.
  const containers =
    bindHost !== null &&
    (await planContainers(bindHost, { port, brokerCount }).catch((error: Error) => {
      containerProblem = error.message
      return false
    }))
  const deployment = await followProject(settings, {
    containers: containers && bindHost !== null ? { bindHost } : undefined,
    hasData: fs.existsSync(path.join(dataDirectory, 'cluster.json')),
    run,
  })
  const configs = { ...(deployment?.configs ?? SHORT_INTERVAL_CONFIGS), ...options.readConfigs?.() }
  const { openLocalCluster } = (await import('./cluster-engine.ts')).clusterEngine
  const cluster = openLocalCluster({
    brokers: deployment?.brokers ?? brokerCount,
    port,
    isPortStrict: options.isPortStrict ?? false,
    release: settings.read().kafkaVersion,
    onPortsChanged: options.onPortsChanged,
    dataDir: dataDirectory,
    ephemeral: options.isEphemeral,
    profile: 'kafka',
    reportsKills: true,
    keepRequests: true,
    racks: racks.length > 0 ? racks : deployment?.racks,
    security: isSecured ? 'sasl_ssl' : deployment?.security,
    containers: deployment === undefined && containers,
    deployment,
    passwordStore: options.openPasswordStore?.(),
    ...run?.options,
    configs: (await run?.addConfigs(configs)) ?? configs,
  })
  return { cluster, deployment, containerProblem }
}

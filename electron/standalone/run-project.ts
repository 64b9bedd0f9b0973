/**
 * `loupe cluster` for a project. It runs the app's local cluster of that project with the app's own code, so the data, the
 * ports and the settings are the same in both. The app and commands reach it through `terminalContract`.
 */
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { describeError, silentLogger } from '#broker/base'
import { DataDirectoryError, lockDirectory, systemRuntime } from '#broker/system'
import { AppError } from '#contract/errors'
import { formatShellCommand } from '#logic/shell/shell-command'
import type { ClusterSettings } from '../flags/cluster-flags.ts'
import { UsageError } from '../flags/options.ts'
import { openHttpHost } from '../host/http-host.ts'
import { defaultDataDirectory } from '../platform/data-directory.ts'
import { createHeadlessPlatform } from '../platform/headless/headless-platform.ts'
import { onStopRequest } from '../platform/lifetime.ts'
import type { LocalClusters, ManagedCluster } from '../services/local-cluster/local-clusters.ts'
import { listCandidates, openProject } from '../services/local-cluster/open-project.ts'
import { selectDefaultProject } from '../services/local-cluster/select-project.ts'
import { terminalContract } from '../services/local-cluster/terminal/terminal-contract.ts'
import { readHostFacts, TerminalFiles } from '../services/local-cluster/terminal/terminal-files.ts'
import { type Core, openCore } from '../wiring/open-core.ts'
import { printProblems } from './cluster-output.ts'
import { describePortClash } from './describe-port-owner.ts'
import type { ProjectTarget } from './find-project.ts'
import { joinRunningCluster } from './join-running-cluster.ts'
import { ProjectRun } from './project-run.ts'
import { createTerminalServices, LazyDemo } from './terminal-services.ts'

/** Ends the process. */
export async function runProject(settings: ClusterSettings, target: ProjectTarget): Promise<never> {
  const resources = new AsyncDisposableStack()
  const stopRequest = new AbortController()
  onStopRequest(() => stopRequest.abort())
  let exitCode = 0
  try {
    await serveProject(settings, { target, resources, stopRequest })
  } catch (error) {
    if (!stopRequest.signal.aborted) {
      if (!(error instanceof AppError || error instanceof DataDirectoryError)) throw error
      printProblems(error)
      exitCode = 1
    }
  } finally {
    await resources.disposeAsync()
  }
  return process.exit(exitCode)
}

interface Session {
  readonly target: ProjectTarget
  readonly resources: AsyncDisposableStack
  readonly stopRequest: AbortController
}

async function serveProject(settings: ClusterSettings, { target, resources, stopRequest }: Session) {
  const { signal } = stopRequest
  const dataDirectory = defaultDataDirectory()
  const platform = createHeadlessPlatform({ dataDirectory, notice: null })
  // These are released after the cluster has stopped, so that whoever waits for them finds its data unlocked.
  const claims = resources.use(new AsyncDisposableStack())
  const demo = new LazyDemo()
  const run = new ProjectRun(settings, async () => {
    core.clusters.refresh()
    await core.secrets.load()
  })
  const core: Core = await openCore(
    {
      platform,
      resources,
      clock: systemRuntime.clock,
      logger: silentLogger,
      isCommand: true,
      isDemoAllowed: false,
      printNotice: printProblems,
      adjustHost: (options) => run.adjustHost(options),
    },
    demo.get,
  )
  const { clusters } = core
  const cluster = await findCluster(clusters, target)
  const { id, host } = cluster
  const tryLock = () => {
    try {
      claims.defer(lockDirectory(path.dirname(host.status().dataDirectory), 'terminal.lock'))
      return true
    } catch (error) {
      if (error instanceof DataDirectoryError && error.code === 'LOCKED') return false
      throw error
    }
  }
  if (await joinRunningCluster(cluster, { settings, dataDirectory, tryLock, signal })) return

  const server = await openHttpHost({
    contract: terminalContract,
    services: createTerminalServices(core, { cluster, demo, stopRequest }),
    logger: silentLogger,
    port: 0,
    staticDirectory: null,
  })
  claims.defer(() => server.close())
  const writeAddress = new TerminalFiles(dataDirectory).createWriter(id)
  const endpoint = { port: server.port, token: server.token, version: platform.version }
  let ports: number[] = []
  const publish = () => {
    // No other cluster may take the ports while this one is stopped for a snapshot.
    if (host.openPorts.length > 0) ports = host.openPorts
    writeAddress({
      endpoint,
      facts: { ...readHostFacts(host, core.secrets.connectToken), openPorts: ports },
      flagsHash: settings.projectRequest?.flagsHash ?? '',
      line: run.line,
    })
  }
  cluster.state.update({ startsWithApp: false, wasUp: false })
  publish()
  claims.defer(() => writeAddress(null))
  claims.defer(host.onChange(publish))

  await run.prepare(cluster)
  if (settings.demo) await demo.load().then(() => host.demo.setEnabled(true))
  await start(cluster)
  publish()
  const { name } = cluster.settings.read()
  const { portNotice, error } = host.status()
  for (const notice of [portNotice, error]) if (notice) printProblems(notice)
  if (core.secrets.hasUnreadableConnectorSecrets(id))
    printProblems(
      `The passwords of some connectors are in the keychain, which only the app can read. To run these connectors, start ${name} in the app.`,
    )
  printProblems(
    `${name} keeps its data when it stops. To delete the data: ${formatShellCommand(['loupe', 'local-clusters', 'delete', name])}`,
  )
  process.stdout.write(`${run.line}\n`)
  let lastError = error
  claims.defer(
    host.onChange(() => {
      const { error: next } = host.status()
      if (next !== null && next !== lastError) printProblems(next)
      lastError = next
    }),
  )
  if (!signal.aborted) await once(signal, 'abort')
}

/** @throws AppError; UsageError if the target can mean several clusters, or none. */
async function findCluster(clusters: LocalClusters, target: ProjectTarget): Promise<ManagedCluster> {
  if (target.type === 'files') return (await openProject(clusters, target.files)).cluster
  const all = listCandidates(clusters).filter(({ project }) => project !== undefined)
  const nameOf = ({ cluster }: (typeof all)[number]) => cluster.settings.read().name
  const candidates = all.filter((each) =>
    target.type === 'name' ? nameOf(each) === target.name : each.project?.folder === target.folder,
  )
  const found = selectDefaultProject(candidates)
  if (found === undefined && target.type === 'name')
    throw new UsageError(
      `No project has the cluster ${target.name}. The clusters of projects are: ${all.map(nameOf).join(', ') || 'none'}.`,
    )
  if (found === undefined)
    throw new UsageError(
      `This folder has several clusters: ${candidates.map(nameOf).join(', ')}. Choose one with --project.`,
    )
  const { project } = found
  // The only Compose file of the folder can have been renamed.
  const isMoved =
    target.type === 'folder' &&
    project?.kind === 'compose' &&
    !project.paths.every((each) => fs.existsSync(each))
  if (!isMoved) return found.cluster
  return (await openProject(clusters, { ...project, paths: [target.folder] })).cluster
}

/** @throws AppError. */
async function start({ host }: ManagedCluster): Promise<void> {
  await host.start(undefined, { mayMove: true }).catch((cause: unknown) => {
    const { portClash } = host.status()
    if (portClash !== undefined) throw new AppError('cluster-error', describePortClash(portClash), { cause })
    if (!(cause instanceof AppError && cause.detail['isPortInUse'])) throw cause
    throw cause.withMessage(`${describeError(cause)} To use free ports instead, pass --port 0.`)
  })
}

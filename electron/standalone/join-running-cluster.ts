/** A second `loupe cluster` for a project whose cluster already runs. */
import fs from 'node:fs'
import path from 'node:path'
import { waitUntil } from '#broker/base'
import { systemRuntime } from '#broker/system'
import { AppError } from '#contract/errors'
import type { LocalClusterStatus } from '#contract/kafka/local-cluster'
import { formatShellCommand } from '#logic/shell/shell-command'
import type { ClusterSettings } from '../flags/cluster-flags.ts'
import { readLocalAddress } from '../platform/local-address.ts'
import type { ManagedCluster } from '../services/local-cluster/local-clusters.ts'
import { readProjectFiles } from '../services/local-cluster/project-files.ts'
import type { TerminalClient } from '../services/local-cluster/terminal/terminal-contract.ts'
import { connectToTerminal } from '../wiring/connect-to-terminal.ts'
import { printProblems } from './cluster-output.ts'

/** The other command has its lock for a moment before it has an address, and after it has stopped. */
const OWNER_WAIT = { timeoutMs: 30_000, intervalMs: 50 }

interface JoinOptions {
  readonly settings: ClusterSettings
  readonly dataDirectory: string
  /** Returns false if another `loupe cluster` has the cluster. */
  readonly tryLock: () => boolean
  readonly signal: AbortSignal
}

/**
 * Returns false if this process must run the cluster, and then has its lock. Otherwise, prints the addresses, and waits
 * until the cluster stops or the signal aborts, as a script expects of the command. @throws AppError.
 */
export async function joinRunningCluster(cluster: ManagedCluster, options: JoinOptions): Promise<boolean> {
  const { dataDirectory, tryLock, signal } = options
  let isLocked = false
  const isSettled = async () => {
    const client = (await reachApp(cluster, dataDirectory)) ?? (await cluster.terminal?.reach())
    if (client && (await follow(cluster, client, options))) return true
    isLocked = tryLock()
    return isLocked
  }
  if (await waitUntil(isSettled, { ...OWNER_WAIT, clock: systemRuntime.clock, signal })) return !isLocked
  throw new AppError(
    'cluster-error',
    `Another "loupe cluster" has ${cluster.settings.read().name}, but does not answer. Stop that command.`,
  )
}

/** Returns null unless the app itself runs the cluster. */
async function reachApp(
  { id, terminal }: ManagedCluster,
  dataDirectory: string,
): Promise<TerminalClient | null> {
  terminal?.refresh()
  const app = terminal?.address ? undefined : readLocalAddress(dataDirectory)?.app
  // The app serves `localCluster` too.
  const handle = app && (await connectToTerminal(app))
  if (!handle) return null
  for await (const statuses of handle.client.localCluster.watch({})) {
    const status = statuses.find(({ connectionId }) => connectionId === id)
    if (status?.isActive && status.terminalPid === undefined) return handle.client
    break
  }
  handle.close()
  return null
}

/** Returns false if the cluster has stopped before it was ready. */
async function follow(cluster: ManagedCluster, client: TerminalClient, { settings, signal }: JoinOptions) {
  const { name } = cluster.settings.read()
  const address = cluster.terminal?.address
  const place = address ? `in another terminal (process ${address.pid})` : 'in the app'
  const stopCommand = formatShellCommand(['loupe', 'local-clusters', 'stop', name])
  const { runFlags = [], flagsHash } = settings.projectRequest ?? {}
  if (runFlags.length > 0 && flagsHash !== address?.flagsHash)
    throw new AppError(
      'cluster-error',
      `${name} already runs ${place}, without this ${runFlags.map((flag) => `--${flag}`).join(', ')}. To use that cluster, omit these flags. To start it again with them, first run: ${stopCommand}\nFor a second, temporary cluster, pass --compose FILE --ephemeral --port 0.`,
    )
  let isReady = false
  try {
    for await (const statuses of client.localCluster.watch({}, { signal })) {
      const status = statuses.find(({ connectionId }) => connectionId === cluster.id)
      if (status === undefined || (!address && !status.isActive)) break
      cluster.terminal?.refresh()
      const line = address ? cluster.terminal?.address?.line : status.report && toLine(status)
      if (isReady || line === undefined || status.bootstrapServers === '') continue
      isReady = true
      printProblems(
        `${name} already runs ${place}, so this command uses that cluster. Ctrl-C leaves it running.`,
      )
      if (await hasNewerFiles(status))
        printProblems(
          `The files of ${name} have changed since it started. To apply them, first run: ${stopCommand}`,
        )
      process.stdout.write(`${line}\n`)
    }
  } catch (error) {
    if (!signal.aborted && !(error instanceof AppError && error.code === 'disconnected')) throw error
  }
  if (isReady && !signal.aborted) printProblems(`${name} has stopped.`)
  return isReady || signal.aborted
}

async function hasNewerFiles({ settings: { project }, nodes }: LocalClusterStatus): Promise<boolean> {
  const startedAtMs = Math.min(...nodes.map(({ sinceMs }) => sinceMs))
  // A file that cannot be read has changed too.
  const paths = project && (await readProjectFiles(project).catch(() => null))?.paths
  return paths?.some((file) => fs.statSync(file).mtimeMs > startedAtMs) ?? true
}

/** The fields that `describeCluster` has for a cluster of this process. */
function toLine(status: LocalClusterStatus): string {
  const { bootstrapServers: bootstrap, clusterId, readyMs, nodes, securityFolder, report } = status
  const { schemaRegistry, connect, ksql, restProxy, containers } = status
  const brokers = nodes
    .filter(({ role }) => role !== 'controller')
    .map(({ id, host, port, dataDirectory: dataDir }) => ({ id, host, port, dataDir }))
  const clientProperties = securityFolder && path.join(securityFolder, 'client.properties')
  const optional = Object.entries({ schemaRegistry, connect, ksql, restProxy, containers, clientProperties })
  return JSON.stringify({
    bootstrap,
    clusterId,
    readyMs,
    brokers,
    report,
    ...Object.fromEntries(optional.filter(([, value]) => value !== null)),
  })
}

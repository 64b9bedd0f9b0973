/** The ports of `loupe cluster` beside those of the app's clusters and of other projects. */
import { assert } from '#broker/base/assert'
import { silentLogger } from '#broker/base/logger'
import type { DeploymentAccess } from '#broker/launch/deployment'
import { formatShellCommand } from '#contract/logic/shell/shell-command'
import type { ClusterSettings } from '../flags/cluster-flags.ts'
import { defaultDataDirectory } from '../platform/data-directory.ts'
import { listProjectClusters, readLocalAddress, toPortOwner } from '../platform/local-address.ts'
import { KeptPorts, listFilePorts } from '../services/local-cluster/kept-ports.ts'
import { findPortClash } from '../services/local-cluster/port-clash.ts'
import { openClusterState } from '../store/cluster-state.ts'

export function openProjectPorts({ dataDir, source }: ClusterSettings): KeptPorts {
  assert(dataDir !== null, 'a project has a data directory')
  return new KeptPorts({
    state: openClusterState(dataDir, { startsWithApp: false, wasUp: false }, silentLogger),
    readRequestedPort: () => source?.containers?.port ?? 0,
  })
}

/** Returns null unless a cluster of the app or of another project has one of the ports. */
export function describePortOwner(
  { port, brokers }: ClusterSettings,
  deployment: DeploymentAccess | undefined,
): string | null {
  const home = defaultDataDirectory()
  const range = Array.from({ length: port === 0 ? 0 : brokers }, (_, index) => port + index)
  const clash = findPortClash({ fixed: [...range, ...listFilePorts(deployment)], selected: [] }, [
    ...(readLocalAddress(home)?.owners ?? []),
    ...listProjectClusters(home).map(toPortOwner),
  ])
  if (clash === undefined) return null
  const commands = clash.owners
    .filter(({ connectionId }) => connectionId !== null)
    .map(({ name }) => `\nTo stop it: ${formatShellCommand(['loupe', 'local-clusters', 'stop', name])}`)
  return `${clash.message} Stop that cluster, or pass --port 0, which picks free ports.${commands.join('')}`
}

/** The ports of `loupe cluster` beside those of the app's clusters and of projects. */
import { silentLogger } from '#broker/base'
import type { DeploymentAccess } from '#broker/launch'
import type { PortClash } from '#contract/kafka/local-cluster'
import { formatShellCommand } from '#logic/shell/shell-command'
import type { ClusterSettings } from '../flags/cluster-flags.ts'
import { defaultDataDirectory } from '../platform/data-directory.ts'
import { listOutsideOwners } from '../platform/local-address.ts'
import { listFilePorts } from '../services/local-cluster/kept-ports.ts'
import { findPortClash } from '../services/local-cluster/port-clash.ts'
import { TerminalFiles } from '../services/local-cluster/terminal/terminal-files.ts'
import { LocalClusterStore } from '../store/local-cluster-store.ts'

/** Returns null unless a cluster of the app or of a project has one of the ports. */
export function describePortOwner(
  { port, brokers }: ClusterSettings,
  deployment: DeploymentAccess | undefined,
): string | null {
  const home = defaultDataDirectory()
  const store = new LocalClusterStore(home, silentLogger)
  const others = listOutsideOwners(home)
  const terminals = store
    .listIds()
    .filter((id) => others.every(({ connectionId }) => connectionId !== id))
    .map((id) => ({
      connectionId: id,
      name: store.open(id).value.settings.name,
      ports: new TerminalFiles(home).read(id)?.facts.openPorts ?? [],
    }))
  const range = Array.from({ length: port === 0 ? 0 : brokers }, (_, index) => port + index)
  const wanted = { fixed: [...range, ...listFilePorts(deployment)], selected: [] }
  const clash = findPortClash(wanted, [...others, ...terminals])
  return clash === undefined ? null : describePortClash(clash)
}

export function describePortClash({ message, owners }: PortClash): string {
  const commands = owners
    .filter(({ connectionId }) => connectionId !== null)
    .map(({ name }) => `\nTo stop it: ${formatShellCommand(['loupe', 'local-clusters', 'stop', name])}`)
  return `${message} Stop that cluster, or pass --port 0, which picks free ports.${commands.join('')}`
}

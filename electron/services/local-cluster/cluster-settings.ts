/** Where the settings of a local cluster are stored, and which settings it may have. */
import { KAFKA_RELEASES, NEWEST_RELEASE } from '#broker/model'
import { AppError } from '#contract/errors'
import type { LocalClusterSettings, PortOwner } from '#contract/kafka/local-cluster'
import type { SettingsStore } from '../../store/settings-store.ts'

const MAX_PORT = 65_535

export interface ClusterSettingsStore {
  read(): LocalClusterSettings
  update(change: Partial<LocalClusterSettings>): void
}

/** The cluster `local` keeps its settings in those of the app. `brokerCount` overrides them until the user chooses one. */
export function openDefaultSettings(
  store: SettingsStore,
  flags: { readonly port: number; readonly brokerCount: number | undefined },
): ClusterSettingsStore {
  let brokerCountFlag = flags.brokerCount
  const fixed = { name: 'Local cluster', kafkaVersion: NEWEST_RELEASE, port: flags.port }
  return {
    read: () => ({
      ...fixed,
      brokerCount: brokerCountFlag ?? store.value.localBrokerCount,
      isSecured: store.value.isLocalClusterSecured,
      containerBindHost: store.value.containerBindHost,
      racks: store.value.localRacks,
      remoteTier: store.value.localRemoteTier,
    }),
    update: (change) => {
      if (
        (['name', 'kafkaVersion', 'port'] as const).some((key) => key in change && change[key] !== fixed[key])
      )
        throw new AppError(
          'invalid-input',
          'The name, version and port of this cluster are fixed. Add a cluster instead.',
        )
      const { brokerCount, isSecured, containerBindHost, racks, remoteTier } = change
      const isNewCount = brokerCount !== undefined && brokerCount !== brokerCountFlag
      if (isNewCount) brokerCountFlag = undefined
      store.update({
        localBrokerCount: isNewCount ? brokerCount : undefined,
        isLocalClusterSecured: isSecured,
        containerBindHost,
        localRacks: racks,
        localRemoteTier: remoteTier,
      })
    },
  }
}

/** @throws AppError with code `invalid-input`. Its detail `path` names the setting. */
export function checkSettings(
  settings: LocalClusterSettings,
  context: {
    readonly previous: LocalClusterSettings | null
    readonly otherNames: readonly string[]
    readonly otherClusters: readonly LocalClusterSettings[]
    /** The ports that the other clusters have or keep, including those that Loupe has selected for them. */
    readonly portOwners: readonly PortOwner[]
  },
): void {
  const { name, port, brokerCount, kafkaVersion } = settings
  const { previous, otherNames, otherClusters } = context
  const refuse = (path: keyof LocalClusterSettings, message: string) =>
    new AppError('invalid-input', message, { detail: { path } })
  if (otherNames.includes(name)) throw refuse('name', `Another connection is already named ${name}.`)
  // The metadata keeps the feature levels of its first version, which an older version does not know.
  if (
    previous !== null &&
    KAFKA_RELEASES.indexOf(kafkaVersion) < KAFKA_RELEASES.indexOf(previous.kafkaVersion)
  )
    throw refuse(
      'kafkaVersion',
      `The data of Kafka ${previous.kafkaVersion} cannot go back to ${kafkaVersion}. Add a cluster instead.`,
    )
  if (port + brokerCount - 1 > MAX_PORT)
    throw refuse(
      'port',
      `${brokerCount} brokers need ${brokerCount} consecutive ports, and the last port is ${MAX_PORT}.`,
    )
  const neighbour = otherClusters.find((other) => sharePorts(settings, other))
  if (neighbour !== undefined)
    throw refuse(
      'port',
      `${neighbour.name} uses the ports ${neighbour.port} to ${neighbour.port + neighbour.brokerCount - 1}.`,
    )
  const held = findHeldPort(settings, context.portOwners)
  if (held !== undefined && (previous?.port !== port || previous.brokerCount < brokerCount))
    throw refuse('port', `${held.name} uses the port ${held.port}. Choose another port, or leave it empty.`)
}

type Ports = Pick<LocalClusterSettings, 'port' | 'brokerCount'>

export function findHeldPort(wanted: Ports, owners: readonly PortOwner[]) {
  return owners
    .flatMap(({ name, ports }) => ports.map((port) => ({ name, port })))
    .find(({ port }) => sharePorts(wanted, { port, brokerCount: 1 }))
}

export function sharePorts(a: Ports, b: Ports): boolean {
  return a.port !== 0 && b.port !== 0 && a.port < b.port + b.brokerCount && b.port < a.port + a.brokerCount
}

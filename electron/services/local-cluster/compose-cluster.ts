/** A local cluster of the app that follows a Compose file. The readers load only for such a cluster. */
import path from 'node:path'
import { KAFKA_RELEASES, NEWEST_RELEASE, NodeStartError } from '#broker'
import { describeError } from '#broker/base/logger'
import { isPortInUse } from '#broker/ports/claim-port'
import { AppError } from '#contract/errors'
import type { LocalClusterSettings } from '#contract/local-cluster'
import { resolvePath } from '../shared/compose-files/local-files.ts'
import type { ClusterSettingsStore } from './cluster-settings.ts'
import { listFilePorts } from './kept-ports.ts'

/** Returns the settings that a new cluster takes from the file. @throws AppError with code `invalid-input`. */
export async function readComposeSettings(name: string) {
  if (!path.isAbsolute(name) && !name.startsWith('~'))
    throw new AppError('invalid-input', `Enter the full path of ${name}, starting from the root or from ~.`)
  const composeFile = resolvePath('/', name)
  const { brokers, release = NEWEST_RELEASE } = await read({ composeFile, containerBindHost: null })
  return { composeFile, brokerCount: brokers, kafkaVersion: release, port: 0, isSecured: false }
}

/**
 * Reads the file of a cluster before its start, and updates the settings. Returns undefined for a cluster without a file.
 * @throws AppError with code `invalid-input`.
 */
export async function followComposeFile(store: ClusterSettingsStore, containerBindHost: string | null) {
  const { composeFile, kafkaVersion: previous } = store.read()
  if (composeFile === undefined) return undefined
  const deployment = await read({ composeFile, containerBindHost })
  const { brokers: brokerCount, release: kafkaVersion = NEWEST_RELEASE } = deployment
  if (KAFKA_RELEASES.indexOf(kafkaVersion) < KAFKA_RELEASES.indexOf(previous))
    throw new AppError(
      'invalid-input',
      `${composeFile} asks for Kafka ${kafkaVersion}, and the data of Kafka ${previous} cannot go back. Add a cluster instead.`,
    )
  store.update({ brokerCount, kafkaVersion })
  return deployment
}

/** Returns the ports that the file of a cluster publishes now. @throws AppError with code `invalid-input`. */
export async function readComposePorts({ composeFile }: LocalClusterSettings): Promise<number[]> {
  return composeFile === undefined ? [] : listFilePorts(await read({ composeFile, containerBindHost: null }))
}

/** @throws AppError with code `invalid-input` if a Compose file gives the setting. */
export function requireOwnSetting({ composeFile }: LocalClusterSettings, what: string): void {
  if (composeFile !== undefined)
    throw new AppError(
      'invalid-input',
      `${composeFile} defines ${what}. Change the file, and start the cluster again.`,
    )
}

/** Adds the likely causes to the error of a port that is in use. */
export function withPortAdvice(cause: unknown): unknown {
  if (!isPortInUse(cause) && !(cause instanceof NodeStartError && cause.code === 'ADDRESS_IN_USE'))
    return cause
  return new AppError(
    'cluster-error',
    `${describeError(cause)}. The Compose file needs this port. Stop its containers, and start again.`,
    { cause },
  )
}

async function read(settings: { readonly composeFile: string; readonly containerBindHost: string | null }) {
  const { composeFile, containerBindHost: bindHost } = settings
  const { readDeployment } = await import('../shared/compose-files/read-deployment.ts')
  return readDeployment({
    kind: 'compose',
    paths: [composeFile],
    containers: bindHost === null ? undefined : { bindHost },
  })
}

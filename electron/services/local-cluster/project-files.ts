/** A local cluster that follows the files of a project. The readers load only for such a cluster. */

import { describeError } from '#broker/base'
import type { ContainerOptions } from '#broker/launch'
import { KAFKA_RELEASES, NEWEST_RELEASE } from '#broker/model'
import { NodeStartError } from '#broker/server'
import { isPortInUse } from '#broker/system'
import { AppError } from '#contract/errors'
import type { LocalClusterSettings, Project } from '#contract/kafka/local-cluster'
import type { DeploymentSource } from '../../engines/project/index.ts'
import type { ClusterSettingsStore } from './cluster-settings.ts'
import { listFilePorts } from './kept-ports.ts'
import type { TerminalRun } from './terminal/terminal-run.ts'

interface StartFacts {
  readonly containers: ContainerOptions | undefined
  readonly hasData: boolean
  readonly run: TerminalRun | undefined
}

/**
 * Reads the files of a cluster before its start, and updates the settings. Returns undefined for a cluster without a project.
 * @throws AppError with code `invalid-input`.
 */
export async function followProject(store: ClusterSettingsStore, { containers, hasData, run }: StartFacts) {
  const { name, project, kafkaVersion: previous } = store.read()
  if (project === undefined) return undefined
  const source = {
    ...project,
    ...run?.source,
    expectsContainers: true,
    containers: run?.source.containers ?? containers,
  }
  const deployment = await readProjectFiles(source)
  const { brokers: brokerCount, brokerNames, release: kafkaVersion = NEWEST_RELEASE } = deployment
  const isOlder = hasData && KAFKA_RELEASES.indexOf(kafkaVersion) < KAFKA_RELEASES.indexOf(previous)
  if (isOlder && run?.options.release === undefined)
    throw new AppError(
      'invalid-input',
      `${project.paths[0]} asks for Kafka ${kafkaVersion}, and the data of Kafka ${previous} cannot go back. Return to the newer image, or delete the cluster ${name} with its data.`,
    )
  store.update({ brokerCount, project: { ...project, brokerNames }, ...(!isOlder && { kafkaVersion }) })
  return deployment
}

/** Returns the ports that the files of a cluster publish now. @throws AppError with code `invalid-input`. */
export async function readProjectPorts({ project }: LocalClusterSettings): Promise<number[]> {
  return project === undefined ? [] : listFilePorts(await readProjectFiles(project))
}

/** @throws AppError with code `invalid-input` if the files of a project give the setting. */
export function requireOwnSetting({ project }: LocalClusterSettings, what: string): void {
  if (project !== undefined)
    throw new AppError(
      'invalid-input',
      `${project.paths[0]} defines ${what}. Change the file, and start the cluster again.`,
    )
}

/** Adds the likely causes to the error of a port that is in use. */
export function withPortAdvice(cause: unknown): unknown {
  if (!isPortInUse(cause) && !(cause instanceof NodeStartError && cause.code === 'ADDRESS_IN_USE'))
    return cause
  return new AppError(
    'cluster-error',
    `${describeError(cause)}. The Compose file needs this port. Stop its containers, and start again.`,
    { cause, detail: { isPortInUse: true } },
  )
}

/** @throws AppError with code `invalid-input`. */
export async function readProjectFiles(source: DeploymentSource | Project) {
  return (await import('../../engines/project/read-deployment.ts')).readDeployment(source)
}

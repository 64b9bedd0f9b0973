/**
 * The entry of the package: `broker/library.ts`, which also gives the types, and the option `apply`. This option needs
 * the services of the app, which `broker/` must not import.
 */

import { describeError } from '#broker/base/logger'
import { checkStartOptions } from '#broker/launch/start-options'
import {
  KafkaError,
  type RunningCluster,
  type StartClusterOptions,
  startCluster as startEmptyCluster,
} from '#broker/library'

export * from '#broker/library'

export async function startCluster(allOptions: StartClusterOptions = {}): Promise<RunningCluster> {
  checkStartOptions(allOptions)
  const { apply, ...options } = allOptions
  if (apply === undefined) return startEmptyCluster(options)
  const { openProject } = await import('./project.ts')
  const project = await openProject([apply].flat(), options.brokers).catch(refuse)
  const cluster = await startEmptyCluster({
    ...project.services,
    ...(project.release && { kafkaVersion: project.release }),
    ...options,
    brokers: project.brokers,
    configs: { ...project.configs, ...options.configs },
  })
  try {
    return { ...cluster, passwordsFile: await project.applyTo(cluster.supervisor, cluster) }
  } catch (error) {
    await cluster.stop()
    return refuse(error)
  }
}

function refuse(cause: unknown): never {
  throw new KafkaError('INVALID_CONFIG', describeError(cause), { cause })
}

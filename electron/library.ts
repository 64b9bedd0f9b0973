/**
 * The entry of the package: `broker/library.ts`, with the option `apply` and the test control. Both need the services of
 * the app, which `broker/` must not import. `broker/package-types.ts` gives the types.
 */

import { describeError } from '#broker/base/logger'
import { launchCluster } from '#broker/launch/start-cluster'
import { checkStartOptions } from '#broker/launch/start-options'
import { KafkaError, type StartClusterOptions } from '#broker/library'
import type { RunningCluster } from '#broker/package-types'
import { attachAuditor } from './attach-auditor.ts'
import { openTestControl } from './test-control/open-test-control.ts'

export * from '#broker/library'

export async function startCluster(allOptions: StartClusterOptions = {}): Promise<RunningCluster> {
  checkStartOptions(allOptions)
  const { apply, ...options } = allOptions
  const project =
    apply === undefined
      ? undefined
      : await (await import('./project.ts')).openProject([apply].flat(), options.brokers).catch(refuse)
  const { cluster, services } = await launchCluster(
    project === undefined
      ? options
      : {
          ...project.services,
          ...(project.release && { kafkaVersion: project.release }),
          ...options,
          brokers: project.brokers,
          configs: { ...project.configs, ...options.configs },
        },
  )
  try {
    const applyFiles = async () => project?.applyTo(cluster.supervisor, services.urls)
    const passwordsFile = await applyFiles()
    attachAuditor(cluster.supervisor, services.urls)
    const control = await openTestControl(
      { cluster: cluster.supervisor, services, applyFiles },
      { hasFiles: project !== undefined },
    )
    return {
      ...cluster,
      ...control.methods,
      passwordsFile,
      stop: () => control.close().finally(() => cluster.stop()),
    }
  } catch (error) {
    await cluster.stop()
    return refuse(error)
  }
}

function refuse(cause: unknown): never {
  throw new KafkaError('INVALID_CONFIG', describeError(cause), { cause })
}

/**
 * The entry of the package: `broker/library.ts`, with the options that name files, and the test control. Both need the services of
 * the app, which `broker/` must not import. `broker/package-types.ts` gives the types.
 */

import { describeError } from '#broker/base'
import { checkStartOptions, launchCluster } from '#broker/launch'
import { KafkaError, type StartClusterOptions } from '#broker/library'
import type { RunningCluster } from '#broker/package-types'
import { openTestControl } from './control/open-test-control.ts'
import type { Deployment } from './engines/project/index.ts'
import { openStartFiles } from './standalone/start-files.ts'
import { attachAuditor } from './wiring/attach-auditor.ts'

export * from '#broker/library'

export async function startCluster(allOptions: StartClusterOptions = {}): Promise<RunningCluster> {
  checkStartOptions(allOptions)
  const { apply, compose, composeService, serverProperties, from, ...options } = allOptions
  const paths = compose ?? serverProperties
  const { project, deployment, defaults, copy } = await openStartFiles({
    isForTests: true,
    from,
    apply: apply === undefined ? undefined : [apply].flat(),
    brokerCount: options.brokers,
    source:
      paths === undefined
        ? undefined
        : {
            kind: compose === undefined ? 'server-properties' : 'compose',
            paths: [paths].flat(),
            service: composeService,
            hasFreePorts: options.port === 0,
            containers: options.containers === true ? {} : options.containers || undefined,
          },
  }).catch(refuse)
  const { cluster, services } = await launchCluster(
    defaults === undefined
      ? { ...(copy && { brokers: 1, schemaRegistry: copy.needsRegistry }), ...options }
      : {
          ...project?.services,
          ...(copy?.needsRegistry && { schemaRegistry: true }),
          ...(deployment && servicesOf(deployment)),
          ...(defaults.release && { kafkaVersion: defaults.release }),
          racks: defaults.racks,
          ...options,
          ...(deployment && { containers: false }),
          ...(deployment?.security && { security: deployment.security }),
          brokers: defaults.brokers,
          configs: { ...defaults.configs, ...options.configs },
        },
    deployment,
  )
  try {
    await copy?.load(cluster.supervisor)
    const report = await deployment?.finish(cluster.supervisor, services)
    const passwordsFile = await project?.applyTo(cluster.supervisor, services.urls)
    const applyFiles = async () => project?.restartWork(cluster.supervisor, services.urls)
    attachAuditor(cluster.supervisor, services.urls)
    const control = await openTestControl(
      { cluster: cluster.supervisor, services, applyFiles, copy },
      { hasFiles: (defaults ?? copy) !== undefined },
    )
    return {
      ...cluster,
      ...control.methods,
      passwordsFile,
      report,
      stop: () => control.close().finally(() => cluster.stop()),
    }
  } catch (error) {
    await cluster.stop()
    return refuse(error)
  }
}

function servicesOf({ servicePorts, connect, ksql }: Deployment): StartClusterOptions {
  return {
    ...Object.fromEntries(Object.keys(servicePorts).map((name) => [name, true])),
    ...(connect && { connect }),
    ...(ksql && { ksql }),
  }
}

function refuse(cause: unknown): never {
  throw new KafkaError('INVALID_CONFIG', describeError(cause), { cause })
}

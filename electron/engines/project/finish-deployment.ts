/** Runs the init steps of a deployment after the brokers have started, and reports the result. */
import path from 'node:path'
import {
  type ClusterServices,
  containerAddressesOf,
  containerHostsOf,
  type DeploymentReport,
  SERVICE_NAMES,
} from '#broker/launch'
import { COMPOSE_FOLDER, type LocalCluster } from '#broker/server'
import type { ContainerAccess } from './docker/docker-plan.ts'
import { handOver } from './docker/hand-over.ts'
import type { Deployment } from './read-deployment.ts'
import { runSteps } from './steps/run-steps.ts'

/** A step that fails is reported, as a failed container would not stop Kafka. */
export async function finishDeployment(
  cluster: LocalCluster,
  services: ClusterServices | null,
  deployment: Deployment,
  { isInApp = false } = {},
): Promise<DeploymentReport> {
  const { taken, leftOut } = deployment.describe({
    evaluation: deployment.hasSteps ? await runSteps(cluster, deployment.evaluate) : undefined,
    actualId: cluster.clusterId,
    hasStoredData: !cluster.directory.isNew,
  })
  return {
    taken,
    leftOut: [...deployment.compareConfigs(cluster.options.configs), ...leftOut],
    docker: handOver(deployment.docker, {
      access: findContainerAccess(cluster, services),
      folder: path.join(cluster.directory.path, COMPOSE_FOLDER),
      isInApp,
    }),
  }
}

/** Returns the report as lines for a terminal. */
export function formatReport({ taken, leftOut, docker }: DeploymentReport): string[] {
  return Object.entries({
    'Taken:': taken,
    'Left out or changed:': leftOut,
    'Stays with Docker:': docker,
  }).flatMap(([title, lines]) =>
    lines.length === 0 ? [] : [title, ...lines.map((line) => `  ${line.replaceAll(/\p{Cc}/gu, ' ')}`)],
  )
}

function findContainerAccess(
  cluster: LocalCluster,
  services: ClusterServices | null,
): ContainerAccess | undefined {
  const hosts = containerHostsOf(cluster)
  return (
    hosts && {
      ...hosts,
      brokers: containerAddressesOf(cluster, services)?.bootstrap.split(',') ?? [],
      urls: Object.fromEntries(SERVICE_NAMES.map((name) => [name, services?.[name]?.containerUrl])),
    }
  )
}

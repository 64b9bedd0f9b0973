/** Creates what the files of a deployment set up after the brokers have started. */
import {
  type ClusterServices,
  containerAddressesOf,
  createClientRuntime,
  internalAccessOf,
  type LocalCluster,
} from '#broker'
import { describeError } from '#broker/base/logger'
import { throwFirstError } from '#broker/client/failures'
import { KafkaClient } from '#broker/client/index'
import { HttpClient } from '#broker/http/http-client'
import type { DeploymentReport } from '#broker/launch/deployment'
import { systemRuntime } from '#broker/node/system/system-runtime'
import { waitForMetadata } from '../cluster/wait-for-metadata.ts'
import type { Deployment } from './read-deployment.ts'

const REGISTRY_TIMEOUT_MS = 30_000

/** Existing topics stay as they are. What the cluster refuses is reported, as a failed container would not stop Kafka. */
export async function finishDeployment(
  cluster: LocalCluster,
  services: ClusterServices | null,
  deployment: Deployment,
  { isInApp = false } = {},
): Promise<DeploymentReport> {
  const refusals = await createResources(cluster, deployment)
  const problems = [...refusals].map(
    ([name, cause]) => `The topic ${name}, which the cluster refuses: ${cause}`,
  )
  const registry = services?.schemaRegistry?.url
  if (registry !== undefined && deployment.compatibility !== undefined)
    await setCompatibility(registry, deployment.compatibility).catch((error: unknown) =>
      problems.push(`The registry's compatibility level. ${describeError(error)}`),
    )
  const report = deployment.describe(
    {
      ...containerAddressesOf(cluster, services),
      connect: services?.connect?.containerUrl,
      ksql: services?.ksql?.containerUrl,
      restProxy: services?.restProxy?.containerUrl,
    },
    { refusedTopics: [...refusals.keys()], actualId: cluster.clusterId, isInApp },
  )
  return {
    ...report,
    leftOut: [...problems, ...deployment.compareConfigs(cluster.options.configs), ...report.leftOut],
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

/** Returns the cause for each topic that the cluster refuses. */
async function createResources(
  cluster: LocalCluster,
  { topics, acls }: Deployment,
): Promise<Map<string, string>> {
  if (topics.length + acls.length === 0) return new Map()
  const { bootstrapServers, credentials } = internalAccessOf(cluster)
  const kafka = new KafkaClient({
    bootstrapServers,
    clientId: 'loupe',
    runtime: createClientRuntime(credentials),
  })
  try {
    if (acls.length > 0) throwFirstError((await kafka.admin.createAcls(acls)).map((error) => ({ error })))
    const results = topics.length === 0 ? [] : await kafka.admin.createTopics(topics)
    await waitForMetadata(
      { cluster, kafka },
      results.filter(({ error }) => error === null).map(({ name }) => name),
    )
    return new Map(
      results.flatMap(({ name, error }) =>
        error === null || error.errorName === 'TOPIC_ALREADY_EXISTS' ? [] : [[name, error.message] as const],
      ),
    )
  } finally {
    await kafka.close()
  }
}

async function setCompatibility(url: string, compatibility: string): Promise<void> {
  const { isOk, text } = await new HttpClient(systemRuntime, { url, authorization: null }).send({
    path: 'config',
    method: 'PUT',
    headers: { 'content-type': 'application/json', connection: 'close' },
    body: JSON.stringify({ compatibility }),
    signal: AbortSignal.timeout(REGISTRY_TIMEOUT_MS),
  })
  if (!isOk) throw new RangeError(text)
}

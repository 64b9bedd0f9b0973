/** The tools that start throw-away clusters and simulate failures. */
import { z } from 'zod'
import { AppError } from '#contract/errors'
import { MAX_DISK_LATENCY_MS, MAX_FREEZE_SECONDS } from '#contract/kafka/local-cluster'
import { isLocalId } from '#contract/values'
import { clusterTool, type Tool, tool } from './tool.ts'

const MAX_SCRATCH_BROKERS = 5

export const LAB_TOOLS: readonly Tool[] = [
  tool({
    name: 'start_cluster',
    description:
      'Starts a throw-away Kafka cluster with a schema registry on this computer, in about a second. Any Kafka client can use its bootstrap address. You may change it and inject faults freely. The cluster is deleted when you stop it or when this server exits.',
    effect: 'change',
    input: z.strictObject({
      brokers: z.int().min(1).max(MAX_SCRATCH_BROKERS).default(1).describe('Use 3 to test failures'),
      kafkaVersion: z
        .string()
        .optional()
        .describe('The release to emulate, such as 3.9. Default: the newest'),
    }),
    run: async ({ brokers, kafkaVersion }, { clusters }) => {
      const { name, cluster } = await clusters.start({
        brokers,
        ...(kafkaVersion === undefined ? {} : { kafkaVersion }),
      })
      const brokerIds = cluster.supervisor.brokers.map(({ nodeId }) => nodeId)
      return {
        connection: name,
        bootstrap: cluster.bootstrap,
        schemaRegistry: cluster.schemaRegistry,
        brokerIds,
      }
    },
  }),
  tool({
    name: 'stop_cluster',
    description: 'Stops a throw-away cluster and deletes its data.',
    effect: 'destroy',
    input: z.strictObject({ connection: z.string().describe('The name from start_cluster') }),
    run: async ({ connection }, { clusters }) => {
      await clusters.stop(connection)
      return { stopped: connection }
    },
  }),
  clusterTool({
    name: 'break_broker',
    description:
      "Simulates a failure of one broker, or repairs it, to test how an application handles it. Works on throw-away clusters and on the app's local cluster. kill simulates a crash, stop is a clean shutdown, and freeze is a long pause with open connections; start and unfreeze repair the broker. Leaders move within a few seconds; check with describe_cluster.",
    effect: 'destroy',
    input: {
      brokerId: z.int(),
      action: z.enum(['kill', 'stop', 'start', 'restart', 'freeze', 'unfreeze', 'slow_disk']),
      seconds: z.int().min(1).max(MAX_FREEZE_SECONDS).default(10).describe('For freeze'),
      latencyMs: z
        .int()
        .min(0)
        .max(MAX_DISK_LATENCY_MS)
        .default(50)
        .describe('For slow_disk; 0 repairs the disk'),
    },
    run: async ({ brokerId: nodeId, action, seconds, latencyMs }, { client, clusters, name, writableId }) => {
      const supervisor = clusters.find(name)?.supervisor
      if (supervisor === undefined && !isLocalId(writableId))
        throw new AppError(
          'unsupported',
          'Failures can be simulated only on throw-away clusters and on the local clusters of the running app.',
        )
      if (supervisor?.hasNode(nodeId) === false)
        throw new AppError('not-found', `${name} has no broker ${nodeId}.`)
      const { localCluster } = client
      const node = { connectionId: writableId, nodeId }
      if (action === 'freeze')
        await (supervisor
          ? supervisor.freeze(nodeId, seconds * 1_000)
          : localCluster.freeze({ ...node, seconds }))
      else if (action === 'slow_disk')
        await (supervisor
          ? supervisor.slowDisk(nodeId, latencyMs)
          : localCluster.slowDisk({ ...node, latencyMs }))
      else await (supervisor ? supervisor.act(nodeId, action) : localCluster.node({ ...node, action }))
      return { brokerId: nodeId, done: action }
    },
  }),
]
